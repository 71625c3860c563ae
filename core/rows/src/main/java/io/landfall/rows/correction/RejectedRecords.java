package io.landfall.rows.correction;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.format.source.Original;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.storage.ReadRejects;
import io.landfall.rows.validation.RowTexts;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The rejected rows of a sealed file with all of their fields. They are found by judging the untouched copy once more, since
 * the quarantine has no fields of its own.
 *
 * @param contract the contract that judged the file
 * @param file the file as it was landed
 * @param quarantined rejected rows by their number, if SQL went over the file: no other judgement finds those again
 */
public record RejectedRecords(
        DatasetContract contract,
        LandedFile file,
        Original original,
        Corrections corrections,
        NavigableMap<Long, RejectedRow> quarantined) {
    /** Inspects a sealed file. */
    public static RejectedRecords of(Hdfs hdfs, PinnedContracts contracts, LedgerEntry entry) throws IOException {
        FileRecords records = FileRecords.of(hdfs, contracts, entry);
        return new RejectedRecords(
                records.contract(),
                records.file(),
                records.original(),
                records.corrections(),
                records.contract().sql().isPresent() ? ReadRejects.of(hdfs, entry) : new TreeMap<>());
    }

    /** All records of the file, rejected or not. */
    public FileRecords all() {
        return new FileRecords(contract, file, original, corrections);
    }

    /** The same file with other corrections. What SQL makes of these is not known. */
    public RejectedRecords with(Corrections others) {
        return new RejectedRecords(contract, file, original, others, new TreeMap<>());
    }

    /** Passes the rejected rows to a consumer, in their order. */
    public void each(Consumer<Reject> consumer) throws IOException {
        Validation validation = Validation.withoutAudit();

        LocalRows.read(file, contract, original, corrections, batch -> {
            CsvDialect dialect = batch.context().dialect();
            RowTexts texts = new RowTexts(dialect);
            NavigableMap<Long, RejectedRow> rejected =
                    new TreeMap<>(quarantined.subMap(batch.firstRow(), batch.firstRow() + batch.rows()));
            Set<Long> invalid = new HashSet<>();
            for (RejectedRow row : validation.validate(batch).rejected()) {
                rejected.put(row.row(), row);
                invalid.add(row.row());
            }
            for (RejectedRow row : rejected.values()) {
                consumer.accept(new Reject(
                        row,
                        texts.of(batch, (int) (row.row() - batch.firstRow())),
                        batch.context(),
                        validation.cells(batch.context()),
                        !invalid.contains(row.row()) || row.rule().equals("unique")));
            }
        });
    }
}
