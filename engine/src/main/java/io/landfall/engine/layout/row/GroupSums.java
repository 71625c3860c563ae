package io.landfall.engine.layout.row;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Finds the rows that name a group and have the sums of the rows below them, as accounting programs write them. */
final class GroupSums {
    private static final int MAX_OPEN = 8;
    private static final int MAX_FOUND = 200_000;
    private static final int MIN_DIGITS = 5;

    private final RowShape shape;
    private final ColumnSum[] sums;
    private final Deque<Head> open = new ArrayDeque<>();
    private final Set<Long> found = new HashSet<>();
    private long heads;
    private long digits;

    private record Head(long line, SortedMap<Integer, String> numbers, List<ColumnSum> before) {}

    private GroupSums(RowShape shape) {
        this.shape = shape;
        this.sums = new ColumnSum[shape.width()];
        Arrays.fill(sums, ColumnSum.NONE);
    }

    /** Their lines; none unless the body begins with one, and most rows that lack their identifying cells are such. */
    static Set<Long> find(Grid body, Frame frame, RowShape shape) throws IOException {
        GroupSums groups = new GroupSums(shape);
        if (frame.below().stream().limit(2).noneMatch(groups::isHead)) {
            return shape.identifying().size() == 1 ? OutlineSums.find(body, shape) : Set.of();
        }
        body.read(row -> {
            groups.take(row);
            return groups.found.size() <= MAX_FOUND;
        });
        groups.close();
        return 2L * groups.found.size() > groups.heads && groups.digits >= MIN_DIGITS ? groups.found : Set.of();
    }

    private boolean isHead(Row row) {
        return Totals.lacksIdentity(row, shape)
                && Totals.labelField(row) < 0
                && !shape.numbers(row).isEmpty();
    }

    private void take(Row row) {
        if (!Totals.lacksIdentity(row, shape)) {
            shape.numbers(row).forEach((field, text) -> sums[field] = sums[field].plus(text));
            return;
        }
        close();
        if (isHead(row)) {
            heads++;
            open.add(new Head(row.line(), shape.numbers(row), List.of(sums)));
        }
        if (open.size() > MAX_OPEN) {
            open.removeFirst();
        }
    }

    private void close() {
        for (Iterator<Head> each = open.iterator(); each.hasNext(); ) {
            Head head = each.next();
            TotalCheck check = TotalCheck.of(
                    head.numbers(), field -> sums[field].since(head.before().get(field)));
            if (check.matches() > 0 && check.wrong() < 0) {
                found.add(head.line());
                digits += check.digits();
                each.remove();
            }
        }
    }
}
