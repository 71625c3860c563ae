package io.landfall.rows.storage;

import static org.apache.parquet.filter2.predicate.FilterApi.and;
import static org.apache.parquet.filter2.predicate.FilterApi.binaryColumn;
import static org.apache.parquet.filter2.predicate.FilterApi.eq;
import static org.apache.parquet.filter2.predicate.FilterApi.intColumn;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.TableSample;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.schema.PartSchema;
import io.landfall.rows.storage.schema.SampleRows;
import java.io.IOException;
import java.util.List;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.filter2.compat.FilterCompat;
import org.apache.parquet.hadoop.ParquetReader;
import org.apache.parquet.io.api.Binary;

/** Reads the first stored rows of a file. */
public final class ReadSample {
    private final Hdfs hdfs;

    public ReadSample(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * Reads the first rows of a sealed file.
     *
     * @param contract the contract that judged it
     */
    public TableSample read(FileParts entry, DatasetContract contract) throws IOException {
        return read(entry.parts(Part.Kind.CURATED), entry.file(), contract, 0).result();
    }

    /** Reads the first rows of a file in these parts, with the columns that they have. */
    public SampleRows read(List<Part> parts, FileRef file, DatasetContract contract, long kept) throws IOException {
        SampleRows sample = parts.isEmpty()
                ? new SampleRows(contract)
                : new SampleRows(PartFooter.read(hdfs, parts.get(0).path()).schema());
        sample.keeping(kept);

        for (Part part : parts) {
            if (sample.isFull()) {
                break;
            }
            try (ParquetReader<Group> rows =
                    ReadValues.rows(hdfs, part.path()).withFilter(rowsOf(file)).build()) {
                Group row = rows.read();
                while (row != null && !sample.isFull()) {
                    sample.add(row);
                    row = rows.read();
                }
            }
        }
        return sample;
    }

    /** A part may have the rows of several files. */
    static FilterCompat.Filter rowsOf(FileRef file) {
        return FilterCompat.get(and(
                eq(binaryColumn(PartSchema.FILE_ID), Binary.fromString(file.fileId())),
                eq(intColumn(PartSchema.GENERATION), file.generation())));
    }
}
