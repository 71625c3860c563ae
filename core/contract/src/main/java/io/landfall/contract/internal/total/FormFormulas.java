package io.landfall.contract.internal.total;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.summary.FormVersions;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the formulas of a fixed form to its grid of lines and columns. A ratio is never added: the margin of four branches is
 * their total profit divided by their total revenue. A dataset that is no form has no formulas.
 */
public final class FormFormulas {
    /** How deep formulas may refer to other formulas. This also ends circular ones. */
    private static final int MAX_DEPTH = 4;

    private final TotalRules rules;
    private final List<FormFormula> all;
    private final List<String> measures;
    private final Map<String, String> lines;
    private final Set<String> unsummed;
    private final Set<Cell> ratios;
    private final FormSections sections;
    private final FormVersions versions;

    /** The sections of each declared line; none in a form that is one table. */
    private final Map<String, List<FormSection>> sectionsOfLine = new HashMap<>();

    /** Applies the given formulas instead of those of the contract. */
    public FormFormulas(DatasetContract contract, List<FormFormula> all) {
        this.rules = TotalRules.of(contract);
        this.all = List.copyOf(all);
        this.measures = rules.measures().stream().map(Measure::column).toList();
        this.lines = rules.form().stream()
                .flatMap(form -> form.named().stream())
                .collect(Collectors.toMap(FixedForm::key, line -> line, (one, other) -> one, LinkedHashMap::new));
        this.unsummed = lines.values().stream().filter(rules::neverAdds).collect(Collectors.toSet());
        this.ratios = all.stream()
                .filter(formula -> formula.over() == Over.CELLS && formula.isRatio())
                .map(formula -> FormFormula.cell(formula.target()))
                .collect(Collectors.toSet());
        this.sections = contract.get(ContractKeys.FORM_SECTIONS);
        this.versions = contract.get(ContractKeys.FORM_VERSIONS);
        for (FormSection section : sections.all()) {
            section.lines()
                    .forEach(line -> sectionsOfLine
                            .computeIfAbsent(declared(line), any -> new ArrayList<>())
                            .add(section));
        }
    }

    /** Parses the formulas of a contract, so keep the result. */
    public static FormFormulas of(DatasetContract contract) {
        List<FormFormula> all = new ArrayList<>();
        contract.overview().summaries().form().ifPresent(form -> {
            Map<String, String> lines = form.linesByKey();
            form.formulas().forEach(text -> all.add(FormFormula.parse(text, lines, numbers(contract))));
        });
        return new FormFormulas(contract, all);
    }

    /** The names of the columns that formulas can have. */
    public static List<String> numbers(DatasetContract contract) {
        return OverviewColumns.numbers(contract.columns()).stream()
                .map(Column::name)
                .toList();
    }

    public static boolean areIn(DatasetContract contract) {
        return contract.overview()
                .summaries()
                .form()
                .filter(form -> !form.formulas().isEmpty())
                .isPresent();
    }

    public List<FormFormula> all() {
        return all;
    }

    public TotalRules rules() {
        return rules;
    }

    /** The declared lines, in their order. */
    public List<String> lines() {
        return List.copyOf(lines.values());
    }

    /** The declared spelling of a line; that of a new line is its own. */
    public String declared(String line) {
        return lines.getOrDefault(FixedForm.key(line), line);
    }

    /** How many rows a declared line has in a filled form: one in each of its sections. */
    public int rowsOf(String line) {
        return Math.max(1, sectionsOfLine.getOrDefault(line, List.of()).size());
    }

    /** {@link FormSections#has} for a line in its declared spelling, which is much faster. */
    public boolean has(String line, String column) {
        List<FormSection> own = sectionsOfLine.get(line);
        return own == null
                || own.stream().anyMatch(section -> section.hasColumn(column))
                || sections.ofColumn(column).isEmpty();
    }

    /** The {@link #columns} in the section of a column. */
    public List<String> columnsBeside(String column) {
        Optional<FormSection> section = sections.ofColumn(column);
        return columns().stream()
                .filter(other -> section.isEmpty() || section.get().hasColumn(other))
                .toList();
    }

    /** The columns that have totals, plain or calculated, in the contract's order. */
    public List<String> columns() {
        return numbers(rules.contract()).stream()
                .filter(column ->
                        measures.contains(column) || !inputsOfFormulas(column).isEmpty())
                .toList();
    }

    /** The columns whose plain totals those of a column may need. */
    public List<String> inputs(String column) {
        Set<String> found = new HashSet<>(Set.of(column));
        for (int depth = 0; depth < MAX_DEPTH; depth++) {
            for (String known : List.copyOf(found)) {
                found.addAll(inputsOfFormulas(known));
            }
        }
        return measures.stream().filter(found::contains).toList();
    }

    /** The columns that the formulas of a column, or of single cells in it, read. */
    private List<String> inputsOfFormulas(String column) {
        Cell any = new Cell("", column);
        return all.stream()
                .filter(formula -> formula.over() == Over.COLUMNS || formula.over() == Over.CELLS)
                .filter(formula -> formula.cell(formula.target(), any).column().equals(column))
                .flatMap(formula -> formula.reads(any).stream())
                .map(Cell::column)
                .toList();
    }

    /** Those for which the form has all cells: the lines of one section are not in the columns of another. */
    private List<FormFormula> formulasFor(Over over, String target, Cell cell) {
        return all.stream()
                .filter(formula -> formula.over() == over && formula.target().equals(target))
                .filter(formula -> has(cell.line(), cell.column()) && fits(formula, cell))
                .toList();
    }

    /** Sections with equal lines share a formula. A line that only one of them got later is 0 in the others. */
    private boolean fits(FormFormula formula, Cell cell) {
        List<Cell> foreign = formula.reads(cell).stream()
                .filter(input -> !has(input.line(), input.column()))
                .toList();
        return foreign.isEmpty()
                || (formula.over() == Over.LINES
                        && foreign.size() < formula.reads(cell).size()
                        && foreign.stream().noneMatch(input -> versions.isDue(input.line(), Optional.empty())));
    }

    /** Whether a formula over lines holds in the section of a column. */
    public boolean holdsIn(FormFormula formula, String column) {
        return formulasFor(Over.LINES, formula.target(), new Cell(formula.target(), column))
                .contains(formula);
    }

    /** The formulas that apply to a cell: those that name it, and then those of its line or column. */
    public List<FormFormula> at(String line, String column) {
        Cell cell = new Cell(line, column);
        return Stream.concat(formulasFor(Over.CELLS, cell.name(), cell).stream(), ofLineOrColumn(cell).stream())
                .toList();
    }

    /**
     * Those of its line win, except in a column of ratios. In a line of ratios such as "Margin", a column such as "plan - fact" applies,
     * but one that adds, such as "shop A + shop B", never does.
     */
    private List<FormFormula> ofLineOrColumn(Cell cell) {
        String column = cell.column();
        boolean isAmount = measures.contains(column) && rules.measure(column).summary() != Measure.Summary.MEAN;
        List<FormFormula> down = isAmount ? formulasFor(Over.LINES, cell.line(), cell) : List.of();
        List<FormFormula> across = formulasFor(Over.COLUMNS, column, cell);
        if (unsummed.contains(cell.line())) {
            List<FormFormula> comparing =
                    across.stream().filter(formula -> !formula.isSum()).toList();
            return comparing.isEmpty() ? down : comparing;
        }
        return down.isEmpty() ? across : down;
    }

    /** Whether the cells of a declared line and a column are added across forms. */
    public boolean adds(String line, String column) {
        return measures.contains(column)
                && !unsummed.contains(line)
                && !ratios.contains(new Cell(line, column))
                && has(line, column);
    }

    /** Whether a total comes from a formula. */
    public boolean calculates(String line, String column) {
        String declared = declared(line);
        return !adds(declared, column) && !at(declared, column).isEmpty();
    }

    /**
     * A plain total, or else what its formula makes of the others.
     *
     * @param plain the totals by {@link TotalRules}, for a declared line and the column of a measure
     */
    public Optional<BigDecimal> total(
            String line, String column, BiFunction<String, String, Optional<BigDecimal>> plain) {
        return total(declared(line), column, plain, 0);
    }

    private Optional<BigDecimal> total(
            String line, String column, BiFunction<String, String, Optional<BigDecimal>> plain, int depth) {
        if (adds(line, column) || at(line, column).isEmpty()) {
            return measures.contains(column) && has(line, column) ? plain.apply(line, column) : Optional.empty();
        }
        if (depth == MAX_DEPTH) {
            return Optional.empty();
        }
        FormFormula formula = at(line, column).get(0);
        Map<String, BigDecimal> values = new HashMap<>();
        for (String input : formula.inputs().values()) {
            Cell cell = formula.cell(input, new Cell(line, column));
            total(cell.line(), cell.column(), plain, depth + 1).ifPresent(value -> values.put(input, value));
            if (!values.containsKey(input) && !adds(cell.line(), cell.column())) {
                return Optional.empty(); // unknown, whereas an amount that no one has filled in is 0
            }
        }
        return values.isEmpty() ? Optional.empty() : formula.value(values);
    }

    /** A {@link #total} for people: a ratio is rounded, and in percent if the form shows it so. */
    public Optional<BigDecimal> shown(
            String line, String column, BiFunction<String, String, Optional<BigDecimal>> plain) {
        return total(line, column, plain).map(value -> {
            if (!calculates(line, column)) {
                return value;
            }
            if (isFraction(column)) {
                return value.movePointRight(2).setScale(1, RoundingMode.HALF_UP);
            }
            int most = value.abs().compareTo(BigDecimal.TEN) < 0 ? 3 : 2;
            return value.setScale(
                    Math.max(1, Math.min(most, value.stripTrailingZeros().scale())), RoundingMode.HALF_UP);
        });
    }

    /** The heading of the {@link #shown} totals of a column. */
    public String title(String column) {
        String title = rules.contract().titleOf(column);
        return isFraction(column) && !title.contains("%") ? title + ", %" : title;
    }

    /** Whether a column of ratios stores 0.97 where its form shows 97 %. */
    public boolean isFraction(String column) {
        return !measures.contains(column) && rules.contract().reading().isFraction(column);
    }
}
