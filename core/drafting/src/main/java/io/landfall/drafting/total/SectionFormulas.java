package io.landfall.drafting.total;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import io.landfall.contract.internal.summary.FormFormula.Over;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.record.Row;
import io.landfall.reading.check.FormArithmetic.Result;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.form.BookFormulas;
import io.landfall.reading.form.BookFormulas.Place;
import io.landfall.reading.form.FormLines;
import io.landfall.reading.row.HeaderKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Completes the formulas of a form whose sections were drafted one by one. It adds the cell formulas that read another section. A formula
 * of lines that holds in only some of the sections with these lines becomes formulas of their cells.
 */
public final class SectionFormulas {
    private static final int MAX_FILES = 100;

    private final ContractEditor editor;
    private final DatasetContract contract;
    private final FixedForm form;
    private final FormSections sections;
    private final FormFormulas formulas;
    private final List<String> numbers;
    private final Map<String, String> linesByKey;
    private final Map<SourceFile, Book> books = new LinkedHashMap<>();

    /** What the sections of one file have. */
    private record Book(Map<Place, Cell> cells, Map<Place, String> formulas, Map<String, FormCells.Line> lines) {}

    private SectionFormulas(String yaml) {
        this.editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        this.contract = editor.contract();
        this.formulas = FormFormulas.of(contract);
        this.form = formulas.rules().form().orElseThrow();
        this.sections = contract.get(ContractKeys.FORM_SECTIONS);
        this.numbers = FormFormulas.numbers(contract);
        this.linesByKey = form.linesByKey();
    }

    /** The document with these formulas, given the samples of each of its sections. */
    public static String added(String yaml, List<List<FileSample>> samples) {
        SectionFormulas draft = new SectionFormulas(yaml);
        for (int at = 0; at < samples.size(); at++) {
            FormSection section = draft.sections.all().get(at);
            for (FileSample sample : samples.get(at).stream().limit(MAX_FILES).toList()) {
                Book book = draft.books.computeIfAbsent(
                        sample.file(), any -> new Book(new LinkedHashMap<>(), new LinkedHashMap<>(), new HashMap<>()));
                sample.tables().forEach(table -> draft.read(section, table, book));
            }
        }
        return draft.document().orElse(yaml);
    }

    private void read(FormSection section, FileSample.Table table, Book book) {
        Map<String, Integer> fields = fields(section, table.found().names());
        List<Integer> naming =
                form.by().stream().filter(fields::containsKey).map(fields::get).toList();
        fields.keySet().retainAll(numbers);
        List<Integer> positions = table.found().positions();
        for (Row row : positions.isEmpty() ? List.<Row>of() : table.rows().head()) {
            String line = linesByKey.get(FixedForm.key(FormLines.name(row, naming)));
            if (line != null) {
                book.lines()
                        .merge(
                                line,
                                new FormCells.Line(row.line(), DraftFormulas.figures(row, fields)),
                                FormCells.Line::and);
                fields.forEach((column, field) -> {
                    Place place = new Place(table.found().sheet(), (int) row.line(), positions.get(field));
                    book.cells().put(place, new Cell(DraftFormulas.shortName(line, linesByKey), column));
                    if (!row.formula(field).isEmpty()) {
                        book.formulas().put(place, row.formula(field));
                    }
                });
            }
        }
    }

    /** The field of each column, by its header. Single values have no headers, so their order decides. */
    private static Map<String, Integer> fields(FormSection section, List<String> names) {
        List<String> free = new ArrayList<>(names.stream().map(HeaderKey::of).toList());
        Map<String, Integer> fields = new LinkedHashMap<>();
        section.headers().forEach((column, header) -> {
            int field = header.isEmpty() ? fields.size() : free.indexOf(HeaderKey.of(header));
            if (field >= 0 && field < free.size()) {
                fields.put(column, field);
                free.set(field, "");
            }
        });
        return fields;
    }

    /** Empty if nothing changes. */
    private Optional<String> document() {
        List<FormCells> forms = books.values().stream()
                .map(book -> new FormCells(Optional.empty(), book.lines(), 0))
                .toList();
        SampledForms samples = new SampledForms(contract, forms);
        List<FormFormula> across = samples.passing(written());
        Map<String, List<Result>> results = samples.results(formulas.all());
        List<String> texts = Stream.concat(
                        formulas.all().stream()
                                .flatMap(formula ->
                                        narrowed(formula, results.getOrDefault(formula.text(), List.of()), samples)),
                        across.stream().map(FormFormula::text))
                .distinct()
                .limit(DraftFormulas.MAX_FORMULAS)
                .toList();
        if (texts.equals(form.formulas())) {
            return Optional.empty();
        }
        ObjectNode declared = (ObjectNode) editor.property(editor.root(), FixedForm.PROPERTY);
        texts.forEach(declared.putArray("formulas")::add);
        form.lines().stream()
                .filter(line -> !form.neverAdds(line) && isOfRatios(line, across))
                .forEach(line -> declared.withArrayProperty("unsummed").add(line));
        editor.setProperty(editor.root(), FixedForm.PROPERTY, declared);
        return Optional.of(new String(editor.document(), StandardCharsets.UTF_8));
    }

    /** Those that read another section, and that at least half of the files have. */
    private List<FormFormula> written() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (Book book : books.values()) {
            BookFormulas rewriting = new BookFormulas(book.cells());
            book.formulas().entrySet().stream()
                    .flatMap(cell -> rewriting.of(cell.getValue(), cell.getKey()).stream())
                    .distinct()
                    .forEach(text -> counts.merge(text, 1, Integer::sum));
        }
        counts.values().removeIf(count -> 2 * count < books.size());
        return counts.keySet().stream()
                .flatMap(text -> DraftFormulas.parsed(text, linesByKey, numbers).stream())
                .filter(formula -> formula.over() == Over.CELLS && crossesSections(formula))
                .toList();
    }

    private boolean crossesSections(FormFormula formula) {
        Cell target = FormFormula.cell(formula.target());
        return formula.reads(target).stream()
                .anyMatch(input -> !sections.ofColumn(input.column()).equals(sections.ofColumn(target.column())));
    }

    private boolean isOfRatios(String line, List<FormFormula> across) {
        List<Cell> ratios = across.stream()
                .filter(FormFormula::isRatio)
                .map(formula -> FormFormula.cell(formula.target()))
                .filter(cell -> cell.line().equals(line))
                .toList();
        return !ratios.isEmpty()
                && formulas.columns().stream()
                        .filter(column -> formulas.adds(line, column))
                        .allMatch(column -> ratios.contains(new Cell(line, column)));
    }

    /** A formula as it is, unless it is one of lines that a section contradicts. */
    private Stream<String> narrowed(FormFormula formula, List<Result> results, SampledForms samples) {
        Map<Optional<FormSection>, List<Result>> bySection = results.stream()
                .collect(Collectors.groupingBy(
                        result -> sections.ofColumn(result.cell().column()), LinkedHashMap::new, Collectors.toList()));
        if (formula.over() != Over.LINES
                || bySection.size() < 2
                || bySection.values().stream().allMatch(samples::passes)) {
            return Stream.of(formula.text());
        }
        return bySection.values().stream()
                .filter(samples::passes)
                .flatMap(List::stream)
                .map(result -> result.cell().column())
                .distinct()
                .map(column -> FormulaText.renamed(formula.text(), line -> new Cell(line, column).name()));
    }
}
