package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.mark.MarkWords;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.UnitRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What marks make of the lines of one body. Of several that fit a line, one with a label wins, and then the newest. */
public final class MarkedRows {
    private final Frame frame;
    private final List<Rule> rules = new ArrayList<>();
    private final Map<Long, Kind> leftOut = new HashMap<>();
    private final BitSet data = new BitSet();
    private final NavigableMap<Long, Mark> summing = new TreeMap<>();
    private final MarkedGroups groups = new MarkedGroups();
    private final Set<Mark.Kind> found = new HashSet<>();
    private long start;

    /** No line up to this one is the end. */
    private long passed;

    private record Rule(Mark mark, Predicate<BodyLine> test) {}

    private MarkedRows(Frame frame, List<Mark> marks) {
        this.frame = frame;
        for (Mark mark : marks) {
            // Without a header, the frame begins below that line already.
            if (mark.like().isPresent()
                    && !(mark.mark() == Mark.Kind.ROWS_AFTER && frame.header().isEmpty())) {
                rules.add(0, new Rule(mark, BodyLine.test(mark.like().get(), FieldNames.of(frame))));
            }
        }
        rules.sort(Comparator.comparing(
                rule -> rule.mark().like().orElseThrow().label().isEmpty()));
    }

    /** Reads the body. If the rows are marked to continue to the end, nothing is asked about a second table. */
    public static MarkedRows of(Grid body, Frame frame, Decisions decisions) throws IOException {
        if (decisions.marks().contains(Mark.ofValue(Mark.Kind.ROWS_BEFORE, "", ""))) {
            decisions.keep(question -> question.kind() == Question.Kind.SECOND_TABLE
                    && question.subject().matches("|block|names"));
        }
        MarkedRows rows = started(body, frame, decisions.marks());
        if (areAmong(decisions.marks())) {
            rows.settle(new MarkedBounds(body, frame, decisions));
        }
        return rows.read(body);
    }

    /** Reads the body, if there are marks of lines. */
    public static MarkedRows of(Grid body, Frame frame, List<Mark> marks) throws IOException {
        return started(body, frame, marks).read(body);
    }

    private static MarkedRows started(Grid body, Frame frame, List<Mark> marks) throws IOException {
        MarkedRows rows = new MarkedRows(frame, marks);
        if (!Mark.Kind.ROWS_AFTER.among(marks).isEmpty()) {
            BodyLine.read(body, rows::findStart);
        }
        return rows;
    }

    private void settle(MarkedBounds bounds) throws IOException {
        long falseStart = bounds.falseStart();
        if (falseStart > 0) {
            leftOut.put(falseStart, Kind.FOOTER);
            start = 0;
        }
        for (BodyLine line : bounds.passed(start)) {
            passed = line.number();
            if (bounds.isEndLabelled()) {
                leftOut.put(passed, Kind.TITLE);
            }
        }
    }

    private MarkedRows read(Grid body) throws IOException {
        if (!rules.isEmpty()) {
            takeTitle();
            BodyLine.read(body, this::take);
        }
        return this;
    }

    /** The frame without the lines that marks leave out, which would blur what its rows look like. No marked line is a row of units. */
    public static Frame cleaned(Frame frame, List<Mark> marks) {
        if (marks.isEmpty()) {
            return frame;
        }
        MarkedRows rows = new MarkedRows(frame, marks);
        List<Row> all =
                Stream.concat(frame.units().stream(), frame.below().stream()).toList();
        List<BodyLine> lines = BodyLine.of(all);
        lines.forEach(rows::findStart);
        lines.forEach(rows::take);
        List<Row> kept = all.stream()
                .filter(row -> !rows.leftOut.containsKey(row.line())
                        || (frame.header().isEmpty() && row.line() == frame.bodyLine()))
                .toList();
        Frame clean = new Frame(frame.titles(), frame.header(), List.of(), frame.names(), kept);
        boolean hasNoUnits = frame.header().isEmpty() || marks.contains(Mark.ofValue(Mark.Kind.ROWS_AFTER, "", ""));
        return hasNoUnits
                ? clean
                : clean.withUnits((int) all.stream()
                        .limit(Math.max(frame.units().size(), UnitRows.count(kept, clean.shape())))
                        .takeWhile(row -> !rows.leftOut.containsKey(row.line()) && !rows.isData(row.line()))
                        .count());
    }

    private void takeTitle() {
        List<Rule> above = rules.stream()
                .filter(rule -> rule.mark().value().equals(Mark.ABOVE_HEADER))
                .toList();
        List<BodyLine> titles = BodyLine.of(frame.titles());
        int levels = above.stream()
                .mapToInt(rule -> Math.max(1, rule.mark().level())
                        + Math.max(1, rule.mark().rows())
                        - 1)
                .max()
                .orElse(0);
        for (BodyLine title : titles.subList(Math.max(0, titles.size() - levels), titles.size())) {
            // A title may have other fields than the body, so only its label is compared.
            above.stream()
                    .map(Rule::mark)
                    .filter(mark -> {
                        LinePattern like = mark.like().orElseThrow();
                        return BodyLine.test(
                                        LinePattern.ANY.labelled("", like.text(), like.starts(), like.ends()),
                                        FieldNames.of(frame))
                                .test(title);
                    })
                    .findFirst()
                    .ifPresent(mark -> groups.addTitle(title, mark));
        }
    }

    private void findStart(BodyLine line) {
        if (isFirst(Mark.Kind.ROWS_AFTER, line)) {
            start = line.number();
        }
    }

    private boolean isFirst(Mark.Kind kind, BodyLine line) {
        return !found.contains(kind)
                && rules.stream()
                        .anyMatch(rule ->
                                rule.mark().mark() == kind && rule.test().test(line))
                && found.add(kind);
    }

    private void take(BodyLine line) {
        if (line.number() <= start || found.contains(Mark.Kind.ROWS_BEFORE)) {
            leftOut.put(line.number(), line.number() <= start ? Kind.TITLE : Kind.FOOTER);
            return;
        }
        Optional<Mark> mark = rules.stream()
                .filter(rule -> rule.mark().mark().isOfLines() && rule.test().test(line))
                .map(Rule::mark)
                .findFirst();
        Mark.Kind kind = mark.map(Mark::mark).orElse(Mark.Kind.DATA);
        boolean isEnd = line.number() > passed && isFirst(Mark.Kind.ROWS_BEFORE, line);
        if (kind == Mark.Kind.SUBTOTAL) {
            leftOut.put(line.number(), Kind.SUBTOTAL);
            summing.put(line.number(), mark.orElseThrow());
        } else if (isEnd || kind == Mark.Kind.NO_DATA) {
            leftOut.put(line.number(), Kind.FOOTER);
        } else if (kind == Mark.Kind.GROUP) {
            leftOut.put(line.number(), Kind.GROUP_HEADING);
            summing.put(line.number(), mark.orElseThrow());
            groups.addHead(line, mark.orElseThrow());
        } else {
            data.set(Math.toIntExact(line.number()), mark.isPresent());
            groups.addRow(line);
        }
    }

    /** Whether some marks are about the lines below the header. */
    public static boolean areAmong(List<Mark> marks) {
        return marks.stream().anyMatch(mark -> mark.mark().compareTo(Mark.Kind.ROWS_AFTER) >= 0);
    }

    /** The records about which the marks say nothing. */
    public Grid others(Grid body) {
        return rules.isEmpty() && leftOut.isEmpty()
                ? body
                : taker -> body.read(row -> leftOut.containsKey(row.line()) || isData(row.line()) || taker.take(row));
    }

    /** The lines that are no rows. */
    public Map<Long, Kind> leftOut() {
        return leftOut;
    }

    /** Whether a line is a row, whatever it looks like. */
    public boolean isData(long line) {
        return line < data.length() && data.get((int) line);
    }

    /** The marks of the lines of subtotals and groups. */
    public NavigableMap<Long, Mark> summing() {
        return summing;
    }

    public boolean hasGroups() {
        return !groups.isEmpty();
    }

    /** Pins the groups, and notes the marks that could not be applied. */
    public void finish(LineAccount account, Decisions decisions) throws IOException {
        if (hasGroups()) {
            groups.pin(account);
        }
        rules.stream()
                .map(Rule::mark)
                .filter(mark -> mark.mark().isOfLines()
                        ? !BodyLine.canTest(mark.like().orElseThrow(), FieldNames.of(frame))
                        : !found.contains(mark.mark()))
                .forEach(mark -> decisions.note(Message.of("mark.not-found").with("mark", MarkWords.of(mark))));
    }
}
