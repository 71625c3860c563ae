package io.landfall.contract.edit;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One value of a contract as it should be. Applying it twice changes nothing more.
 *
 * @param column the column's name; empty for the dataset
 * @param to a text, a switch, a list or an object, as the attribute needs; an empty one removes the value
 */
public record Edit(@JsonSetter(nulls = Nulls.AS_EMPTY) String column, Attribute set, JsonNode to) {
    /** With a value that Jackson converts. */
    public static Edit of(String column, Attribute attribute, Object value) {
        return new Edit(column, attribute, ContractEditor.node(value));
    }

    /** The edits that add an optional column with the header and type of another. The job names it. */
    public static List<Edit> adding(Column like) {
        String name = "+" + like.name();
        return List.of(of(name, Attribute.HEADER, like.source()), of(name, Attribute.TYPE, typeOf(like)));
    }

    /** The value of {@link Attribute#TYPE} for a column. */
    public static String typeOf(Column column) {
        return column.type() instanceof ColumnType.Decimal exact
                ? "decimal(" + exact.precision() + "," + exact.scale() + ")"
                : ContractEditor.node(column.type()).path("type").asText();
    }

    /**
     * Reads a list in JSON.
     *
     * @throws InvalidEditException if it is none
     */
    public static List<Edit> parse(String json) {
        InvalidEditException wrong = new InvalidEditException(Message.of("edit.no-list")
                .with(
                        "attributes",
                        Stream.of(Attribute.values()).map(Attribute::word).toList()));
        Edit[] edits;
        try {
            edits = Json.read(json, Edit[].class);
        } catch (UncheckedIOException e) {
            wrong.initCause(e);
            throw wrong;
        }
        if (!Stream.of(edits)
                .allMatch(edit -> edit != null
                        && !edit.to.isNull()
                        && (edit.column.isEmpty() ? edit.set.isOfDataset() : edit.set.isOfColumn()))) {
            throw wrong;
        }
        return List.of(edits);
    }

    /** Whether it has no value, or is a switch that is off. */
    public boolean isUnset() {
        return ContractEditor.isEmpty(to) || (to.isBoolean() && !to.asBoolean());
    }

    /**
     * The value as one text.
     *
     * @throws InvalidEditException if it is a list or an object
     */
    public String text() {
        if (!to.isEmpty()) {
            throw wrongValue();
        }
        return to.asText().strip();
    }

    /** The value as a list without empty and repeated texts. */
    public List<String> texts() {
        return (to.isArray() ? to.valueStream() : Stream.of(to))
                .map(item -> new Edit(column, set, item).text())
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    boolean isOn() {
        if (!text().matches("true|false|")) {
            throw wrongValue();
        }
        return to.asBoolean();
    }

    InvalidEditException wrongValue() {
        return new InvalidEditException(Message.of("edit.wrong-value")
                .with("attribute", set.word())
                .with("value", UntrustedText.line(to.toString(), 100)));
    }

    /** The same edit after a column got another name. */
    public Edit renamed(String from, String name) {
        if (List.of(
                                Attribute.KEY,
                                Attribute.DELIVERY,
                                Attribute.FIRST,
                                Attribute.LAST,
                                Attribute.AVERAGED,
                                Attribute.CHANNELS)
                        .contains(set)
                || (set == Attribute.SUMS && !isUnset())) {
            return of(
                    "",
                    set,
                    texts().stream()
                            .map(each -> each.equals(from) ? name : each)
                            .toList());
        }
        if ((set == Attribute.MONTH || set == Attribute.CATEGORY) && text().equals(from)) {
            return of("", set, name);
        }
        JsonNode value = to.deepCopy();
        for (String key : set == Attribute.RECORDING ? List.of("time", "date") : List.of("dateColumn")) {
            if (value instanceof ObjectNode owner && owner.path(key).asText().equals(from)) {
                owner.put(key, name);
            }
        }
        if (value.path("by") instanceof ArrayNode columns) {
            IntStream.range(0, columns.size())
                    .filter(at -> columns.get(at).asText().equals(from))
                    .forEach(at -> columns.set(at, name));
        }
        value.findParents("column").stream()
                .filter(sender -> sender.path("column").asText().equals(from))
                .forEach(sender -> ((ObjectNode) sender).put("column", name));
        return new Edit(column.equals(from) ? name : column, set, value);
    }
}
