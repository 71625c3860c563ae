package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.preset.SeriesDefaults;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.engine.date.FileDates;
import io.landfall.engine.inspection.InspectContent;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.value.Vocabulary;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes how files relate and where their date stands. Any kind but additions ends rows unasked, so all files that are compared
 * must show it. It proposes no key.
 */
final class DraftSeries {
    private static final int MAX_FILES = 5;
    private static final long MAX_BYTES = 8 << 20;
    private static final int MAX_CELLS = 100_000;
    private static final double MIN_AGREEMENT = 0.8;
    private static final double MIN_AGREEMENT_OF_SNAPSHOTS = 0.5;

    private final DatasetContract contract;
    private final List<SourceFile> files;
    private final List<Seen> seen = new ArrayList<>();

    private record Seen(SeenRows rows, Function<DateSource, Optional<LocalDateTime>> date) {}

    private DraftSeries(DatasetContract contract, List<SourceFile> files) {
        this.contract = contract;
        this.files = files;
    }

    /** The value of {@code landfall.series}; empty if the files show nothing but additions. */
    static Map<String, Object> of(DatasetContract contract, List<SourceFile> files) throws IOException {
        boolean isRecording = contract.report()
                .filter(report -> report.form().startsWith("recording"))
                .isPresent();
        DraftSeries series = new DraftSeries(contract, files);
        return files.size() > 1 && !isRecording && series.read() ? series.propose() : Map.of();
    }

    /** Returns whether the first files could be read whole. */
    private boolean read() throws IOException {
        long maxRows = MAX_CELLS / contract.columns().size();
        for (SourceFile file : files.stream()
                .sorted(Comparator.comparing(SourceFile::name))
                .limit(MAX_FILES)
                .toList()) {
            if (file.original().length() > MAX_BYTES) {
                return false;
            }
            ContractTrial trial;
            try {
                trial = ContractTrial.of(
                        contract,
                        file,
                        new InspectContent(contract, Long.MAX_VALUE).inspect(file.original(), Decisions.Asker.ASSUME),
                        maxRows);
            } catch (UnreadableFileException e) {
                return false; // landing reports it
            }
            if (trial.rows() > maxRows || trial.stored().kept().isEmpty()) {
                return false;
            }
            Map<DateSource, LocalDateTime> dates = FileDates.offered(file.name(), trial.layout(), trial.parameters());
            seen.add(new Seen(SeenRows.of(contract, trial), source -> Optional.ofNullable(dates.get(source))));
        }
        return true;
    }

    private Map<String, Object> propose() {
        Map<String, Object> series = new LinkedHashMap<>();
        if (contract.overview().time().isEmpty()) {
            Stream.of(DateSource.FILE, DateSource.FOLDER, DateSource.TITLE, DateSource.SHEET)
                    .filter(this::datesAll)
                    .findFirst()
                    .ifPresent(source -> {
                        seen.sort(Comparator.comparing(
                                file -> file.date().apply(source).orElseThrow()));
                        series.put(
                                "kind",
                                days(source) == seen.size() && always(this::areSnapshots) ? "snapshots" : "additions");
                        series.put("date", source.name().toLowerCase(Locale.ROOT));
                        series.put("dateColumn", SeriesDefaults.dateColumn(contract));
                    });
            return series;
        }
        seen.sort(Comparator.comparing(file -> file.rows().last()));
        if (always((earlier, later) -> later.first().equals(earlier.first()) && repeatsAndGoesOn(earlier, later))) {
            series.put("kind", "cumulative");
        } else if (always(DraftSeries::repeatsAndGoesOn)) {
            series.put("kind", "overlapping");
            series.put("complete", true);
        } else if (always((earlier, later) -> !day(earlier).equals(day(later)) && areSnapshots(earlier, later))) {
            series.put("kind", "snapshots");
        } else {
            return Map.of();
        }
        series.put("date", "rows");
        return series;
    }

    private static String day(SeenRows rows) {
        return rows.last().replaceFirst("T.*", "");
    }

    private boolean datesAll(DateSource source) {
        boolean isInPath = source == DateSource.FILE || source == DateSource.FOLDER;
        return seen.stream().allMatch(file -> file.date().apply(source).isPresent())
                && days(source) > 1
                && (!isInPath
                        || files.stream()
                                .allMatch(file -> FileDates.offered(file.name(), Optional.empty(), Map.of())
                                        .containsKey(source)));
    }

    private long days(DateSource source) {
        return seen.stream()
                .map(file -> file.date().apply(source).map(LocalDateTime::toLocalDate))
                .distinct()
                .count();
    }

    /** Paths that differ in more than their periods may be of several senders, whose files must not replace each other. */
    private boolean always(BiPredicate<SeenRows, SeenRows> relation) {
        return files.stream()
                                .map(file -> FileDates.withoutPeriods(file.name()))
                                .distinct()
                                .count()
                        == 1
                && IntStream.range(1, seen.size())
                        .allMatch(i -> relation.test(
                                seen.get(i - 1).rows(), seen.get(i).rows()));
    }

    private static boolean repeatsAndGoesOn(SeenRows earlier, SeenRows later) {
        SeenRows shared = earlier.between(later.first(), earlier.last());
        return !earlier.first().isEmpty()
                && later.first().compareTo(earlier.first()) >= 0
                && later.last().compareTo(earlier.last()) > 0
                && shared.rows().size() > 1
                && shared.agreement(later.between(later.first(), earlier.last())) >= MIN_AGREEMENT;
    }

    /** Rents and wages hardly change either, and do add up. So a word must say that these numbers are levels. */
    private boolean areSnapshots(SeenRows earlier, SeenRows later) {
        Stream<String> words = Stream.concat(
                Stream.of(files.get(0).name(), contract.dataset()),
                contract.columns().stream()
                        .map(Column::source)
                        .filter(any -> contract.overview().sums().isEmpty()));
        return words.anyMatch(text -> Vocabulary.occursIn(Vocabulary.Meaning.LEVEL, text))
                && earlier.isList()
                && later.isList()
                && earlier.undated().agreement(later.undated()) >= MIN_AGREEMENT_OF_SNAPSHOTS;
    }
}
