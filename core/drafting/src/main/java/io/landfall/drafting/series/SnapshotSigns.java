package io.landfall.drafting.series;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.format.value.Vocabulary;
import io.landfall.rows.series.Revision;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Weighs whether files of different dates show the state of the same items, and not what happened to them. */
final class SnapshotSigns {
    /** From a Friday to the Tuesday after a holiday. */
    private static final int MAX_DAILY_GAP = 4;

    /** The figures of so many rows don't stay by chance. */
    private static final double SURE_ROWS = 40;

    /** So many items don't recur by chance. */
    private static final double SURE_ITEMS = 6;

    /** The figures of so many rows don't all grow by chance. */
    private static final int SURE_GROWTH = 20;

    /** A running total grows by more in the last month of a year. Smaller steps are steady figures. */
    private static final double MIN_GROWTH = 1.05;

    /** A full list keeps this share of the items of the one before. */
    private static final double MIN_SHARE_OF_ITEMS = 0.8;

    /** A register also changes a few dates, as when a delivery is put off. */
    private static final double MIN_CHANGED = 0.2;

    private static final Pattern VALUE = Pattern.compile("(?iu)values?|значение|wert");

    private final DatasetContract contract;
    private final DraftSenders senders;
    private final boolean rowsHaveOwnDates;
    private final List<String> sums;
    private double pairs;
    private double items;
    private double words;
    private double names;
    private double wordless;
    private double steady;
    private double changes;
    private int rows;
    private int unchanged;
    private boolean onlyGrow = true;
    private long grown;

    /**
     * For one call of {@link #score}.
     *
     * @param rowsHaveOwnDates as the entries of a register have
     * @param sums the columns that the files would add up as additions
     */
    SnapshotSigns(DatasetContract contract, DraftSenders senders, boolean rowsHaveOwnDates, List<String> sums) {
        this.senders = senders;
        this.contract = contract;
        this.rowsHaveOwnDates = rowsHaveOwnDates;
        this.sums = sums;
    }

    /** Compares each file with its sender's last one of an earlier date, of its own name if there is one. */
    double score(List<List<SeenFile>> ofSenders, DateSource date) {
        for (List<SeenFile> files : ofSenders) {
            List<Dated> dated = files.stream()
                    .flatMap(file -> file.day(date).map(day -> new Dated(file, file.family(), day)).stream())
                    .toList();
            for (Dated later : dated) {
                dated.stream()
                        .filter(other -> other.day.isBefore(later.day))
                        .max(Comparator.comparing((Dated other) -> other.family.equals(later.family))
                                .thenComparing(Dated::day))
                        .ifPresent(earlier -> {
                            add(earlier.file, later.file, ChronoUnit.DAYS.between(earlier.day, later.day));
                            changes += rowsHaveOwnDates && haveTimesOfChange(earlier, later) ? 1 : 0;
                        });
            }
        }
        if (pairs == 0) {
            // The first files of several senders have only their common name.
            List<SeenFile> files = ofSenders.stream().flatMap(List::stream).toList();
            List<String> common = files.stream()
                    .limit(1)
                    .flatMap(SnapshotSigns::name)
                    .filter(word -> files.stream().allMatch(file -> name(file).anyMatch(word::equals)))
                    .toList();
            items = files.size() > 1 && areLevels(common) ? 1 : 0;
            words = items;
            names = items;
        }
        return sum();
    }

    private record Dated(SeenFile file, List<String> family, LocalDate day) {}

    private void add(SeenFile earlier, SeenFile later, long days) {
        pairs++;
        boolean hasWord = hasWord(later);
        boolean staysByNature = sums.isEmpty() || (days <= MAX_DAILY_GAP && !rowsHaveOwnDates);
        boolean isWordless = !hasWord && !rowsHaveOwnDates && isWordless(later);
        onlyGrow &= !rowsHaveOwnDates && !sums.isEmpty();
        if (!hasWord && !isWordless && !staysByNature && !onlyGrow) {
            return; // the same items alone can't lead
        }
        int[] partners = items(earlier, later, rowsHaveOwnDates);
        int paired = SampledRows.count(partners);
        double share = paired / (double) Math.max(1, Math.max(earlier.size(), later.size()));
        double same = Math.max(0, Math.min(1, 4 * share - 1));
        items += same;
        if (onlyGrow) {
            addGrowth(earlier, later, partners);
        }
        words += hasWord ? same : 0;
        names += hasWord && isOnlyCalledSo(later) ? same * Math.min(1, paired / SURE_ITEMS) : 0;
        wordless += isWordless ? same : 0;
        if (staysByNature && paired > 0) {
            List<String> figures = earlier.figuresLike(later);
            boolean isUnchanged = FilePair.equal(earlier, later, partners, figures) == paired;
            steady += same * (isUnchanged ? 1 : Math.max(0, 2 * FilePair.nearness(earlier, later, partners) - 1));
            unchanged += isUnchanged && same == 1 ? 1 : 0;
            rows += paired;
        }
    }

    /** After {@link #score}: the evidence of {@link SeriesSign#TIMES_OF_CHANGE}. On some days all items change, or none. */
    double byTimesOfChange() {
        return SeriesSign.SNAPSHOTS.times(1)
                + SeriesSign.TIMES_OF_CHANGE.times(Math.min(1, 2 * changes / Math.max(1, pairs)));
    }

    private boolean haveTimesOfChange(Dated earlier, Dated later) {
        if (!earlier.file.sharesTime(later.file)) {
            return false;
        }
        List<String> time = earlier.file.time().stream().toList();
        long[] before = earlier.file.hashes(time);
        long[] after = later.file.hashes(time);
        int[] partners = items(earlier.file, later.file, false);
        int[] changed = FilePair.paired(partners)
                .filter(row -> before[row] != after[partners[row]])
                .toArray();
        int paired = SampledRows.count(partners);
        List<String> values = Stream.concat(time.stream(), earlier.file.figuresLike(later.file).stream())
                .toList();
        return paired >= Math.max(SURE_ITEMS, MIN_SHARE_OF_ITEMS * earlier.file.size())
                && changed.length >= MIN_CHANGED * paired
                && changed.length < paired
                // After a month, most customers have a new payment, and a few late ones are carried over.
                && (2 * changed.length <= paired || !later.day.isAfter(earlier.day.plusDays(MAX_DAILY_GAP)))
                && FilePair.equal(earlier.file, later.file, partners, values) == paired - changed.length
                && Arrays.stream(changed)
                        .allMatch(row -> later.file
                                .day(partners[row])
                                .filter(day -> !day.isBefore(earlier.day.minusDays(1)) && !day.isAfter(later.day))
                                .isPresent());
    }

    private void addGrowth(SeenFile earlier, SeenFile later, int[] partners) {
        onlyGrow = earlier.figuresLike(later).contains(sums.get(0));
        if (onlyGrow) {
            double[] before = earlier.figures(sums.get(0));
            double[] after = later.figures(sums.get(0));
            long growing = FilePair.paired(partners)
                    .filter(row -> after[partners[row]] > MIN_GROWTH * before[row])
                    .count();
            grown += growing;
            onlyGrow = 2 * growing > earlier.size()
                    && FilePair.paired(partners).noneMatch(row -> after[partners[row]] < before[row]);
        }
    }

    /** All texts may name an item, or one of them, since others such as a link or a rank may change with each export. */
    private int[] items(SeenFile earlier, SeenFile later, boolean withTime) {
        List<String> labels = earlier.labelsLike(later).stream()
                .filter(name -> withTime || !earlier.time().equals(Optional.of(name)))
                .toList();
        return Stream.concat(Stream.of(labels), labels.stream().map(List::of))
                .distinct()
                .filter(columns -> earlier.isList(columns) && later.isList(columns))
                .map(columns -> FilePair.partners(earlier, later, columns))
                .max(Comparator.comparingInt(SampledRows::count))
                .orElse(new int[0]);
    }

    /** A list without numbers needs no word. Beside a summed column, a price is only the price of what was sold. */
    private boolean hasWord(SeenFile file) {
        Stream<String> headers = contract.columns().stream()
                .map(Column::source)
                .filter(any -> contract.overview().sums().isEmpty());
        return OverviewColumns.numbers(contract.columns()).isEmpty()
                || Stream.concat(titles(file), headers).anyMatch(SnapshotSigns::isLevel);
    }

    private Stream<String> titles(SeenFile file) {
        return Stream.of(
                file.sample().name(),
                String.join(" ", file.sample().found().titles().values()),
                contract.title(),
                contract.dataset());
    }

    private static boolean isLevel(String text) {
        return Vocabulary.occursIn(Vocabulary.Meaning.LEVEL, text);
    }

    private boolean isOnlyCalledSo(SeenFile file) {
        String sender = senders.of(file).toLowerCase(Locale.ROOT);
        return areLevels(name(file).filter(word -> !sender.contains(word)).toList());
    }

    private static boolean areLevels(List<String> words) {
        return !words.isEmpty() && words.stream().allMatch(SnapshotSigns::isLevel);
    }

    /** The words of its name, without those of its folders. */
    private static Stream<String> name(SeenFile file) {
        String path = file.sample().series();
        return Revision.of(path.substring(path.lastIndexOf('/') + 1)).stem().stream()
                .filter(file.family()::contains);
    }

    private boolean isWordless(SeenFile file) {
        return !sums.isEmpty()
                && sums.stream().map(contract::titleOf).allMatch(VALUE.asMatchPredicate())
                && titles(file).noneMatch(text -> SummedHeaders.isSummed(Vocabulary.wordsOf(text)));
    }

    private double sum() {
        double count = Math.max(1, pairs);
        // The figures of events hardly stay all as they are. Once may be a copied file.
        double stay = unchanged > Math.max(1, count / 10) ? items : steady;
        double ofFigures = SeriesSign.NO_WORD.times(wordless / count)
                + SeriesSign.STEADY_FIGURES.times(stay / count * Math.min(1, rows / SURE_ROWS));
        boolean mayRunOn = onlyGrow && pairs > 1 && grown >= SURE_GROWTH;
        return SeriesSign.SNAPSHOTS.times(1)
                + SeriesSign.SAME_ITEMS.times(items / count)
                + SeriesSign.LEVEL_WORD.times(words / count)
                + SeriesSign.LEVEL_NAME.times(names / count)
                + Math.max(ofFigures, SeriesSign.ONLY_GROWTH.when(mayRunOn));
    }
}
