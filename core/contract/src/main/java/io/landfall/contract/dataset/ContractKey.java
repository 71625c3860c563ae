package io.landfall.contract.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A custom property of contracts, such as {@code landfall.fromGroup}. {@link ContractKeys} declares them, and
 * {@link DatasetContract#get} returns their values. The value of a key of columns is a map by the names of the columns that have it.
 */
public final class ContractKey<T> {
    /** What a change of the value does to the rows that are stored. */
    public enum OnChange {
        /** Nothing: it acts only when a file is read. */
        KEEP_ROWS,
        /** They stay, but other rows may count. While a period is closed, the change needs a decision. */
        HOLD_IF_CLOSED,
        /** They are outdated until they are reprocessed; for a key of the dataset, in all columns. It needs a major version, and is also held. */
        REPROCESS
    }

    /** The control in the editor of the page. An empty one removes the property, so the default of a switch must be off. */
    public enum Field {
        /** None, or one that its template writes. */
        NONE,
        TEXT,
        NUMBER,
        SWITCH,
        /** One of the words in the {@code enum} of the schema. */
        CHOICE,
        /** A list of texts. */
        LINES
    }

    private final String property;
    private final boolean isOfColumn;
    private final T defaultValue;
    private final Function<List<KeyEntry>, T> parser;

    // Only the declaration sets these.
    private String schema = "{}";
    private String description = "";
    private OnChange onChange = OnChange.HOLD_IF_CLOSED;
    private String difference;
    private Field field = Field.NONE;
    private Message label = Message.NONE;
    private Optional<BiFunction<DatasetContract, String, Message>> words = Optional.empty();
    private boolean isSource;
    private boolean isInRelease11;

    private ContractKey(String property, boolean isOfColumn, T defaultValue, Function<List<KeyEntry>, T> parser) {
        this.property = property;
        this.isOfColumn = isOfColumn;
        this.defaultValue = defaultValue;
        this.parser = parser;
        this.difference = "has another " + property;
    }

    static <T> ContractKey<T> ofDataset(String property, T defaultValue, Function<KeyEntry, T> parser) {
        return new ContractKey<>(property, false, defaultValue, entries -> parser.apply(entries.get(0)));
    }

    /** An empty list counts as no value. */
    static <V> ContractKey<Map<String, V>> ofColumn(String property, Function<KeyEntry, V> parser) {
        return new ContractKey<>(property, true, Map.of(), entries -> {
            Map<String, V> values = new HashMap<>();
            entries.forEach(entry -> values.put(entry.column().name(), parser.apply(entry)));
            values.values().removeIf(List.of()::equals);
            return Map.copyOf(values);
        });
    }

    /** The JSON Schema of the value, and its line in {@code contract-keys.md}, from where its links start. */
    ContractKey<T> withSchema(String json, String text) {
        schema = json;
        description = text;
        return this;
    }

    ContractKey<T> onChange(OnChange effect) {
        onChange = effect;
        return this;
    }

    /** Replaces "has another landfall.…" where a new version is refused. */
    ContractKey<T> withDifference(String text) {
        difference = text;
        return this;
    }

    /** It also needs a constant in {@code Attribute}, which names it in commands. */
    ContractKey<T> editedAs(Field control, Message name) {
        field = control;
        label = name;
        return this;
    }

    /** A sentence for the value of a column, or of the dataset for an empty name. The page lists it among a column's rules. */
    ContractKey<T> withWords(BiFunction<DatasetContract, String, Message> sentence) {
        words = Optional.of(sentence);
        return this;
    }

    /** A column with this key has no field in the files: the key says where its values come from. */
    ContractKey<T> asSource() {
        isSource = true;
        return this;
    }

    /** Release 1.1 knows it. All other keys are refused until the upgrade from that release is finished. */
    ContractKey<T> inRelease11() {
        isInRelease11 = true;
        return this;
    }

    T parse(List<KeyEntry> entries) {
        return entries.isEmpty() ? defaultValue : parser.apply(entries);
    }

    T defaultValue() {
        return defaultValue;
    }

    public String property() {
        return property;
    }

    public boolean isOfColumn() {
        return isOfColumn;
    }

    /** The JSON Schema of the value. Its references point into {@code dataset-contract.schema.json}. */
    public JsonNode schema() {
        return Json.read(schema, ObjectNode.class).put("description", description);
    }

    public OnChange onChange() {
        return onChange;
    }

    /** What a change is called in English, after the name of the column or "it". */
    public String difference() {
        return difference;
    }

    public Field field() {
        return field;
    }

    public Message label() {
        return label;
    }

    /** Its own sentence for a value, if it has one and the column has a value. */
    public Optional<Message> words(DatasetContract contract, String column) {
        return words.filter(any -> isSetIn(contract, column)).map(sentence -> sentence.apply(contract, column));
    }

    public boolean isSource() {
        return isSource;
    }

    public boolean isInRelease11() {
        return isInRelease11;
    }

    /** Whether a contract has another value than the default. */
    public boolean isSetIn(DatasetContract contract) {
        return !contract.get(this).equals(defaultValue);
    }

    public boolean isSetIn(DatasetContract contract, String column) {
        return valueOf(contract, column).isPresent();
    }

    /** Whether two contracts give a column different values. A key of the dataset ignores the column. */
    public boolean differs(DatasetContract old, DatasetContract now, String column) {
        return !valueOf(old, column).equals(valueOf(now, column));
    }

    private Optional<Object> valueOf(DatasetContract contract, String column) {
        T value = contract.get(this);
        return Optional.ofNullable(isOfColumn ? ((Map<?, ?>) value).get(column) : value);
    }

    @Override
    public String toString() {
        return property;
    }
}
