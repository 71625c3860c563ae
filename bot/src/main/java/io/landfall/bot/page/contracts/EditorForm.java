package io.landfall.bot.page.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the fields of the editor show and offer. */
public final class EditorForm {
    private static final List<String> TYPES = List.of(
            "string",
            "integer",
            "decimal(18,2)",
            "decimal(18,3)",
            "decimal(18,4)",
            "decimal(18,5)",
            "decimal(18,6)",
            "number",
            "date",
            "timestamp",
            "time",
            "boolean");

    private final Attributes values;
    private final Texts texts;
    private final boolean isRecording;

    public EditorForm(Attributes values, Texts texts) {
        this.values = values;
        this.texts = texts;
        this.isRecording = Recording.of(values.contract()).isPresent();
    }

    public boolean isRecording() {
        return isRecording;
    }

    public Attributes values() {
        return values;
    }

    public List<Column> columns() {
        return values.contract().columns();
    }

    public String label(Attribute attribute) {
        return texts.said(EditWords.label(attribute));
    }

    public String text(String column, Attribute attribute) {
        return values.of(column, attribute).text();
    }

    public boolean isNumber(Column column) {
        return text(column.name(), Attribute.TYPE).matches("integer|number|decimal.*");
    }

    /** The titles of some columns, or the word for none. */
    public String titles(List<String> columns) {
        return columns.isEmpty()
                ? texts.get("editor.none")
                : columns.stream().map(values.contract()::titleOf).collect(Collectors.joining(", "));
    }

    /** The value of one of the dataset's attributes in words; empty if it has none. */
    public String words(Attribute attribute) {
        return values.of(attribute).isUnset() ? "" : texts.said(EditWords.value(values.of(attribute), values));
    }

    /** Whether the files are tables, fixed forms or recordings. */
    public String kind() {
        if (isRecording) {
            return texts.get("proposal.recording", words(Attribute.RECORDING));
        }
        String form = words(Attribute.FIXED_FORM);
        return form.isEmpty() ? texts.get("proposal.table") : texts.get("proposal.form", form);
    }

    /** The columns that have totals, with the period that a balance takes; empty if there are none. */
    public String totals() {
        Stream<String> balances = Stream.of(Attribute.FIRST, Attribute.LAST, Attribute.AVERAGED)
                .filter(balance -> !values.of(balance).isUnset())
                .map(balance -> texts.get("proposal.balance." + balance.word(), words(balance)));
        List<String> sums = values.contract().overview().sums();
        List<String> yearly = values.contract().overview().summaries().yearToDate();
        Stream<String> others = yearly.isEmpty()
                ? balances
                : Stream.concat(balances, Stream.of(texts.get("proposal.balance.year-to-date", titles(yearly))));
        return Stream.concat(sums.isEmpty() ? Stream.empty() : Stream.of(titles(sums)), others)
                .collect(Collectors.joining("; "));
    }

    /** The first names of the senders, and where they stand; empty if there are none. */
    public String senders() {
        List<Sender> all = values.contract().senders().all();
        if (all.isEmpty()) {
            return "";
        }
        String names = words(Attribute.SENDERS);
        return all.get(0)
                .mark()
                .map(mark -> texts.get(
                        "proposal.senders.column", names, values.contract().titleOf(mark.column())))
                .orElseGet(() -> texts.get(
                        all.get(0).files().isEmpty() ? "proposal.senders.folder" : "proposal.senders.name", names));
    }

    /** A list, with one item in each line. */
    public String lines(String column, Attribute attribute) {
        return String.join("\n", values.of(column, attribute).texts());
    }

    /** Values with their names; the empty one has the text with this key. */
    public Map<String, String> choices(String none, String... words) {
        Map<String, String> choices = new LinkedHashMap<>();
        if (!none.isEmpty()) {
            choices.put("", texts.get(none));
        }
        Stream.of(words).forEach(word -> choices.put(word, texts.said(EditWords.choice(word))));
        return choices;
    }

    /** The words that the schema of a declared key allows, after the empty choice. */
    public Map<String, String> choices(Attribute declared) {
        JsonNode words = declared.key().orElseThrow().schema().path("enum");
        return choices("editor.none", words.valueStream().map(JsonNode::asText).toArray(String[]::new));
    }

    /** The attributes with a declared key: those of a column, or of the dataset for an empty name. */
    public List<Attribute> declared(String column) {
        return Stream.of(Attribute.values())
                .filter(attribute -> attribute
                        .key()
                        .filter(key -> key.isOfColumn() != column.isEmpty())
                        .isPresent())
                .toList();
    }

    /** The usual types, and the one that a column has. */
    public Map<String, String> types(String column) {
        return choices(
                "",
                Stream.concat(TYPES.stream(), values.of(column, Attribute.TYPE).texts().stream())
                        .toArray(String[]::new));
    }

    /** The titles of the columns whose type matches an expression, by their names. */
    public Map<String, String> columnsOf(String types) {
        Map<String, String> choices = choices("editor.none");
        columns().stream()
                .filter(column -> text(column.name(), Attribute.TYPE).matches(types))
                .forEach(column -> choices.put(column.name(), column.title()));
        return choices;
    }

    /** Constants by their words in contracts, with their names for people. */
    public <E extends Enum<E>> Map<String, String> named(E[] constants, Function<E, Message> name) {
        Map<String, String> choices = new LinkedHashMap<>();
        Stream.of(constants).forEach(constant -> choices.put(word(constant), texts.said(name.apply(constant))));
        return choices;
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
