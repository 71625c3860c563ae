package io.landfall.reading.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.contract.reading.Total;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Decisions.Source;
import io.landfall.reading.decision.LineDecisions;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.FormRows;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the records below a header as rows and lines that are left out.
 *
 * <ol>
 *   <li>Marks and the lines of a fixed form are constraints.
 *   <li>{@link Evidence} weighs the signs and the sums of all other lines, and the {@link Grammar} finds the best whole reading.
 *   <li>{@link LineDoubts} asks where a rival is close.
 *   <li>{@link StatedSums} asks about totals that disagree.
 * </ol>
 *
 * @param total the line that has the sums of all rows, if any
 */
public record BodyReading(LineAccount account, Optional<Total> total) {

    /**
     * Reads a body.
     *
     * @param decided has the constraints from an audit, and receives what people decided
     * @param sampled whether it has only the first and the last records; their total then remains to be checked
     * @param formLines the lines of a fixed form, which are rows and raise no doubt
     */
    public static BodyReading of(
            Grid whole,
            Frame frame,
            RowShape shape,
            Decisions decisions,
            LineDecisions decided,
            boolean sampled,
            Set<Long> formLines)
            throws IOException {
        MarkedRows marked = MarkedRows.of(whole, frame, decisions);
        PrintedLines printed = new PrintedLines(marked.others(whole), frame, shape, decisions);
        boolean mayHaveSideNotes = !decisions.keepsDeclared();
        Body body = new Body(printed.without(whole), frame, shape, row -> {
            if (marked.leftOut().containsKey(row.line())) {
                return Optional.of(Role.NOTE);
            }
            if (marked.isData(row.line())
                    || formLines.contains(row.line())
                    || LineDecisions.has(decided.mustBeRows(), row.line())) {
                return Optional.of(Role.ROW);
            }
            return mayHaveSideNotes && FormRows.isBeside(row, frame, shape) ? Optional.of(Role.NOTE) : Optional.empty();
        });
        Set<Line> given = Set.copyOf(body.where(line -> line.isFixed));
        int askedBefore = decisions.sources().size();
        LineDoubts doubts = new LineDoubts(body, decisions);
        askWhetherOneTable(body, doubts, decisions);
        Evidence evidence = new Evidence(body);
        List<Sum> sums = assignRoles(body, evidence, doubts, decisions);
        List<Breakdown> breakdowns = doubts.settle(sums, evidence.wider());
        StatedSums stated = new StatedSums(body, sums, decisions);
        if (!sampled) {
            stated.settle();
        }
        for (Breakdown breakdown : breakdowns) {
            decisions.check(breakdown.check(body));
        }
        // If one answer about this body was only assumed, all lines that its questions settled count as assumed.
        Source source = decisions.sources().stream()
                .skip(askedBefore)
                .max(Comparator.naturalOrder())
                .orElse(Source.ASSUMPTION);
        recordForAudit(
                body, marked, line -> line.isFixed && !given.contains(line) ? source : Source.ASSUMPTION, decided);
        if (source == Source.ASSUMPTION) {
            checkAssumedRows(body, given, decisions);
        }
        noteKeptTotal(body, decisions);
        Optional<Total> total = sampled ? stated.ofSample() : stated.total();
        countLeftOut(body, marked.leftOut(), total);
        printed.addTo(body.account);
        if (decisions.readsStructure() && !marked.hasGroups() && isSheet(body) && formLines.isEmpty()) {
            Outline.pin(body, sums);
        }
        if (!marked.summing().isEmpty()) {
            new MarkedSums(whole, frame, shape, body.account.lines(frame), marked.summing()).check(decisions);
        }
        marked.finish(body.account, decisions);
        return new BodyReading(body.account, total);
    }

    private static void recordForAudit(
            Body body, MarkedRows marked, Function<Line, Source> sources, LineDecisions decided) {
        marked.leftOut().keySet().forEach(line -> LineDecisions.add(decided.marked(), line));
        for (Line line : body.lines) {
            Source source = sources.apply(line);
            if (marked.isData(line.number) || source != Source.ASSUMPTION) {
                LineDecisions.add(
                        line.isRow()
                                ? decided.kept()
                                : source == Source.ANSWER ? decided.answered() : decided.likeAnswered(),
                        line.number);
            }
            if (line.role == Role.SUM || line.isFixed || line.hasAny(Sign.BALANCE, Sign.BALANCE_WORD)) {
                LineDecisions.add(decided.weighed(), line.number);
            }
        }
    }

    /** A contract that does not ask stores sums that look like rows. The audit sees no outline, and might not find them. */
    private static void checkAssumedRows(Body body, Set<Line> given, Decisions decisions) throws IOException {
        List<Line> sums = body.where(
                line -> line.isRow() && line.isFixed && line.isProven && line.margin > 0 && !given.contains(line));
        if (!sums.isEmpty() && !decisions.readsStructure()) {
            decisions.check(new Check(
                    Check.Kind.NO_SUMS_AMONG_ROWS,
                    Check.State.FAILS,
                    Message.of("check.lines").with("count", sums.size()).with("lines", body.named(sums))));
        }
    }

    private static boolean isSheet(Body body) {
        return !body.lines.isEmpty() && body.frame.rows().stream().anyMatch(Row::isOfSheet);
    }

    private static void askWhetherOneTable(Body body, LineDoubts doubts, Decisions decisions) throws IOException {
        if (body.shape.kinds().equals(List.of(CellKind.TEXT))) {
            Optional<String> unsplit = UnsplitLines.among(
                    body.frame.below().stream().map(row -> row.text(0)).toList());
            if (unsplit.isPresent()) {
                decisions.confirms(LineQuestions.unsplit(body.frame.scope(), unsplit.get()));
            }
        }
        PositionSigns.confirmStandIns(body);
        doubts.settleSecondTable();
    }

    private static List<Sum> assignRoles(Body body, Evidence evidence, LineDoubts doubts, Decisions decisions)
            throws IOException {
        List<Sum> sums = evidence.read();
        if (takesAllUsualLines(body, sums)) {
            sums = evidence.read();
        }
        if (doubts.leaveOutParts()) {
            sums = evidence.read();
        }
        // In a very long table, rows are added up to save memory. A sum that looks like a row is then not found.
        if (body.figures.isFolded()
                && body.where(line -> line.role == Role.SUM && line.isUsual()).size() > 1) {
            decisions.confirms(LineQuestions.tooLong(body.frame.scope(), body.figures.limit()));
        }
        return sums;
    }

    /** The reading in which all usual lines are rows is a candidate too. It wins if only then the table's own total agrees. */
    private static boolean takesAllUsualLines(Body body, List<Sum> found) throws IOException {
        List<Line> sums = body.where(line -> line.role == Role.SUM && line.isUsual() && line.isProven);
        if (sums.isEmpty()
                || StatedSums.hasTrueTotal(body)
                || found.stream().anyMatch(sum -> isTotalOf(sum, sums, body))) {
            return false;
        }
        sums.forEach(line -> line.role = Role.ROW);
        boolean wins = StatedSums.hasTrueTotal(body);
        for (Line line : sums) {
            line.role = wins ? Role.ROW : Role.SUM;
            line.isFixed = wins;
        }
        return wins;
    }

    /** Whether a total is proven as the sum of such lines, in whichever column it stands. */
    private static boolean isTotalOf(Sum sum, List<Line> lines, Body body) {
        return sum.isExact()
                && body.lines.get(sum.line()).isLabelled()
                && sum.parts().cardinality() == lines.size()
                && lines.stream()
                        .allMatch(
                                line -> line.index >= sum.first() && sum.parts().get(line.index - sum.first()));
    }

    private static void noteKeptTotal(Body body, Decisions decisions) throws IOException {
        List<Line> kept = body.where(line -> line.isRow()
                && !line.isFixed
                && line.hasAny(Sign.TOTAL_WORD, Sign.CALLED_TOTAL)
                && line.has(Sign.VALUES));
        if (!kept.isEmpty() && !decisions.keepsDeclared()) {
            body.fetch(kept.subList(0, 1));
            Row row = body.row(kept.get(0));
            decisions.note(Message.of("reading.total-kept")
                    .with("line", row.line())
                    .with("label", Decisions.shown(row.text(Remarks.labelField(row)))));
        }
    }

    private static void countLeftOut(Body body, Map<Long, Kind> marked, Optional<Total> total) throws IOException {
        long totalLine = total.map(Total::line).orElse(0L);
        Map<Kind, Line> examples = new EnumMap<>(Kind.class);
        for (Line line : body.where(line -> !line.isRow())) {
            Kind kind = marked.getOrDefault(line.number, line.number == totalLine ? Kind.TOTAL : kind(line));
            examples.putIfAbsent(kind, line);
            body.account.skip(line.number, kind);
        }
        body.fetch(examples.values());
        examples.forEach((kind, line) -> body.account.example(body.row(line), kind));
    }

    private static Kind kind(Line line) {
        return switch (line.role) {
            case SUM ->
                line.hasAny(Sign.STATISTIC_WORD, Sign.DIFFERENCE, Sign.SHARE)
                                || (!line.isProven && line.hasAny(Sign.BESIDE_STATISTIC, Sign.BELOW_STATISTIC))
                        ? Kind.FOOTER
                        : Kind.SUBTOTAL;
            case HEADING -> line.has(Sign.CAPTIONS) ? Kind.UNITS : Kind.GROUP_HEADING;
            case NOTE, ROW -> Kind.FOOTER;
        };
    }
}
