package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.message.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes what a contract declares for its dataset as a whole. */
final class DatasetEdits {
    static final String DELIVERY = "landfall.delivery";
    static final String AFTER = "landfall.after";
    static final String UNUSUAL = "landfall.unusual";
    static final String SENDERS = "landfall.senders";
    static final String IGNORED = ContractKeys.IGNORED_COLUMNS.property();
    static final String PUBLISH = "landfall.publish";
    static final String REPORT = "landfall.report";
    static final String OVERVIEW = "landfall.overview";
    private static final String CSV = "landfall.csv";
    private static final String SLA = "slaProperties";
    private static final String TIMES = "date|timestamp";

    private final ContractEditor editor;
    private final ObjectNode root;

    DatasetEdits(ContractEditor editor) {
        this.editor = editor;
        this.root = editor.root();
    }

    void publish(String key, Object value) {
        ObjectNode publish = editor.property(root, PUBLISH) instanceof ObjectNode known ? known : root.objectNode();
        ContractEditor.set(publish, key, value);
        editor.setProperty(root, PUBLISH, publish);
    }

    void month(String column) {
        publish("month", column);
        if (!column.isEmpty() && !ColumnEdits.isOfType(editor.column(column), TIMES)) {
            throw new InvalidEditException(
                    Message.of("edit.no-dates").with("column", ColumnEdits.title(editor.column(column))));
        }
        if (!column.isEmpty() && !editor.property(root, PUBLISH).has("files")) {
            publish("files", List.of("xlsx"));
        }
        if (!column.isEmpty()
                && editor.property(root, REPORT) instanceof ObjectNode report
                && List.of(ReportBinding.TABLE_FORM, ReportBinding.CONSOLIDATED_FORM)
                        .contains(report.path("form").asText())) {
            report.withObjectProperty("columns").put("time", column);
        }
    }

    void overview(Edit edit) {
        ObjectNode overview = editor.property(root, OVERVIEW) instanceof ObjectNode known ? known : root.objectNode();
        edit.texts().forEach(editor::column);
        if (edit.set() != Attribute.CATEGORY && (edit.to().isArray() || !edit.isUnset())) {
            for (String key : List.of("sums", "first", "last", "averaged", "yearToDate")) {
                if (overview.path(key) instanceof ArrayNode numbers) {
                    numbers.removeIf(name -> edit.texts().contains(name.asText()));
                }
            }
            overview.set(edit.set().word(), ContractEditor.node(edit.texts()));
            if (edit.set() != Attribute.SUMS && edit.texts().isEmpty()) {
                overview.remove(edit.set().word());
            }
            if (overview.path("means") instanceof ObjectNode means) {
                means.remove(edit.texts());
            }
            if (edit.texts().contains(overview.path("total").asText()) != (edit.set() == Attribute.SUMS)) {
                overview.remove("total");
            }
        } else {
            ContractEditor.set(overview, edit.set().word(), edit.text());
        }
        editor.setProperty(root, OVERVIEW, overview);
    }

    /** A contract without a header can't have columns that are found by a marked one. */
    void marks(Edit edit) {
        editor.setProperty(root, Mark.PROPERTY, edit.to());
        if (edit.to().findValuesAsText("mark").contains(Mark.Kind.HEADER.word())
                && editor.property(root, CSV) instanceof ObjectNode csv
                && !csv.path("header").asBoolean(true)) {
            editor.setProperty(root, CSV, csv.without("header"));
        }
    }

    /** Other columns give the lines other names, so the next file shows them anew. */
    void fixedForm(Edit edit) {
        JsonNode before = editor.property(root, FixedForm.PROPERTY);
        JsonNode value = edit.to().deepCopy();
        if (value instanceof ObjectNode form) {
            form.set(
                    "formulas",
                    withColumnNames(form.has("formulas") ? form.path("formulas") : before.path("formulas")));
            form.removeIf(ContractEditor::isEmpty);
            if (before.has("by")
                    && !before.path("by").equals(form.path("by"))
                    && before.path("lines").equals(form.path("lines"))) {
                form.retain("by", "months");
            }
            if (before.has("months") && !form.has("months")) {
                form.set("months", before.path("months"));
            }
        }
        editor.setProperty(root, FixedForm.PROPERTY, edit.isUnset() ? "" : value);
        if (edit.isUnset()
                && editor.property(root, REPORT) instanceof ObjectNode report
                && report.path("form").asText().equals(ReportBinding.CONSOLIDATED_FORM)) {
            report.put("form", ReportBinding.TABLE_FORM);
        }
    }

    /** People call columns by their titles, which may change. */
    private ArrayNode withColumnNames(JsonNode formulas) {
        Map<String, String> names = new HashMap<>();
        editor.columns()
                .forEach(column ->
                        names.put(ColumnEdits.title(column), column.path("name").asText()));
        editor.columns()
                .forEach(column -> names.put(
                        column.path("name").asText(), column.path("name").asText()));
        ArrayNode renamed = root.arrayNode();
        formulas.forEach(formula -> renamed.add(FormFormula.renamed(formula.asText(), names)));
        return renamed;
    }

    void reportLanguage(String language) {
        if (editor.property(root, REPORT) instanceof ObjectNode report) {
            ContractEditor.set(report, "language", language);
        } else if (!language.isEmpty()) {
            editor.setProperty(
                    root,
                    REPORT,
                    root.objectNode()
                            .put("form", ReportBinding.QUALITY_FORM)
                            .put("onSeal", false)
                            .put("language", language));
        }
    }

    void expected(Edit edit) {
        if (edit.isUnset()) {
            ContractEditor.removeFrom(
                    root,
                    SLA,
                    entry -> entry.path("property")
                            .asText()
                            .matches("frequency|latency|timeOfAvailability|landfall\\.files"));
            if (editor.property(root, REPORT) instanceof ObjectNode report) {
                report.remove("onDelivery");
            }
            return;
        }
        JsonNode when = edit.to();
        if (!Stream.of("every", "days", "time", "zone").allMatch(when::hasNonNull)) {
            throw edit.wrongValue();
        }
        ContractEditor.entry(root, SLA, "frequency")
                .put("value", 1)
                .put("unit", when.get("every").asText());
        ContractEditor.entry(root, SLA, "latency")
                .put("value", when.get("days").asInt(-1))
                .put("unit", "d");
        ContractEditor.entry(root, SLA, "timeOfAvailability")
                .put("value", when.get("time").asText() + " " + when.get("zone").asText());
    }

    /** Removes what only showed a column that is gone or has another type. What decides which rows count must be changed explicitly. */
    void finish(Map<String, JsonNode> dropped) {
        dropped.forEach((name, column) -> {
            if (editor.property(root, DELIVERY)
                            .valueStream()
                            .map(JsonNode::asText)
                            .anyMatch(name::equals)
                    || editor.property(root, FixedForm.PROPERTY)
                            .path("by")
                            .valueStream()
                            .map(JsonNode::asText)
                            .anyMatch(name::equals)
                    || editor.property(root, SENDERS).findValuesAsText("column").contains(name)) {
                throw new InvalidEditException(Message.of("edit.in-use").with("column", ColumnEdits.title(column)));
            }
        });
        for (JsonNode column : editor.columns()) {
            if (editor.property(column, ColumnEdits.FROM_SENDER).asBoolean()
                    && editor.property(root, SENDERS).isEmpty()) {
                throw new InvalidEditException(Message.of("edit.no-senders").with("column", ColumnEdits.title(column)));
            }
        }
        if (editor.property(root, PUBLISH) instanceof ObjectNode publish) {
            if (publish.has("sameKey")
                    && editor.columns()
                            .valueStream()
                            .noneMatch(column -> column.path("primaryKey").asBoolean())) {
                throw new InvalidEditException(Message.of("edit.no-key"));
            }
            keepIf(publish, "month", TIMES);
            editor.setProperty(root, PUBLISH, publish);
        }
        if (editor.property(root, OVERVIEW) instanceof ObjectNode overview) {
            keepIf(overview, "time", TIMES);
            keepIf(overview, "total", "integer|number");
            keepIf(overview, "category", "string|integer");
            keepSummaries(overview);
            if (!editor.property(root, FixedForm.PROPERTY).has("by")) {
                overview.remove("averaged");
            }
            editor.setProperty(root, OVERVIEW, overview);
        }
        if (editor.property(root, FixedForm.PROPERTY).path("headline") instanceof ObjectNode headline) {
            keepIf(headline, "column", "integer|number");
        }
        if (editor.property(root, FixedForm.PROPERTY).at("/assumed/columns") instanceof ArrayNode assumed) {
            assumed.removeIf(name -> !isColumn(name, "integer|number"));
        }
        if (editor.property(root, FixedForm.PROPERTY).path("formulas") instanceof ArrayNode formulas) {
            formulas.removeIf(formula -> hasLostColumn(formula.asText(), dropped));
        }
        JsonNode report = editor.property(root, REPORT);
        if (List.of("table-summary", ReportBinding.TABLE_FORM, ReportBinding.CONSOLIDATED_FORM)
                        .contains(report.path("form").asText())
                && report.path("columns") instanceof ObjectNode roles) {
            roles.removeIf(column -> dropped.containsKey(column.asText()));
            keepIf(roles, "time", TIMES);
        }
    }

    private boolean hasLostColumn(String formula, Map<String, JsonNode> dropped) {
        Predicate<String> wasColumn =
                name -> dropped.containsKey(name) || editor.findColumn(name).isPresent();
        List<String> names = FormFormula.namesWithoutLinesOfCells(formula, wasColumn);
        return names.stream().allMatch(wasColumn)
                && !names.stream().allMatch(name -> isColumn(root.textNode(name), "integer|number"));
    }

    private void keepSummaries(ObjectNode overview) {
        for (String key : List.of("sums", "first", "last", "averaged", "yearToDate", "means", "per")) {
            if (overview.path(key) instanceof ArrayNode numbers) {
                numbers.removeIf(name -> !isColumn(name, "integer|number"));
            } else if (overview.path(key) instanceof ObjectNode numbers) {
                numbers.properties()
                        .removeIf(number -> !isColumn(overview.textNode(number.getKey()), "integer|number"));
            }
        }
        if (overview.path("means") instanceof ObjectNode means) {
            means.removeIf(weight -> !isColumn(weight, "integer|number"));
        }
        overview.path("per").forEach(units -> ((ArrayNode) units).removeIf(name -> !isColumn(name, "string|integer")));
    }

    private void keepIf(ObjectNode owner, String role, String types) {
        if (!isColumn(owner.path(role), types)) {
            owner.remove(role);
        }
    }

    private boolean isColumn(JsonNode name, String types) {
        return editor.findColumn(name.asText())
                .filter(column -> ColumnEdits.isOfType(column, types))
                .isPresent();
    }
}
