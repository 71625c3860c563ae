package io.landfall.audit;

import io.landfall.format.value.RecurringAmounts;
import io.landfall.format.value.SideWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the stored rows of one batch that have the turnover of a side, or of both, of the payments above them. {@link Twice} adds up a column
 * as it is written, and misses them. Like its plain sums, they count only if their groups follow each other.
 */
final class StoredTurnovers {

    /** Each spelling of a side costs a pass. */
    private static final int MAX_WORDS = 8;

    /** Two turnovers and their difference. */
    private static final int MAX_LINES = 3;

    /** The digits that a chain needs, beside those of the number of rows. */
    private static final double BEYOND_CHANCE = 5;

    private final Rows rows;
    private final double[] amounts;
    private final RecurringAmounts recurring;
    private final int[] sides;
    private final double least;
    private final List<Long> found = new ArrayList<>();
    private final List<Long> chain = new ArrayList<>();
    private double digits;
    private int groups;
    private boolean needsSides;

    private StoredTurnovers(Rows rows, double[] amounts, int[] sides, long rowsOfFile) {
        this.rows = rows;
        this.amounts = amounts;
        this.recurring = new RecurringAmounts(amounts, rows.size());
        this.sides = sides;
        this.least = BEYOND_CHANCE + Math.log10((double) rowsOfFile);
    }

    /** Their lines, in order. Only the first column of amounts is examined, and only if a field says debit or credit. */
    static List<Long> in(Rows rows, List<Field> fields, long rowsOfFile) {
        int[] columns = Twice.columns(fields);
        int side = Field.ofSides(fields, rows);
        if (columns.length == 0 || side < 0) {
            return List.of();
        }
        Optional<double[]> days = IntStream.of(Field.where(fields, field -> field.type() == Field.Type.DATE))
                .mapToObj(rows::numbers)
                .findFirst();
        return new StoredTurnovers(rows, rows.numbers(columns[0]), sides(rows, side), rowsOfFile).find(days);
    }

    private static int[] sides(Rows rows, int field) {
        int[] sides = new int[rows.size()];
        int words = 0;
        for (int row = 0; row < sides.length && words < MAX_WORDS; row++) {
            if (sides[row] == 0 && !rows.isMissing(row, field)) {
                String word = rows.text(row, field);
                int side = SideWords.signOf(word);
                rows.rowsWith(field, word).forEach(each -> sides[each] = side);
                words++;
            }
        }
        return sides;
    }

    /** A group begins below the last turnover. If none ends it, a new chain may begin with the next day, or below a row without a side. */
    private List<Long> find(Optional<double[]> days) {
        Payments sinceTurnover = new Payments();
        Payments sinceEdge = new Payments();
        int row = 0;
        while (row < rows.size()) {
            boolean follows = endOfTurnovers(row, sinceTurnover) > row;
            Payments group = follows ? sinceTurnover : sinceEdge;
            int end = endOfTurnovers(row, group);
            if (end > row) {
                if (!follows) {
                    closeChain();
                }
                extendChain(row, end, group);
                sinceTurnover = new Payments();
                sinceEdge = new Payments();
                row = end;
                continue;
            }
            sinceTurnover.add(amounts[row], sides[row]);
            sinceEdge.add(amounts[row], sides[row]);
            row++;
            if (sides[row - 1] == 0
                    || (row < rows.size() && days.isPresent() && days.get()[row] != days.get()[row - 1])) {
                sinceEdge = new Payments();
            }
        }
        closeChain();
        return found;
    }

    /** The row below those that have turnovers of a group. They must prove something. */
    private int endOfTurnovers(int from, Payments group) {
        int to = from;
        double proof = 0;
        for (; to < Math.min(rows.size(), from + MAX_LINES); to++) {
            if (group.digits(amounts[to], sides[to]).isEmpty()) {
                break;
            }
            proof += proof(to, group);
        }
        return proof > 0 ? to : from;
    }

    /** Any row of the group could have matched by chance, and an amount that recurs proves nothing. */
    private double proof(int row, Payments group) {
        double own = group.digits(amounts[row], sides[row]).orElseThrow() - Math.log10((double) group.count());
        return own > 0 && recurring.count(amounts[row]) == 1 ? own : 0;
    }

    private void extendChain(int from, int to, Payments group) {
        for (int row = from; row < to; row++) {
            chain.add(rows.line(row));
            digits += proof(row, group);
        }
        groups++;
        needsSides |= group.hasBothSides();
    }

    private void closeChain() {
        if (groups > 1 && needsSides && digits >= least) {
            found.addAll(chain);
        }
        chain.clear();
        digits = 0;
        groups = 0;
        needsSides = false;
    }
}
