package io.landfall.audit;

import io.landfall.format.value.TotalLabel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the stored rows of one batch that are the sums of the rows next to them. The batch is the window. A row that looks like the others
 * needs a match that is unlikely by chance in a file of that length, or several matches that follow each other as subtotals do.
 */
final class Twice {

    /** In a longer file only one column leads the search, and only small groups may have negative parts. */
    private static final int LONG_FILE = 20_000;

    private static final int MAX_COLUMNS = 12;
    private static final int MAX_LEADS = 3;
    private static final int SIGNED_WINDOW = 400;
    private static final int MAX_TURNOVER = 8;
    private static final int FEW_NEIGHBOURS = 4;
    private static final int MIN_ROUNDED = 100;
    private static final int LAST_ROWS = 5;
    private static final int MAX_SHARED_LABEL = 10;

    /** So many rows show which fields are usually filled. */
    private static final int SAMPLE = 500;

    /** A figure of four digits. */
    private static final double MIN_SUM_BY_TEXT = 1e3;

    private static final int MIN_PARTS_OF_DATED_TOTAL = 10;

    /** A plain row is a sum if fewer than one in 10 to this power of such files have its match by chance. */
    private static final double BEYOND_CHANCE = 2.5;

    private final Rows rows;
    private final List<Field> fields;
    private final long rowsOfFile;
    private final double[][] figures;
    private final int[] texts;
    private Optional<RunningSums> sums = Optional.empty();
    private Optional<int[]> usual = Optional.empty();

    private record Match(int row, RunningSums.Run run, double digits) {}

    Twice(Rows rows, List<Field> fields, long rowsOfFile) {
        this.rows = rows;
        this.fields = fields;
        this.rowsOfFile = rowsOfFile;
        this.figures = IntStream.of(columns(fields)).mapToObj(rows::numbers).toArray(double[][]::new);
        this.texts = Field.where(fields, field -> field.type() == Field.Type.TEXT);
    }

    /** The fields that are examined, the amounts first. */
    static int[] columns(List<Field> fields) {
        return IntStream.of(Field.where(fields, field -> field.type() == Field.Type.FIGURE))
                .boxed()
                .sorted(Comparator.comparingLong(
                        field -> Integer.toUnsignedLong(fields.get(field).amount())))
                .limit(MAX_COLUMNS)
                .mapToInt(field -> field)
                .toArray();
    }

    /** Their lines, in order. */
    List<Long> find() {
        boolean isLong = rowsOfFile > LONG_FILE;
        SortedSet<Long> found = new TreeSet<>();
        for (int step : new int[] {-1, 1}) {
            Map<Integer, Match> plain = new TreeMap<>();
            for (int lead = 0; lead < Math.min(figures.length, isLong ? 1 : MAX_LEADS); lead++) {
                for (int row : candidates(lead, step, isLong)) {
                    judge(row, lead, step, plain, found);
                }
            }
            found.addAll(chained(List.copyOf(plain.values())));
        }
        if (!isLong && figures.length > 0) {
            found.addAll(sumsByText());
        }
        return List.copyOf(found);
    }

    /** The last rows of a statement may have the turnover of each side: the sum of the rows above that share a text with them. */
    private List<Long> sumsByText() {
        List<Long> found = new ArrayList<>();
        for (int row = Math.max(0, rows.size() - LAST_ROWS); row < rows.size(); row++) {
            int last = row;
            if (isLarge(row) && IntStream.of(texts).anyMatch(field -> isSumByText(last, field))) {
                found.add(rows.line(row));
            }
        }
        return found;
    }

    /** Whether an amount has enough digits, and exceeds three in four of those above it. Other rows then cost no strings. */
    private boolean isLarge(int row) {
        double[] amounts = figures[0];
        int larger = 0;
        for (int above = 0; above < row; above++) {
            larger += Math.abs(amounts[above]) > Math.abs(amounts[row]) ? 1 : 0;
        }
        return 4 * larger <= row && Math.abs(amounts[row]) > MIN_SUM_BY_TEXT * Cells.lastPlace(amounts[row]);
    }

    private boolean isSumByText(int row, int field) {
        int parts = 0;
        double sum = 0;
        for (int above : rows.rowsWith(field, rows.text(row, field)).toArray()) {
            if (above < row && !Double.isNaN(figures[0][above])) {
                parts++;
                sum += figures[0][above];
            }
        }
        return parts >= LAST_ROWS && Math.abs(sum - figures[0][row]) < 1e-9 * Math.abs(figures[0][row]);
    }

    /** The rows that are near the sum of some neighbours. */
    private int[] candidates(int lead, int step, boolean isLong) {
        double[] column = figures[lead];
        int size = rows.size();
        boolean isSigned = !isLong && Arrays.stream(column, 0, size).anyMatch(value -> value < 0);
        double least = isLong || lead > 0 ? MIN_ROUNDED : 1; // a smaller figure has too few digits
        IntStream.Builder found = IntStream.builder();
        for (int row = 0; row < size; row++) {
            double figure = column[row];
            // A whole number may be a rounded sum.
            double near = isLong ? 0.006 : (Math.abs(figure) >= MIN_ROUNDED && figure == Math.rint(figure)) ? 2 : 0.06;
            if (!isSigned && isPassedSoon(column, size, row, step, near)) {
                continue;
            }
            double most = Math.abs(figure) + near;
            double sum = 0;
            double turnover = 0;
            int parts = 0;
            for (int at = row + step; at >= 0 && at < size && most > least; at += step) {
                double part = Double.isNaN(column[at]) ? 0 : column[at];
                sum += part;
                turnover += Math.abs(part);
                parts += part == 0 ? 0 : 1;
                if (Math.abs(sum - figure) <= near
                        && part != 0
                        && (parts > 1 || (!isLong && label(row) == TotalLabel.SURE))) {
                    found.add(row);
                    break;
                }
                // Amounts that cancel each other would never exceed it.
                if ((Math.abs(sum) > most || turnover > MAX_TURNOVER * most)
                        && !(isSigned && Math.abs(at - row) < SIGNED_WINDOW)) {
                    break;
                }
            }
        }
        // A total of all rows may be far beyond the window for negative parts.
        return (isSigned && size > SIGNED_WINDOW ? found.add(step < 0 ? size - 1 : 0) : found)
                .build()
                .toArray();
    }

    /**
     * Whether the sum of the next few neighbours passes a figure without meeting it, as for most rows. Their number is fixed,
     * since a loop that ends at the first larger sum is mispredicted in each row.
     */
    private static boolean isPassedSoon(double[] column, int size, int row, int step, double near) {
        int last = row + FEW_NEIGHBOURS * step;
        if (last < 0 || last >= size) {
            return false;
        }
        double sum = 0;
        for (int distance = 1; distance <= FEW_NEIGHBOURS; distance++) {
            sum += column[row + distance * step];
            if (Math.abs(sum - column[row]) <= near) {
                return false;
            }
        }
        return Math.abs(sum) > Math.abs(column[row]) + near; // false if a figure is missing
    }

    private void judge(int row, int lead, int step, Map<Integer, Match> plain, Set<Long> found) {
        if (Double.isNaN(figures[lead][row])
                || Math.abs(figures[lead][row]) < (lead == 0 ? Double.MIN_VALUE : MIN_ROUNDED)) {
            return;
        }
        TotalLabel label = label(row);
        if (label != TotalLabel.SURE && isListed(lead, figures[lead][row])) {
            return;
        }
        boolean isUnlike = label != TotalLabel.NONE || lacksNames(row);
        double[] own = new double[figures.length];
        int stated = 0;
        for (int column = 0; column < own.length; column++) {
            double figure = figures[column][row];
            stated += Math.abs(figure) > 0 ? 1 : 0;
            own[column] = label != TotalLabel.SURE && isListed(column, figure) ? Double.NaN : figure;
        }
        int edge = step < 0 ? row : row + 1;
        boolean isAtEnd = row == 0 || row == rows.size() - 1;
        for (RunningSums.Run run :
                sums().runs(own, lead, edge, step, isAtEnd ? rows.size() : SIGNED_WINDOW, isUnlike)) {
            int matched = run.matched().cardinality();
            boolean isWhole = run.to() - run.from() == rows.size() - 1;
            double digits = run.digits() - (isWhole ? 0 : Math.log10(Math.max(1, run.parts())));
            double tries = Math.log10(isWhole ? 2 : (double) rowsOfFile);
            // Two payments often add up to a third one.
            boolean isPair = run.parts() == 2 && matched == 1;
            if (!run.missed().isEmpty() && run.missed().cardinality() >= matched) {
                continue;
            }
            if (run.parts() < 2) {
                if (label == TotalLabel.SURE && matched == stated) {
                    found.add(rows.line(row));
                }
            } else if (isUnlike && (label == TotalLabel.SURE || digits >= Math.max(1, tries + (isPair ? 1 : -1)))) {
                found.add(rows.line(row));
            } else if (2L * matched >= stated) {
                if (!isPair && digits - tries >= BEYOND_CHANCE && !hasOwnDate(row, run)) {
                    found.add(rows.line(row));
                }
                plain.merge(row, new Match(row, run, digits), (one, other) -> one.digits < other.digits ? other : one);
            }
        }
    }

    /** Whether two other rows have a figure too. Prices from a list often add up to each other, however many digits they have. */
    private boolean isListed(int column, double figure) {
        double[] all = figures[column];
        int found = 0;
        for (int row = 0, size = rows.size(); row < size && found <= 2; row++) {
            found += all[row] == figure ? 1 : 0;
        }
        return found > 2;
    }

    /** The matches whose runs follow each other without a row between, if together they are beyond chance. */
    private List<Long> chained(List<Match> matches) {
        List<Long> found = new ArrayList<>();
        int first = 0;
        for (int at = 1; at <= matches.size(); at++) {
            if (at == matches.size() || start(matches.get(at)) != end(matches.get(at - 1))) {
                List<Match> chain = matches.subList(first, at);
                boolean coversAll = end(chain.get(chain.size() - 1)) - start(chain.get(0)) >= rowsOfFile;
                double digits = chain.stream().mapToDouble(Match::digits).sum();
                if (chain.size() > 1
                        && digits
                                >= (coversAll ? BEYOND_CHANCE : 2 * BEYOND_CHANCE + Math.log10((double) rowsOfFile))) {
                    chain.forEach(match -> found.add(rows.line(match.row)));
                }
                first = at;
            }
        }
        return found;
    }

    private static int start(Match match) {
        return Math.min(match.row, match.run.from());
    }

    private static int end(Match match) {
        return Math.max(match.row + 1, match.run.to());
    }

    /** A sum has no date, or that of its parts. */
    private boolean hasOwnDate(int row, RunningSums.Run run) {
        return (run.to() - run.from() < rows.size() - 1 || run.parts() < MIN_PARTS_OF_DATED_TOTAL)
                && IntStream.of(Field.where(fields, field -> field.type() == Field.Type.DATE))
                        .mapToObj(rows::numbers)
                        .anyMatch(days -> !Double.isNaN(days[row])
                                && (days[row] != days[run.from()] || days[row] != days[run.to() - 1]));
    }

    /** A word that many complete rows share is a name. If they are sums, they follow each other. */
    private TotalLabel label(int row) {
        boolean lacksNames = lacksNames(row);
        if (!lacksNames && usual().length > 1) {
            return TotalLabel.NONE; // a row that has its date and its other names may be called anything
        }
        return IntStream.of(texts)
                .filter(field -> TotalLabel.of(rows.text(row, field).strip()) != TotalLabel.NONE)
                .filter(field -> lacksNames
                        || rows.rowsWith(field, rows.text(row, field)).count() <= MAX_SHARED_LABEL)
                .mapToObj(field -> TotalLabel.of(rows.text(row, field).strip()))
                .max(Comparator.naturalOrder())
                .orElse(TotalLabel.NONE);
    }

    /** Whether it lacks at least half of the texts and dates that most rows have. */
    private boolean lacksNames(int row) {
        int missing = 0;
        for (int field : usual()) {
            missing += rows.isMissing(row, field) ? 1 : 0;
        }
        return missing > 0 && 2 * missing >= usual().length;
    }

    private int[] usual() {
        if (usual.isEmpty()) {
            usual = Optional.of(IntStream.of(Field.where(fields, Field::identifies))
                    .filter(this::isMostlyFilled)
                    .toArray());
        }
        return usual.get();
    }

    private boolean isMostlyFilled(int field) {
        int step = 1 + rows.size() / SAMPLE;
        int missing = 0;
        for (int row = 0; row < rows.size(); row += step) {
            missing += rows.isMissing(row, field) ? step : 0;
        }
        return 4 * missing <= rows.size();
    }

    private RunningSums sums() {
        if (sums.isEmpty()) {
            sums = Optional.of(new RunningSums(figures, rows.size()));
        }
        return sums.get();
    }
}
