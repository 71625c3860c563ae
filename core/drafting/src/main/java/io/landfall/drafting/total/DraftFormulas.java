package io.landfall.drafting.total;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.drafting.sample.FileSample;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.form.CellFormulas;
import io.landfall.reading.form.FormLines;
import io.landfall.reading.form.ProvenFormulas;
import io.landfall.reading.form.ProvenFormulas.Term;
import io.landfall.reading.form.YearToDateColumns;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Drafts the formulas of a fixed form: those in its cells, or else those that its figures prove. The check must pass them on the samples. */
final class DraftFormulas {
    static final int MAX_FORMULAS = 400;

    private final List<String> lines;
    private final List<String> numbers;
    private final Map<String, String> linesByKey;
    private final List<FormCells> forms = new ArrayList<>();
    private final Map<String, Integer> indents = new HashMap<>();

    /** How many cells have each equation. */
    private final Map<String, Integer> written = new LinkedHashMap<>();

    DraftFormulas(List<String> lines, List<String> numbers) {
        this.lines = lines;
        this.numbers = numbers;
        this.linesByKey = new FixedForm(List.of(), lines, List.of(), List.of(), List.of(), 1, List.of()).linesByKey();
    }

    /** Reads one sample, given the fields that name a line and the field of each column of numbers. */
    FormCells add(
            FileSample.Table table, List<Integer> naming, Map<String, Integer> fields, Optional<YearMonth> month) {
        Map<String, Row> rows = new LinkedHashMap<>();
        for (Row row : table.rows().head()) {
            Optional.ofNullable(linesByKey.get(FixedForm.key(FormLines.name(row, naming))))
                    .ifPresent(line -> rows.putIfAbsent(line, row));
        }
        Map<String, FormCells.Line> cells = new HashMap<>();
        rows.forEach((line, row) -> {
            cells.put(line, new FormCells.Line(cells.size() + 1L, figures(row, fields)));
            indents.putIfAbsent(line, row.marks().indent());
        });
        if (!table.found().positions().isEmpty()) {
            addFormulas(rows, fields, table.found().positions());
        }
        FormCells form = new FormCells(month, cells, 0);
        forms.add(form);
        return form;
    }

    static Map<String, BigDecimal> figures(Row row, Map<String, Integer> fields) {
        Map<String, BigDecimal> figures = new HashMap<>();
        fields.forEach((column, field) -> WrittenNumber.of(row.text(field))
                .flatMap(number -> number.value("."))
                .ifPresent(figure -> figures.put(column, figure)));
        return figures;
    }

    private void addFormulas(Map<String, Row> rows, Map<String, Integer> fields, List<Integer> positions) {
        Map<Integer, String> down = new HashMap<>();
        Map<Integer, String> across = new HashMap<>();
        rows.forEach((line, row) -> down.put((int) row.line(), shortName(line, linesByKey)));
        fields.forEach((column, field) -> across.put(positions.get(field), column));
        CellFormulas sheet = new CellFormulas(down, across);
        for (Row row : rows.values()) {
            for (int field : fields.values()) {
                sheet.of(row.formula(field), (int) row.line(), positions.get(field))
                        .ifPresent(text -> written.merge(text, 1, Integer::sum));
            }
        }
    }

    /** The code of a line, if it has one. */
    static String shortName(String line, Map<String, String> linesByKey) {
        return Stream.of(line.split(", ", -1))
                .filter(part -> part.matches("[\\d.]+") && line.equals(linesByKey.get(FixedForm.key(part))))
                .findFirst()
                .orElse(line);
    }

    /** The most common formula in the cells of each line and column. One with a single input is a sender's aid, such as January's =C8. */
    private List<FormFormula> own() {
        Map<List<Object>, FormFormula> common = new LinkedHashMap<>();
        for (FormFormula formula : parsed(written.keySet())) {
            if (formula.inputs().size() > 1) {
                common.merge(
                        List.of(formula.over(), formula.target()),
                        formula,
                        BinaryOperator.maxBy(Comparator.comparingInt(each -> written.getOrDefault(each.text(), 0))));
            }
        }
        return List.copyOf(common.values());
    }

    /** The lines or columns that the form calculates by dividing some of these amounts. */
    List<String> ratios(Over over, List<String> amounts) {
        return own().stream()
                .filter(formula -> formula.over() == over
                        && formula.isRatio()
                        && amounts.containsAll(formula.inputs().values()))
                .map(FormFormula::target)
                .toList();
    }

    /** All formulas, for a contract that declares the form and its totals. */
    List<String> all(DatasetContract contract) {
        TotalRules rules = TotalRules.of(contract);
        List<String> amounts = numbers.stream()
                .filter(column -> rules.measure(column).summary() != Measure.Summary.NONE)
                .toList();
        List<String> added =
                lines.stream().filter(line -> !rules.neverAdds(line)).toList();
        SampledForms samples = new SampledForms(contract, forms);
        List<FormFormula> found = new ArrayList<>(samples.passing(own()));
        found.addAll(proven(found, Over.COLUMNS, added, amounts));
        // A deviation of a ratio is no ratio of deviations.
        List<String> entered = amounts.stream()
                .filter(column -> found.stream()
                        .noneMatch(each ->
                                each.over() == Over.COLUMNS && each.target().equals(column)))
                .toList();
        found.addAll(proven(found, Over.LINES, entered, added));
        return Stream.concat(
                        samples.passing(found).stream()
                                .sorted(Comparator.comparing(FormFormula::over))
                                .map(FormFormula::text),
                        YearToDateColumns.of(contract, forms).stream())
                .limit(MAX_FORMULAS)
                .toList();
    }

    /**
     * If a form has its own sums, its other figures add up only by chance. One that calculates only along its lines may still have a
     * typed line of totals, if that looks like one. {@code samples} are the names in the other direction.
     */
    private List<FormFormula> proven(List<FormFormula> known, Over over, List<String> samples, List<String> amounts) {
        List<String> targets = known.stream()
                .filter(formula -> formula.over() == over)
                .map(FormFormula::target)
                .toList();
        ProvenFormulas proofs = new ProvenFormulas(
                amounts.stream().map(name -> term(name, over, samples)).toList());
        List<String> found = new ArrayList<>();
        if (Collections.disjoint(targets, amounts)) {
            found.addAll(over == Over.LINES && !own().isEmpty() ? proofs.sumsOfTotals() : proofs.sums());
        }
        for (String name : over == Over.LINES ? lines : numbers) {
            if (!amounts.contains(name) && !targets.contains(name)) {
                proofs.ratio(term(name, over, samples)).ifPresent(found::add);
            }
        }
        return parsed(found);
    }

    private Term term(String name, Over over, List<String> samples) {
        List<BigDecimal> figures = samples.stream()
                .flatMap(other ->
                        forms.stream().map(form -> over == Over.LINES ? form.at(name, other) : form.at(other, name)))
                .map(figure -> figure.orElse(BigDecimal.ZERO))
                .toList();
        return over == Over.LINES
                ? new Term(shortName(name, linesByKey), name, indents.getOrDefault(name, 0), figures)
                : new Term(name, "", 0, figures);
    }

    /** Without those that the language can't express, such as a reference to another sheet. */
    private List<FormFormula> parsed(Collection<String> texts) {
        return texts.stream()
                .flatMap(text -> parsed(text, linesByKey, numbers).stream())
                .toList();
    }

    static Optional<FormFormula> parsed(String text, Map<String, String> linesByKey, List<String> numbers) {
        try {
            return Optional.of(FormFormula.parse(text, linesByKey, numbers));
        } catch (FormulaException e) {
            return Optional.empty();
        }
    }
}
