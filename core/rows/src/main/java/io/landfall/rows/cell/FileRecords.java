package io.landfall.rows.cell;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.Original;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.validation.CellCheck;
import io.landfall.rows.validation.RowTexts;
import io.landfall.rows.validation.Validation;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The records of a sealed file, from its raw copy and by its pinned layout.
 *
 * @param contract the contract that judged the file
 */
public record FileRecords(DatasetContract contract, LandedFile file, Original original, Corrections corrections) {

    /** Inspects a sealed file. */
    public static FileRecords of(Hdfs hdfs, PinnedContracts contracts, LedgerEntry entry) throws IOException {
        DatasetContract contract = contracts.of(entry.file().dataset(), entry.contractSha256());
        Original original = hdfs.original(
                entry.raw()
                        .orElseThrow(() -> new FileNotFoundException(
                                "the raw copy of " + entry.file().key())),
                entry.bytes());
        LandedFile file = LocalInspection.again(
                        contract, entry.file().name(), original, entry.arrivedAt(), entry.parameters(), entry.layout())
                .withSender(entry.sender());
        return new FileRecords(contract, file, original, Corrections.read(hdfs, entry.corrections()));
    }

    public FileRecords with(Corrections others) {
        return new FileRecords(contract, file, original, others);
    }

    public void each(Consumer<FileRecord> consumer) throws IOException {
        read(range -> true, row -> true, consumer);
    }

    /** The records with some numbers. Only their ranges are read. */
    public List<FileRecord> at(NavigableSet<Long> rows) throws IOException {
        List<FileRecord> found = new ArrayList<>();
        read(
                range -> !rows.subSet(range.firstRow(), range.firstRow() + range.rows())
                        .isEmpty(),
                rows::contains,
                found::add);
        return found;
    }

    private void read(Predicate<RecordRange> ranges, LongPredicate rows, Consumer<FileRecord> consumer)
            throws IOException {
        Validation validation = Validation.withoutAudit();
        LocalRows.read(file, contract, original, Corrections.NONE, ranges, batch -> {
            RangeContext context = batch.context();
            RowTexts texts = new RowTexts(context.dialect());
            CellCheck cells = validation.cells(context);
            for (int row = 0; row < batch.rows(); row++) {
                long number = batch.firstRow() + row;
                if (rows.test(number)) {
                    boolean isSplit = !batch.isMalformed(row) && batch.fieldCount(row) == context.fields();
                    consumer.accept(new FileRecord(
                            number,
                            new RowPlace(context.sheet(), batch.line(row)),
                            texts.of(batch, row),
                            isSplit ? "" : texts.record(batch, row),
                            corrections.rows().getOrDefault(number, Map.of()),
                            context,
                            cells));
                }
            }
        });
    }
}
