package io.landfall.report.calculation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.formula.FormulaParser;
import org.apache.poi.ss.formula.FormulaType;
import org.apache.poi.ss.formula.eval.BlankEval;
import org.apache.poi.ss.formula.eval.BoolEval;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.eval.NumberEval;
import org.apache.poi.ss.formula.eval.StringEval;
import org.apache.poi.ss.formula.eval.ValueEval;
import org.apache.poi.ss.formula.ptg.AbstractFunctionPtg;
import org.apache.poi.ss.formula.ptg.AreaPtgBase;
import org.apache.poi.ss.formula.ptg.AttrPtg;
import org.apache.poi.ss.formula.ptg.ControlPtg;
import org.apache.poi.ss.formula.ptg.FuncVarPtg;
import org.apache.poi.ss.formula.ptg.MemAreaPtg;
import org.apache.poi.ss.formula.ptg.MemFuncPtg;
import org.apache.poi.ss.formula.ptg.NamePtg;
import org.apache.poi.ss.formula.ptg.OperationPtg;
import org.apache.poi.ss.formula.ptg.Ptg;
import org.apache.poi.ss.formula.ptg.Pxg3D;
import org.apache.poi.ss.formula.ptg.RefPtgBase;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.SheetUtil;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFEvaluationWorkbook;
import org.apache.poi.xssf.usermodel.XSSFName;
import org.jspecify.annotations.Nullable;

/**
 * A part of a formula.
 *
 * @param operation the name of a function or the sign of an operator; empty for a constant or a reference
 * @param area the cells of a reference
 */
record Term(String text, String operation, List<Term> arguments, Optional<Area> area) {
    /** Cells of one sheet. */
    record Area(Sheet sheet, CellRangeAddress cells) {
        List<Integer> shape() {
            return List.of(
                    cells.getLastRow() - cells.getFirstRow() + 1, cells.getLastColumn() - cells.getFirstColumn() + 1);
        }

        /** Its first row, or its first column. */
        Area edge(boolean isRow) {
            return new Area(
                    sheet,
                    new CellRangeAddress(
                            cells.getFirstRow(),
                            isRow ? cells.getFirstRow() : cells.getLastRow(),
                            cells.getFirstColumn(),
                            isRow ? cells.getLastColumn() : cells.getFirstColumn()));
        }

        /** One of its columns, from 0. */
        Area column(int index) {
            int column = cells.getFirstColumn() + index;
            return new Area(sheet, new CellRangeAddress(cells.getFirstRow(), cells.getLastRow(), column, column));
        }

        /** The stored values; one empty row stands for all below the sheet's last. */
        Stream<ValueEval> values() {
            int last = Math.min(cells.getLastRow(), Math.max(cells.getFirstRow(), sheet.getLastRowNum() + 1));
            return IntStream.rangeClosed(cells.getFirstRow(), last)
                    .boxed()
                    .flatMap(row -> IntStream.rangeClosed(cells.getFirstColumn(), cells.getLastColumn())
                            .mapToObj(column -> value(SheetUtil.getCell(sheet, row, column))));
        }

        private static ValueEval value(@Nullable Cell cell) {
            if (cell == null) {
                return BlankEval.instance;
            }
            return switch (Calculation.type(cell)) {
                case NUMERIC -> new NumberEval(cell.getNumericCellValue());
                case STRING -> new StringEval(cell.getStringCellValue());
                case BOOLEAN -> BoolEval.valueOf(cell.getBooleanCellValue());
                case ERROR -> ErrorEval.NA;
                case BLANK, FORMULA, _NONE -> BlankEval.instance;
            };
        }
    }

    /** A formula with one value, whose parts are of no interest. */
    static Term of(String text) {
        return new Term(text, "", List.of(), Optional.empty());
    }

    /** Parses a formula as if it stood in a cell, and replaces names by what they stand for. */
    static Term parse(String formula, XSSFCell cell, XSSFEvaluationWorkbook book) {
        int sheet = book.getSheetIndex(cell.getSheet().getSheetName());
        Deque<Term> stack = new ArrayDeque<>();
        for (Ptg token : FormulaParser.parse(formula, book, FormulaType.CELL, sheet, cell.getRowIndex())) {
            if (token instanceof OperationPtg operation) {
                List<Term> arguments = new ArrayList<>();
                while (arguments.size() < operation.getNumberOfOperands()) {
                    arguments.add(0, stack.pop());
                }
                stack.push(call(operation, arguments));
            } else if (token instanceof AttrPtg attribute && attribute.isSum()) {
                stack.push(call(FuncVarPtg.SUM, List.of(stack.pop())));
            } else if (token instanceof NamePtg name) {
                XSSFName defined = cell.getSheet().getWorkbook().getAllNames().get(name.getIndex());
                stack.push(
                        defined.isFunctionName()
                                ? of(defined.getNameName())
                                : parse(defined.getRefersToFormula(), cell, book));
            } else if (!(token instanceof ControlPtg || token instanceof MemFuncPtg || token instanceof MemAreaPtg)) {
                stack.push(new Term(token.toFormulaString(), "", List.of(), area(token, cell.getSheet())));
            }
        }
        return stack.pop();
    }

    private static Term call(OperationPtg token, List<Term> arguments) {
        String text = token.toFormulaString(arguments.stream().map(Term::text).toArray(String[]::new));
        if (!(token instanceof AbstractFunctionPtg function)) {
            return new Term(
                    "(" + text + ")", token.toFormulaString(new String[] {"", ""}), arguments, Optional.empty());
        }
        return function.isExternalFunction()
                ? new Term(
                        text,
                        FormulaText.function(arguments.get(0).text()),
                        arguments.subList(1, arguments.size()),
                        Optional.empty())
                : new Term(text, function.getName(), arguments, Optional.empty());
    }

    private static Optional<Area> area(Ptg token, Sheet own) {
        Optional<Sheet> sheet = Optional.ofNullable(
                token instanceof Pxg3D other ? own.getWorkbook().getSheet(other.getSheetName()) : own);
        if (token instanceof AreaPtgBase area) {
            CellRangeAddress cells = new CellRangeAddress(
                    area.getFirstRow(), area.getLastRow(), area.getFirstColumn(), area.getLastColumn());
            return sheet.map(found -> new Area(found, cells));
        }
        if (token instanceof RefPtgBase one) {
            CellRangeAddress cells = new CellRangeAddress(one.getRow(), one.getRow(), one.getColumn(), one.getColumn());
            return sheet.map(found -> new Area(found, cells));
        }
        return Optional.empty();
    }

    /** Its cell in a row, if it is one column that crosses the row; otherwise itself. */
    Term inRow(int row) {
        return area.filter(whole ->
                        isArray() && whole.shape().get(1) == 1 && whole.cells().containsRow(row))
                .map(whole -> {
                    int column = whole.cells().getFirstColumn();
                    CellRangeAddress one = new CellRangeAddress(row, row, column, column);
                    return new Term(
                            one.formatAsString(whole.sheet().getSheetName(), false),
                            "",
                            List.of(),
                            Optional.of(new Area(whole.sheet(), one)));
                })
                .orElse(this);
    }

    /** The values of a reference or of a list of numbers in braces, row by row. */
    Optional<Stream<ValueEval>> values() {
        if (text.startsWith("{") && text.matches("\\{[-\\d.,;]+}")) {
            return Optional.of(Stream.of(text.substring(1, text.length() - 1).split("[,;]", -1))
                    .map(number -> new NumberEval(Double.parseDouble(number))));
        }
        return area.map(Area::values);
    }

    /** The numbers among its {@link #values}. */
    double[] numbers() {
        return values().orElseGet(Stream::empty)
                .filter(NumberEval.class::isInstance)
                .mapToDouble(value -> ((NumberEval) value).getNumberValue())
                .toArray();
    }

    boolean isCalculatedRange() {
        return List.of("OFFSET", "INDIRECT", "INDEX", ":").contains(operation);
    }

    boolean isOperator() {
        return !operation.isEmpty() && "-+*/^%&<=>".indexOf(operation.charAt(0)) >= 0;
    }

    /** Whether it is written as several values, also if its range has one row in this report. */
    boolean isArray() {
        if (Matrices.isCall(this)) {
            return !Matrices.shape(this).equals(Matrices.ONE_VALUE);
        }
        return operation.isEmpty()
                ? text.startsWith("{") || (area.isPresent() && text.contains(":"))
                : (isOperator() || operation.equals("IF")) && arguments.stream().anyMatch(Term::isArray);
    }
}
