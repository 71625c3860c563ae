package io.landfall.job.correction;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.inspection.LocalInspection;
import io.landfall.engine.manifest.Corrections;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.parsing.LocalRows;
import io.landfall.engine.storage.ReadRejects;
import io.landfall.engine.validation.RejectedRow;
import io.landfall.engine.validation.RowTexts;
import io.landfall.engine.validation.Validation;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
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
record RejectedRecords(
        DatasetContract contract,
        LandedFile file,
        Original original,
        Corrections corrections,
        NavigableMap<Long, RejectedRow> quarantined) {
    /** Inspects a sealed file. */
    static RejectedRecords of(Hdfs hdfs, PinnedContracts contracts, LedgerEntry entry) throws IOException {
        DatasetContract contract = contracts.of(entry.file().dataset(), entry.contractSha256());
        Original original = hdfs.original(entry.raw().orElseThrow(), entry.bytes());
        LandedFile file = LocalInspection.again(
                contract,
                entry.file().name(),
                original,
                entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.modified()),
                entry.parameters(),
                entry.layout());
        return new RejectedRecords(
                contract,
                file,
                original,
                Corrections.read(hdfs, entry.corrections()),
                contract.sql().isPresent() ? ReadRejects.of(hdfs, entry) : new TreeMap<>());
    }

    /**
     * A rejected row.
     *
     * @param why its faults
     * @param texts its fields by the contract's columns
     * @param charset in which a corrected text reaches validation
     */
    record Reject(RejectedRow why, List<String> texts, String charset) {
        /** Copies the list. */
        Reject {
            texts = List.copyOf(texts);
        }

        /** The same row with the columns of another version of its contract. */
        Reject inColumnsOf(DatasetContract own, DatasetContract other) {
            if (own.sha256().equals(other.sha256())) {
                return this;
            }
            List<String> names = own.columns().stream().map(Column::name).toList();
            return new Reject(
                    why,
                    other.columns().stream()
                            .map(column -> names.indexOf(column.name()))
                            .map(place -> place < 0 ? "" : texts.get(place))
                            .toList(),
                    charset);
        }
    }

    /** Passes the rejected rows to a consumer, in their order. */
    void each(Consumer<Reject> consumer) throws IOException {
        Validation validation = new Validation();

        LocalRows.read(file, contract, original, corrections, batch -> {
            CsvDialect dialect = batch.context().dialect();
            RowTexts texts = new RowTexts(dialect);
            NavigableMap<Long, RejectedRow> rejected =
                    new TreeMap<>(quarantined.subMap(batch.firstRow(), batch.firstRow() + batch.rows()));
            validation.validate(batch).rejected().forEach(row -> rejected.put(row.row(), row));
            for (RejectedRow row : rejected.values()) {
                consumer.accept(
                        new Reject(row, texts.of(batch, (int) (row.row() - batch.firstRow())), dialect.charset()));
            }
        });
    }
}
