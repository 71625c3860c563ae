package io.landfall.drafting.series;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.FileSample;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.date.UsualOrder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where the files of a folder have their dates, outside of their rows. */
public final class DraftDates {
    /** Two numbers may look like years by chance. */
    private static final int MIN_YEARS = 3;

    private DraftDates() {}

    /**
     * The place that dates most files, with at least two different days. A third of them, rounded up, may have no date there: each of
     * them takes it from another place, or asks.
     */
    static Optional<DateSource> place(List<SeenFile> files) {
        boolean hasSheets =
                files.stream().allMatch(file -> file.sample().tables().size() > 1);
        Optional<DateSource> best = Optional.empty();
        int most = files.size() - (files.size() + 2) / 3 - 1;
        for (DateSource place : Stream.concat(
                        Stream.of(DateSource.SHEET).filter(any -> hasSheets),
                        Stream.of(DateSource.FILE, DateSource.FOLDER, DateSource.TITLE, DateSource.SHEET))
                .toList()) {
            int dated = most == files.size() ? 0 : dated(files, place);
            if (dated > Math.max(0, most)) {
                best = Optional.of(place);
                most = dated;
            }
        }
        return best;
    }

    /** Gives all files the order of day and month that their paths show, if there is one. */
    public static void settleOrder(List<FileSample> files) {
        UsualOrder.of(files.stream().map(FileSample::name).toList())
                .ifPresent(order -> files.forEach(file -> file.inOrder(Optional.of(order))));
    }

    /** The document with the order of a file, if its series takes dates from paths. */
    public static String withOrder(String yaml, FileSample file) {
        if (file.order().isEmpty()) {
            return yaml;
        }
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        return editor.property(editor.root(), SeriesRules.PROPERTY) instanceof ObjectNode series
                        && series.path("date").asText().matches("file|folder")
                ? DraftYaml.edited(
                        yaml,
                        List.of(Edit.of(
                                "",
                                Attribute.SERIES,
                                series.put(
                                        "dateOrder",
                                        file.order().orElseThrow().name().toLowerCase(Locale.ROOT)))))
                : yaml;
    }

    /** The day of a file in a place; empty if it has none there, or an ambiguous one. */
    static Optional<LocalDate> day(SeenFile file, DateSource place) {
        return file.sample().date(place).flatMap(FileDates.Offered::value).map(LocalDateTime::toLocalDate);
    }

    /** Numbers such as 20190131 and 20190132 are no dates, if more than one of them is not a valid day. */
    private static boolean areSerialNumbers(List<SeenFile> files, DateSource place) {
        Map<Boolean, List<String>> shapes = files.stream()
                .filter(any -> place == DateSource.FILE || place == DateSource.FOLDER)
                .collect(Collectors.groupingBy(
                        file -> file.sample().date(place).isPresent(),
                        Collectors.mapping(file -> file.sample().name().replaceAll("\\d", "0"), Collectors.toList())));
        return shapes.getOrDefault(false, List.of()).stream()
                        .filter(Set.copyOf(shapes.getOrDefault(true, List.of()))::contains)
                        .count()
                > 1;
    }

    /** The number of files with a date in a place, ambiguous ones included; 0 if these dates do not keep files apart. */
    private static int dated(List<SeenFile> files, DateSource place) {
        List<FileDates.Offered> dates = files.stream()
                .flatMap(file -> file.sample().date(place).stream())
                .toList();
        long days =
                dates.stream().flatMap(each -> each.value().stream()).distinct().count();
        boolean areApart = days >= (dates.stream().anyMatch(FileDates.Offered::isBareYear) ? MIN_YEARS : 2);
        return areApart && (dates.size() == files.size() || !areSerialNumbers(files, place)) ? dates.size() : 0;
    }
}
