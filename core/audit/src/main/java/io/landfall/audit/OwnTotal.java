package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.audit.RunningSums.Run;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the totals that a table states with its rows. */
final class OwnTotal {

    private static final double SURE_DIGITS = 3;
    private static final double NEAR_CENT = 0.011;

    private final TableAudit audit;
    private final RunningSums sums;
    private final boolean hasUnreadable;
    private final List<LeftLine> lines;

    /** With {@code hasUnreadable}, a rejected row has something else in place of a figure. */
    OwnTotal(TableAudit audit, RunningSums sums, boolean hasUnreadable) {
        this.audit = audit;
        this.sums = sums;
        this.hasUnreadable = hasUnreadable;
        this.lines = audit.lines;
    }

    void check() {
        findDifferingSums();
        List<LeftLine> proven = lines.stream()
                .filter(line -> line.is(Verdict.PROVEN) && line.run.isPresent())
                .toList();
        List<LeftLine> wrong = lines.stream()
                .filter(line -> line.is(Verdict.DIFFERS)
                        || (line.is(Verdict.PROVEN)
                                && (isClaimed(line) || line.look.label() != TotalLabel.NONE)
                                && missed(line).findAny().isPresent()))
                .filter(line -> !audit.table.decided().marked().test(line.row.line()))
                .toList();
        if (!wrong.isEmpty() && hasUnreadable) {
            audit.checks.add(
                    new Check(Check.Kind.OWN_TOTAL, Check.State.NOT_CHECKED, Message.of("check.own-total.unreadable")));
        } else if (!wrong.isEmpty()) {
            audit.faults.add(new Finding(
                    Finding.Kind.OWN_TOTAL,
                    wrong.stream().map(line -> line.row.line()).toList(),
                    differences(wrong)));
        } else if (!proven.isEmpty()) {
            audit.checks.add(new Check(
                    Check.Kind.OWN_TOTAL,
                    Check.State.HOLDS,
                    proven.stream().anyMatch(this::isWhole) ? Message.NONE : Message.of("audit.subtotals")));
            checkExtent(proven);
        }
        // A row may be a sum by chance. The total of all rows shows that the file counts it.
        if (proven.stream()
                .anyMatch(line -> isWhole(line) && line.run.orElseThrow().digits() >= SURE_DIGITS)) {
            audit.faults.removeIf(fault -> fault.kind() == Finding.Kind.TWICE);
        }
    }

    /** An open line is a sum if it says so, or if it is unlike the rows and has the sum of the rows and the lost lines together. */
    private void findDifferingSums() {
        List<LeftLine> open =
                lines.stream().filter(line -> line.is(Verdict.OPEN)).toList();
        double[] lost = added(line -> line.is(Verdict.OPEN) && !line.isUnlike);
        double[] likeRows = added(line -> (line.is(Verdict.OPEN) || line.is(Verdict.PROVEN)) && !line.isUnlike);
        for (LeftLine line : open) {
            boolean hasLost = hasAll(line, lost);
            if (!hasLost && hasAll(line, likeRows)) {
                // The file counts these lines, so they are sums only by chance.
                lines.stream()
                        .filter(other -> other.is(Verdict.PROVEN) && !other.isUnlike)
                        .forEach(other -> other.verdict = Verdict.OPEN);
                line.verdict = Verdict.DIFFERS;
            } else if (hasLost || isClaimed(line)) {
                line.verdict = Verdict.DIFFERS;
            }
        }
    }

    private double[] added(Predicate<LeftLine> test) {
        double[] added = new double[audit.rows.figureFields.length];
        lines.stream()
                .filter(test)
                .forEach(line -> line.stated().forEach(column -> added[column] += line.figures[column]));
        return added;
    }

    /** Whether a line has the sum of all rows and of some further figures. */
    private boolean hasAll(LeftLine line, double[] further) {
        return line.isUnlike
                && line.stated()
                        .anyMatch(column -> further[column] != 0
                                && sums.parts(column, 0, sums.size()) > 1
                                && Math.abs(sums.sum(column, 0, sums.size()) + further[column] - line.figures[column])
                                        < NEAR_CENT);
    }

    private static boolean isClaimed(LeftLine line) {
        return line.stated().findAny().isPresent()
                && (line.look.label() == TotalLabel.SURE || (line.isUnlike && line.look.hasFormula()));
    }

    /** The columns in which a sum of other columns is off. Rates are near their sum only by chance. */
    private IntStream missed(LeftLine line) {
        return line.run.stream()
                .flatMapToInt(run -> run.missed().stream())
                .filter(column -> !name(column).contains("%") && !Vocabulary.occursIn(Meaning.RATIO, name(column)));
    }

    private String name(int column) {
        return audit.table
                .columns()
                .fields()
                .get(audit.rows.figureFields[column])
                .name();
    }

    /** The last line is compared with all rows, or with its group if that is nearer. */
    private Message differences(List<LeftLine> wrong) {
        LeftLine line = wrong.get(wrong.size() - 1);
        int column = missed(line)
                .findFirst()
                .orElseGet(() -> line.stated()
                        .boxed()
                        .max(Comparator.comparingDouble(each -> Math.abs(line.figures[each])))
                        .orElseThrow());
        int groupStart = lines.stream()
                .mapToInt(other -> other.place)
                .filter(place -> place < line.place)
                .max()
                .orElse(0);
        double sum = line.run
                .filter(any -> line.is(Verdict.PROVEN))
                .map(run -> sums.sum(column, run.from(), run.to()))
                .orElseGet(() -> Stream.of(sums.sum(column, 0, sums.size()), sums.sum(column, groupStart, line.place))
                        .min(Comparator.comparingDouble(each -> Math.abs(each - line.figures[column])))
                        .orElseThrow());
        return Message.of("audit.own-total")
                .with("count", wrong.size())
                .with(
                        "lines",
                        Cells.labelled(wrong.stream().map(each -> each.row).toList()))
                .with("line", line.row.line())
                .with("column", Cells.shown(name(column)))
                .with("stated", rounded(line.figures[column]))
                .with("sum", rounded(sum));
    }

    private static BigDecimal rounded(double figure) {
        BigDecimal value = BigDecimal.valueOf(Double.isFinite(figure) ? figure : 0)
                .round(new MathContext(13))
                .stripTrailingZeros();
        return value.setScale(Math.max(0, value.scale()));
    }

    private boolean isWhole(LeftLine sum) {
        Run run = sum.run.orElseThrow();
        return run.matched().stream()
                .allMatch(column -> sums.parts(column, run.from(), run.to()) == sums.parts(column, 0, sums.size()));
    }

    /** The last sum should have all rows if it is called just "Total", unlike the other sums. */
    private void checkExtent(List<LeftLine> proven) {
        LeftLine last = proven.get(proven.size() - 1);
        Run run = last.run.orElseThrow();
        boolean claimsAll = last.row.texts().stream()
                .map(Vocabulary::wordsOf)
                .filter(words -> RowLabels.isTotal(words) && !Vocabulary.is(Meaning.SUBTOTAL, words))
                .anyMatch(words -> proven.stream()
                                .filter(other -> (" " + Vocabulary.wordsOf(String.join(" ", other.row.texts())) + " ")
                                        .contains(" " + words + " "))
                                .count()
                        == 1);
        if (claimsAll && proven.stream().noneMatch(this::isWhole)) {
            audit.faults.add(new Finding(
                    Finding.Kind.OWN_TOTAL,
                    List.of(last.row.line()),
                    Message.of("audit.partial-total")
                            .with("line", Cells.labelled(List.of(last.row)))
                            .with("rows", run.to() - run.from())));
        }
    }
}
