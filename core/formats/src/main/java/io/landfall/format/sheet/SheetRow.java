package io.landfall.format.sheet;

import io.landfall.format.record.BoundedBytes;
import io.landfall.format.record.CellType;
import io.landfall.format.record.JsonWriter;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.Row;
import io.landfall.format.record.RowMarks;
import io.landfall.format.record.TypedCells;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A view of a stored row. Texts are made only when they are asked for. */
final class SheetRow extends TypedCells {

    private static final String[] NO_TEXTS = {};

    final byte[] data;

    /** Where the cell of each field is; 0 if it has none. */
    final int[] places;

    private final Sheet sheet;
    private final int start;
    private final int flagsOfAny;
    private final int flagsOfAll;

    /** Several rules ask for the same text. */
    private @Nullable String[] texts = NO_TEXTS;

    SheetRow(Sheet sheet, byte[] data, int start, int[] fieldOfColumn, int fields) {
        this.sheet = sheet;
        this.data = data;
        this.start = start;
        this.places = new int[fields];
        int any = 0;
        int all = -1;
        int end = StoredCell.end(data, start);
        for (int at = start + StoredCell.HEAD; at < end; at = StoredCell.end(data, at)) {
            int column = StoredCell.column(data, at);
            int flags = StoredCell.flags(data, at);
            any |= flags & StoredCell.CUT;
            if (column < fieldOfColumn.length && fieldOfColumn[column] >= 0) {
                places[fieldOfColumn[column]] = at;
                any |= flags;
                all &= flags;
            }
        }
        this.flagsOfAny = any;
        this.flagsOfAll = all;
    }

    /** Some writers repeat the text of a heading in each cell that it covers. */
    SheetRow withoutCopies() {
        if (!isMergedAcross()) {
            return this;
        }
        int[] filled =
                IntStream.range(0, size()).filter(field -> places[field] != 0).toArray();
        if (filled.length > 2
                && IntStream.of(filled)
                        .allMatch(field ->
                                type(field) == CellType.TEXT && get(field).equals(get(filled[0])))) {
            Arrays.fill(places, filled[0] + 1, size(), 0);
        }
        return this;
    }

    @Override
    public int size() {
        return places.length;
    }

    @Override
    public String get(int field) {
        return text(field);
    }

    /** The fields whose texts were asked for. A reader probably wants the same of the next rows. */
    int[] fieldsWithTexts() {
        return IntStream.range(0, texts.length)
                .filter(field -> texts[field] != null)
                .toArray();
    }

    void makeTexts(int[] fields) {
        for (int field : fields) {
            text(field);
        }
    }

    private String text(int field) {
        if (places[field] == 0) {
            return "";
        }
        if (texts.length == 0) {
            texts = new String[places.length];
        }
        String text = texts[field];
        if (text == null) {
            text = type(field) == CellType.FORMULA ? BookBuilder.NO_VALUE : StoredCell.text(data, places[field]);
            texts[field] = text;
        }
        return text;
    }

    @Override
    public CellType type(int field) {
        int at = places[field];
        if (at == 0) {
            return CellType.UNKNOWN;
        }
        return sheet.isUncalculated && (StoredCell.flags(data, at) & StoredCell.CALCULATED) != 0
                ? CellType.FORMULA
                : StoredCell.type(data, at);
    }

    @Override
    public boolean isBlank(int field) {
        if (places[field] == 0) {
            return true;
        }
        int first = data[places[field] + StoredCell.HEAD] & 0xFF;
        // In UTF-8 every kind of space begins with one of these.
        return (first <= ' ' || first == 0xC2 || first >= 0xE2)
                && Row.trimmed(get(field)).isEmpty();
    }

    @Override
    public double plainNumber(int field) {
        return type(field) == CellType.NUMBER ? StoredCell.plainNumber(data, places[field]) : Double.NaN;
    }

    @Override
    public String formula(int field) {
        return places[field] == 0
                ? ""
                : sheet.formulas.getOrDefault(
                        Sheet.place(StoredCell.line(data, start), StoredCell.column(data, places[field])), "");
    }

    @Override
    public boolean hasSum() {
        return (flagsOfAny & StoredCell.SUM) != 0;
    }

    @Override
    public boolean isMergedAcross() {
        return sheet.mergedAcross.get(StoredCell.line(data, start));
    }

    @Override
    public boolean isCalculated() {
        return (flagsOfAll & StoredCell.CALCULATED) != 0;
    }

    @Override
    public RowMarks marks() {
        return StoredCell.marks(data, start);
    }

    int bytes() {
        return StoredCell.length(data, start);
    }

    boolean isCut() {
        return (flagsOfAny & StoredCell.CUT) != 0;
    }

    /** Whether any cell, in a field or not, has a stored value. */
    boolean hasValues() {
        return StoredCell.type(data, start + StoredCell.HEAD) != CellType.FORMULA || !values().isEmpty();
    }

    /** Where the cells with stored values are, by their columns. */
    SortedMap<Integer, Integer> values() {
        SortedMap<Integer, Integer> values = new TreeMap<>();
        for (int at = start + StoredCell.HEAD; at < StoredCell.end(data, start); at = StoredCell.end(data, at)) {
            if (StoredCell.type(data, at) != CellType.FORMULA) {
                values.put(StoredCell.column(data, at), at);
            }
        }
        return values;
    }

    /** The raw text for quarantine: a JSON object, with the letters of the columns that have no name. */
    String json(Map<Integer, String> names) {
        JsonWriter json = new JsonWriter(new BoundedBytes(RecordLimits.RECORD));
        json.begin('{');
        values().forEach((column, at) -> {
            String name = names.getOrDefault(column, "");
            String text = StoredCell.text(data, at);
            CellType type = StoredCell.type(data, at);
            json.name(name.isEmpty() ? Sheet.letters(column) : name);
            if (type.isNumber() || type == CellType.BOOLEAN) {
                json.literal(type == CellType.CODE ? NumberStyle.numberOf(text) : text);
            } else {
                json.text(type == CellType.TIME || type == CellType.TIMESTAMP ? withMicros(text) : text);
            }
        });
        json.end('}');
        return new String(json.bytes().array(), 0, json.bytes().length(), StandardCharsets.UTF_8);
    }

    /** Raw texts of all formats have times of one length. */
    private static String withMicros(String time) {
        String local = time.replace("Z", "");
        String padded = local + (local.contains(".") ? "" : ".") + "000000";
        return padded.substring(0, padded.indexOf('.') + 7) + time.substring(local.length());
    }
}
