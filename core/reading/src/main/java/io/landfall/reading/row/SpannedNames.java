package io.landfall.reading.row;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.record.TypedCells;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Names the figures that have only the name of their group. In an account card, "Debit" spans the account and the amount, and only the
 * account has a name below it. The amount is then called "Debit".
 */
public final class SpannedNames {
    private SpannedNames() {}

    /** The same frame with these names. */
    public static Frame addTo(Frame frame) {
        return frame.withNames(IntStream.range(0, frame.names().size())
                .mapToObj(field -> frame.names().get(field).isEmpty()
                        ? of(frame, field)
                        : frame.names().get(field))
                .toList());
    }

    /** The name of the group of an unnamed field; empty if it has none. */
    public static String of(Frame frame, int field) {
        String group = group(frame, field);
        return frame.names().contains(group) ? "" : group;
    }

    private static String group(Frame frame, int field) {
        List<Row> header = frame.header();
        int left = field - 1;
        if (header.size() < 2 || left < 0) {
            return "";
        }
        List<String> levels = header.stream()
                .map(row -> row.text(left))
                .filter(text -> !text.isEmpty())
                .toList();
        // Only a further name shows where a group ends, unless an earlier group has the same form.
        boolean hasEnd = !header.get(0).isBlank(field + 1)
                || IntStream.range(1, left).anyMatch(other -> isAlike(frame, other, field));
        if (levels.size() < 2 || header.get(0).isBlank(left) || !hasEnd || !hasFigures(frame, field)) {
            return "";
        }
        return HeaderKey.tidy(String.join(" ", levels.subList(0, levels.size() - 1)));
    }

    /**
     * The rows as sums are compared with them. A total is written across its whole group, so that its figure stands in the field of the
     * account. Here it is in the field of the amount.
     */
    public static Grid withTotalsInPlace(Grid body, Frame frame) {
        List<Integer> amounts = IntStream.range(0, frame.names().size())
                .filter(field -> !frame.names().get(field).isEmpty()
                        && frame.header().stream().allMatch(row -> row.isBlank(field))
                        && frame.names().get(field).equals(group(frame, field)))
                .boxed()
                .toList();
        if (amounts.isEmpty()) {
            return body;
        }
        int time = frame.shape().kinds().indexOf(CellKind.TIME);
        return taker -> body.read(row -> {
            boolean isTotal = (time >= 0 && !row.isBlank(time))
                    ? CellKind.of(row, time) == CellKind.TEXT
                    : Remarks.labelField(row) >= 0;
            return taker.take(isTotal ? moved(row, amounts) : row);
        });
    }

    private static Row moved(Row row, List<Integer> amounts) {
        List<Integer> sources =
                new ArrayList<>(IntStream.range(0, row.size()).boxed().toList());
        amounts.stream()
                .filter(field ->
                        field < row.size() && row.isBlank(field) && CellKind.of(row, field - 1) == CellKind.NUMBER)
                .forEach(field -> Collections.swap(sources, field - 1, field));
        List<String> cells = row.cells() instanceof TypedCells typed
                ? new MovedCells(typed, sources)
                : sources.stream().map(row.cells()::get).toList();
        return new Row(row.line(), cells, row.misquoted(), row.ended());
    }

    private static boolean isAlike(Frame frame, int other, int field) {
        Row lowest = frame.header().get(frame.header().size() - 1);
        return frame.header().stream().allMatch(row -> row.isBlank(other))
                && lowest.text(other - 1).equals(lowest.text(field - 1));
    }

    private static boolean hasFigures(Frame frame, int field) {
        return RowShape.spread(frame.below().stream()
                        .filter(row -> !row.isBlank(field))
                        .toList())
                .stream()
                .anyMatch(row -> CellKind.of(row, field) == CellKind.NUMBER && row.filled() > 2);
    }
}
