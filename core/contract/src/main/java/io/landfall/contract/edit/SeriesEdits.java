package io.landfall.contract.edit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes {@code landfall.series}. It and the older properties that it stands for remove each other. */
final class SeriesEdits {
    private static final String DATE_COLUMN = "dateColumn";
    private static final String DATE_ORDER = "dateOrder";

    private final ContractEditor editor;
    private final String oldDateColumn;

    SeriesEdits(ContractEditor editor) {
        this.editor = editor;
        this.oldDateColumn = declared().path(DATE_COLUMN).asText();
    }

    /** Some edits and those that follow from them. The column for the date of a file comes and goes with its series. */
    List<Edit> completed(List<Edit> edits) {
        List<Edit> all = new ArrayList<>(edits);
        Optional<Edit> series =
                edits.stream().filter(edit -> edit.set() == Attribute.SERIES).reduce((first, last) -> last);
        if (edits.stream()
                .anyMatch(edit ->
                        (edit.set() == Attribute.SAME_KEY || edit.set() == Attribute.DELIVERY) && !edit.isUnset())) {
            if (series.filter(edit -> !edit.isUnset()).isPresent()) {
                throw new InvalidEditException(Message.of("series.contradicts"));
            }
            series = Optional.of(Edit.of("", Attribute.SERIES, ""));
            all.add(series.get());
        }
        String name = series.map(edit -> edit.to().path(DATE_COLUMN).asText()).orElse(oldDateColumn);
        if (!name.isEmpty()
                && editor.findColumn(name).isEmpty()
                && edits.stream()
                        .noneMatch(edit -> edit.set() == Attribute.FROM_TITLE
                                && edit.column().equals(name))) {
            String language = editor.property(editor.root(), DatasetEdits.REPORT)
                    .path("language")
                    .asText("en");
            all.addAll(
                    0,
                    List.of(
                            Edit.of(name, Attribute.HEADER, name),
                            Edit.of(
                                    name,
                                    Attribute.TITLE,
                                    Message.of("series.date-column").in(language)),
                            Edit.of(name, Attribute.TYPE, "date")));
        }
        if (!oldDateColumn.isEmpty() && !oldDateColumn.equals(name)) {
            all.add(Edit.of(oldDateColumn, Attribute.HEADER, ""));
        }
        return all;
    }

    void set(Edit edit) {
        JsonNode value = edit.to().size() == 1 && edit.to().has("kind")
                ? edit.to().get("kind")
                : edit.to().deepCopy();
        // The editor has no field for the order, and the names of the files stay as they are.
        if (value instanceof ObjectNode options
                && options.path("date").asText().matches("file|folder")
                && declared().has(DATE_ORDER)) {
            options.putIfAbsent(DATE_ORDER, declared().get(DATE_ORDER));
        }
        editor.setProperty(editor.root(), SeriesRules.PROPERTY, edit.isUnset() ? "" : value);
        if (!edit.isUnset()) {
            new DatasetEdits(editor).publish("sameKey", "");
            editor.removeProperty(editor.root(), DatasetEdits.DELIVERY);
            editor.removeProperty(editor.root(), "landfall.duplicates");
        }
        if (value.path("date").asText().matches("title|sheet")) {
            editor.setProperty(editor.root(), "landfall.reading", "ask");
        }
    }

    /** Checks what depends on the columns, in words for people who don't see the document. */
    void finish(Map<String, JsonNode> dropped) {
        JsonNode series = declared();
        if (series instanceof ObjectNode options
                && dropped.containsKey(options.path(DATE_COLUMN).asText())) {
            options.remove(DATE_COLUMN);
        }
        JsonNode gone = dropped.get(oldDateColumn);
        if (gone != null) {
            editor.removeItem(editor.root(), DatasetEdits.IGNORED, ColumnEdits.header(gone)); // no file had it
        }
        boolean isComplete = series.path("complete").asBoolean();
        if (kind(series).equals("overlapping")
                && !isComplete
                && editor.columns()
                        .valueStream()
                        .noneMatch(column -> column.path("primaryKey").asBoolean()
                                || column.path("unique").asBoolean())) {
            throw new InvalidEditException(Message.of("series.no-key"));
        }
        if ((isComplete
                        || series.path("date").asText().equals("rows")
                        || series.path("keyScope").asText().equals("year"))
                && editor.columns().valueStream().noneMatch(column -> ColumnEdits.isOfType(column, "date|timestamp"))) {
            throw new InvalidEditException(Message.of("series.no-time"));
        }
    }

    private static String kind(JsonNode series) {
        return series.path("kind").asText(series.asText());
    }

    private JsonNode declared() {
        return editor.property(editor.root(), SeriesRules.PROPERTY);
    }
}
