package io.landfall.engine.layout.secondlook;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.LeftOut;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.mark.MarkedRows;
import io.landfall.engine.layout.row.BodyRows;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.LineQuestions;
import io.landfall.engine.question.LineQuestions.Lines;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Watches the rows of a body while they are sorted, so that a clean table needs no further pass. If some turn out to be no rows,
 * the body is sorted again, and its totals are checked without them.
 */
public final class SecondLook {

    /** The most rows that are held in memory. */
    static final int MAX_ROWS = 250_000;

    /** Further rows are collected only if these raise a doubt. */
    static final int FIRST_ROWS = 5_000;

    private final Frame frame;
    private final RowShape shape;
    private final Decisions decisions;
    private final MarkedRows marked;
    private final Figures figures;
    private final LastBlock block;
    private final SparseLines sparse;
    private final PartLines parts = new PartLines();
    private final List<Line> lines = new ArrayList<>();
    private final Map<Long, LeftOut.Kind> leftOut = new HashMap<>();
    private List<String> levels = List.of();
    private int limit = FIRST_ROWS;
    private boolean isCut;
    private long rows;
    private Row lastRow = new Row(0, List.of());

    private SecondLook(Frame frame, RowShape shape, Decisions decisions, MarkedRows marked) {
        this.marked = marked;
        this.frame = frame;
        this.shape = shape;
        this.decisions = decisions;
        this.figures = new Figures(frame, shape);
        this.block = new LastBlock(shape, figures);
        this.sparse = new SparseLines(shape, figures);
    }

    /** Sorts the records below a header into rows and lines that are left out. The lines of a fixed form stay, and raise no doubt. */
    public static BodyRows.Sorted sort(
            Grid whole, Frame frame, RowShape shape, Decisions decisions, boolean sampled, Set<Long> formLines)
            throws IOException {
        MarkedRows marked = MarkedRows.of(whole, frame, decisions);
        PrintedLines printed = PrintedLines.settle(marked.others(whole), frame, shape, decisions);
        Grid body = printed.without(whole);
        SecondLook look = new SecondLook(frame, shape, decisions, marked);
        Decisions provisional = decisions.provisional();
        BodyRows.Sorted sorted = look.watch(body, provisional, sampled, formLines);
        if (!sampled && look.mayMissSum()) {
            look = new SecondLook(frame, shape, decisions, marked);
            look.limit = MAX_ROWS;
            sorted = look.watch(body, provisional, sampled, formLines);
        }
        if (formLines.isEmpty()) {
            look.judge();
        }
        if (!look.leftOut.isEmpty() || !provisional.isUntouched()) {
            look.leftOut.putAll(marked.leftOut());
            sorted = BodyRows.sort(
                    body,
                    frame,
                    shape,
                    decisions,
                    sampled,
                    new BodyRows.Review(
                            look.leftOut,
                            line -> marked.isData(line) || formLines.contains(line),
                            row -> {},
                            row -> {}));
        }
        printed.addTo(sorted.account());
        sorted.account().groups(look.levels);
        marked.finish(whole, shape, sorted.account(), decisions);
        return sorted;
    }

    private BodyRows.Sorted watch(Grid body, Decisions provisional, boolean sampled, Set<Long> formLines)
            throws IOException {
        return BodyRows.sort(
                body,
                frame,
                shape,
                provisional,
                sampled,
                new BodyRows.Review(
                        marked.leftOut(),
                        line -> marked.isData(line) || formLines.contains(line),
                        this::add,
                        this::addGroup));
    }

    /** Whether a row may be the sum of more rows than were collected. */
    private boolean mayMissSum() {
        DistantSums sums = new DistantSums();
        return isCut
                && DistantSums.covers(rows)
                && Stream.concat(lines.stream(), Stream.of(figures.of(lastRow)))
                        .anyMatch(line -> sums.add(line.values()));
    }

    private void add(Row row) {
        if (marked.isData(row.line())) {
            return;
        }
        lastRow = row;
        block.add(row);
        sparse.add(row);
        collect(row, false);
    }

    private void addGroup(Row row) {
        if (row.isOfSheet()) {
            collect(row, true);
        }
    }

    private void collect(Row row, boolean isGroup) {
        rows++;
        if (!isCut && lines.size() == FIRST_ROWS && isDoubtful()) {
            limit = MAX_ROWS;
        }
        isCut = lines.size() == limit;
        if (!isCut) {
            lines.add(figures.of(row, isGroup));
            parts.add(row);
        }
    }

    private boolean isDoubtful() {
        return !lines.get(0).marks().equals(lines.get(1).marks())
                || (!lines.get(0).hasNumbers()
                        && !lines.get(1).marks().equals(lines.get(2).marks()))
                || Hierarchy.of(lines).isPresent()
                || !parts.among(lines).lines().isEmpty()
                || !SumRows.among(lines).isEmpty();
    }

    private void judge() throws UnreadableFileException {
        if (shape.kinds().equals(List.of(CellKind.TEXT))) {
            Optional<String> unsplit =
                    UnsplitLines.among(lines.stream().map(Line::label).toList());
            if (unsplit.isPresent()) {
                decisions.confirms(LineQuestions.unsplit(frame.scope(), unsplit.get()));
            }
        }
        judgeLastLines();
        if (!isCut) {
            judgeGroups();
            judgeSums();
        } else if (limit == MAX_ROWS) {
            decisions.confirms(LineQuestions.tooLong(frame.scope(), MAX_ROWS));
        }
        judgeSparseLines();
    }

    private void judgeSparseLines() throws UnreadableFileException {
        List<Line> headings = remaining(headings());
        if (!headings.isEmpty()
                && decisions.confirms(LineQuestions.leaveOut(
                        Lines.HEADINGS, frame.scope(), Figures.named(headings), Advice.LEAVE_OUT))) {
            leaveOut(headings, LeftOut.Kind.GROUP_HEADING);
        }
        List<Line> closing = remaining(sparse.closing());
        if (!closing.isEmpty()
                && decisions.confirms(
                        LineQuestions.leaveOut(Lines.BLOCK, frame.scope(), Figures.named(closing), Advice.LEAVE_OUT))) {
            leaveOut(closing, LeftOut.Kind.FOOTER);
        }
        List<Line> zeros = remaining(sparse.zeros());
        if (!zeros.isEmpty()
                && decisions.confirms(
                        LineQuestions.leaveOut(Lines.BLANK, frame.scope(), Figures.named(zeros), Advice.LEAVE_OUT))) {
            leaveOut(zeros, LeftOut.Kind.FOOTER);
        }
    }

    /** A bare "of which:" is a heading even if the lines below it are rows. */
    private List<Line> headings() {
        Map<Long, Line> found = new TreeMap<>();
        sparse.headings(!levels.isEmpty()).forEach(line -> found.put(line.number(), line));
        if (!isCut && shape.hasTypes()) {
            lines.stream().filter(Hierarchy::isOnlyIntroduction).forEach(line -> found.put(line.number(), line));
        }
        return List.copyOf(found.values());
    }

    private List<Line> remaining(List<Line> found) {
        return found.stream()
                .filter(line -> !leftOut.containsKey(line.number()))
                .toList();
    }

    private void judgeLastLines() throws UnreadableFileException {
        List<Line> last = block.find();
        List<Line> likely = block.likely(last, lines, isCut);
        List<Line> others = last.subList(0, last.size() - likely.size());
        if (!likely.isEmpty()
                && decisions.confirms(
                        LineQuestions.leaveOut(Lines.BLOCK, frame.scope(), Figures.named(likely), Advice.LEAVE_OUT))) {
            leaveOut(likely, LeftOut.Kind.FOOTER);
        }
        if (!others.isEmpty()
                && decisions.confirms(
                        LineQuestions.leaveOut(Lines.NAMES, frame.scope(), Figures.named(others), Advice.KEEP))) {
            leaveOut(others, LeftOut.Kind.FOOTER);
        }
    }

    private void judgeParts() throws UnreadableFileException {
        PartLines.Found found = parts.among(lines);
        if (found.lines().isEmpty()) {
            return;
        }
        Message named = Figures.named(found.lines());
        boolean areLeftOut = found.areRates()
                ? decisions.confirms(LineQuestions.leaveOut(Lines.RATES, frame.scope(), named, Advice.KEEP))
                : decisions.confirms(LineQuestions.leaveOut(Lines.PARTS, frame.scope(), named, Advice.LEAVE_OUT));
        if (areLeftOut) {
            leaveOut(found.lines(), LeftOut.Kind.FOOTER);
        }
    }

    private void judgeGroups() throws UnreadableFileException {
        lines.sort(Comparator.comparingLong(Line::number));
        judgeParts();
        GroupLines found =
                marked.hasGroups() ? new GroupLines(List.of(), List.of()) : GroupLines.settle(lines, frame, decisions);
        levels = Group.notation(found.groups());
        List<Line> heads = found.groups().stream().map(Group::head).toList();
        if (!found.parts().isEmpty() || !heads.stream().allMatch(Line::isGroup)) {
            Stream.concat(
                            heads.stream(),
                            lines.stream().filter(line -> line.isGroup() || Hierarchy.isOnlyIntroduction(line)))
                    .forEach(line -> leftOut.put(
                            line.number(), line.hasNumbers() ? LeftOut.Kind.SUBTOTAL : LeftOut.Kind.GROUP_HEADING));
            leaveOut(found.parts(), LeftOut.Kind.FOOTER);
        }
        lines.removeIf(Line::isGroup);
    }

    private void judgeSums() throws UnreadableFileException {
        List<Line> sums = SumRows.among(lines);
        if (!sums.isEmpty()
                && decisions.confirms(
                        LineQuestions.leaveOut(Lines.SUMS, frame.scope(), Figures.named(sums), Advice.LEAVE_OUT))) {
            leaveOut(sums, LeftOut.Kind.SUBTOTAL);
        }
    }

    private void leaveOut(List<Line> others, LeftOut.Kind kind) {
        others.forEach(line -> leftOut.put(line.number(), kind));
        lines.removeIf(line -> leftOut.containsKey(line.number()));
    }
}
