package io.landfall.reading.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.check.FormArithmetic;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the totals of a filled form that include its new lines: by the formula in a total's cell, or else by the figures. */
final class IncludingTotals {
    /** All subsets of so many new lines are tried. */
    private static final int MAX_TRIED = 8;
    /** How far from the sheet's first column a table may begin. */
    private static final int MAX_OFFSET = 30;

    private final Map<String, Row> rows;
    private final List<Integer> fields;
    private final List<String> added;
    /** For each total, 1 or -1 for each new line that it includes. */
    private final Map<String, Map<String, Integer>> signs = new LinkedHashMap<>();

    /** Takes the rows by their lines, the field of each column of figures, and the new lines. */
    IncludingTotals(
            DatasetContract contract,
            FixedForm form,
            Map<String, Row> rows,
            Map<String, Integer> figures,
            List<String> added) {
        this.rows = rows;
        this.added = added;
        this.fields = TotalRules.of(contract).measures().stream()
                .filter(measure -> measure.summary() != Measure.Summary.MEAN && figures.containsKey(measure.column()))
                .map(measure -> figures.getOrDefault(measure.column(), 0))
                .toList();
        Map<String, String> lines = form.linesByKey();
        form.formulas().stream()
                .filter(text ->
                        FormulaText.names(text).stream().map(FixedForm::key).allMatch(lines::containsKey))
                .map(text -> FormFormula.parse(text, lines, FormFormulas.numbers(contract)))
                .filter(total -> total.over() == FormFormula.Over.LINES && !total.isRatio())
                // Sections may have totals of one name. The formula with most lines of this table comes last, and
                // counts.
                .sorted(Comparator.comparingLong(total -> total.inputs().values().stream()
                        .filter(rows::containsKey)
                        .count()))
                .forEach(total -> Optional.ofNullable(rows.get(total.target()))
                        .ifPresent(row -> signs.put(
                                total.target(),
                                inCells(total, row, figures.values()).orElseGet(() -> inFigures(total)))));
    }

    /** The totals that have a new line with this sign. */
    List<String> of(String line, int sign) {
        return signs.entrySet().stream()
                .filter(total -> total.getValue().getOrDefault(line, 0) == sign)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Empty if no cell has a formula of lines. One that has replaced old parts, as by a new subtotal, adds no line to them. */
    private Optional<Map<String, Integer>> inCells(FormFormula total, Row row, Collection<Integer> all) {
        List<FormFormula> written =
                all.stream().flatMap(field -> equation(row, field).stream()).toList();
        Map<String, Integer> found = new HashMap<>();
        for (FormFormula formula : written) {
            if (total.inputs().values().stream().filter(rows::containsKey).allMatch(formula.inputs()::containsValue)) {
                added.forEach(line -> formula.value(Map.of(line, BigDecimal.ONE))
                        .flatMap(with -> formula.value(Map.of()).map(with::subtract))
                        .filter(step -> step.abs().compareTo(BigDecimal.ONE) == 0)
                        .ifPresent(step -> found.putIfAbsent(line, step.signum())));
            }
        }
        return Optional.of(found).filter(any -> !written.isEmpty());
    }

    private Optional<FormFormula> equation(Row row, int field) {
        Map<Integer, String> down = new HashMap<>();
        Map<String, String> byKey = new HashMap<>();
        rows.forEach((line, its) -> {
            down.put((int) its.line(), line);
            byKey.put(FixedForm.key(line), line);
        });
        CellFormulas sheet = new CellFormulas(down, Map.of());
        try {
            return IntStream.rangeClosed(field + 1, field + MAX_OFFSET)
                    .mapToObj(column -> sheet.of(row.formula(field), (int) row.line(), column))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .map(text -> FormFormula.parse(text, byKey, List.of()));
        } catch (FormulaException e) {
            return Optional.empty(); // the language can't express it, so the figures decide
        }
    }

    /** The fewest new lines with which the total is right in all columns. */
    private Map<String, Integer> inFigures(FormFormula total) {
        List<List<String>> subsets = added.size() > MAX_TRIED
                ? List.of(List.of(), added)
                : IntStream.range(0, 1 << added.size())
                        .boxed()
                        .sorted((one, other) -> Integer.bitCount(one) - Integer.bitCount(other))
                        .map(bits -> IntStream.range(0, added.size())
                                .filter(at -> (bits >> at & 1) == 1)
                                .mapToObj(added::get)
                                .toList())
                        .toList();
        Map<String, Integer> found = new HashMap<>();
        for (List<String> lines : subsets) {
            for (int sign : new int[] {1, -1}) {
                if (fields.stream().allMatch(field -> agrees(total, lines, sign, field))) {
                    lines.forEach(line -> found.put(line, sign));
                    return found;
                }
            }
        }
        return found;
    }

    private boolean agrees(FormFormula total, List<String> lines, int sign, int field) {
        Map<String, BigDecimal> figures = new HashMap<>();
        rows.forEach((line, row) -> {
            if (line.equals(total.target()) || total.inputs().containsValue(line) || lines.contains(line)) {
                WrittenNumber.of(row.text(field))
                        .flatMap(number -> number.value("."))
                        .ifPresent(figure -> figures.put(line, figure));
            }
        });
        BigDecimal written = figures.get(total.target());
        if (written == null) {
            return true;
        }
        BigDecimal expected = lines.stream()
                .map(line -> figures.getOrDefault(line, BigDecimal.ZERO).multiply(BigDecimal.valueOf(sign)))
                .reduce(total.value(figures).orElse(BigDecimal.ZERO), BigDecimal::add);
        int digits = FormArithmetic.usualDigits(figures.values().stream());
        return written.subtract(expected).abs().doubleValue()
                <= figures.values().stream()
                        .mapToDouble(figure -> FormArithmetic.error(figure, digits))
                        .sum();
    }
}
