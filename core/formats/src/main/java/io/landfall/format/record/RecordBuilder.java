package io.landfall.format.record;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.record.FieldPaths.Node;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Builds one record at a time from a decoder's calls: {@link #begin}, then one object of names and values, then
 * {@link #finish}. Values are converted to text by the column's {@link ColumnValueFormatter}; nested objects and arrays
 * become compact JSON.
 */
public final class RecordBuilder {
    /** Always as long, so that one format reads them all. */
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS", Locale.ROOT);

    private final FieldPaths paths;
    private final List<ColumnValueFormatter> cells;
    private final boolean keepsJson;
    private final BoundedBytes values = new BoundedBytes(RecordLimits.RECORD);
    private final JsonWriter json = new JsonWriter(new BoundedBytes(RecordLimits.RECORD));
    private final int[] starts;
    private final int[] lengths;
    private final boolean[] isPlain;
    private final Deque<Level> levels = new ArrayDeque<>();
    private final UnexpectedColumns unexpected;
    private Optional<Node> here = Optional.empty();
    private String hereName = "";
    private int captures;
    private Optional<Message> tooLong = Optional.empty();

    /**
     * Creates a builder for a contract's columns.
     *
     * @param keepsJson whether the record's raw text is JSON, because its file format is binary
     */
    public RecordBuilder(DatasetContract contract, boolean keepsJson) {
        this.paths =
                new FieldPaths(contract.columns().stream().map(Column::source).toList());
        this.cells = contract.columns().stream()
                .map(column -> new ColumnValueFormatter(column, contract.csv().decimalSeparator()))
                .toList();
        this.keepsJson = keepsJson;
        this.unexpected = new UnexpectedColumns(cells.size());
        this.starts = new int[cells.size()];
        this.lengths = new int[cells.size()];
        this.isPlain = new boolean[cells.size()];
    }

    /** An open object or array: its node, and the start of its JSON if that is needed. */
    private record Level(Optional<Node> place, String name, boolean isObject, int jsonStart) {}

    public FieldPaths paths() {
        return paths;
    }

    /** Top-level names that the contract doesn't declare. */
    public List<String> unexpected() {
        return unexpected.names();
    }

    public void begin() {
        Arrays.fill(lengths, -1);
        Arrays.fill(isPlain, false);
        values.clear();
        json.clear();
        levels.clear();
        here = Optional.empty();
        hereName = "";
        captures = 0;
        tooLong = Optional.empty();
    }

    public void startObject() {
        start('{');
    }

    public void endObject() {
        end('}');
    }

    public void startArray() {
        start('[');
    }

    public void endArray() {
        end(']');
    }

    private void start(char bracket) {
        boolean captured = here.isPresent() && here.get().isField();
        captures += captured ? 1 : 0;
        boolean writes = writesJson();
        if (writes) {
            json.begin(bracket);
        }
        Optional<Node> place = levels.isEmpty() ? Optional.of(paths.root()) : here;
        levels.push(new Level(
                place, hereName, bracket == '{', captured ? json.bytes().length() - 1 : -1));
        here = Optional.empty();
    }

    private void end(char bracket) {
        Level level = levels.pop();
        if (writesJson()) {
            json.end(bracket);
        }
        if (level.jsonStart() >= 0) {
            captures--;
            BoundedBytes written = json.bytes();
            level.place().ifPresent(node -> {
                hereName = level.name();
                put(node, written.array(), level.jsonStart(), written.length() - level.jsonStart());
            });
            if (captures == 0 && !keepsJson) {
                json.clear();
            }
        }
        here = Optional.empty();
    }

    /** Sets the name of the next value. */
    public void name(String name) {
        Level level = levels.getFirst();
        here = level.isObject() ? level.place().flatMap(node -> node.child(name)) : Optional.empty();
        hereName = name;
        if (levels.size() == 1 && here.isEmpty()) {
            unexpected.add(name);
        }
        if (writesJson()) {
            json.name(name);
        }
    }

    public void text(String value) {
        if (writesJson()) {
            json.text(value);
        }
        set(value);
    }

    /** Adds a number with a decimal point, or NaN, Infinity or -Infinity. */
    public void number(String value) {
        if (writesJson()) {
            if (Character.isDigit(value.charAt(value.length() - 1))) {
                json.literal(value);
            } else {
                json.text(value); // JSON has no such number
            }
        }
        int field = field();
        if (field >= 0) {
            set(cells.get(field).number(value));
        }
        here = Optional.empty();
    }

    public void bool(boolean value) {
        String text = Boolean.toString(value);
        if (writesJson()) {
            json.literal(text);
        }
        set(text);
    }

    public void day(LocalDate value) {
        if (writesJson()) {
            json.text(value.toString());
        }
        int field = field();
        if (field >= 0) {
            set(cells.get(field).day(value));
        }
        here = Optional.empty();
    }

    public void time(LocalTime value) {
        if (writesJson()) {
            json.text(TIME.format(value));
        }
        int field = field();
        if (field >= 0) {
            set(cells.get(field).time(value));
        }
        here = Optional.empty();
    }

    /** Adds a timestamp, see {@link ColumnValueFormatter#timestamp}. */
    public void timestamp(LocalDateTime value, boolean utc) {
        if (writesJson()) {
            json.text(value.toLocalDate() + "T" + TIME.format(value) + (utc ? "Z" : ""));
        }
        int field = field();
        if (field >= 0) {
            set(cells.get(field).timestamp(value, utc));
        }
        here = Optional.empty();
    }

    public void missing() {
        if (writesJson()) {
            json.literal("null");
        }
        here = Optional.empty();
    }

    /** Reports a value that was skipped because it is too long. The record goes to quarantine. */
    public void tooLong() {
        tooLong(RecordLimits.valueTooLong(hereName));
        missing();
    }

    /** Sends the record to quarantine because it is too long. */
    public void tooLong(Message reason) {
        tooLong = tooLong.isEmpty() ? Optional.of(reason) : tooLong;
    }

    private boolean writesJson() {
        return keepsJson || captures > 0;
    }

    private int field() {
        return here.map(node -> levels.size() == 1 && node.plain() >= 0 ? node.plain() : node.nested())
                .orElse(-1);
    }

    private void set(String text) {
        Optional<Node> node = here;
        here = Optional.empty();
        if (node.isPresent() && node.get().isField()) {
            int start = values.length();
            values.addText(text);
            take(node.get(), start);
        }
    }

    private void put(Node node, byte[] bytes, int offset, int count) {
        int start = values.length();
        values.add(bytes, offset, count);
        take(node, start);
    }

    /**
     * Uses the bytes after {@code start} as the value of a node. A column with this very name takes precedence over a
     * dotted path.
     */
    private void take(Node node, int start) {
        int length = values.length() - start;
        if (length > RecordLimits.VALUE) {
            tooLong(RecordLimits.valueTooLong(hereName));
        }
        boolean atTop = levels.size() == 1;
        if (atTop && node.plain() >= 0) {
            starts[node.plain()] = start;
            lengths[node.plain()] = length;
            isPlain[node.plain()] = true;
        }
        if (!atTop && node.nested() >= 0 && !isPlain[node.nested()]) {
            starts[node.nested()] = start;
            lengths[node.nested()] = length;
        }
    }

    /** Passes the record to a sink, with its JSON as raw text. */
    public void finish(long line, RecordSink sink) {
        finish(line, sink, json.bytes().array(), 0, json.bytes().length());
    }

    /** Passes the record to a sink with its raw text. */
    public void finish(long line, RecordSink sink, byte[] raw, int offset, int length) {
        if (values.isOverflown() || json.bytes().isOverflown()) {
            tooLong(RecordLimits.recordTooLong());
        }
        if (tooLong.isPresent()) {
            int excerpt = Math.min(length, RecordLimits.EXCERPT);
            sink.malformed(line, RecordLimits.TOO_LONG, tooLong.get(), raw, offset, excerpt);
            return;
        }
        sink.begin(line);
        for (int field = 0; field < lengths.length; field++) {
            if (lengths[field] >= 0) {
                sink.value(field, values.array(), starts[field], lengths[field]);
            }
        }
        sink.end(raw, offset, length);
    }
}
