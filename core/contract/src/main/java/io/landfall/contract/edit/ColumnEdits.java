package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.SignRule;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.title.TitleCell;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes the columns of a contract. */
final class ColumnEdits {
    static final String FROM_SENDER = "landfall.fromSender";
    static final String REPLACE = "landfall.replace";
    static final String OPTIONS = "logicalTypeOptions";
    static final String ZONE = "defaultTimezone";
    static final String NUMBER = "-?(\\d{1,20}|\\d{0,20}\\.\\d{1,18})([eE][-+]?\\d\\d?)?";
    private static final String QUALITY = "quality";
    private static final String ENUM = "enum";

    private final ContractEditor editor;
    private final Map<String, JsonNode> dropped = new LinkedHashMap<>();

    ColumnEdits(ContractEditor editor) {
        this.editor = editor;
    }

    /** The name by which the rest of Landfall knows a column. */
    static String name(JsonNode column) {
        return column.path("name").asText().toLowerCase(Locale.ROOT);
    }

    /** A column of the key is required unless it says otherwise. */
    static boolean isRequired(JsonNode column) {
        return column.path("required").asBoolean(column.path("primaryKey").asBoolean());
    }

    static String header(JsonNode column) {
        return column.path("physicalName").asText(column.path("name").asText());
    }

    void header(Edit edit) {
        Optional<ObjectNode> known = editor.findColumn(edit.column());
        if (edit.text().isEmpty()) {
            known.ifPresent(column -> dropped.put(edit.column(), column));
            editor.columns().removeIf(dropped::containsValue);
            editor.removeItem(editor.root(), OpenTypes.PROPERTY, OpenTypes.topic(edit.column()));
            return;
        }
        requireFree(edit.text(), edit.column());
        ObjectNode column = known.orElseGet(
                () -> editor.columns().addObject().put("name", edit.column()).put("logicalType", "string"));
        if (!header(column).equals(edit.text())) {
            column.put("physicalName", edit.text());
        }
        editor.removeItem(editor.root(), DatasetEdits.IGNORED, edit.text());
    }

    static String title(JsonNode column) {
        return column.path("businessName").asText(header(column));
    }

    static boolean isOfType(JsonNode column, String types) {
        return column.path("logicalType").asText().matches(types);
    }

    private Stream<String> headers(JsonNode column) {
        return Stream.concat(
                Stream.of(header(column)),
                editor.property(column, ContractEditor.ALIASES).valueStream().map(JsonNode::asText));
    }

    private void requireFree(String header, String column) {
        for (JsonNode other : editor.columns()) {
            if (!name(other).equals(column) && headers(other).anyMatch(header::equalsIgnoreCase)) {
                throw new InvalidEditException(
                        Message.of("edit.header-taken").with("header", header).with("column", title(other)));
            }
        }
    }

    void fromTitle(Edit edit) {
        editor.setProperty(editor.column(edit.column()), TitleCell.PROPERTY, edit.isUnset() ? "" : edit.to());
        if (!edit.isUnset()) {
            editor.setProperty(editor.root(), "landfall.reading", "ask");
        }
    }

    void sign(Edit edit) {
        if (!edit.isUnset() && !edit.to().isObject()) {
            throw edit.wrongValue();
        }
        editor.setProperty(editor.column(edit.column()), SignRule.PROPERTY, edit.isUnset() ? "" : edit.to());
    }

    void aliases(Edit edit) {
        edit.texts().forEach(alias -> requireFree(alias, edit.column()));
        editor.setProperty(editor.column(edit.column()), ContractEditor.ALIASES, edit.texts());
    }

    /** Also removes the rules that the new type can't have. */
    void type(Edit edit) {
        ObjectNode column = editor.column(edit.column());
        boolean isDecimal = edit.text().startsWith("decimal");
        String type = isDecimal ? "number" : edit.text();
        ContractEditor.set(column, "physicalType", isDecimal ? edit.text() : "");
        if (isOfType(column, "integer|number") && type.matches("integer|number")) {
            option(column, "format", "");
            new DatasetEdits(editor).publish("widen", true);
        } else if (!column.path("logicalType").asText().equals(type)) {
            column.remove(OPTIONS);
            removeArgument(column, "pattern");
            Stream.of("true", "false", "language", "firstYear", "percent", "sign", "minimumFrom", "maximumFrom")
                    .forEach(key -> editor.removeProperty(column, "landfall." + key));
        }
        if (!type.matches("string|integer")) {
            allowed(column, List.of());
        }
        column.put("logicalType", type);
        editor.removeItem(editor.root(), OpenTypes.PROPERTY, OpenTypes.topic(edit.column()));
    }

    void format(Edit edit) {
        ObjectNode column = editor.column(edit.column());
        option(column, "format", edit.text());
        if (!edit.text().matches(".*(MMM|LLL|E).*")) {
            editor.removeProperty(column, "landfall.language");
        }
        if (!edit.text().replace("yyyy", "").contains("yy")) {
            editor.removeProperty(column, "landfall.firstYear");
        }
    }

    void zone(Edit edit) {
        option(editor.column(edit.column()), ZONE, edit.text());
    }

    void required(ObjectNode column, boolean isRequired) {
        ContractEditor.set(
                column, "required", isRequired || column.path("primaryKey").asBoolean() ? isRequired : "");
        if (isRequired) {
            editor.removeProperty(column, "landfall.presence");
        } else {
            ContractEditor.removeFrom(
                    column, QUALITY, rule -> rule.path("metric").asText().equals("nullValues"));
        }
    }

    void limit(Edit edit) {
        ObjectNode column = editor.column(edit.column());
        String exclusive = edit.set() == Attribute.MINIMUM ? "exclusiveMinimum" : "exclusiveMaximum";
        if (column.path(OPTIONS).has(exclusive)) {
            option(column, exclusive, "");
        }
        if (edit.text().isEmpty() || !isOfType(column, "integer|number")) {
            option(column, edit.set().word(), edit.text());
        } else if (edit.text().matches(NUMBER)) {
            option(column, edit.set().word(), new BigDecimal(edit.text()));
        } else {
            throw new InvalidEditException(
                    Message.of("edit.no-number").with("column", title(column)).with("value", edit.text()));
        }
    }

    private static void option(ObjectNode column, String key, Object value) {
        ObjectNode options = column.withObjectProperty(OPTIONS);
        ContractEditor.set(options, key, value);
        ContractEditor.set(column, OPTIONS, options);
    }

    void allowed(ObjectNode column, List<String> values) {
        if (values.isEmpty()) {
            column.remove(ENUM);
            removeArgument(column, "validValues");
            return;
        }
        for (String value : values) {
            if (isOfType(column, "integer") && !value.matches("[+-]?\\d+")) {
                throw new InvalidEditException(
                        Message.of("row.integer").with("column", title(column)).with("value", value));
            }
        }
        if (column.has(ENUM)) {
            ContractEditor.set(
                    column,
                    ENUM,
                    values.stream().map(value -> enumEntry(column, value)).toList());
            return;
        }
        ObjectNode arguments = column.path(QUALITY).findParent("validValues") instanceof ObjectNode known
                ? known
                : column.withArrayProperty(QUALITY)
                        .addObject()
                        .put("metric", "invalidValues")
                        .put("mustBe", 0)
                        .putObject("arguments");
        ContractEditor.set(arguments, "validValues", values);
    }

    /** A value that stays keeps its label and description. */
    private static JsonNode enumEntry(JsonNode column, String value) {
        return column.path(ENUM)
                .valueStream()
                .filter(entry ->
                        entry.hasNonNull("value") && entry.get("value").asText().equals(value))
                .findFirst()
                .orElseGet(() -> ContractEditor.node(Map.of("value", value)));
    }

    private static void removeArgument(ObjectNode column, String key) {
        column.path(QUALITY).findParents(key).forEach(arguments -> ((ObjectNode) arguments).remove(key));
        ContractEditor.removeFrom(
                column,
                QUALITY,
                rule -> rule.has("arguments") && rule.get("arguments").isEmpty());
    }

    void key(List<String> names) {
        for (JsonNode column : editor.columns()) {
            if (!names.contains(name(column))) {
                ((ObjectNode) column).remove(List.of("primaryKey", "primaryKeyPosition"));
            }
        }
        dropped.values().forEach(column -> ((ObjectNode) column).remove("primaryKey"));
        names.forEach(name -> required(editor.column(name).put("primaryKey", true), true));
    }

    /** The columns that were dropped, by their names. */
    Map<String, JsonNode> dropped() {
        return dropped;
    }

    /** Checks what depends on several edits. Files may still have the dropped columns, which need no remark then. */
    void finish() {
        if (editor.columns().isEmpty()) {
            throw new InvalidEditException(Message.of("edit.last-column"));
        }
        for (JsonNode column : dropped.values()) {
            if (column.path("primaryKey").asBoolean()) {
                throw inKey(column);
            }
            if (!editor.property(column, FROM_SENDER).asBoolean()
                    && !FormulaEdits.isComputed(editor, column)
                    && ContractKeys.SOURCES.stream()
                            .allMatch(key ->
                                    editor.property(column, key.property()).isMissingNode())) {
                headers(column).forEach(header -> editor.addItem(editor.root(), DatasetEdits.IGNORED, header));
            }
        }
        for (JsonNode column : editor.columns()) {
            JsonNode minimum = column.path(OPTIONS).path("minimum");
            JsonNode maximum = column.path(OPTIONS).path("maximum");
            if (minimum.isNumber()
                    && maximum.isNumber()
                    && minimum.decimalValue().compareTo(maximum.decimalValue()) > 0) {
                throw new InvalidEditException(Message.of("edit.limits").with("column", title(column)));
            }
            if (column.path("primaryKey").asBoolean() && !isRequired(column)) {
                throw inKey(column);
            }
            requireSide(column);
        }
    }

    /** Without its words, debits would be added to credits unnoticed. */
    private void requireSide(JsonNode amount) {
        String side = editor.property(amount, SignRule.PROPERTY)
                .path("column")
                .asText()
                .toLowerCase(Locale.ROOT);
        Optional.ofNullable(dropped.get(side))
                .or(() -> editor.findColumn(side).filter(column -> !isOfType(column, "string")))
                .ifPresent(column -> {
                    throw new InvalidEditException(Message.of("edit.gives-sign")
                            .with("column", title(column))
                            .with("amount", title(amount)));
                });
    }

    private static InvalidEditException inKey(JsonNode column) {
        return new InvalidEditException(Message.of("edit.in-key").with("column", title(column)));
    }
}
