package io.landfall.report.calculation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.formula.WorkbookEvaluator;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.ValueEval;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;

/** Finds totals over a whole column or a calculated range, as of {@code OFFSET}, that has both a subtotal and cells which that subtotal adds. */
final class DoubleCounts {
    private static final Set<String> CONDITIONAL = Set.of("SUMIF", "SUMIFS", "AVERAGEIF", "AVERAGEIFS");

    private final WorkbookEvaluator evaluator;
    private final Collection<Term> formulas;
    private final List<Subtotal> subtotals;

    /** A sum of cells in its own column. */
    private record Subtotal(XSSFCell cell, String function, List<Term.Area> parts) {
        CellRangeAddress address() {
            return CellRangeAddress.valueOf(cell.getReference());
        }

        boolean isTwiceIn(Term.Area range) {
            return range.sheet().equals(cell.getSheet())
                    && range.cells().isInRange(cell)
                    && parts.stream().anyMatch(part -> part.cells().intersects(range.cells()));
        }
    }

    DoubleCounts(Map<XSSFCell, Term> formulas, WorkbookEvaluator evaluator) {
        this.evaluator = evaluator;
        this.formulas = formulas.values();
        this.subtotals = formulas.entrySet().stream()
                .flatMap(formula -> subtotal(formula.getKey(), formula.getValue()).stream())
                .toList();
    }

    private static Optional<Subtotal> subtotal(XSSFCell cell, Term formula) {
        Term sum = formula.operation().equals("ROUND") ? formula.arguments().get(0) : formula;
        if (!Set.of("SUM", "SUBTOTAL").contains(sum.operation())) {
            return Optional.empty();
        }
        List<Term> added = sum.arguments().stream()
                .skip(sum.operation().equals("SUM") ? 0 : 1)
                .toList();
        List<Term.Area> parts = added.stream()
                .flatMap(part -> part.area().stream())
                .filter(part -> part.sheet().equals(cell.getSheet())
                        && part.shape().get(1) == 1
                        && part.cells().containsColumn(cell.getColumnIndex()))
                .toList();
        return parts.size() == added.size()
                ? Optional.of(new Subtotal(cell, sum.operation(), parts))
                : Optional.empty();
    }

    /** The function that counts twice. A total that is halved or reduced may allow for its subtotals. */
    Optional<String> in(Term term, XSSFCell cell) {
        List<Term> arguments = term.arguments();
        if (subtotals.isEmpty() || halves(term)) {
            return Optional.empty();
        }
        if (addsTwice(term, cell, Term::isCalculatedRange)) {
            return Optional.of(term.operation());
        }
        return arguments.stream()
                .skip(term.operation().equals("-") ? arguments.size() - 1 : 0)
                .flatMap(argument -> in(argument, cell).stream())
                .findFirst();
    }

    /**
     * The function of a cell that just shows a doubled total, also of a whole column or by criteria. Forms allow for such totals
     * in too many ways to judge one that is calculated with, here or in another cell.
     */
    Optional<String> shownBy(Term term, XSSFCell cell) {
        if (Set.of("ROUND", "IFERROR").contains(term.operation())) {
            return shownBy(term.arguments().get(0), cell);
        }
        boolean isDoubled = !subtotals.isEmpty()
                && (addsTwice(term, cell, DoubleCounts::hasAllRows) || matchesTwice(term, cell))
                && formulas.stream().noneMatch(formula -> names(formula, cell));
        return isDoubled ? Optional.of(term.operation()) : Optional.empty();
    }

    private static boolean names(Term term, XSSFCell cell) {
        return term.area()
                        .filter(area -> area.sheet().equals(cell.getSheet())
                                && area.cells().isInRange(cell)
                                && area.shape().equals(Matrices.ONE_VALUE))
                        .isPresent()
                || term.arguments().stream().anyMatch(argument -> names(argument, cell));
    }

    private boolean addsTwice(Term term, XSSFCell cell, Predicate<Term> isChecked) {
        return isTotal(term)
                && term.arguments().stream()
                        .filter(isChecked)
                        .flatMap(argument -> area(argument, cell).stream())
                        .anyMatch(range -> countedBy(term).anyMatch(subtotal -> subtotal.isTwiceIn(range)));
    }

    /** Filling a form takes the subtotals out of other ranges. */
    private static boolean hasAllRows(Term range) {
        return range.isCalculatedRange()
                || range.area()
                        .filter(area -> area.shape().get(0) >= SpreadsheetVersion.EXCEL97.getMaxRows())
                        .isPresent();
    }

    /** Whether the criteria of a sum let both a subtotal and some of its cells through. */
    private boolean matchesTwice(Term term, XSSFCell cell) {
        if (!CONDITIONAL.contains(term.operation()) || term.arguments().size() < 2) {
            return false;
        }
        // In the order of SUMIFS: what is added, then pairs of a range and its criterion.
        List<Term> arguments = new ArrayList<>(term.arguments());
        if (term.operation().endsWith("IF")) {
            arguments.add(0, arguments.size() > 2 ? arguments.remove(2) : arguments.get(0));
        }
        Optional<Term.Area> added = hasAllRows(arguments.get(0)) ? area(arguments.get(0), cell) : Optional.empty();
        return added.filter(range -> subtotals.stream()
                                .filter(subtotal ->
                                        subtotal.isTwiceIn(range) && adds(arguments, range, subtotal.address(), cell))
                                .flatMap(subtotal -> subtotal.parts().stream())
                                .anyMatch(part -> adds(arguments, range, part.cells(), cell)))
                        .isPresent()
                && IntStream.iterate(2, index -> index < arguments.size(), index -> index + 2)
                        .allMatch(index -> isReadRight(arguments.get(index), arguments.get(index - 1), cell));
    }

    /** POI reads some criteria differently from Excel. */
    private boolean isReadRight(Term criterion, Term range, XSSFCell cell) {
        ValueEval value = evaluate(criterion.text(), cell);
        return area(range, cell).filter(area -> Criteria.agree(value, area)).isPresent();
    }

    /** Whether {@code SUMIFS} takes anything from a part of one column of its range. */
    private boolean adds(List<Term> arguments, Term.Area range, CellRangeAddress part, XSSFCell cell) {
        CellRangeAddress all = range.cells();
        int top = Math.max(part.getFirstRow(), all.getFirstRow());
        int height = Math.min(part.getLastRow(), all.getLastRow()) - top + 1;
        String window = "," + (top - all.getFirstRow()) + "," + (part.getFirstColumn() - all.getFirstColumn()) + ","
                + height + ",1)";
        String sum = IntStream.range(0, arguments.size())
                .mapToObj(index -> index == 0 || index % 2 == 1
                        ? "OFFSET(" + arguments.get(index).text() + window
                        : arguments.get(index).text())
                .collect(Collectors.joining(",", "SUMIFS(", ")"));
        return height > 0 && number("SIGN", Term.of(sum), cell) != 0;
    }

    private Stream<Subtotal> countedBy(Term total) {
        return subtotals.stream()
                .filter(subtotal ->
                        subtotal.function().equals("SUM") || !total.operation().equals("SUBTOTAL"));
    }

    private static boolean halves(Term term) {
        return switch (term.operation()) {
            case "/" -> term.arguments().get(1).text().equals("2");
            case "*" ->
                term.arguments().stream().anyMatch(factor -> factor.text().equals("0.5"));
            default -> false;
        };
    }

    private static boolean isTotal(Term term) {
        return switch (term.operation()) {
            case "SUM", "AVERAGE", "MEDIAN", "STDEV", "SUMSQ" -> true;
            case "SUMPRODUCT" -> term.arguments().size() == 1;
            case "SUBTOTAL" -> term.arguments().get(0).text().matches("(10)?[19]");
            default -> false;
        };
    }

    /** Empty if the term gives no range of the workbook. */
    private Optional<Term.Area> area(Term range, XSSFCell cell) {
        if (range.area().isPresent()) {
            return range.area();
        }
        int sheet = number("_xlfn.SHEET", range, cell) - 1;
        int top = number("ROW", range, cell) - 1;
        int left = number("COLUMN", range, cell) - 1;
        int height = number("ROWS", range, cell);
        int width = number("COLUMNS", range, cell);
        return sheet < 0 || top < 0 || left < 0 || height < 1 || width < 1
                ? Optional.empty()
                : Optional.of(new Term.Area(
                        cell.getSheet().getWorkbook().getSheetAt(sheet),
                        new CellRangeAddress(top, top + height - 1, left, left + width - 1)));
    }

    /** 0 if POI can't calculate it. */
    private int number(String function, Term range, XSSFCell cell) {
        return evaluate(function + "(" + range.text() + ")", cell) instanceof NumberEval number
                ? (int) number.getNumberValue()
                : 0;
    }

    private ValueEval evaluate(String formula, XSSFCell cell) {
        try {
            return evaluator.evaluate(formula, new CellReference(cell));
        } catch (RuntimeException e) { // POI has no common type for what it lacks
            return ErrorEval.NA;
        }
    }
}
