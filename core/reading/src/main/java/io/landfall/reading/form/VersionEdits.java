package io.landfall.reading.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Added;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes an answer about the lines of a form into its contract. To write it twice changes nothing more. */
public final class VersionEdits {
    private final ContractEditor editor;
    private final DatasetContract before;
    private final ObjectNode form;
    private final ArrayNode versions;

    private VersionEdits(ContractEditor editor) {
        this.editor = editor;
        this.before = editor.contract();
        if (!(editor.property(editor.root(), FixedForm.PROPERTY) instanceof ObjectNode declared)) {
            throw new InvalidEditException(Message.of("lines.no-form"));
        }
        this.form = declared;
        this.versions = editor.property(editor.root(), FormVersions.PROPERTY) instanceof ArrayNode entries
                ? entries
                : Json.mapper().createArrayNode();
    }

    /**
     * Adds the lines and names, and makes the dropped lines optional.
     *
     * @param senders who alone may have the new lines, and empty if they are due from all
     * @throws InvalidEditException if the dataset is no longer a form
     */
    public static void apply(ContractEditor editor, LineChanges changes, Optional<List<String>> senders) {
        VersionEdits edits = new VersionEdits(editor);
        changes.renamed().forEach(pair -> addOnce(edits.entry(pair.line()).withArrayProperty("names"), pair.name()));
        for (Added added : changes.added()) {
            boolean isNew = indexOf(edits.form.path("lines"), added.line()) < 0;
            edits.place(added, changes.column());
            if (isNew) {
                edits.addRule(added, changes.column());
            }
            edits.limit(edits.entry(added.line()), isNew, changes.month(), senders);
        }
        changes.dropped().forEach(line -> edits.entry(line).put("optional", true));
        edits.extendFormulas(changes.added(), changes.column());
        editor.setProperty(editor.root(), FormVersions.PROPERTY, edits.versions);
    }

    private ObjectNode entry(String line) {
        return versions.valueStream()
                .filter(entry -> FixedForm.key(entry.path("line").asText()).equals(FixedForm.key(line)))
                .map(ObjectNode.class::cast)
                .findFirst()
                .orElseGet(() -> versions.addObject().put("line", line));
    }

    /** A line that is open to all stays so. Without a known period or sender, it is optional. */
    private void limit(ObjectNode entry, boolean isNew, String month, Optional<List<String>> senders) {
        if (senders.filter(names -> !names.isEmpty()).isPresent() && (isNew || entry.has("senders"))) {
            senders.get().forEach(name -> addOnce(entry.withArrayProperty("senders"), name));
            return;
        }
        entry.remove("senders");
        if (senders.isEmpty() && !month.isEmpty()) {
            entry.put("from", entry.path("from").asText(month));
        } else if (!entry.has("from")) {
            entry.put("optional", true);
        }
    }

    private void place(Added added, String column) {
        ArrayNode all = form.withArrayProperty("lines");
        Optional<ArrayNode> section = editor.property(editor.root(), FormSections.PROPERTY)
                .valueStream()
                .filter(each -> each.path("headers").has(column))
                .map(each -> ((ObjectNode) each).withArrayProperty("lines"))
                .findFirst();
        insert(
                all,
                added,
                section.map(lines -> indexOf(all, lines.path(0).asText())).orElse(0));
        section.ifPresent(lines -> insert(lines, added, 0));
    }

    /** {@code top} is the place of a line that has none above it. */
    private static void insert(ArrayNode lines, Added added, int top) {
        if (indexOf(lines, added.line()) < 0) {
            int above = indexOf(lines, added.after());
            lines.insert(above < 0 ? Math.max(0, top) : above + 1, added.line());
        }
    }

    /** A part of a sum is summarised over time as the sum is. Otherwise its words decide. */
    private void addRule(Added added, String column) {
        FixedForm old = TotalRules.of(before).form().orElseThrow();
        Optional<String> sum = FormFormulas.of(before).all().stream()
                .filter(formula -> formula.isSum() && added.plus().contains(formula.target()))
                .map(FormFormula::target)
                .findFirst();
        JsonNode model = sum.isPresent()
                ? form.deepCopy()
                : FormLines.declaring(before, List.of(added.line())).to();
        model.propertyStream()
                .filter(rule -> !List.of("by", "lines", "formulas", "assumed").contains(rule.getKey())
                        && indexOf(rule.getValue(), sum.orElse(added.line())) >= 0)
                .forEach(rule -> addOnce(form.withArrayProperty(rule.getKey()), added.line()));
        List<String> line = List.of(added.line());
        boolean isAssumed = sum.map(old.assumed()::hasLine)
                .orElseGet(() -> !Flows.assumedLines(line, FormSummaries.ofLines(line, List.of(), List.of()), List.of())
                        .isEmpty());
        List<String> columns = sum.isPresent() ? old.assumed().columns() : plainSums(column);
        if (isAssumed && !columns.isEmpty()) {
            ObjectNode assumed = form.withObjectProperty("assumed");
            addOnce(assumed.withArrayProperty("lines"), added.line());
            columns.forEach(name -> addOnce(assumed.withArrayProperty("columns"), name));
        }
    }

    /** The summed columns in the section of a column, unless their headers name a flow. */
    private List<String> plainSums(String column) {
        FormSections sections = before.get(ContractKeys.FORM_SECTIONS);
        return Flows.plainSums(before).stream()
                .filter(sum -> sections.ofColumn(sum).equals(sections.ofColumn(column)))
                .toList();
    }

    /** Another section may have a total of the same name, so the column says which formulas are meant. */
    private void extendFormulas(List<Added> lines, String column) {
        FormFormulas ofForm = FormFormulas.of(before);
        List<FormFormula> formulas = ofForm.all();
        for (int at = 0; at < formulas.size(); at++) {
            FormFormula formula = formulas.get(at);
            String text = withClearNames(formula, lines);
            for (Added added : lines) {
                boolean isPlus = added.plus().contains(formula.target());
                if ((isPlus || added.minus().contains(formula.target()))
                        && ofForm.holdsIn(formula, column)
                        && !formula.isRatio()
                        && !formula.inputs().containsValue(added.line())) {
                    text = withTerm(text, FormulaText.bracketed(added.line()), isPlus);
                }
            }
            if (!text.equals(formula.text())) {
                form.withArrayProperty("formulas").set(at, text);
            }
        }
    }

    /** A code or label that a new line has too no longer names the old line, so its whole name is written. */
    private static String withClearNames(FormFormula formula, List<Added> lines) {
        if (formula.over() == FormFormula.Over.COLUMNS || formula.over() == FormFormula.Over.PERIODS) {
            return formula.text();
        }
        List<String> taken = lines.stream()
                .flatMap(added -> Stream.of(added.line().split(", ", -1)))
                .map(FixedForm::key)
                .toList();
        Map<String, String> inputs = formula.inputs();
        return FormulaText.renamed(
                formula.text(),
                name -> taken.contains(FixedForm.key(name.replaceFirst(";[^;]*$", "")))
                        ? inputs.getOrDefault(name, formula.target())
                        : name);
    }

    private static String withTerm(String formula, String term, boolean isPlus) {
        List<String> others = FormulaText.tokens(formula).stream()
                .filter(token ->
                        token.kind() != FormulaText.Kind.NAME && !token.text().equals(","))
                .map(FormulaText.Token::text)
                .toList();
        return isPlus && others.equals(List.of("=", "SUM", "(", ")"))
                ? formula.substring(0, formula.lastIndexOf(')')) + ", " + term + ")"
                : formula + (isPlus ? " + " : " - ") + term;
    }

    private static void addOnce(ArrayNode list, String text) {
        if (indexOf(list, text) < 0) {
            list.add(text);
        }
    }

    private static int indexOf(JsonNode lines, String line) {
        return IntStream.range(0, lines.size())
                .filter(at -> FixedForm.key(lines.path(at).asText()).equals(FixedForm.key(line)))
                .findFirst()
                .orElse(-1);
    }
}
