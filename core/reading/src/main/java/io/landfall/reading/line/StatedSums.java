package io.landfall.reading.line;

import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Total;
import io.landfall.contract.reading.Total.Verdict;
import io.landfall.format.record.Row;
import io.landfall.format.record.TypedCells;
import io.landfall.format.value.TotalLabel;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.TotalCheck;
import io.landfall.reading.sum.RowSums;
import io.landfall.reading.sum.RowSums.Span;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The check of a table's own totals: each line that is left out as a sum is compared with the rows that stay, and a difference is asked about. */
final class StatedSums {
    /** 1.2 made the id of a question from so many figures of a line. */
    private static final int FIGURES_IN_ID = 8;

    private final Body body;
    private final Decisions decisions;
    private final Map<Integer, Sum> found = new HashMap<>();
    private final Set<Integer> edges = new HashSet<>();
    private final BitSet notAdded = new BitSet();
    private final BitSet repeated = new BitSet();
    private List<Compared> compared = List.of();

    /** A line with the rows that it agrees with, or else with those that it is nearest to. */
    private record Compared(Line line, SortedMap<Integer, String> cells, Span span, TotalCheck check) {
        boolean isWrong() {
            return check.wrong() >= 0;
        }
    }

    StatedSums(Body body, List<Sum> sums, Decisions decisions) {
        this.body = body;
        this.decisions = decisions;
        for (Sum sum : sums) {
            found.putIfAbsent(sum.line(), sum);
            edges.addAll(List.of(sum.first(), sum.last() + 1));
        }
    }

    /** Whether a line that says that it is a total has the sums of all rows, as the lines stand now. This chooses between readings. */
    static boolean hasTrueTotal(Body body) throws IOException {
        List<Line> stated = body.where(line -> line.role == Role.SUM && (line.isLabelled() || line.has(Sign.NO_NAME)));
        if (stated.isEmpty()) {
            return false;
        }
        List<Line> ends = List.of(stated.get(0), stated.get(stated.size() - 1));
        body.fetch(ends);
        Span all = body.rowSums(Set.of()).whole();
        return ends.stream()
                .map(line -> TotalCheck.of(
                        body.shape.numbers(body.row(line)),
                        all,
                        field -> TotalCheck.isNotAdded(body.frame.names().get(field))))
                .anyMatch(check -> check.matches() > 0 && check.wrong() < 0);
    }

    /** Asks about the lines that disagree: first about those that are rather rows, since the other sums may include them. */
    void settle() throws IOException {
        Set<Line> doubtful =
                Set.copyOf(body.where(line -> line.isRow() && line.isLabelled() && LineDoubts.isDoubtful(line)));
        if (!doubtful.isEmpty()) {
            doubtful.forEach(line -> line.role = Role.SUM);
            compare();
            List<Compared> wrong = wrong(doubtful::contains);
            Set<Line> agreeing = compared.stream()
                    .filter(each ->
                            each.check.verdict() == Verdict.AGREES && each.check.matches() > 0 && each.span.rows() > 1)
                    .map(Compared::line)
                    .collect(Collectors.toSet());
            doubtful.forEach(line -> line.role = agreeing.contains(line) ? Role.SUM : Role.ROW);
            askAboutTotals(wrong, decisions.readsStructure() ? Advice.KEEP : Advice.LEAVE_OUT);
        }
        compare();
        if (askAboutGroups(wrong(line -> !line.isLabelled() && line.hasAny(Sign.BOLD, Sign.PARENT)))) {
            compare();
        }
        if (askAboutTotals(wrong(line -> line.isLabelled() && !doubtful.contains(line)), Advice.LEAVE_OUT)) {
            compare();
        }
    }

    private List<Compared> wrong(Predicate<Line> among) {
        return compared.stream()
                .filter(each -> each.isWrong() && among.test(each.line))
                .toList();
    }

    private void compare() throws IOException {
        List<Line> stated = new ArrayList<>();
        boolean hasOtherFigures = false;
        for (Line line : body.lines) {
            // A total below a line of tax has that tax too.
            hasOtherFigures = !line.isRow()
                    && (hasOtherFigures
                            || (line.has(Sign.BELOW_SUM) && line.role == Role.NOTE && body.hasAmount(line)));
            if (line.role == Role.SUM
                    && !hasOtherFigures
                    && (body.hasAmount(line)
                            || (line.index > 0 && body.lines.get(line.index - 1).isRow()))
                    && !line.hasAny(Sign.STATISTIC_WORD, Sign.DIFFERENCE, Sign.SHARE, Sign.TAX, Sign.INTERLEAVED)
                    && (line.isProven || !line.hasAny(Sign.BESIDE_STATISTIC, Sign.BELOW_STATISTIC))) {
                stated.add(line);
            }
        }
        body.fetch(stated);
        for (int column = 0; column < body.figures.columns() && !stated.isEmpty(); column++) {
            int field = body.figures.field(column);
            repeated.set(column, body.figures.isRepeated(column));
            notAdded.set(field, TotalCheck.isNotAdded(body.frame.names().get(field)));
        }
        RowSums rows = stated.isEmpty() ? null : body.rowSums(edges);
        compared = rows == null
                ? List.of()
                : stated.stream().map(line -> compare(line, rows)).toList();
    }

    private Compared compare(Line line, RowSums rows) {
        SortedMap<Integer, String> cells = body.shape.numbers(body.row(line));
        Line beside = body.lines.get(line.index > 0 ? line.index - 1 : Math.min(1, body.lines.size() - 1));
        for (int column = repeated.nextSetBit(0);
                column >= 0 && cells.size() > 1;
                column = repeated.nextSetBit(column + 1)) {
            // A total has the year of its rows.
            if (body.figures.value(line.index, column) == body.figures.value(beside.index, column)) {
                cells.remove(body.figures.field(column));
            }
        }
        Stream<Span> proven =
                Stream.ofNullable(found.get(line.index)).map(sum -> rows.between(sum.first(), sum.last() + 1));
        List<Compared> tried = new ArrayList<>();
        boolean agrees = Stream.concat(Stream.concat(Stream.of(rows.whole()), proven), rows.around(line.index, true))
                .map(span -> compare(line, cells, span))
                .anyMatch(each -> tried.add(each)
                        && each.check.verdict() == Verdict.AGREES
                        && (each.check.matches() > 0 || each.span.isWhole()));
        return agrees
                ? tried.get(tried.size() - 1)
                : tried.stream()
                        .min(Comparator.comparingInt((Compared each) -> -each.check.matches())
                                .thenComparingDouble(each -> each.check.distance()))
                        .orElseThrow();
    }

    /** A sum may stand in a column of its own, or in a merged cell that begins in another. */
    private Compared compare(Line line, SortedMap<Integer, String> cells, Span span) {
        SortedMap<Integer, String> moved = new TreeMap<>(cells);
        boolean isMerged =
                cells.size() == 1 && body.row(line).cells() instanceof TypedCells typed && typed.isMergedAcross();
        cells.forEach((field, text) -> {
            if ((isMerged || span.apply(field).count() == 0) && !TotalCheck.isSum(field, text, span)) {
                IntStream.range(0, body.figures.columns())
                        .map(body.figures::field)
                        .filter(other -> !moved.containsKey(other) && TotalCheck.isSum(other, text, span))
                        .findFirst()
                        .ifPresent(other -> moved.put(other, moved.remove(field)));
            }
        });
        return new Compared(line, moved, span, TotalCheck.of(moved, span, notAdded::get));
    }

    /** One answer holds for all of these lines. Returns whether they are rows. */
    private boolean askAboutTotals(List<Compared> wrong, Advice advice) throws IOException {
        if (wrong.isEmpty()) {
            return false;
        }
        Compared first = wrong.get(0);
        Line line = first.line;
        int field = first.check.wrong();
        Question question = TotalCheck.question(
                line.number,
                label(line),
                body.frame.names().get(field),
                first.cells.getOrDefault(field, ""),
                first.span.apply(field),
                advice);
        // Under the contracts of 1.1, only such lines make a file wait.
        boolean isClaimed = line.has(Sign.SUM_FORMULA)
                || (line.has(Sign.LACKS_NAMES) && line.has(Sign.LARGE))
                || (TotalLabel.of(label(line)) == TotalLabel.SURE && !line.hasAny(Sign.OWN_NAMES, Sign.USUAL_NAME));
        boolean isLikeARow = line.has(Sign.NAMED) && line.has(Sign.SMALL);
        String answer = isClaimed
                ? decisions.decide(question, isLikeARow ? Decisions.KEEP : Decisions.LEAVE_OUT)
                : decisions.decideContent(question, Decisions.KEEP);
        boolean areRows = answer.equals(Decisions.KEEP);
        wrong.forEach(each -> each.line.fix(areRows ? Role.ROW : Role.SUM));
        return areRows;
    }

    /** Returns whether the groups are rows. A column in which no group has the sum of its rows has other figures, such as prices. */
    private boolean askAboutGroups(List<Compared> differing) throws IOException {
        Set<Integer> summed = new HashSet<>();
        compared.stream()
                .filter(each -> each.span.rows() > 1)
                .forEach(each -> each.cells.forEach((field, text) -> {
                    if (!differing.isEmpty() && !summed.contains(field) && TotalCheck.isSum(field, text, each.span)) {
                        summed.add(field);
                    }
                }));
        List<Line> wrong = differing.stream()
                .filter(each -> summed.contains(each.check.wrong()))
                .map(Compared::line)
                .toList();
        if (wrong.isEmpty()) {
            return false;
        }
        List<String> keys =
                wrong.stream().map(line -> body.label(line) + figures(line)).toList();
        if (decisions.confirms(
                LineQuestions.wrongSums(wrong.get(0).number, keys, body.named(wrong), Advice.LEAVE_OUT))) {
            return false;
        }
        body.where(line -> line.role == Role.SUM && !line.isLabelled()).forEach(line -> line.fix(Role.ROW));
        return true;
    }

    private String figures(Line line) {
        return Arrays.toString(IntStream.range(0, Math.min(FIGURES_IN_ID, body.figures.columns()))
                .mapToDouble(column -> body.figures.value(line.index, column))
                .toArray());
    }

    private String label(Line line) {
        Row row = body.row(line);
        int field = Remarks.labelField(row);
        return Decisions.shown(field < 0 ? body.label(line) : row.text(field));
    }

    /** The total of all rows: the last that agrees, or else the last line that claims to be it. */
    Optional<Total> total() {
        return compared.stream()
                .filter(each -> each.span.isWhole())
                .filter(each -> each.line.isLabelled() || (!each.isWrong() && each.check.matches() > 0))
                .max(Comparator.comparing((Compared each) -> each.check.verdict() == Verdict.AGREES)
                        .thenComparing(each -> each.line.isLabelled())
                        .thenComparingInt(each -> each.line.index))
                .map(each -> total(each.line, summed(each), each.check.verdict()));
    }

    /** Without means, counts and prices. */
    private static Map<Integer, String> summed(Compared total) {
        Map<Integer, String> cells = new HashMap<>(total.cells);
        cells.entrySet().removeIf(cell -> !TotalCheck.isSum(cell.getKey(), cell.getValue(), total.span));
        return cells;
    }

    /** The last total of a table of which only the ends are known. It is checked when all rows are read. */
    Optional<Total> ofSample() throws IOException {
        List<Line> totals = body.where(line -> line.role == Role.SUM && !line.has(Sign.STATISTIC_WORD));
        body.fetch(totals);
        return totals.stream()
                .reduce((earlier, later) -> later)
                .map(line -> total(line, body.shape.numbers(body.row(line)), Verdict.UNCHECKED));
    }

    private Total total(Line line, Map<Integer, String> cells, Verdict verdict) {
        Map<String, String> values = new HashMap<>();
        cells.forEach((field, text) -> values.put(String.valueOf(field), text));
        return new Total(line.number, label(line), values, verdict);
    }
}
