package io.landfall.drafting.series;

import io.landfall.rows.series.Revision;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two files of one time that share at least half of its identities.
 *
 * @param partners for each row of the earlier file the index of the later row with its identity, or -1
 * @param sameness above 0 if they are rather versions of the same records than files of two senders; see {@link SeriesSign}
 * @param name what their paths show
 */
@SuppressWarnings("ArrayRecordComponent") // pairs are never compared, and may have many rows
record FilePair(SeenFile earlier, SeenFile later, int[] partners, double sameness, SeriesSign name) {
    /** A near figure differs by no more than this share. */
    private static final double TOLERANCE = 0.1;

    /** A column with more values is no status. */
    private static final int MAX_STATES = 3;

    /** Shorter numbers in names may be those of senders. */
    private static final Pattern SERIAL = Pattern.compile("\\d{3,}");

    /** Empty if they share too little. Then single repeated rows are left to the files' own questions. */
    static Optional<FilePair> of(SeenFile earlier, SeenFile later, List<String> key) {
        SeriesSign name = name(earlier, later);
        List<String> figures = earlier.figuresLike(later);
        List<String> identity = key.isEmpty() ? earlier.labelsLike(later) : key;
        int[] partners = datedPartners(earlier, later, identity);
        if (key.isEmpty() && name != SeriesSign.OTHER_NAME) {
            for (List<String> other : despiteChangedTexts(earlier, later)) {
                int[] more = datedPartners(earlier, later, other);
                if (SampledRows.count(more) > SampledRows.count(partners)) {
                    partners = more;
                    identity = other;
                }
            }
        }
        double paired = SampledRows.count(partners);
        double equal = figures.isEmpty() ? paired : equal(earlier, later, partners, figures);
        long mine = earlier.rowsWithin(later).count();
        long theirs = later.rowsWithin(earlier).count();
        boolean mayBePartial = !key.isEmpty() || name == SeriesSign.REVISED_NAME;
        double share = Math.min(
                1, Math.max(2 * paired / (mine + theirs), (mayBePartial ? paired : equal) / Math.min(mine, theirs)));
        if (paired < 2 || share < 0.5) {
            return Optional.empty();
        }
        double sameness = SeriesSign.TWO_FILES.times(1)
                + SeriesSign.SAME_IDENTITIES.times(share * share)
                + SeriesSign.EQUAL_FIGURES.times(Math.pow(equal / paired, 2))
                + SeriesSign.NEAR_FIGURES.times(nearness(earlier, later, partners))
                + SeriesSign.RECURRING_IDENTITIES.when(recur(earlier, identity))
                + SeriesSign.UNDATED.when(key.isEmpty() && earlier.date().isEmpty() && !earlier.listsPeriods())
                + name.times(1);
        return Optional.of(new FilePair(earlier, later, partners, sameness, name));
    }

    /** The columns that may identify a row whose status has changed, as from "pending" to "booked", or whose other texts have. */
    private static List<List<String>> despiteChangedTexts(SeenFile earlier, SeenFile later) {
        List<String> labels = earlier.labelsLike(later);
        List<String> figures = earlier.figuresLike(later);
        List<List<String>> all = new ArrayList<>();
        for (String status : labels) {
            int values = earlier.distinct(List.of(status));
            if (values > 1 && values <= MAX_STATES && !earlier.time().equals(Optional.of(status))) {
                all.add(labels.stream().filter(label -> !label.equals(status)).toList());
            }
        }
        all.removeIf(rest -> rest.size() < 2);
        if (!figures.isEmpty()) {
            all.add(Stream.concat(earlier.time().stream(), figures.stream()).toList());
        }
        all.removeIf(columns -> recur(earlier, columns));
        return all;
    }

    /** Whether more than a fifth of a file's rows have the identity of an earlier row. */
    private static boolean recur(SeenFile file, List<String> identity) {
        return 5 * file.distinct(identity) < 4 * file.size();
    }

    /** A line without a date, such as a remark that each file has, is in no common time. */
    private static int[] datedPartners(SeenFile earlier, SeenFile later, List<String> columns) {
        int[] partners = partners(earlier, later, columns);
        if (earlier.time().isPresent()) {
            Arrays.setAll(partners, row -> earlier.day(row).isPresent() ? partners[row] : -1);
        }
        return partners;
    }

    static int[] partners(SeenFile earlier, SeenFile later, List<String> columns) {
        return SampledRows.partners(earlier.hashes(columns), later.hashes(columns));
    }

    static IntStream paired(int[] partners) {
        return IntStream.range(0, partners.length).filter(row -> partners[row] >= 0);
    }

    static long equal(SeenFile earlier, SeenFile later, int[] partners, List<String> columns) {
        long[] before = earlier.hashes(columns);
        long[] after = later.hashes(columns);
        return paired(partners)
                .filter(row -> before[row] == after[partners[row]])
                .count();
    }

    /** From 0 if paired rows have near figures no more often than other rows, to 1 if all have. Summed columns decide, if any. */
    static double nearness(SeenFile earlier, SeenFile later, int[] partners) {
        int[] rows = paired(partners).toArray();
        List<String> figures = earlier.figuresLike(later);
        List<String> summed = figures.stream().filter(earlier::isSummed).toList();
        double near = 0;
        double byChance = 0;
        for (String column : summed.isEmpty() ? figures : summed) {
            double[] before = earlier.figures(column);
            double[] after = later.figures(column);
            for (int i = 0; i < rows.length; i++) {
                near += isNear(before[rows[i]], after[partners[rows[i]]]) ? 1 : 0;
                byChance += isNear(before[rows[i]], after[partners[rows[(i + rows.length / 2) % rows.length]]]) ? 1 : 0;
            }
        }
        double all = (double) rows.length * (summed.isEmpty() ? figures : summed).size();
        return near > byChance ? (near - byChance) / (all - byChance) : 0;
    }

    private static boolean isNear(double one, double other) {
        return Math.abs(one - other) <= TOLERANCE * Math.abs(one);
    }

    private static SeriesSign name(SeenFile earlier, SeenFile later) {
        Revision one = earlier.revision();
        Revision other = later.revision();
        if (one.stem().equals(other.stem())) {
            return one.marks() == other.marks() && one.number() == other.number()
                    ? SeriesSign.SAME_NAME
                    : SeriesSign.REVISED_NAME;
        }
        if (earlier.family().equals(later.family())
                && later.overtakes(earlier)
                && other.stem().stream()
                        .filter(word -> !one.stem().contains(word))
                        .allMatch(SERIAL.asMatchPredicate())) {
            return SeriesSign.SAME_NAME;
        }
        return earlier.family().containsAll(later.family()) || later.family().containsAll(earlier.family())
                ? SeriesSign.UNCLEAR_NAME
                : SeriesSign.OTHER_NAME;
    }

    boolean isOfOneSender(DraftSenders senders) {
        return senders.of(earlier).equals(senders.of(later));
    }

    /** Whether they are given to two senders although one may as well be a version of the other. */
    boolean isSplitByGuess(DraftSenders senders) {
        return name == SeriesSign.UNCLEAR_NAME && sameness > -SeriesSign.LIKELY && !isOfOneSender(senders);
    }

    boolean isClear() {
        return Math.abs(sameness) >= SeriesSign.CLEAR;
    }

    /** Whether the later file is surely the next export of the same source, and has further days. An original outlasts a few corrections. */
    boolean goesOn() {
        return sameness >= SeriesSign.CLEAR
                && name != SeriesSign.OTHER_NAME
                && earlier.revision().marks() <= later.revision().marks()
                && endsLater();
    }

    boolean endsLater() {
        return earlier.span().isPresent()
                && later.span()
                        .orElseThrow()
                        .last()
                        .isAfter(earlier.span().get().last());
    }

    /** Whether both have the same rows, so that their order does not matter. */
    boolean isCopy() {
        return earlier.isWhole() && later.isWhole() && Arrays.equals(earlier.hashes(), later.hashes());
    }

    boolean beginsTogether() {
        return earlier.span().map(SeenFile.Span::first).equals(later.span().map(SeenFile.Span::first));
    }

    /** The share of the rows that one of the two has in their common time, and the other has too. */
    double repeated(SeenFile file) {
        return SampledRows.count(partners)
                / (double)
                        file.rowsWithin(file.equals(earlier) ? later : earlier).count();
    }

    /** The rows of the earlier file that the later one lacks in its time. Its first day may be partial. */
    IntStream dropped() {
        Optional<LocalDate> partial = later.span().map(SeenFile.Span::first).filter(any -> !beginsTogether());
        return earlier.rowsWithin(later)
                .filter(row -> partners[row] < 0 && (partial.isEmpty() || !partial.equals(earlier.day(row))));
    }
}
