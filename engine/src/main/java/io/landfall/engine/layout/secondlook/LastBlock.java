package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.record.Row;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the lines at the end of a table that have another shape, or figures that are derived from its rows. */
final class LastBlock {

    private static final int MIN_ROWS = 3;
    private static final int MAX_RECENT = 40;

    private final RowShape shape;
    private final Figures figures;
    private final Deque<Row> recent = new ArrayDeque<>();
    private final List<Line> misfits = new ArrayList<>();
    private long rows;
    private boolean lackOnlyNumbers = true;

    LastBlock(RowShape shape, Figures figures) {
        this.shape = shape;
        this.figures = figures;
    }

    void add(Row row) {
        boolean isInBlock = !misfits.isEmpty() || (rows >= MIN_ROWS && isApart(recent.getLast(), row));
        if (isInBlock && misfits.size() < SecondLook.MAX_ROWS && isMisfit(row)) {
            misfits.add(figures.of(row));
            lackOnlyNumbers &= shape.identifying().size() > 1
                    && shape.fit(row).bad() == 0
                    && shape.identifying().stream().noneMatch(row::isBlank);
        } else {
            misfits.clear();
            lackOnlyNumbers = true;
        }
        rows++;
        recent.add(row);
        if (recent.size() > MAX_RECENT) {
            recent.removeFirst();
        }
    }

    private static boolean isApart(Row before, Row row) {
        return before.line() + 1 < row.line() && Frame.lineAfter(before) < row.line();
    }

    private boolean isMisfit(Row row) {
        RowShape.Fit fit = shape.fit(row);
        return shape.hasTypes() && (fit.good() == 0 || (fit.bad() > 0 && row.size() != shape.width()));
    }

    /** A single misfit is a damaged row, and a single "Max" without a gap is a name. */
    List<Line> find() {
        if (misfits.size() > 1) {
            return misfits;
        }
        List<Row> last = List.copyOf(recent);
        if (last.stream().noneMatch(row -> isStatistic(Figures.label(row)))) {
            return List.of();
        }
        List<Line> lines = last.stream().map(figures::of).toList();
        for (int from = MIN_ROWS; from < lines.size(); from++) {
            List<Line> above = lines.subList(0, from);
            List<Line> block = lines.subList(from, lines.size());
            long labels = block.stream()
                    .map(Line::label)
                    .filter(LastBlock::isStatistic)
                    .distinct()
                    .count();
            if (labels >= (isApart(last.get(from - 1), last.get(from)) ? 1 : 2)
                    && above.stream().noneMatch(line -> isStatistic(line.label()))
                    && block.stream().allMatch(line -> isStatistic(line.label()) || isSumOfLast(line, above))) {
                return block;
            }
        }
        return List.of();
    }

    /** Those of the found lines that are likely no rows. Figures can only be checked against all rows. */
    List<Line> likely(List<Line> found, List<Line> all, boolean isCut) {
        if (misfits.size() > 1) {
            return lackOnlyNumbers ? List.of() : found;
        }
        return isCut ? found : DerivedFigures.among(found, all);
    }

    /** Whether a text names a derived figure, such as "Median" or "Change on May, %". */
    static boolean isStatistic(String label) {
        return Vocabulary.is(
                        Meaning.STATISTIC,
                        label.endsWith(":") || label.endsWith(".") ? label.substring(0, label.length() - 1) : label)
                || (label.contains("%") && Vocabulary.occursIn(Meaning.STATISTIC, label));
    }

    private static boolean isSumOfLast(Line line, List<Line> above) {
        Amounts amounts = new Amounts(above);
        return IntStream.range(0, above.size() - 1)
                .anyMatch(from -> amounts.evidence(line, above.subList(from, above.size())) > 2);
    }
}
