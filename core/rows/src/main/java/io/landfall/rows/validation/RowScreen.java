package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.Row;
import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.SideColumns;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.ValuesInText;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.layout.Findings;
import io.landfall.reading.layout.UnreadValues;
import io.landfall.reading.row.CutValue;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.hdfs.LastUsed;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Looks at validated rows for signs that their layout is wrong. It makes a string only of a cell that begins or ends in a
 * suspect way, so that clean rows cost a few nanoseconds each.
 */
public final class RowScreen {
    private static final int EDGE = 3;
    private static final int EDGE_BITS = 14;
    private static final int FIRST_ROWS = 12;
    private static final int LAST_ROWS = 50;
    private static final int MAX_SHOWN = 200;
    private static final boolean[] SIGNS = new boolean[1 << Byte.SIZE];

    static {
        Arrays.fill(SIGNS, 0, '0', true);
        IntStream.of(':', '=', '_', 0xA0, 0xC2).forEach(sign -> SIGNS[sign] = true);
    }

    private final List<Column> columns;
    private final Map<String, Column> byName = new HashMap<>();
    private final Charset charset;
    private final char delimiter;
    private final boolean findsLayout;
    private final boolean isLenient;
    private final boolean keepsRows;
    private final Set<String> sideColumns;
    private final Set<String> mayHaveWords;
    private final int[] untyped;
    private final int[] mayHideValues;
    private final int[] texts;
    private final int[] identifying;

    /** The columns of texts, without those whose allowed values are all plain. */
    private final int[] mayBeOdd;

    /** By hash: the first and the last bytes of the labels of totals, and the first ones of balances. */
    private final boolean[] starts = new boolean[1 << EDGE_BITS];

    private final boolean[] ends = new boolean[1 << EDGE_BITS];
    /** By column, rule and value. */
    private final Map<List<String>, Boolean> readable = new LastUsed<>(RejectedRow.Fault.MAX_REMEMBERED);

    /** By the index of a column. */
    private final Map<Integer, PlainTexts> plainTexts = new HashMap<>();

    private final Map<Integer, PlainTexts> noTotals = new HashMap<>();

    private CutValue lastValues = new CutValue();
    private long lastRow;
    private long misshapen;

    public RowScreen(DatasetContract contract, CsvDialect dialect) {
        this.columns = contract.columns();
        this.charset = Charset.forName(dialect.charset());
        this.delimiter = dialect.delimiter();
        this.findsLayout = contract.findsLayout();
        this.isLenient = contract.grows();
        this.mayHaveWords = columns.stream()
                .filter(column -> isLenient && CodeQuestion.mayHaveWords(contract, column))
                .map(Column::name)
                .collect(Collectors.toSet());
        this.identifying = IntStream.range(0, columns.size())
                .filter(index -> columns.get(index).fromName().isEmpty()
                        && !columns.get(index).type().isNumber())
                .toArray();
        this.texts = IntStream.of(identifying)
                .filter(index -> columns.get(index).type() instanceof ColumnType.Text)
                .toArray();
        this.keepsRows = OpenTypes.keepsRows(contract);
        this.sideColumns = SideColumns.of(contract);
        this.untyped = IntStream.of(texts)
                .filter(index -> OpenTypes.hasNoType(contract, columns.get(index)))
                .toArray();
        this.mayHideValues = IntStream.of(texts)
                .filter(index -> keepsRows && UnreadValues.mayHideValues(contract, columns.get(index)))
                .toArray();
        columns.forEach(column -> byName.put(column.name(), column));
        this.mayBeOdd = IntStream.of(texts)
                .filter(index -> columns.get(index).allowed().isEmpty()
                        || columns.get(index).allowed().stream()
                                .anyMatch(value -> isOdd(value, columns.get(index), false)))
                .toArray();
        for (String word : TotalLabel.words()) {
            for (String form : spellings(word)) {
                byte[] bytes = form.getBytes(charset);
                starts[edge(bytes, 0)] = true;
                ends[edge(bytes, bytes.length - EDGE)] = true;
            }
        }
        for (String name : Vocabulary.of(Meaning.BALANCE)) {
            spellings(name).forEach(form -> starts[edge(form.getBytes(charset), 0)] = true);
        }
    }

    private static List<String> spellings(String word) {
        String upper = word.toUpperCase(Locale.ROOT);
        return List.of(word, upper, upper.charAt(0) + word.substring(1));
    }

    private static int edge(byte[] data, int at) {
        return (((data[at] << 16) ^ (data[at + 1] << 8) ^ data[at + 2]) * 0x9E3779B1) >>> (Integer.SIZE - EDGE_BITS);
    }

    /** Starts a file with so many rows. */
    public void begin(long rows) {
        lastRow = rows;
        lastValues = new CutValue();
        misshapen = 0;
    }

    /** Whether the search for a layout would find nothing in these rows. */
    public boolean isPlain(SliceBatch batch, TypedBatch typed) {
        for (RejectedRow row : typed.rejected()) {
            misshapen += row.column().isEmpty() ? 1 : 0;
            boolean isAtEdge = row.row() == 1 || row.row() == lastRow;
            boolean isShort = row.column().isEmpty()
                    && (isAtEdge
                            || isLenient
                            || misshapen > Math.max(1, findsLayout ? 0 : lastRow / 40)
                            || batch.hasMalformed()
                            || 2 * batch.fieldCount((int) (row.row() - batch.firstRow()))
                                    <= batch.context().fields());
            if (isShort
                    || row.faults().size() > 1
                    || row.rule().equals("encoding")
                    || isReadable(row)
                    || (isRemark(row) && !lacksOnlyNumbers(batch, row))
                    || mayBeCode(row)
                    || (isAtEdge
                            && row.rule().equals("type")
                            && row.value().chars().noneMatch(Character::isDigit))) {
                return false;
            }
        }
        return !hasJoinedRows(batch)
                && !mayBeCut(batch)
                && firstOfUntyped(batch, typed) < 0
                && !hidesValues(batch, typed)
                && firstSparse(batch, typed) < 0
                && firstOddText(batch, typed, false, all(typed)) < 0;
    }

    /** The first line that may be stored wrongly, or is rejected only for want of a layout. */
    Optional<Findings.Doubt> contradiction(SliceBatch batch, TypedBatch typed) {
        for (RejectedRow row : typed.rejected()) {
            if (isReadable(row)
                    || isLabelled(row)
                    || repeatsHeader(row)
                    || (row.faults().size() > 1 && hasNoDigit(row))) {
                return Optional.of(new Findings.Doubt(row.line(), UntrustedText.line(row.raw(), MAX_SHOWN)));
            }
        }
        // Where a row has several identifying cells, a total lacks some.
        int row = firstOddText(batch, typed, true, identifying.length <= 2 ? all(typed) : incomplete(typed));
        row = row < 0 ? firstOfUntyped(batch, typed) : row;
        row = row < 0 ? firstBlank(batch, typed) : row;
        return row < 0
                ? Optional.empty()
                : Optional.of(new Findings.Doubt(
                        batch.line(row),
                        new String(
                                batch.data(),
                                batch.recordStart(row),
                                Math.min(MAX_SHOWN, batch.recordLength(row)),
                                charset)));
    }

    private boolean repeatsHeader(RejectedRow row) {
        Column column = byName.get(row.column());
        return column != null && Row.trimmed(row.value()).equalsIgnoreCase(column.source());
    }

    /** The first stored row with only delimiters, quotes and spaces. For most rows, only the first byte is read. */
    private int firstBlank(SliceBatch batch, TypedBatch typed) {
        char quote = batch.context().dialect().quote();
        byte[] data = batch.data();
        for (int n = 0; n < typed.selected(); n++) {
            int row = typed.selectedRow(n);
            int at = batch.recordStart(row);
            int end = at + batch.recordLength(row);
            while (at < end && (data[at] == delimiter || data[at] == quote || data[at] == ' ' || data[at] == '\t')) {
                at++;
            }
            if (at == end) {
                return row;
            }
        }
        return -1;
    }

    /** The first stored row with a value in a column that has no type yet. */
    private int firstOfUntyped(SliceBatch batch, TypedBatch typed) {
        for (int column : untyped) {
            boolean[] missing = typed.column(column).missing();
            for (int n = 0; n < typed.selected(); n++) {
                int row = typed.selectedRow(n);
                if (!missing[row] && !Vocabulary.isMissing(text(batch, typed, column, row))) {
                    return row;
                }
            }
        }
        return -1;
    }

    /** Whether the first rows of a file have figures or dates in a column of text. */
    private boolean hidesValues(SliceBatch batch, TypedBatch typed) {
        return batch.firstRow() == 1
                && IntStream.of(mayHideValues)
                        .anyMatch(column -> ValuesInText.in(
                                        columns.get(column).source(),
                                        IntStream.range(0, Math.min(FIRST_ROWS, typed.selected()))
                                                .mapToObj(n -> text(batch, typed, column, typed.selectedRow(n)))
                                                .toList())
                                .isPresent());
    }

    private String text(SliceBatch batch, TypedBatch typed, int column, int row) {
        return typed.column(column).isMissing(row)
                ? ""
                : Row.trimmed(new String(batch.data(), batch.start(column, row), batch.length(column, row), charset));
    }

    /** The search asks about words among whole numbers, but not about mistyped numbers. */
    private boolean mayBeCode(RejectedRow row) {
        return row.rule().equals("type")
                && mayHaveWords.contains(row.column())
                && (row.value().isEmpty() || !Character.isDigit(row.value().charAt(0)));
    }

    /** The last rows may be in several batches. */
    private boolean mayBeCut(SliceBatch batch) {
        char delimiter = batch.context().dialect().delimiter();
        int first = (int) Math.max(0, Math.min(batch.rows(), lastRow - LAST_ROWS + 1 - batch.firstRow()));
        for (int row = first; row < batch.rows(); row++) {
            if (!lastValues.mayBecomeShort()) {
                return false;
            }
            String record = new String(batch.data(), batch.recordStart(row), batch.recordLength(row), charset);
            lastValues.add(record.substring(record.lastIndexOf(delimiter) + 1).strip());
        }
        return batch.firstRow() + batch.rows() > lastRow && lastValues.isShort();
    }

    /** Whether a record of several lines has the delimiters of several rows. */
    private static boolean hasJoinedRows(SliceBatch batch) {
        char sign = batch.context().dialect().delimiter();
        int fields = batch.context().fields();
        for (int row = 0; fields > 2 && row < batch.rows(); row++) {
            if (row + 1 == batch.rows() || batch.line(row + 1) > batch.line(row) + 1) {
                int signs = 0;
                for (int at = batch.recordStart(row); at < batch.recordStart(row) + batch.recordLength(row); at++) {
                    signs += batch.data()[at] == sign ? 1 : 0;
                }
                if (signs >= 2 * (fields - 1)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isReadable(RejectedRow row) {
        return readable.computeIfAbsent(List.of(row.column(), row.rule(), row.value()), any -> isReadable(row.first()));
    }

    private boolean isReadable(RejectedRow.Fault fault) {
        Column column = byName.get(fault.column());
        if (column == null) {
            return false;
        }
        String text = SpelledValue.unwrapped(Row.trimmed(fault.value()));
        if (!fault.rule().equals("type")) {
            return column.type() instanceof ColumnType.Text && !text.equals(fault.value());
        }
        if (text.isEmpty() || (findsLayout && !column.required() && Vocabulary.isMissing(text))) {
            return true;
        }
        if (keepsRows
                && !MissingMarks.isError(text)
                && (sideColumns.contains(column.name()) || isReadAsDrafted(column, text))) {
            return true;
        }
        if (column.type() instanceof ColumnType.Bool) {
            return Vocabulary.is(Meaning.YES, text) || Vocabulary.is(Meaning.NO, text);
        }
        return column.type().isNumber()
                ? (isLenient ? WrittenNumber.of(text) : WrittenNumber.plain(text)).isPresent()
                : WrittenTime.of(text).isPresent() || SpelledValue.isSerial(text);
    }

    private static boolean isReadAsDrafted(Column column, String text) {
        return column.type().isNumber()
                ? MissingMarks.isNotable(text)
                        || WrittenNumber.amongFigures(text).isPresent()
                : WrittenTime.beforeRemark(text).isPresent();
    }

    private boolean isRemark(RejectedRow row) {
        if (isLabelled(row) || hasNoDigit(row)) {
            return true;
        }
        long blank = cells(row).stream()
                .filter(cell -> cell.isBlank() || (isLenient && cell.equals("\"\"")))
                .count();
        // An unlabelled total or a remark lacks most of the identifying cells.
        return blank > Math.max(1, identifying.length / 2)
                || (blank == 1 && identifying.length <= 2)
                || TotalLabel.of(row.value()) != TotalLabel.NONE;
    }

    /** A row that has its date and all of several identifying cells is data, however many numbers it lacks. */
    private boolean lacksOnlyNumbers(SliceBatch batch, RejectedRow row) {
        Column faulty = byName.get(row.column());
        if (faulty == null || !faulty.type().isNumber() || identifying.length <= 2 || row.row() == lastRow) {
            return false;
        }
        boolean[] present = batch.context().present();
        int at = (int) (row.row() - batch.firstRow());
        return cells(row).stream().allMatch(cell -> TotalLabel.of(cell) == TotalLabel.NONE)
                && IntStream.of(identifying).allMatch(column -> present[column] && batch.length(column, at) > 1)
                && IntStream.of(identifying)
                        .mapToObj(columns::get)
                        .anyMatch(column -> column.required() && column.type().hasDate());
    }

    private boolean isLabelled(RejectedRow row) {
        return (row.rule().equals("type") && TotalLabel.of(row.value()) == TotalLabel.SURE)
                || ((row.rule().equals("required")
                                || row.faults().size() > 1
                                || row.column().isEmpty()
                                || identifying.length <= 2)
                        && cells(row).stream()
                                .limit(identifying.length + 2L)
                                .anyMatch(cell -> TotalLabel.of(cell) == TotalLabel.SURE));
    }

    /** Split at each delimiter, also within quotes. */
    private List<String> cells(RejectedRow row) {
        List<String> cells = new ArrayList<>();
        int from = 0;
        for (int to = row.raw().indexOf(delimiter); to >= 0; to = row.raw().indexOf(delimiter, from)) {
            cells.add(row.raw().substring(from, to));
            from = to + 1;
        }
        cells.add(row.raw().substring(from));
        return cells;
    }

    private static boolean hasNoDigit(RejectedRow row) {
        for (int i = 0; i < row.raw().length(); i++) {
            if (Character.isDigit(row.raw().charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** A stored row with one value at most, or without most of what identifies it. */
    private int firstSparse(SliceBatch batch, TypedBatch typed) {
        boolean[] present = batch.context().present();
        int[] gaps = IntStream.range(0, present.length)
                .filter(column -> present[column]
                        && !columns.get(column).isComputed()
                        && !columns.get(column).required()
                        && typed.column(column).hasMissing())
                .toArray();
        long all = IntStream.range(0, present.length)
                .filter(column -> present[column] && !columns.get(column).isComputed())
                .count();
        long naming =
                IntStream.of(identifying).filter(column -> present[column]).count();
        boolean mayLackName = IntStream.of(gaps)
                .anyMatch(column -> !columns.get(column).type().isNumber());
        if (!mayLackName && all - gaps.length > 2) {
            return -1;
        }
        for (int n = 0; gaps.length > 0 && n < typed.selected(); n++) {
            int missing = 0;
            int unnamed = 0;
            for (int column : gaps) {
                if (typed.column(column).isMissing(typed.selectedRow(n))) {
                    missing++;
                    unnamed += columns.get(column).type().isNumber() ? 0 : 1;
                }
            }
            if ((missing > 0 && all - missing <= 2) || (unnamed > 0 && naming - unnamed <= 1)) {
                return typed.selectedRow(n);
            }
        }
        return -1;
    }

    private static int[] all(TypedBatch typed) {
        return Arrays.copyOf(typed.selection(), typed.selected());
    }

    /** The stored rows that lack half of what identifies them beside a label, as a total must. */
    private int[] incomplete(TypedBatch typed) {
        int[] gaps = IntStream.of(identifying)
                .filter(column ->
                        !(columns.get(column).required() && typed.context().hasCells(column))
                                && typed.column(column).hasMissing())
                .toArray();
        int needed = identifying.length / 2;
        int[] rows = gaps.length < needed ? new int[0] : all(typed);
        int count = 0;
        for (int row : rows) {
            int missing = 0;
            for (int column : gaps) {
                missing += typed.column(column).isMissing(row) ? 1 : 0;
            }
            if (missing >= needed) {
                rows[count++] = row;
            }
        }
        return Arrays.copyOf(rows, count);
    }

    private int firstOddText(SliceBatch batch, TypedBatch typed, boolean onlyTotals, int[] rows) {
        byte[] data = batch.data();
        for (int column : mayBeOdd) {
            long[] slices = batch.slices(column);
            boolean[] missing = typed.column(column).missing();
            int headerLength = texts.length == columns.size()
                    ? columns.get(column).source().getBytes(charset).length
                    : -1;
            // A name that ends like a label, as "Town Hall" ends like "overall", may stand in thousands of rows.
            PlainTexts plain = (onlyTotals ? noTotals : plainTexts).computeIfAbsent(column, any -> new PlainTexts());
            for (int row : rows) {
                int start = SliceBatch.start(slices[row]);
                int end = start + SliceBatch.length(slices[row]);
                if (missing[row]
                        || (end - start != headerLength && !isSuspect(data, start, end))
                        || plain.contains(data, start, end)) {
                    continue;
                }
                if (isOdd(new String(data, start, end - start, charset), columns.get(column), onlyTotals)) {
                    return row;
                }
                plain.add(data, start, end);
            }
        }
        return -1;
    }

    private boolean isSuspect(byte[] data, int from, int to) {
        return isSign(data[from])
                || isSign(data[to - 1])
                || (to - from >= EDGE
                        && (starts[edge(data, from)] || ends[edge(data, to - EDGE)] || data[to - EDGE] == '+'));
    }

    /** Punctuation, and the bytes of a no-break space. */
    private static boolean isSign(byte b) {
        return SIGNS[b & 0xFF];
    }

    private boolean isOdd(String text, Column column, boolean onlyTotals) {
        if (TotalLabel.of(text) == TotalLabel.SURE
                || (texts.length == columns.size() && text.equalsIgnoreCase(column.source()))) {
            return true;
        }
        return !onlyTotals
                && (TotalLabel.of(text) != TotalLabel.NONE
                        || RowLabels.namesBalance(text)
                        || text.startsWith("=")
                        || text.startsWith("---")
                        || text.startsWith(" \"")
                        || text.contains("E+")
                        || text.isBlank()
                        || (findsLayout && !Row.trimmed(text).equals(text)));
    }
}
