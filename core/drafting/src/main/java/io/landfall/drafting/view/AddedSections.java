package io.landfall.drafting.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.draft.ViewedDraft;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.ColumnNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The edits that give a form of one table the sections of a file. Its columns keep their names, and its lines their rules and
 * formulas. All else comes from a draft of the file.
 */
final class AddedSections {

    private static final List<String> NO_RULES = List.of("by", "lines", "formulas", "months", "headline", "assumed");

    private final Attributes now;
    private final Attributes draft;
    private final FixedForm oldForm;
    private final FixedForm newForm;
    private final DraftedColumns columns;
    private final List<Edit> edits = new ArrayList<>();

    private AddedSections(Attributes now, Attributes draft) {
        this.now = now;
        this.draft = draft;
        this.oldForm = now.contract().overview().summaries().form().orElseThrow();
        this.newForm = draft.contract().overview().summaries().form().orElseThrow();
        this.columns = new DraftedColumns(now, draft);
    }

    /**
     * Those of {@link FurtherSections} if the contract has sections already.
     *
     * @throws InvalidEditException if the dataset is no form, or the file has only one table
     */
    static List<Edit> of(Attributes now, SourceFile file) throws IOException {
        try {
            Attributes draft = new Attributes(
                    ViewedDraft.of(file, List.of(), Optional.empty()).yaml().getBytes(StandardCharsets.UTF_8));
            if (now.contract().overview().summaries().form().isEmpty()
                    || !ContractKeys.FORM_SECTIONS.isSetIn(draft.contract())) {
                throw new InvalidEditException(Message.of("section.none-to-add"));
            }
            return ContractKeys.FORM_SECTIONS.isSetIn(now.contract())
                    ? new FurtherSections(now, draft).edits(month(draft.contract(), file))
                    : new AddedSections(now, draft).edits();
        } catch (UnreadableFileException e) {
            InvalidEditException refusal = new InvalidEditException(e.coded());
            refusal.initCause(e);
            throw refusal;
        }
    }

    /** The last month of the file's period. */
    private static Optional<YearMonth> month(DatasetContract contract, SourceFile file) throws IOException {
        Map<String, String> parameters = ContractDraft.assuming(
                        contract, file, Map.of(), Decisions.Asker.ASSUME, found -> file.landed(contract, found))
                .parameters();
        return FileDates.stated(contract, file.name(), parameters).map(YearMonth::from);
    }

    private List<Edit> edits() {
        keepColumns();
        edits.addAll(columns.add(column -> ContractKeys.FROM_SECTION.isSetIn(draft.contract(), column.name())
                || draft.contract().reading().hasField(column)));
        edits.add(Edit.of("", Attribute.FIXED_FORM, form()));
        edits.add(Edit.of("", Attribute.FORM_SECTIONS, columns.sections()));
        return edits;
    }

    /** The dataset has read the section with most of its headers. */
    private void keepColumns() {
        ColumnNames known = new ColumnNames(now.contract());
        FormSection read = Collections.max(
                draft.contract().get(ContractKeys.FORM_SECTIONS).all(),
                Comparator.comparingInt(
                        section -> known.count(List.copyOf(section.headers().values()))));
        List<String> drafted = List.copyOf(read.headers().keySet());
        int[] matched = known.matchWithPositions(List.copyOf(read.headers().values()), false);
        for (int field = 0; field < matched.length; field++) {
            if (matched[field] >= 0) {
                Column column = now.contract().columns().get(matched[field]);
                columns.keep(drafted.get(field), column.name());
                if (column.required()) {
                    edits.add(Edit.of(column.name(), Attribute.REQUIRED, false));
                }
                if (newForm.by().contains(drafted.get(field)) && !(column.type() instanceof ColumnType.Text)) {
                    edits.add(Edit.of(column.name(), Attribute.TYPE, "string"));
                }
            }
        }
    }

    private ObjectNode form() {
        JsonNode old = now.of(Attribute.FIXED_FORM).to();
        JsonNode drafted = draft.of(Attribute.FIXED_FORM).to();
        ObjectNode form = Json.mapper().createObjectNode();
        newForm.by().stream().map(columns::name).forEach(form.putArray("by")::add);
        newForm.lines().forEach(form.putArray("lines")::add);
        old.optional("headline").ifPresent(headline -> form.set("headline", headline));
        Set<String> known = oldForm.lines().stream()
                .flatMap(line -> newForm.line(line).stream())
                .collect(Collectors.toSet());
        Stream.concat(old.propertyStream(), drafted.propertyStream())
                .map(Map.Entry::getKey)
                .distinct()
                .filter(rule -> !NO_RULES.contains(rule))
                .forEach(rule -> Stream.concat(
                                old.path(rule).valueStream().flatMap(line -> newForm.line(line.asText()).stream()),
                                drafted.path(rule)
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .filter(line -> !known.contains(line)))
                        .forEach(form.putArray(rule)::add));
        addAssumed(form, known);
        Map<String, String> formulas = new LinkedHashMap<>();
        Stream.concat(
                        oldForm.formulas().stream().filter(this::hasAllLines),
                        newForm.formulas().stream().map(formula -> FormulaText.renamed(formula, columns::name)))
                .forEach(formula -> formulas.putIfAbsent(target(formula), formula));
        formulas.values().forEach(form.putArray("formulas")::add);
        return form;
    }

    /** What a person has confirmed stays so. */
    private void addAssumed(ObjectNode form, Set<String> known) {
        List<String> lines = Stream.concat(
                        oldForm.assumed().lines().stream().flatMap(line -> newForm.line(line).stream()),
                        newForm.assumed().lines().stream().filter(line -> !known.contains(line)))
                .toList();
        List<String> names = Stream.concat(
                        oldForm.assumed().columns().stream(),
                        newForm.assumed().columns().stream().map(columns::name))
                .distinct()
                .toList();
        if (!lines.isEmpty()) {
            form.set("assumed", Json.mapper().valueToTree(new FixedForm.Assumed(lines, names)));
        }
    }

    /** A label may no longer name one line, since another section has it too. */
    private boolean hasAllLines(String formula) {
        return FormulaText.names(formula).stream()
                .allMatch(name ->
                        oldForm.line(name).isEmpty() || newForm.line(name).isPresent());
    }

    /** What a formula gives. Several sections may have a total of that name. */
    private String target(String formula) {
        String name = FormulaText.names(formula).get(0);
        List<String> terms = FormulaText.names(formula);
        List<String> sections = newForm.line(terms.get(terms.size() - 1)).stream()
                .flatMap(line -> draft.contract().get(ContractKeys.FORM_SECTIONS).ofLine(line).stream())
                .map(FormSection::name)
                .toList();
        return newForm.line(name).orElse(name) + sections + (formula.contains("YTD(") ? " YTD" : "");
    }
}
