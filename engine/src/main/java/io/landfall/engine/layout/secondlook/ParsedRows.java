package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.secondlook.Figures.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The second look at a text that is written as declared. It uses the parsed values, and only decides whether to search a layout. */
public interface ParsedRows {

    /** The first rows of a file that are examined. */
    int MAX_ROWS = 200;

    int size();

    /** A number or time; NaN if it is missing. */
    double value(int row, int column);

    /** A text; empty if it is missing. */
    String text(int row, int column);

    /** Whether the first rows of a file with these columns raise a doubt. */
    default boolean beginsOddly(List<CellKind> kinds) {
        int count = Math.min(size(), MAX_ROWS);
        if (kinds.equals(List.of(CellKind.TEXT))) {
            return UnsplitLines.among(IntStream.range(0, count)
                            .mapToObj(row -> text(row, 0))
                            .toList())
                    .isPresent();
        }
        int[] fields = Figures.fields(kinds);
        int label = kinds.indexOf(CellKind.TEXT);
        if (label >= 0
                && fields.length > 0
                && IntStream.range(0, count).anyMatch(row -> PartLines.introduces(text(row, label)))) {
            return true;
        }
        int time = kinds.indexOf(CellKind.TIME);
        List<Line> lines = new ArrayList<>();
        for (int row = 0; fields.length > 0 && row < count; row++) {
            double[] values = new double[fields.length];
            for (int column = 0; column < fields.length; column++) {
                values[column] = value(row, fields[column]);
            }
            lines.add(new Line(row, values, time < 0 ? 0 : (long) value(row, time)));
        }
        return !SumRows.among(lines).isEmpty();
    }

    /** Whether these rows, which follow those that {@code sums} has seen, may have a sum of very many rows. */
    default boolean hasDistantSum(List<CellKind> kinds, DistantSums sums, boolean isLast) {
        int[] fields = Figures.fields(kinds);
        double[] values = new double[fields.length];
        for (int row = 0; fields.length > 0 && row < size() && (isLast || sums.wantsMore()); row++) {
            if (sums.wantsMore() || row == size() - 1) {
                for (int column = 0; column < fields.length; column++) {
                    values[column] = value(row, fields[column]);
                }
                if (sums.add(values)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether its last rows do. */
    default boolean endsOddly(List<CellKind> kinds) {
        int label = kinds.indexOf(CellKind.TEXT);
        return label >= 0
                && IntStream.range(Math.max(0, size() - 3), size())
                        .anyMatch(row -> LastBlock.isStatistic(text(row, label)));
    }
}
