package io.landfall.drafting.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import io.landfall.reading.layout.SectionChoice;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The edits that give a form with sections the further ones of a file. Their lines are due from the file's period on. */
final class FurtherSections {

    private final Attributes now;
    private final Attributes draft;
    private final FixedForm oldForm;
    private final FixedForm newForm;
    private final DraftedColumns columns;

    /** The sections of the draft that the dataset lacks. */
    private final List<FormSection> further;

    FurtherSections(Attributes now, Attributes draft) {
        this.now = now;
        this.draft = draft;
        this.oldForm = now.contract().overview().summaries().form().orElseThrow();
        this.newForm = draft.contract().overview().summaries().form().orElseThrow();
        this.columns = new DraftedColumns(now, draft);
        this.further =
                new ArrayList<>(draft.contract().get(ContractKeys.FORM_SECTIONS).all());
        new SectionChoice(now.contract()).ofDraft(List.copyOf(further)).forEach(this::keep);
    }

    private void keep(FormSection drafted, FormSection section) {
        further.remove(drafted);
        drafted.headers()
                .forEach((name, header) -> section.headers().entrySet().stream()
                        .filter(old -> !header.isEmpty()
                                && FixedForm.key(old.getValue()).equals(FixedForm.key(header)))
                        .findFirst()
                        .ifPresent(old -> columns.keep(name, old.getKey())));
    }

    /** None if the dataset has all sections. Without a month, the new lines are optional. */
    List<Edit> edits(Optional<YearMonth> month) {
        if (further.isEmpty()) {
            return List.of();
        }
        if (!newForm.by().stream().map(columns::name).toList().equals(oldForm.by())) {
            throw new InvalidEditException(Message.of("section.other-naming"));
        }
        List<Edit> edits = new ArrayList<>(
                columns.add(column -> further.stream().anyMatch(section -> section.hasColumn(column.name()))));
        List<String> lines = further.stream()
                .flatMap(section -> section.lines().stream())
                .filter(line ->
                        !oldForm.lines().stream().map(FixedForm::key).toList().contains(FixedForm.key(line)))
                .distinct()
                .toList();
        edits.add(Edit.of("", Attribute.FIXED_FORM, form(lines)));
        edits.add(Edit.of("", Attribute.FORM_SECTIONS, sections()));
        edits.add(Edit.of("", Attribute.FORM_VERSIONS, versions(lines, month)));
        return Collections.unmodifiableList(edits);
    }

    private ObjectNode form(List<String> lines) {
        ObjectNode form = now.of(Attribute.FIXED_FORM).to().deepCopy();
        JsonNode drafted = draft.of(Attribute.FIXED_FORM).to();
        for (String list : List.of("lines", "first", "last", "unsummed", "averaged")) {
            drafted.path(list)
                    .valueStream()
                    .filter(line -> lines.contains(line.asText()))
                    .forEach(line -> form.withArrayProperty(list).add(line));
        }
        addAssumed(form);
        Map<String, String> all = FixedForm.byKey(
                Stream.concat(oldForm.named().stream(), lines.stream()).toList());
        Stream.concat(
                        oldForm.formulas().stream().map(formula -> withClearNames(formula, oldForm, all)),
                        newForm.formulas().stream()
                                .filter(this::readsFurtherSection)
                                .map(formula -> withClearNames(formula, newForm, all))
                                .map(formula -> FormulaText.renamed(formula, this::withColumnName)))
                .distinct()
                .forEach(form.putArray("formulas")::add);
        return form;
    }

    /** The sums that the draft only assumed in the new sections stay in doubt. */
    private void addAssumed(ObjectNode form) {
        FixedForm.Assumed drafted = newForm.assumed();
        List<String> lines = drafted.lines().stream()
                .filter(line -> further.stream().anyMatch(section -> section.hasLine(line)))
                .toList();
        List<String> names = drafted.columns().stream()
                .filter(name -> further.stream().anyMatch(section -> section.hasColumn(name)))
                .map(columns::name)
                .toList();
        if (!lines.isEmpty() && !names.isEmpty()) {
            FixedForm.Assumed old = oldForm.assumed();
            FixedForm.Assumed all = new FixedForm.Assumed(both(old.lines(), lines), both(old.columns(), names));
            form.set("assumed", Json.mapper().valueToTree(all));
        }
    }

    private static List<String> both(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).distinct().toList();
    }

    private boolean readsFurtherSection(String formula) {
        return FormulaText.names(formula).stream()
                .map(name -> name.substring(name.lastIndexOf(';') + 1).strip())
                .anyMatch(name -> further.stream()
                        .anyMatch(section -> section.hasColumn(name)
                                || newForm.line(name).filter(section::hasLine).isPresent()));
    }

    /** A code or label that another line has too no longer names its line, so the whole name is written. */
    private static String withClearNames(String formula, FixedForm form, Map<String, String> all) {
        return FormulaText.renamed(formula, name -> {
            String line = form.line(name).isPresent() ? name : name.replaceFirst(";[^;]*$", "");
            return form.line(line)
                    .filter(whole -> !all.containsKey(FixedForm.key(line)))
                    .map(whole -> whole + name.substring(line.length()))
                    .orElse(name);
        });
    }

    /** A name is that of a column, of a line, or of a cell such as {@code 01; hours}. */
    private String withColumnName(String name) {
        String column = name.substring(name.lastIndexOf(';') + 1).strip();
        return name.substring(0, name.lastIndexOf(column)) + columns.name(column);
    }

    /** The single values stay last. */
    private List<JsonNode> sections() {
        List<String> names = further.stream().map(FormSection::name).toList();
        return Stream.concat(
                        now.of(Attribute.FORM_SECTIONS).to().valueStream(),
                        columns.sections().stream()
                                .filter(section ->
                                        names.contains(section.path("name").asText())))
                .sorted(Comparator.comparing(section -> section.path("headers")
                        .valueStream()
                        .allMatch(header -> header.asText().isEmpty())))
                .toList();
    }

    private ArrayNode versions(List<String> lines, Optional<YearMonth> month) {
        ArrayNode versions = Json.mapper().createArrayNode();
        now.of(Attribute.FORM_VERSIONS).to().forEach(versions::add);
        for (String line : lines) {
            ObjectNode entry = versions.addObject().put("line", line);
            month.ifPresentOrElse(first -> entry.put("from", first.toString()), () -> entry.put("optional", true));
        }
        return versions;
    }
}
