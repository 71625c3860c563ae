package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.preset.SeriesDefaults;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.engine.draft.SeenFile.Span;
import io.landfall.engine.question.DraftQuestions;
import io.landfall.engine.value.Vocabulary;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes how files relate and where their date stands. Each file is compared with the one before it by date, among those of its
 * sender. Any kind but additions changes totals unasked, so nine in ten of these pairs must show it.
 */
final class DraftSeries {
    private static final double MIN_AGREEMENT = 0.8;
    private static final double MIN_AGREEMENT_OF_SNAPSHOTS = 0.5;

    /** So many rows that repeat exactly are no coincidence. */
    private static final int MIN_REPEATED_ROWS = 20;

    /** The rows of so many pairs are compared; fewer if their files must be read again. */
    private static final int MAX_COMPARED = 30;

    private static final int MAX_READ_AGAIN = 3;

    private final DatasetContract contract;
    private final List<SeenFile> files;
    private final List<List<SeenFile>> ofSenders;
    private Kind kind = Kind.ADDITIONS;
    private Optional<DateSource> date = Optional.empty();

    /** Whether only a word or a partial repetition says that the numbers are levels. "Stock issues" has such a word, too. */
    private boolean needsConfirmation;

    /** A file and the next one. */
    private record Pair(SeenFile earlier, SeenFile later) {
        Span before() {
            return earlier.span().orElseThrow();
        }

        Span after() {
            return later.span().orElseThrow();
        }

        boolean sharesDays() {
            return !after().first().isAfter(before().last());
        }

        boolean changesName() {
            return !earlier.sample().series().equals(later.sample().series());
        }

        boolean goesOn() {
            return after().last().isAfter(before().last());
        }

        /** Some rows of each that can be compared: all, or as many of the first. */
        List<SeenRows> rows() {
            SeenRows one = earlier.rowsLike(later);
            SeenRows other = later.rowsLike(earlier);
            int count = earlier.isWhole() && later.isWhole()
                    ? Integer.MAX_VALUE
                    : Math.min(one.rows().size(), other.rows().size());
            return List.of(one.first(count), other.first(count));
        }

        boolean repeatsSharedDays() {
            List<SeenRows> shared = rows().stream()
                    .map(rows -> rows.between(after().first(), before().last()))
                    .toList();
            return shared.get(0).rows().size() > 1 && shared.get(0).agreement(shared.get(1)) >= MIN_AGREEMENT;
        }
    }

    private DraftSeries(DatasetContract contract, List<SeenFile> files, List<List<SeenFile>> ofSenders) {
        this.contract = contract;
        this.files = files;
        this.ofSenders = ofSenders;
    }

    static DraftSeries of(DatasetContract contract, List<SeenFile> files, DraftSenders senders) throws IOException {
        DraftSeries series = new DraftSeries(contract, files, senders.series());
        if (contract.overview().time().isEmpty()) {
            series.date = DraftDates.place(files);
            series.kind =
                    series.date.isPresent() && series.areSnapshots(series.date.get()) ? Kind.SNAPSHOTS : Kind.ADDITIONS;
        } else {
            series.compareDatedRows();
        }
        return series;
    }

    private void compareDatedRows() throws IOException {
        List<Pair> pairs = pairs(file -> file.span().map(Span::last));
        List<Pair> sharing = pairs.stream().filter(Pair::sharesDays).toList();
        List<Pair> goingOn = sharing.stream().filter(Pair::goesOn).toList();
        boolean overlap = !goingOn.isEmpty() && 2 * sharing.size() >= pairs.size();
        if (overlap
                && mostly(
                        sharing,
                        pair -> pair.after().first().equals(pair.before().first()))
                && repeatSharedDays(goingOn)) {
            kind = Kind.CUMULATIVE;
        } else if (overlap
                && mostly(pairs, Pair::sharesDays)
                && mostly(
                        sharing,
                        pair -> !pair.after().first().isBefore(pair.before().first()))
                && repeatSharedDays(goingOn)) {
            kind = Kind.OVERLAPPING;
        } else if (sharing.isEmpty()
                && files.stream()
                        .flatMap(file -> file.span().stream())
                        .allMatch(span -> span.first().equals(span.last()))
                && mostly(spread(pairs, MAX_COMPARED), this::listLevels)) {
            kind = Kind.SNAPSHOTS;
        } else if (mostly(pairs, Pair::sharesDays)) {
            // A register has dates of its own, such as those of its entries.
            date = DraftDates.place(files)
                    .filter(place -> mostly(spread(pairs(place), MAX_COMPARED), DraftSeries::repeatExactly));
            kind = date.isPresent() ? Kind.SNAPSHOTS : Kind.ADDITIONS;
            return;
        }
        date = Optional.of(DateSource.ROWS).filter(any -> kind != Kind.ADDITIONS);
    }

    private List<Pair> pairs(DateSource place) {
        return pairs(file -> DraftDates.day(file, place));
    }

    /** Files without a date have no neighbours. */
    private List<Pair> pairs(Function<SeenFile, Optional<LocalDate>> dateOf) {
        List<Pair> pairs = new ArrayList<>();
        for (List<SeenFile> ofSender : ofSenders) {
            List<SeenFile> sorted = ofSender.stream()
                    .flatMap(file -> dateOf.apply(file).map(day -> Map.entry(day, file)).stream())
                    .sorted(Map.Entry.<LocalDate, SeenFile>comparingByKey()
                            .thenComparing(file -> file.getValue().date().orElse(LocalDate.MIN)))
                    .map(Map.Entry::getValue)
                    .toList();
            for (int i = 1; i < sorted.size(); i++) {
                pairs.add(new Pair(sorted.get(i - 1), sorted.get(i)));
            }
        }
        return pairs;
    }

    private static boolean mostly(List<Pair> pairs, Predicate<Pair> holds) {
        int allowed = pairs.size() / 10;
        return !pairs.isEmpty()
                && pairs.stream().filter(holds.negate()).limit(allowed + 1L).count() <= allowed;
    }

    /** Some pairs from all times, the last among them. */
    private static List<Pair> spread(List<Pair> pairs, int count) {
        List<Pair> some = new ArrayList<>();
        for (int i = 1; i <= Math.min(count, pairs.size()); i++) {
            some.add(pairs.get(i * pairs.size() / Math.min(count, pairs.size()) - 1));
        }
        return some;
    }

    private static boolean repeatSharedDays(List<Pair> pairs) throws IOException {
        if (pairs.stream()
                .allMatch(pair -> pair.earlier().isWhole() && pair.later().isWhole())) {
            // A file with another name and other rows is of another sender, and must replace nothing.
            return mostly(spread(pairs, MAX_COMPARED), Pair::repeatsSharedDays)
                    && spread(pairs.stream().filter(Pair::changesName).toList(), MAX_COMPARED).stream()
                            .allMatch(Pair::repeatsSharedDays);
        }
        for (Pair pair : spread(pairs, MAX_READ_AGAIN)) {
            if (!new Pair(pair.earlier().withMoreRows(), pair.later().withMoreRows()).repeatsSharedDays()) {
                return false;
            }
        }
        return true;
    }

    private boolean areSnapshots(DateSource place) {
        List<Pair> pairs = pairs(place);
        boolean addsNothing = contract.overview().sums().isEmpty();
        List<Pair> some = spread(pairs, MAX_COMPARED);
        return (place != DateSource.SHEET
                        || files.stream()
                                .allMatch(file -> file.sample().tables().size() == 1))
                && mostly(
                        pairs,
                        pair -> !DraftDates.day(pair.earlier(), place).equals(DraftDates.day(pair.later(), place)))
                && (mostly(
                                some,
                                pair -> listLevels(pair)
                                        || (addsNothing && (repeatExactly(pair) || repeatButForOneLabel(pair))))
                        || (addsNothing && stayAtTimes(some)));
    }

    /** The figures of the same items may all stay as they are, which those of events hardly do. Once may be a copied file. */
    private boolean stayAtTimes(List<Pair> pairs) {
        boolean stay = mostly(pairs, DraftSeries::listSameItems)
                && pairs.stream().filter(DraftSeries::repeatExactly).count() > Math.max(1, pairs.size() / 10);
        needsConfirmation |= stay;
        return stay;
    }

    private static boolean listSameItems(Pair pair) {
        List<SeenRows> items =
                pair.rows().stream().map(SeenRows::withoutNumbers).toList();
        return items.get(0).isList() && items.get(0).equality(items.get(1)) >= MIN_AGREEMENT;
    }

    private static boolean repeatExactly(Pair pair) {
        List<SeenRows> rows = pair.rows();
        return rows.get(0).rows().size() >= MIN_REPEATED_ROWS && rows.get(0).equality(rows.get(1)) >= MIN_AGREEMENT;
    }

    /** A list may have a text that changes with each export, such as a link or a position. */
    private boolean repeatButForOneLabel(Pair pair) {
        List<SeenRows> rows = pair.rows();
        boolean agree = rows.get(0).rows().size() >= MIN_REPEATED_ROWS
                && IntStream.range(0, rows.get(0).rows().get(0).labels().size()).anyMatch(label -> {
                    SeenRows earlier = rows.get(0).withoutLabel(label);
                    return earlier.isList() && earlier.equality(rows.get(1).withoutLabel(label)) >= MIN_AGREEMENT;
                });
        needsConfirmation |= agree;
        return agree;
    }

    /** Rents and wages hardly change either, and do add up. So a word must say that the numbers are levels, if there are any. */
    private boolean listLevels(Pair pair) {
        Stream<String> words = Stream.concat(
                Stream.of(
                        pair.later().sample().name(),
                        String.join(" ", pair.later().sample().found().titles().values()),
                        contract.title(),
                        contract.dataset()),
                contract.columns().stream()
                        .map(Column::source)
                        .filter(any -> contract.overview().sums().isEmpty()));
        if (!OverviewColumns.numbers(contract.columns()).isEmpty()
                && words.noneMatch(text -> Vocabulary.occursIn(Vocabulary.Meaning.LEVEL, text))) {
            return false;
        }
        List<SeenRows> rows = pair.rows().stream()
                .map(SeenRows::undated)
                .map(SeenRows::withoutNumbers)
                .toList();
        boolean agree = rows.stream().allMatch(SeenRows::isList)
                && rows.get(0).agreement(rows.get(1)) >= MIN_AGREEMENT_OF_SNAPSHOTS;
        needsConfirmation |=
                agree && !OverviewColumns.numbers(contract.columns()).isEmpty();
        return agree;
    }

    /** Whether a key would decide anything that the kind does not. */
    boolean mayHaveKey() {
        return kind == Kind.ADDITIONS || kind == Kind.OVERLAPPING;
    }

    /** None if the files show nothing but additions. */
    List<Edit> edits(Questions questions) {

        if (kind == Kind.SNAPSHOTS
                && needsConfirmation
                && !questions.settle(DraftQuestions.levels()).equals(DraftQuestions.YES)) {
            kind = Kind.ADDITIONS;
            date = date.filter(place -> place != DateSource.ROWS);
        }
        if (date.isEmpty()) {
            return List.of();
        }
        Map<String, Object> series = new LinkedHashMap<>();
        List<Edit> edits = new ArrayList<>();
        series.put("kind", kind.name().toLowerCase(Locale.ROOT));
        if (kind == Kind.OVERLAPPING) {
            series.put("complete", true);
        }
        series.put("date", date.get().name().toLowerCase(Locale.ROOT));
        if (date.get() != DateSource.ROWS) {
            String column = questions.name(SeriesDefaults.dateColumn(contract));
            series.put("dateColumn", column);
            contract.overview().time().ifPresent(other -> edits.add(Edit.of("", Attribute.MONTH, column)));
        }
        edits.add(Edit.of("", Attribute.SERIES, series));
        if (kind == Kind.SNAPSHOTS) {
            edits.add(Edit.of("", Attribute.SUMS, "")); // stocks and balances add up within a date
        }
        return edits;
    }
}
