package io.landfall.audit.folder;

import io.landfall.audit.folder.ColumnValues.Kind;
import io.landfall.audit.folder.ColumnValues.Sign;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges the claim that a column of one table continues a column of another. It gets the cells of both, and no headers or scores.
 * Where a column identifies the rows of both tables, the values of each identity are compared as well.
 */
public final class JoinAudit {
    /** Among more new columns, one has numbers of a like size by chance. */
    public static final int MANY_COLUMNS = 20;

    /** Fewer rows agree by chance. */
    private static final int MIN_PAIRED_ROWS = 8;

    /** The {@link #drift} of numbers of which one is twice the other. */
    private static final double MAX_DRIFT = 1 / 3.0;

    private static final int MIN_SHARED_TEXTS = 3;

    private final List<Column> before;
    private final List<Column> after;
    private final Set<Integer> ended;
    private final Set<Integer> begun;
    private final List<RowPair> paired;
    private final Map<Join, Fit> fits = new HashMap<>();

    /** What the cells say about a join. */
    public enum Verdict {
        /** The values continue, and those of no other column do so as well, unless the place decides. */
        SUPPORTED,
        UNPROVEN,
        /** The values are of another kind or size, or they clearly continue in another column. */
        CONTRADICTED
    }

    private enum Level {
        UNLIKE,
        UNKNOWN,
        ALIKE,
        CONTINUED
    }

    private record Join(int earlier, int later) {}

    private record RowPair(int earlier, int later) {}

    /** The drift is 1 unless the values follow their identities. */
    private record Fit(Level level, double drift) {
        boolean beats(Fit other) {
            return level == Level.CONTINUED && (other.level != level || 2 * drift < other.drift);
        }
    }

    private static final class Column {
        final ColumnValues values;
        final List<String> cells;
        final double[] numbers;

        /** The row of each value, or -1 if several have it. */
        final Map<String, Integer> rows = new HashMap<>();

        Column(List<String> written) {
            values = new ColumnValues(ColumnValues.kindOf(written), written, written.size());
            cells = written.stream()
                    .map(cell -> cell.strip().toLowerCase(Locale.ROOT))
                    .toList();
            numbers = values.kind() == Kind.NUMBER
                    ? written.stream().mapToDouble(ColumnValues::number).toArray()
                    : new double[0];
            IntStream.range(0, cells.size()).forEach(row -> rows.merge(cells.get(row), row, (one, other) -> -1));
            rows.remove("");
        }

        boolean identifies() {
            return values.kind() == Kind.TEXT && 2 * rows.size() > cells.size();
        }
    }

    /**
     * Takes the cells of two tables, column by column. All columns of a table have equally many.
     *
     * @param ended the indexes of the earlier columns whose headers the later table lacks
     * @param begun those of the later columns whose headers are new
     */
    public JoinAudit(List<List<String>> before, List<List<String>> after, Set<Integer> ended, Set<Integer> begun) {
        this.before = before.stream().map(Column::new).toList();
        this.after = after.stream().map(Column::new).toList();
        this.ended = Set.copyOf(ended);
        this.begun = Set.copyOf(begun);
        this.paired = this.before.stream()
                .filter(Column::identifies)
                .flatMap(one -> this.after.stream().filter(Column::identifies).map(other -> paired(one, other)))
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    private static List<RowPair> paired(Column one, Column other) {
        return one.rows.entrySet().stream()
                .map(value -> new RowPair(value.getValue(), other.rows.getOrDefault(value.getKey(), -1)))
                .filter(pair -> pair.earlier() >= 0 && pair.later() >= 0)
                .sorted(Comparator.comparingInt(RowPair::earlier))
                .toList();
    }

    /** Judges two columns by their indexes. */
    public Verdict judge(int earlier, int later) {
        Join join = new Join(earlier, later);
        Fit own = fit(join);
        // A rival says nothing if one of its columns clearly belongs to a third.
        List<Fit> rivals = rivals(join)
                .filter(rival -> fit(rival).level().compareTo(own.level()) >= 0 && !own.beats(fit(rival)))
                .filter(rival -> rivals(rival).noneMatch(third -> fit(third).beats(fit(rival))))
                .map(this::fit)
                .toList();
        if (own.level() == Level.UNLIKE || rivals.stream().anyMatch(rival -> rival.beats(own))) {
            return Verdict.CONTRADICTED;
        }
        boolean standsOut = rivals.isEmpty() && (own.level() == Level.CONTINUED || !hasManyNewColumns());
        return own.level() != Level.UNKNOWN && (standsOut || isInPlace(join)) ? Verdict.SUPPORTED : Verdict.UNPROVEN;
    }

    /** Whether there are more than {@link #MANY_COLUMNS}. */
    public boolean hasManyNewColumns() {
        return begun.size() > MANY_COLUMNS;
    }

    /** Whether the columns share values or follow their identities, which says more than a like size. */
    public boolean continues(int earlier, int later) {
        return fit(new Join(earlier, later)).level() == Level.CONTINUED;
    }

    private Stream<Join> rivals(Join join) {
        return Stream.concat(
                        begun.stream().map(later -> new Join(join.earlier(), later)),
                        ended.stream().map(earlier -> new Join(earlier, join.later())))
                .filter(rival -> !rival.equals(join));
    }

    /** Places say something only if as many columns begin as end. */
    private boolean isInPlace(Join join) {
        return ended.size() == begun.size() && join.earlier() == join.later();
    }

    private Fit fit(Join join) {
        return fits.computeIfAbsent(join, any -> fit(before.get(join.earlier()), after.get(join.later())));
    }

    private Fit fit(Column one, Column other) {
        double drift = drift(one, other, 0);
        if (drift <= MAX_DRIFT && 2 * drift < drift(one, other, paired.size() / 2)) {
            return new Fit(Level.CONTINUED, drift);
        }
        Sign sign = one.values.compare(other.values);
        Level level = switch (sign) {
            case SAME_VALUES, RECURRING_AMOUNTS -> Level.CONTINUED;
            case LIKE_VALUES -> Level.ALIKE;
            case SAME_KIND ->
                shareTexts(one, other)
                        ? Level.CONTINUED
                        : one.values.hasLikeSize(other.values) ? Level.ALIKE : Level.UNKNOWN;
            case NONE, PLAUSIBLE -> Level.UNKNOWN;
            case OTHER_SIZE, OTHER_KIND -> Level.UNLIKE;
        };
        return new Fit(level, 1);
    }

    /** A tenth is enough, since customers and products come and go. */
    private static boolean shareTexts(Column one, Column other) {
        long shared = one.rows.keySet().stream().filter(other.rows::containsKey).count();
        return one.values.kind() == Kind.TEXT
                && shared >= Math.max(MIN_SHARED_TEXTS, Math.min(one.rows.size(), other.rows.size()) / 10);
    }

    /**
     * The mean difference of the values of one identity, from 0 for equal ones to 1.
     *
     * @param shift pairs each row with that of another identity, which shows what chance gives
     */
    private double drift(Column one, Column other, int shift) {
        double sum = 0;
        int count = 0;
        for (int i = 0; i < paired.size(); i++) {
            int later = paired.get((i + shift) % paired.size()).later();
            double difference = difference(one, paired.get(i).earlier(), other, later);
            if (!Double.isNaN(difference)) {
                sum += difference;
                count++;
            }
        }
        return count < MIN_PAIRED_ROWS ? 1 : sum / count;
    }

    /** NaN if a value is missing, or both are 0. */
    private static double difference(Column one, int earlier, Column other, int later) {
        if (one.values.kind() == Kind.NUMBER && other.values.kind() == Kind.NUMBER) {
            double first = one.numbers[earlier];
            double second = other.numbers[later];
            return Math.abs(first - second) / (Math.abs(first) + Math.abs(second));
        }
        String first = one.cells.get(earlier);
        String second = other.cells.get(later);
        return first.isEmpty() || second.isEmpty() ? Double.NaN : first.equals(second) ? 0 : 1;
    }
}
