package io.landfall.report.calculation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.poi.ss.formula.WorkbookEvaluator;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;

/** Finds totals over a calculated range, as of {@code OFFSET}, that has both a subtotal and cells which that subtotal adds. */
final class DoubleCounts {
    private final WorkbookEvaluator evaluator;
    private final List<Subtotal> subtotals;

    /** A sum of cells in its own column. */
    private record Subtotal(XSSFCell cell, String function, List<Term.Area> parts) {
        boolean isTwiceIn(Term.Area range) {
            return range.sheet().equals(cell.getSheet())
                    && range.cells().isInRange(cell)
                    && parts.stream().anyMatch(part -> part.cells().intersects(range.cells()));
        }
    }

    DoubleCounts(Map<XSSFCell, Term> formulas, WorkbookEvaluator evaluator) {
        this.evaluator = evaluator;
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
        if (isTotal(term)
                && arguments.stream()
                        .filter(Term::isCalculatedRange)
                        .flatMap(argument -> area(argument, cell).stream())
                        .anyMatch(range -> countedBy(term).anyMatch(subtotal -> subtotal.isTwiceIn(range)))) {
            return Optional.of(term.operation());
        }
        return arguments.stream()
                .skip(term.operation().equals("-") ? arguments.size() - 1 : 0)
                .flatMap(argument -> in(argument, cell).stream())
                .findFirst();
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
        try {
            return evaluator.evaluate(function + "(" + range.text() + ")", new CellReference(cell))
                            instanceof NumberEval number
                    ? (int) number.getNumberValue()
                    : 0;
        } catch (RuntimeException e) { // POI has no common type for what it lacks
            return 0;
        }
    }
}
