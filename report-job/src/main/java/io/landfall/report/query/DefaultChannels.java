package io.landfall.report.query;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.form.FormFile;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.report.curated.PartReader;
import io.landfall.report.query.source.ReportSource;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the channels of a recording if its contract does not: those with limits, then those that vary, computed ones first. */
final class DefaultChannels {
    private static final String OPTION = "plots";
    private static final int MAX_SAMPLED_FILES = 10;

    private DefaultChannels() {}

    static ReportSource chosenFor(ReportSource source, PartReader parts) {
        List<String> all = source.allChannels().stream().map(Column::name).toList();
        FormFile.Option option = source.form().file().options().get(OPTION);
        if (!source.isRecording()
                || all.size() <= Recording.DEFAULT_PLOTS
                || option == null
                || option.type() != FormFile.Kind.CHANNELS
                || source.binding().options().containsKey(OPTION)) {
            return source;
        }
        List<String> limited = source.contract().evaluation().limited();
        List<String> computed = source.contract().evaluation().computed();
        Set<String> varying = source.sealed().stream()
                .limit(MAX_SAMPLED_FILES)
                .flatMap(file -> parts.varyingColumns(file.entry()).stream())
                .collect(Collectors.toSet());
        return source.withOption(
                OPTION,
                all.stream()
                        .filter(name -> !name.contains(","))
                        .sorted(Comparator.comparing((String name) -> !limited.contains(name))
                                .thenComparing(name -> !varying.contains(name))
                                .thenComparing(name -> !computed.contains(name)))
                        .limit(Recording.DEFAULT_PLOTS)
                        .sorted(Comparator.comparingInt(all::indexOf))
                        .collect(Collectors.joining(",")));
    }
}
