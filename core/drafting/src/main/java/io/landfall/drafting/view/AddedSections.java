package io.landfall.drafting.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.drafting.draft.ViewedDraft;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.header.ColumnNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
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

    /** The name in the dataset of each column of the draft. */
    private final Map<String, String> names = new HashMap<>();

    private final List<Edit> edits = new ArrayList<>();

    private AddedSections(Attributes now, Attributes draft) {
        this.now = now;
        this.draft = draft;
        this.oldForm = now.contract().overview().summaries().form().orElseThrow();
        this.newForm = draft.contract().overview().summaries().form().orElseThrow();
    }

    /**
     * None if the contract has sections already.
     *
     * @throws InvalidEditException if the dataset is no form, or the file has only one table
     */
    static List<Edit> of(Attributes now, SourceFile file) throws IOException {
        if (ContractKeys.FORM_SECTIONS.isSetIn(now.contract())) {
            return List.of();
        }
        try {
            Attributes draft = new Attributes(
                    ViewedDraft.of(file, List.of(), Optional.empty()).yaml().getBytes(StandardCharsets.UTF_8));
            if (now.contract().overview().summaries().form().isEmpty()
                    || !ContractKeys.FORM_SECTIONS.isSetIn(draft.contract())) {
                throw new InvalidEditException(Message.of("section.none-to-add"));
            }
            return new AddedSections(now, draft).edits();
        } catch (UnreadableFileException e) {
            InvalidEditException refusal = new InvalidEditException(e.coded());
            refusal.initCause(e);
            throw refusal;
        }
    }

    private List<Edit> edits() {
        keepColumns();
        addColumns();
        edits.add(Edit.of("", Attribute.FIXED_FORM, form()));
        JsonNode sections = draft.of(Attribute.FORM_SECTIONS).to().deepCopy();
        for (JsonNode section : sections) {
            ObjectNode headers = Json.mapper().createObjectNode();
            section.path("headers")
                    .properties()
                    .forEach(header -> headers.set(name(header.getKey()), header.getValue()));
            ((ObjectNode) section).set("headers", headers);
        }
        edits.add(Edit.of("", Attribute.FORM_SECTIONS, sections));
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
        int[] columns = known.matchWithPositions(List.copyOf(read.headers().values()), false);
        for (int field = 0; field < columns.length; field++) {
            if (columns[field] >= 0) {
                Column column = now.contract().columns().get(columns[field]);
                names.put(drafted.get(field), column.name());
                if (column.required()) {
                    edits.add(Edit.of(column.name(), Attribute.REQUIRED, false));
                }
                if (newForm.by().contains(drafted.get(field)) && !(column.type() instanceof ColumnType.Text)) {
                    edits.add(Edit.of(column.name(), Attribute.TYPE, "string"));
                }
            }
        }
    }

    private void addColumns() {
        CleanNames free = CleanNames.beside(now.contract().columns());
        List<String> added = new ArrayList<>();
        for (Column column : draft.contract().columns()) {
            boolean isSection = ContractKeys.FROM_SECTION.isSetIn(draft.contract(), column.name());
            if (!names.containsKey(column.name())
                    && (isSection || draft.contract().reading().hasField(column))) {
                String name = free.column(column.name(), 0);
                names.put(column.name(), name);
                added.add(column.name());
                boolean isTaken = now.contract().columns().stream()
                        .map(Column::source)
                        .anyMatch(column.source()::equalsIgnoreCase);
                edits.add(Edit.of(name, Attribute.HEADER, isTaken ? name : column.source()));
                Stream.of(Attribute.TITLE, Attribute.TYPE, Attribute.UNIT, Attribute.FROM_SECTION)
                        .map(attribute -> new Edit(
                                name,
                                attribute,
                                draft.of(column.name(), attribute).to()))
                        .filter(edit -> !edit.isUnset())
                        .forEach(edits::add);
            }
        }
        for (Attribute total : List.of(Attribute.SUMS, Attribute.FIRST, Attribute.LAST, Attribute.AVERAGED)) {
            List<String> more = draft.of(total).texts().stream()
                    .filter(added::contains)
                    .map(this::name)
                    .toList();
            if (!more.isEmpty()) {
                edits.add(now.adding("", total, more));
            }
        }
    }

    private String name(String drafted) {
        return names.getOrDefault(drafted, drafted);
    }

    private ObjectNode form() {
        JsonNode old = now.of(Attribute.FIXED_FORM).to();
        JsonNode drafted = draft.of(Attribute.FIXED_FORM).to();
        ObjectNode form = Json.mapper().createObjectNode();
        newForm.by().stream().map(this::name).forEach(form.putArray("by")::add);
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
                        newForm.formulas().stream().map(formula -> FormulaText.renamed(formula, this::name)))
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
        List<String> columns = Stream.concat(
                        oldForm.assumed().columns().stream(),
                        newForm.assumed().columns().stream().map(this::name))
                .distinct()
                .toList();
        if (!lines.isEmpty()) {
            form.set("assumed", Json.mapper().valueToTree(new FixedForm.Assumed(lines, columns)));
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
