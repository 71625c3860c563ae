package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.format.record.Row;
import java.util.ArrayList;
import java.util.List;

/** Finds the lines that lack most of what the other rows have, whatever their words are. */
final class SparseLines {

    private static final int MAX_LINES = 10_000;

    /** With fewer identifying cells, a row without them is only incomplete. */
    private static final int MIN_IDENTIFYING = 2;

    private final RowShape shape;
    private final Figures figures;
    private final List<Line> lone = new ArrayList<>();
    private final List<Line> last = new ArrayList<>();
    private final List<Line> zeros = new ArrayList<>();
    private Row previous = new Row(0, List.of());
    private long identified;
    private long others;

    SparseLines(RowShape shape, Figures figures) {
        this.shape = shape;
        this.figures = figures;
    }

    void add(Row row) {
        int cells = 0;
        for (int at = 0; at < shape.identifying().size() && cells < MIN_IDENTIFYING; at++) {
            cells += row.isBlank(shape.identifying().get(at)) ? 0 : 1;
        }
        if (cells == MIN_IDENTIFYING) {
            identified++;
            last.clear();
            previous = row;
        } else if (shape.identifying().size() >= MIN_IDENTIFYING) {
            addSparse(row, cells);
        }
    }

    private void addSparse(Row row, int cells) {
        if (cells == 0
                && row.isOfSheet()
                && zeros.size() < MAX_LINES
                && row.texts().stream().allMatch("0"::equals)) {
            zeros.add(figures.of(row));
        }
        if (row.isOfSheet() && row.filled() == 1 && shape.fit(row).good() == 0 && lone.size() < MAX_LINES) {
            lone.add(figures.of(row));
        } else if (others++ < MAX_LINES
                && 2 * cells < shape.identifying().size()
                && shape.fit(row).good() > 0
                && (Frame.lineAfter(previous) < row.line()
                        || (row.marks().bold() && !previous.marks().bold()))) {
            last.add(figures.of(row));
        }
    }

    /** Single texts between rows that have several texts, and numbers. One such line is an unfinished row, unless there are groups. */
    List<Line> headings(boolean hasGroups) {
        List<Line> above =
                lone.stream().filter(line -> line.number() < previous.line()).toList();
        return shape.hasTypes()
                        && 10 * others <= identified
                        && above.size() <= identified
                        && (hasGroups || above.size() > 1)
                ? above
                : List.of();
    }

    /** Lines with nothing but zeros, as a formula leaves them that was copied into empty rows. */
    List<Line> zeros() {
        return identified > zeros.size() ? zeros : List.of();
    }

    /** Figures that are set apart below the rows, and are the only ones that don't say what they are about. */
    List<Line> closing() {
        return last.size() == others && identified > others ? last : List.of();
    }
}
