package io.landfall.rows.parsing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.inspection.LandedTexts;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Batches for tests of later stages: the rows of a text below a header. */
public final class ParsedText {
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");

    private ParsedText() {}

    /** The batch of a range that the ledger decides about. */
    public static SliceBatch closed(DatasetContract contract, List<String> header) throws IOException {
        UnitSplit split = context(contract, header, TIME).split();
        try (BatchReader nothing = BatchReader.nothing(RangeContext.nothing(split, Optional.empty()))) {
            return nothing.next();
        }
    }

    private static RangeContext context(DatasetContract contract, List<String> header, Instant arrivedAt) {
        LandedFile file = LandedTexts.text(
                new FileRef(contract.dataset(), "0123456789abcdef", 1, "any.csv"),
                contract.csv().charset(),
                header,
                List.of(new RecordRange(0, 0, 0, 0, 1, 2, 0)),
                arrivedAt);
        return range(file, 0, contract);
    }

    /** The context of a range of a file that is landed alone. */
    public static RangeContext range(LandedFile file, int range, DatasetContract contract) {
        UnitSplit split = new UnitSplit(
                UnitRef.of(file.file()), LocalDate.EPOCH, range, file.ranges().size(), false, false);
        return RangeContext.of(split, file, file.ranges().get(range), contract, true);
    }

    /** The rows as one last batch; the first of them stands in line 2. */
    public static SliceBatch batch(DatasetContract contract, List<String> header, String rows) {
        return batch(
                contract, header, rows.getBytes(Charset.forName(contract.csv().charset())), 1_000);
    }

    /**
     * The same of rows in the contract's charset.
     *
     * @param capacity how many rows there may be
     */
    public static SliceBatch batch(DatasetContract contract, List<String> header, byte[] bytes, int capacity) {
        return batch(contract, context(contract, header, TIME), bytes, capacity, 1);
    }

    /** The rows, in the contract's charset, of a file that arrived at a time. */
    public static SliceBatch arrived(Instant time, DatasetContract contract, List<String> header, String rows) {
        byte[] bytes = rows.getBytes(Charset.forName(contract.csv().charset()));
        return batch(contract, context(contract, header, time), bytes, 1_000, 1);
    }

    /** The rows of a range, the first of which has a number. */
    public static SliceBatch numbered(
            DatasetContract contract, List<String> header, byte[] bytes, int capacity, long firstRow) {
        return batch(contract, context(contract, header, TIME), bytes, capacity, firstRow);
    }

    /** An empty batch over some bytes, for a parser of the caller's. */
    public static SliceBatch unparsed(
            DatasetContract contract, List<String> header, byte[] bytes, int capacity, long firstRow) {
        return new SliceBatch(
                context(contract, header, TIME), bytes, contract.columns().size(), capacity, firstRow);
    }

    private static SliceBatch batch(
            DatasetContract contract, RangeContext context, byte[] bytes, int capacity, long firstRow) {
        SliceBatch batch = new SliceBatch(context, bytes, contract.columns().size(), capacity, firstRow);
        new CsvParser(contract.csv(), context.columnOfField(), 2).parse(batch, 0, bytes.length, true);
        batch.markLast();
        return batch;
    }
}
