package io.landfall.rows.parsing;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.csv.TextSource;
import io.landfall.reading.landed.Header;
import io.landfall.reading.landed.LandedFile;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What all batches of a range share.
 *
 * @param split the split that reads it
 * @param file the landed file
 * @param contract the contract that the file was landed under
 * @param columnOfField for each field of the file the contract's column, or -1
 * @param lastOfSplit whether it is the last range of the split
 * @param empty whether nothing is read, since the unit is sealed already or can't be read; then only the split has a
 *     meaning
 * @param failure why the unit can't be read
 * @param stored the result of a split that is not read because landing has stored it
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and nothing writes to it
public record RangeContext(
        UnitSplit split,
        LandedFile file,
        RecordRange range,
        DatasetContract contract,
        int[] columnOfField,
        boolean lastOfSplit,
        boolean empty,
        Optional<Failure> failure,
        Optional<Stored> stored) {

    /** The result of a split. Only storage looks into it. */
    public interface Stored {}

    private static final LandedFile NO_FILE = new LandedFile(
            new FileRef(Layout.NO_DATASET, "0".repeat(16), 1, ""),
            0,
            Instant.EPOCH,
            Instant.EPOCH,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            "UTF-8",
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of());
    private static final DatasetContract NO_CONTRACT = new DatasetContract(
            Layout.NO_DATASET,
            "",
            "",
            "",
            ArrivalRules.of(""),
            FileFormat.CSV,
            Optional.empty(),
            CsvDialect.DEFAULT,
            List.of(),
            FileRules.NONE,
            List.of(),
            Optional.empty());

    /** In place of the ranges of a split that are not read. */
    public static RangeContext nothing(UnitSplit split, Optional<Failure> why) {
        return unread(split, why, Optional.empty());
    }

    /** In place of the ranges of a split whose parts are written already. */
    public static RangeContext ofStored(UnitSplit split, Stored result) {
        return unread(split, Optional.empty(), Optional.of(result));
    }

    private static RangeContext unread(UnitSplit split, Optional<Failure> why, Optional<Stored> stored) {
        RecordRange range = new RecordRange(0, 0, 0, 0, 1, 1, 0);
        return new RangeContext(split, NO_FILE, range, NO_CONTRACT, new int[0], true, true, why, stored);
    }

    /** A range of a file whose header says where its columns are. */
    public static RangeContext of(
            UnitSplit split, LandedFile file, RecordRange range, DatasetContract contract, boolean lastOfSplit) {
        int[] columnOfField = file.layout().isPresent()
                ? file.layout().get().tables().get(range.entry()).fields().columnOfField()
                : contract.format() == FileFormat.CSV
                        ? Header.columnOfField(file.header(), contract)
                        : IntStream.range(0, file.header().size()).toArray();
        return new RangeContext(
                split, file, range, contract, columnOfField, lastOfSplit, false, Optional.empty(), Optional.empty());
    }

    RangeContext at(RecordRange other) {
        return new RangeContext(
                split, file, other, contract, columnOfField, false, false, Optional.empty(), Optional.empty());
    }

    public boolean isLastOfFile() {
        return range.index() == file.ranges().size() - 1;
    }

    /** Fields that each record must have. */
    public int fields() {
        return columnOfField.length;
    }

    /** For each column of the contract whether the file has it. */
    public boolean[] present() {
        boolean[] present = new boolean[contract.columns().size()];
        for (int column : columnOfField) {
            if (column >= 0) {
                present[column] = true;
            }
        }
        for (int column = 0; column < present.length; column++) {
            present[column] |= !contract.reading().hasField(contract.columns().get(column));
        }
        return present;
    }

    /** Whether its table has cells for the column with this index. Other columns are empty, or come from a name. */
    public boolean hasCells(int column) {
        String name = contract.columns().get(column).name();
        return IntStream.of(columnOfField).anyMatch(filled -> filled == column)
                || contract.reading()
                        .unpivot()
                        .filter(cross ->
                                cross.period().equals(name) || cross.value().equals(name))
                        .isPresent();
    }

    /** How the values of the file are written, in the charset in which they reach validation. */
    public CsvDialect dialect() {
        return isDelimited() && file.layout().isPresent()
                ? TextSource.dialect(
                        contract.csv(), charset(), table().orElseThrow().syntax())
                : contract.csv().in(file.textCharset());
    }

    /** The layout of the range's table; empty if it is read as its contract declares. */
    public Optional<Table> table() {
        return file.layout().map(layout -> layout.tables().get(range.entry()));
    }

    /** The name of the range's sheet; empty if it has none. */
    public String sheet() {
        return table().map(table -> table.syntax().sheet()).orElse("");
    }

    /** The charset of the untouched bytes. */
    String charset() {
        return file.layout().flatMap(layout -> table().map(layout::charsetOf)).orElse(file.charset());
    }

    FileFormat format() {
        return file.layout().map(TableLayout::format).orElse(contract.format());
    }

    /** The contract's columns as they are in this file. */
    public List<Column> columns() {
        return contract.columns().stream()
                .map(column -> column.in(file.parameters(), file.arrivedAt()))
                .toList();
    }

    /** Whether the records can be read from the range's first byte of the untouched copy on. */
    boolean isAsItLies() {
        return isDelimited() && file.entries().get(range.entry()).seekable();
    }

    /** Whether the records are delimited text. */
    public boolean isDelimited() {
        return format() == FileFormat.CSV;
    }

    public long rowsOfFile() {
        RecordRange last = file.ranges().get(file.ranges().size() - 1);
        return last.firstRow() + last.rows() - 1;
    }
}
