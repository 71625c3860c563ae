package io.landfall.rows.parsing;

import io.landfall.contract.message.Message;
import io.landfall.format.csv.FieldSink;
import io.landfall.format.text.EightBytes;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rows as slices of the bytes that they were read from: for each column of the contract the place of every row's field.
 * Column first, so that validation runs down one column at a time. Filled by the CSV parser or {@link RecordBatch},
 * read-only afterwards, and used again for other rows when the task has done with it.
 */
public final class SliceBatch implements FieldSink {
    /** The rule of delimited text that nothing stands behind a closing quote. */
    public static final String QUOTING = "quoting";

    private static final long ESCAPED = 1L << 31;
    private static final int LENGTH = Integer.MAX_VALUE;

    private RangeContext context;
    private byte[] data;
    private Optional<Block> block = Optional.empty();
    private final int columns;
    private final long[][] slices;
    private final int[] recordStarts;
    private final int[] recordLengths;
    private final int[] fieldCounts;
    private final long[] lines;
    private final Map<Integer, Malformed> malformed = new HashMap<>();

    /** Why cells of a sheet have no value, by row and column. */
    private final Map<Integer, Map<Integer, Message>> faults = new HashMap<>();

    /** The raw texts of the rows of a sheet, which are made on demand. */
    private final List<@Nullable Supplier<String>> raws = new ArrayList<>();

    private Corrections corrections = Corrections.NONE;
    private Map<CellEdit, String> beneathCarried = Map.of();
    private long firstRow;
    private int capacity;
    private int rows;
    private boolean last;
    private boolean ascii;
    private int utf8End;

    /** What is wrong with a record. */
    private record Malformed(String rule, Message reason) {}

    SliceBatch(RangeContext context, byte[] data, int columns, int capacity, long firstRow) {
        this.context = context;
        this.data = data;
        this.columns = columns;
        this.capacity = capacity;
        this.slices = new long[columns][capacity];
        this.recordStarts = new int[capacity];
        this.recordLengths = new int[capacity];
        this.fieldCounts = new int[capacity];
        this.lines = new long[capacity];
        this.firstRow = firstRow;
    }

    /** Whether the batch could be used again for so many columns and rows. */
    boolean fits(int otherColumns, int otherCapacity) {
        return columns == otherColumns && recordStarts.length >= otherCapacity;
    }

    /** Empties the batch for other rows. */
    void begin(RangeContext other, Block source, int rowsAtMost, long first) {
        context = other;
        data = source.bytes();
        block = Optional.of(source);
        capacity = rowsAtMost;
        firstRow = first;
        rows = 0;
        last = false;
        ascii = false;
        utf8End = 0;
        malformed.clear();
        corrections = Corrections.NONE;
        beneathCarried = Map.of();
    }

    /** The block that the rows lie in, if it is one that is used again. */
    Optional<Block> block() {
        return block;
    }

    /** Sees to it that neither the batch nor its bytes are used again: somebody needs them for longer. */
    public void keep() {
        block = Optional.empty();
    }

    @Override
    public void field(int column, int start, int length, boolean escaped) {
        slices[column][rows] = ((long) start << Integer.SIZE) | (escaped ? ESCAPED : 0) | length;
    }

    @Override
    public void endRow(int recordStart, int recordLength, int fields, long line) {
        recordStarts[rows] = recordStart;
        recordLengths[rows] = recordLength;
        fieldCounts[rows] = fields;
        lines[rows] = line;
        rows++;
    }

    @Override
    public void endMisquoted(int recordStart, int recordLength, int fields, long line) {
        endMalformed(recordStart, recordLength, fields, QUOTING, Message.NONE, line);
    }

    /** Ends a row that breaks the format itself. */
    void endMalformed(int recordStart, int recordLength, int fields, String rule, Message reason, long line) {
        malformed.put(rows, new Malformed(rule, reason));
        endRow(recordStart, recordLength, fields, line);
    }

    /** Marks a field of the current row whose text stands for no value. */
    void fault(int column, Message reason) {
        faults.computeIfAbsent(rows, any -> new HashMap<>()).put(column, reason);
    }

    /** Sets the raw text of the current row. */
    void raw(Supplier<String> text) {
        while (raws.size() < rows) {
            raws.add(null);
        }
        raws.add(text);
    }

    /** Takes a field from a batch whose bytes this one begins with. */
    void copyField(int column, SliceBatch source, int sourceColumn, int row) {
        slices[column][rows] = source.slices[sourceColumn][row];
        source.fault(row, sourceColumn).ifPresent(reason -> fault(column, reason));
    }

    /** Ends the current row like one of such a batch. */
    void endLike(SliceBatch source, int row) {
        source.raw(row).ifPresent(this::raw);
        Optional.ofNullable(source.malformed.get(row)).ifPresent(why -> malformed.put(rows, why));
        endRow(source.recordStarts[row], source.recordLengths[row], source.fieldCounts[row], source.lines[row]);
    }

    /** The raw text of a record that is not in {@link #data}. */
    public Optional<Supplier<String>> raw(int row) {
        return row < raws.size() ? Optional.ofNullable(raws.get(row)) : Optional.empty();
    }

    /** Why a field has no value, although it has a text. */
    public Optional<Message> fault(int row, int column) {
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(faults.getOrDefault(row, Map.of()).get(column));
    }

    /** The rows that may have such fields. */
    public Set<Integer> faultyRows() {
        return faults.keySet();
    }

    /** Puts the bytes in place that the slices of a batch point into, where they came together row by row. */
    void become(byte[] bytes) {
        data = bytes;
    }

    /**
     * Puts other texts in place of the fields of some rows, which then have every field and break no rule of the format.
     *
     * @param texts for each row its fields by column
     */
    void replace(Map<Integer, List<byte[]>> texts) {
        int length = data.length;
        for (List<byte[]> fields : texts.values()) {
            for (byte[] field : fields) {
                length = Math.addExact(length, field.length);
            }
        }
        byte[] all = Arrays.copyOf(data, length);
        int end = data.length;
        for (Map.Entry<Integer, List<byte[]>> row : texts.entrySet()) {
            malformed.remove(row.getKey());
            fieldCounts[row.getKey()] = context.fields();
            for (int column = 0; column < columns; column++) {
                byte[] field = row.getValue().get(column);
                int start = start(column, row.getKey());
                if (fault(row.getKey(), column).isPresent()
                        && !Arrays.equals(field, 0, field.length, data, start, start + length(column, row.getKey()))) {
                    Objects.requireNonNull(faults.get(row.getKey())).remove(column);
                }
                System.arraycopy(field, 0, all, end, field.length);
                slices[column][row.getKey()] = ((long) end << Integer.SIZE) | field.length;
                end += field.length;
            }
        }
        ascii = ascii && EightBytes.areAscii(all, data.length, all.length);
        data = all;
    }

    /** Puts other texts in place of some fields of a column, by row. */
    public void replace(int column, Map<Integer, byte[]> texts) {
        int before = data.length;
        int end = before;
        data = Arrays.copyOf(
                data, texts.values().stream().mapToInt(text -> text.length).reduce(before, Math::addExact));
        for (Map.Entry<Integer, byte[]> row : texts.entrySet()) {
            byte[] text = row.getValue();
            System.arraycopy(text, 0, data, end, text.length);
            slices[column][row.getKey()] = ((long) end << Integer.SIZE) | text.length;
            end += text.length;
            Optional.ofNullable(faults.get(row.getKey())).ifPresent(ofRow -> ofRow.remove(column));
        }
        ascii = ascii && EightBytes.areAscii(data, before, end);
    }

    /** Gives a row the field of a row above it. */
    void repeat(int column, int from, int to) {
        slices[column][to] = slices[column][from];
        fault(from, column)
                .ifPresent(reason ->
                        faults.computeIfAbsent(to, any -> new HashMap<>()).put(column, reason));
    }

    void correctedBy(Corrections made, Map<CellEdit, String> beneath) {
        corrections = made;
        beneathCarried = beneath;
    }

    /** What the file has in each cell whose first correction was carried over from another version, by that correction. */
    public Map<CellEdit, String> beneathCarried() {
        return beneathCarried;
    }

    /** The corrections of the file. Validation makes their replacements and leaves out their dropped rows. */
    public Corrections corrections() {
        return corrections;
    }

    /** Gives all rows the same text in some columns. */
    void fill(Map<Integer, byte[]> texts) {
        int before = data.length;
        int end = before;
        int length = before;
        for (byte[] text : texts.values()) {
            length = Math.addExact(length, text.length);
        }
        data = Arrays.copyOf(data, length);
        for (Map.Entry<Integer, byte[]> column : texts.entrySet()) {
            byte[] text = column.getValue();
            System.arraycopy(text, 0, data, end, text.length);
            Arrays.fill(slices[column.getKey()], 0, rows, ((long) end << Integer.SIZE) | text.length);
            end += text.length;
        }
        ascii = ascii && EightBytes.areAscii(data, before, length);
    }

    /** Gives each row the text of its line in one column. */
    void fill(int column, LongFunction<byte[]> textOfLine) {
        int before = data.length;
        ByteArrayOutputStream texts = new ByteArrayOutputStream();
        byte[] last = new byte[0];
        for (int row = 0; row < rows; row++) {
            byte[] text = textOfLine.apply(lines[row]);
            if (!Arrays.equals(text, last)) {
                texts.writeBytes(text);
                last = text;
            }
            slices[column][row] = (((long) before + texts.size() - text.length) << Integer.SIZE) | text.length;
        }
        data = Arrays.copyOf(data, Math.addExact(before, texts.size()));
        System.arraycopy(texts.toByteArray(), 0, data, before, texts.size());
        ascii = ascii && EightBytes.areAscii(data, before, data.length);
    }

    /** Removes the records that start in some lines. */
    void removeLines(LongPredicate isRemoved) {
        int kept = 0;
        for (int row = 0; row < rows; row++) {
            Malformed fault = malformed.isEmpty() ? null : malformed.remove(row);
            if (isRemoved.test(lines[row])) {
                continue;
            }
            for (long[] column : slices) {
                column[kept] = column[row];
            }
            recordStarts[kept] = recordStarts[row];
            recordLengths[kept] = recordLengths[row];
            fieldCounts[kept] = fieldCounts[row];
            lines[kept] = lines[row];
            if (fault != null) {
                malformed.put(kept, fault);
            }
            kept++;
        }
        rows = kept;
    }

    /** Gives a record the expected number of fields; those that it lacks are empty. */
    void complete(int row) {
        int[] columnOfField = context.columnOfField();
        for (int field = fieldCounts[row]; field < columnOfField.length; field++) {
            if (columnOfField[field] >= 0) {
                slices[columnOfField[field]][row] = 0;
            }
        }
        fieldCounts[row] = columnOfField.length;
    }

    void markLast() {
        last = true;
    }

    /** The charset is UTF-8, and the data are well-formed up to this offset. */
    void markUtf8(int end) {
        utf8End = end;
    }

    void markAscii() {
        ascii = true;
    }

    @Override
    public boolean isFull() {
        return rows == capacity;
    }

    /** Rows that it has room for. */
    int capacity() {
        return capacity;
    }

    public RangeContext context() {
        return context;
    }

    /** Whether this is the range's last batch; it may be empty. */
    public boolean isLast() {
        return last;
    }

    public int rows() {
        return rows;
    }

    /** Number of columns: the contract's, in its order. */
    public int columns() {
        return columns;
    }

    /** Number of the first row in the file, from 1. */
    public long firstRow() {
        return firstRow;
    }

    /** The bytes that slices point into. */
    @Override
    public byte[] data() {
        return data;
    }

    /** Whether all bytes that slices point into are known to be ASCII. */
    public boolean isAscii() {
        return ascii;
    }

    /** Fields that end up to this offset are known to be UTF-8 as they are, since only ASCII characters separate them. */
    public int endOfUtf8() {
        return ascii ? data.length : utf8End;
    }

    /** A column's fields by row, for loops; {@link #start(long)} and its like read them. Read-only. */
    public long[] slices(int column) {
        return slices[column];
    }

    /** First byte of a field of {@link #slices}. */
    public static int start(long slice) {
        return (int) (slice >>> Integer.SIZE);
    }

    /** Length in bytes of a field of {@link #slices}. */
    public static int length(long slice) {
        return (int) slice & LENGTH;
    }

    /** Whether a field of {@link #slices} holds escapes or doubled quotes. */
    public static boolean isEscaped(long slice) {
        return (slice & ESCAPED) != 0;
    }

    /** First byte of a field, behind its opening quote if it has one. */
    public int start(int column, int row) {
        return start(slices[column][row]);
    }

    /** Length of a field in bytes, without its quotes. */
    public int length(int column, int row) {
        return length(slices[column][row]);
    }

    /** Whether the field holds doubled quotes that stand for one. */
    public boolean isEscaped(int column, int row) {
        return isEscaped(slices[column][row]);
    }

    /** First byte of the whole record. */
    public int recordStart(int row) {
        return recordStarts[row];
    }

    /** Length of the whole record in bytes, without its line end. */
    public int recordLength(int row) {
        return recordLengths[row];
    }

    /** Number of fields that the record has, declared or not. */
    public int fieldCount(int row) {
        return fieldCounts[row];
    }

    /** Whether the record breaks the format itself. */
    public boolean isMalformed(int row) {
        return !malformed.isEmpty() && malformed.containsKey(row);
    }

    /** Whether any record breaks the format itself. */
    public boolean hasMalformed() {
        return !malformed.isEmpty();
    }

    /** The rule of the format that a malformed record breaks. */
    public String malformedRule(int row) {
        return Objects.requireNonNull(malformed.get(row)).rule();
    }

    /** What is wrong with a malformed record, for people; empty of delimited text. */
    public Message malformedReason(int row) {
        return Objects.requireNonNull(malformed.get(row)).reason();
    }

    /** Line that the record starts in, from 1. */
    public long line(int row) {
        return lines[row];
    }
}
