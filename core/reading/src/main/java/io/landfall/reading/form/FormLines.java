package io.landfall.reading.form;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Question;
import io.landfall.contract.total.UnitTotals;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.UnitRows;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lines of a fixed form in one table. */
public final class FormLines {
    private FormLines() {}

    /** What totals call the line in a row. */
    public static String name(Row row, List<Integer> naming) {
        return naming.stream()
                .map(field -> row.text(field).replaceAll("[\\h\\v]+", " "))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(Measure.UNIT_SEPARATOR));
    }

    /** Whether a row is more than a caption such as "of which:". */
    public static boolean isLine(Row row, List<Integer> naming) {
        return !FixedForm.key(name(row, naming)).isEmpty()
                && (naming.size() == 1 || row.filled() > 1)
                && !(row.filled() == 1 && row.texts().get(0).endsWith(":"));
    }

    /** The lines of a body that are rows even if they are totals; none unless the contract is that of a form. */
    public static Set<Long> kept(Grid body, RowShape shape, int[] columnOfField, DatasetContract contract)
            throws IOException {
        return kept(body, shape, naming(columnOfField, contract));
    }

    /** The same without a contract. */
    public static Set<Long> kept(Grid body, Frame frame) throws IOException {
        Optional<FormHead> head = FormHead.of(frame);
        return head.isEmpty() ? Set.of() : kept(body, frame.shape(), head.get().naming());
    }

    private static Set<Long> kept(Grid body, RowShape shape, List<Integer> naming) throws IOException {
        return naming.isEmpty()
                ? Set.of()
                : first(body)
                        .filter(row -> row.filled() > 1 && isLine(row, naming) && !UnitRows.isNumbering(row))
                        .filter(row -> shape.fit(row).good() > 0
                                || naming.stream().anyMatch(field -> CellKind.of(row, field) == CellKind.NUMBER))
                        .filter(row ->
                                !Vocabulary.starts(Meaning.FOOTNOTE, row.texts().get(0)))
                        .map(Row::line)
                        .collect(Collectors.toSet());
    }

    private static List<Integer> naming(int[] columnOfField, DatasetContract contract) {
        return contract.overview().summaries().form().stream()
                .flatMap(form -> form.by().stream())
                .map(contract::indexOf)
                .flatMap(column -> IntStream.range(0, columnOfField.length)
                        .filter(field -> columnOfField[field] == column)
                        .boxed())
                .toList();
    }

    /**
     * The edit that declares the lines of a contract's form. The words of a line say whether it is a level or a ratio; a sum without
     * evidence is assumed.
     */
    public static Edit declaring(DatasetContract contract, List<String> lines) {
        List<Measure.Summary> summaries = FormSummaries.ofLines(lines, List.of(), List.of());
        Map<String, Object> form =
                rules(TotalRules.of(contract).form().orElseThrow().by(), lines, summaries);
        FixedForm.Assumed assumed =
                new FixedForm.Assumed(Flows.assumedLines(lines, summaries, List.of()), Flows.plainSums(contract));
        if (!assumed.lines().isEmpty() && !assumed.columns().isEmpty()) {
            form.put("assumed", assumed);
        }
        return Edit.of("", Attribute.FIXED_FORM, form);
    }

    public static Edit declaring(List<String> by, List<String> lines, List<Measure.Summary> summaries) {
        return Edit.of("", Attribute.FIXED_FORM, rules(by, lines, summaries));
    }

    private static Map<String, Object> rules(List<String> by, List<String> lines, List<Measure.Summary> summaries) {
        Map<String, Object> form = new TreeMap<>(Map.of("by", by, "lines", lines));
        form.put("first", FormSummaries.having(Measure.Summary.FIRST, lines, summaries));
        form.put("last", FormSummaries.having(Measure.Summary.LAST, lines, summaries));
        form.put("averaged", FormSummaries.having(Measure.Summary.AVERAGED, lines, summaries));
        form.put("unsummed", FormSummaries.having(Measure.Summary.NONE, lines, summaries));
        return form;
    }

    /**
     * Asks if the rows of a form have other lines than its contract expects from that sender and period.
     *
     * @param body the rows together with what is left out: a line without figures may look like a heading
     * @param titles the values from the title, which has the sender and the period
     */
    public static void check(Grid body, Grid data, int[] columnOfField, Map<String, String> titles, Terms terms)
            throws IOException {
        DatasetContract contract = terms.contract();
        Optional<FixedForm> form = TotalRules.of(contract).form();
        List<FormSection> sections = contract.get(ContractKeys.FORM_SECTIONS).all();
        if (form.isEmpty()
                || !form.get().by().stream()
                        .limit(sections.isEmpty() ? Long.MAX_VALUE : 1)
                        .map(contract::indexOf)
                        .map(contract.columns()::get)
                        .allMatch(contract.reading()::hasField)) {
            return;
        }
        List<Integer> naming = naming(columnOfField, contract);
        List<Row> rows = first(data).filter(row -> isLine(row, naming)).toList();
        if (rows.size() > UnitTotals.MAX_UNITS) {
            throw new UnreadableFileException(
                    "too-many-rows", Message.of("lines.too-many").with("max", UnitTotals.MAX_UNITS));
        }
        List<String> lines = rows.stream().map(row -> name(row, naming)).toList();
        if (!form.get().lines().isEmpty()) {
            FormVersions versions = contract.get(ContractKeys.FORM_VERSIONS);
            Optional<Question> question = new LineDifferences(
                            contract,
                            form.get(),
                            FormOrigin.of(titles, terms),
                            columnOfField,
                            rows.stream()
                                    .map(row -> new LineDifferences.Named(versions.declared(name(row, naming)), row))
                                    .toList(),
                            first(body)
                                    .map(row -> versions.declared(name(row, naming)))
                                    .toList())
                    .question();
            if (question.isPresent()) {
                terms.decisions().confirms(question.get());
            }
        } else if (contract.grows() && !lines.isEmpty()) {
            terms.decisions()
                    .need(new Growth(
                            Growth.Kind.FORM_LINES,
                            "",
                            String.join("\n", lines),
                            Message.of("lines.learnt").with("lines", Decisions.listed(lines))));
        }
    }

    /** Adds the line of each row, if the contract is that of a form with formulas. */
    public static Lines numbered(Lines lines, Grid rows, DatasetContract contract) throws IOException {
        return FormFormulas.areIn(contract)
                ? lines.withRows(first(rows).map(Row::line).toList())
                : lines;
    }

    private static Stream<Row> first(Grid grid) throws IOException {
        return grid.first(5 * UnitTotals.MAX_UNITS, Integer.MAX_VALUE).stream();
    }
}
