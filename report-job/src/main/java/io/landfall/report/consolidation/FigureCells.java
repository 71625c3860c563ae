package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.FormulaEvaluator;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.ss.util.SheetUtil;

/**
 * Writes the figures of one sheet. A formula of the form stays if it gives the contract's total, or if there is none, as for a ratio.
 * So no recalculation changes a figure, although January's year to date may be {@code =C8}.
 */
final class FigureCells {
    static final String NO_FIGURE = "–";

    private static final double TOLERANCE = 1e-12;
    private static final double MEAN_ROUNDING = 0.01;
    private static final int MAX_DEPTH = 250;
    private static final int MAX_NAMED = 10;

    private final Design design;
    private final Function<String, Optional<Percent>> scales;
    private final BiPredicate<String, String> hasMeans;
    private final Sheet sheet;
    private final BiFunction<String, String, Value> totals;
    private final FormulaEvaluator evaluator;
    private final List<CellRangeAddress> bodies;
    /** Whether formulas may use a cell. It is false while the cell is being written, which ends circles. */
    private final Map<CellAddress, Boolean> known = new HashMap<>();

    private final Map<Message, List<String>> notes = new LinkedHashMap<>();

    /** Takes the totals by line and by the formula of the column. */
    FigureCells(
            Design design,
            Function<String, Optional<Percent>> scales,
            BiPredicate<String, String> hasMeans,
            Sheet sheet,
            BiFunction<String, String, Value> totals) {
        this.design = design;
        this.scales = scales;
        this.hasMeans = hasMeans;
        this.sheet = sheet;
        this.totals = totals;
        this.evaluator = sheet.getWorkbook().getCreationHelper().createFormulaEvaluator();
        this.bodies = design.blocks().stream()
                .map(block -> new CellRangeAddress(
                        block.header() + (block.hasHead() ? 1 : 0),
                        design.isUploaded() ? design.lastRow() : block.lines().lastKey(),
                        block.figures().firstKey(),
                        design.lastColumn()))
                .toList();
    }

    /** Returns why cells have a dash, and which totals are not what the form makes of their parts. */
    List<Message> write() {
        bodies.forEach(body -> body.forEach(at -> write(at, 0)));
        return notes.entrySet().stream()
                .map(note -> Message.of("consolidated.at")
                        .with("place", Phrases.first(note.getValue(), MAX_NAMED))
                        .with("text", note.getKey()))
                .toList();
    }

    private void note(Cell cell, Message text) {
        notes.computeIfAbsent(text, any -> new ArrayList<>())
                .add(cell.getAddress().formatAsString());
    }

    private boolean write(CellAddress at, int depth) {
        if (!isInBody(at) || depth > MAX_DEPTH) {
            return false;
        }
        Boolean before = known.putIfAbsent(at, false);
        if (before != null) {
            return before;
        }
        Cell cell = SheetUtil.getCell(sheet, at.getRow(), at.getColumn());
        Optional<Value> total = total(at);
        Optional<BigDecimal> number = total.flatMap(Value::number);
        Optional<OwnFormula> formula = design.grid().formula(at);
        boolean isCalculated =
                formula.isPresent() && hasInputs(formula.get(), depth) && calculate(cell, formula.get(), number);
        boolean isKnown =
                isCalculated || number.isPresent() || (formula.isEmpty() && total.equals(Optional.of(Value.NONE)));
        if (!isCalculated && number.isPresent()) {
            isKnown = writeNumber(cell, number.get());
        } else if (!isKnown && cell.getCellType() == CellType.BLANK && (total.isPresent() || formula.isPresent())) {
            cell.setCellValue(NO_FIGURE);
            if (design.isUploaded() && total.orElse(Value.NONE) instanceof Value.Missing missing) {
                note(cell, missing.why());
            }
        }
        known.put(at, isKnown);
        return isKnown;
    }

    /** Returns whether formulas may use it. A percent format stays only if it is known whether 0.8 means 0.8 % or 80 %. */
    private boolean writeNumber(Cell cell, BigDecimal number) {
        Optional<Percent> scale = scales.apply(figure(cell.getAddress()));
        boolean isPoints = showsPercent(cell) && scale.equals(Optional.of(Percent.POINTS));
        cell.setCellValue(number.movePointLeft(isPoints ? 2 : 0).doubleValue());
        if (!showsPercent(cell) || number.signum() == 0 || scale.isPresent()) {
            return true;
        }
        note(cell, Message.of("consolidated.percent"));
        CellUtil.setCellStyleProperty(cell, CellPropertyType.DATA_FORMAT, (short) 0);
        return false;
    }

    private static boolean showsPercent(Cell cell) {
        return cell.getCellStyle().getDataFormatString().matches(".*[0#](\\\\? )?%.*");
    }

    private boolean isInBody(CellAddress at) {
        return bodies.stream().anyMatch(body -> body.isInRange(at));
    }

    /** The formula of the cell's column; empty outside the lines. */
    private String figure(CellAddress at) {
        return design.blockAt(at.getRow())
                .map(block -> block.figures().get(at.getColumn()))
                .orElse("");
    }

    private Optional<Value> total(CellAddress at) {
        Map<Integer, String> lines = design.blockAt(at.getRow())
                .<Map<Integer, String>>map(Design.Block::lines)
                .orElse(Map.of());
        String line = lines.get(at.getRow());
        String figure = figure(at);
        if (line == null || figure.isEmpty()) {
            return Optional.empty();
        }
        // Formulas would take a plan that has not arrived for zeros.
        boolean isAbsent = design.isUploaded()
                && lines.values().stream()
                        .allMatch(each -> totals.apply(each, figure).equals(Value.NONE));
        return Optional.of(
                isAbsent ? new Value.Missing(Message.of("consolidated.empty-column")) : totals.apply(line, figure));
    }

    /** A range may pass over captions, but over no number that was left out. */
    private boolean hasInputs(OwnFormula formula, int depth) {
        for (CellRangeAddress cells : formula.reads()) {
            for (CellAddress at : cells) {
                boolean isGap = cells.getNumberOfCells() > 1
                        && isInBody(at)
                        && design.blockAt(at.getRow())
                                .filter(block -> block.figures().containsKey(at.getColumn()))
                                .isEmpty()
                        && design.grid()
                                .cell(at)
                                .filter(lent -> lent.getCellType() != CellType.BLANK)
                                .isEmpty();
                if (!isGap && !write(at, depth + 1)) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Leaves the cell empty if the formula fails, or gives another figure. */
    private boolean calculate(Cell cell, OwnFormula formula, Optional<BigDecimal> total) {
        CellType type;
        try {
            cell.setCellFormula(formula.text());
            evaluator.notifySetFormula(cell);
            type = evaluator.evaluateFormulaCell(cell);
        } catch (RuntimeException e) { // POI has no common type for what it can't parse or calculate
            type = CellType.ERROR;
        }
        boolean holds = total.isEmpty() && type != CellType.ERROR;
        if (total.isPresent() && type == CellType.NUMERIC) {
            double expected = total.get().doubleValue();
            double value = cell.getNumericCellValue();
            // A total of 18.7 in place of the formula's 0.187 would show as 1870 %.
            holds = isNear(value, expected) || (showsPercent(cell) && isNear(100 * value, expected));
            boolean differs = !holds && !isDueToMeans(cell.getAddress(), formula, value - expected);
            if (differs && formula.joinsLines(cell.getColumnIndex())) {
                note(cell, Message.of("consolidated.differs"));
            } else if (differs && formula.text().contains("/")) {
                note(cell, Message.of("consolidated.ratio"));
            }
        }
        if (!holds) {
            cell.setBlank();
            evaluator.clearAllCachedResultValues();
        }
        return holds;
    }

    /** Means over periods are rounded, and a quarter's wages divided by its mean headcount are not the monthly wage. */
    private boolean isDueToMeans(CellAddress at, OwnFormula formula, double difference) {
        int terms = formula.reads().stream()
                .mapToInt(CellRangeAddress::getNumberOfCells)
                .sum();
        return (formula.text().contains("/") || Math.abs(difference) <= MEAN_ROUNDING * terms)
                && design.blockAt(at.getRow())
                        .map(block -> block.lines().get(at.getRow()))
                        .filter(line -> hasMeans.test(line, figure(at)))
                        .isPresent();
    }

    private static boolean isNear(double value, double expected) {
        return Math.abs(value - expected) <= 1e-6 + TOLERANCE * Math.abs(expected);
    }
}
