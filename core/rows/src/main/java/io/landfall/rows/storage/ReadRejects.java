package io.landfall.rows.storage;

import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.StoredReason;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.schema.PartSchema;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.hadoop.ParquetReader;

/** Reads the rejected rows of a sealed file. Of each, only the first fault is kept with its value. */
public final class ReadRejects {
    private ReadRejects() {}

    /** All of them, by their numbers in the file. */
    public static NavigableMap<Long, RejectedRow> of(Hdfs hdfs, FileParts entry) throws IOException {
        NavigableMap<Long, RejectedRow> rejected = new TreeMap<>();
        for (Part part : entry.parts(Part.Kind.QUARANTINE)) {
            try (ParquetReader<Group> rows = ReadValues.rows(hdfs, part.path()).build()) {
                for (Group row = rows.read(); row != null; row = rows.read()) {
                    if (row.getString(PartSchema.FILE_ID, 0).equals(entry.file().fileId())) {
                        rejected.put(row.getLong(PartSchema.ROW, 0), row(row));
                    }
                }
            }
        }
        return rejected;
    }

    /** Parts of 1.0 have no codes. */
    private static Message reason(Group row) {
        String coded = row.getType().containsField("coded") ? row.getString("coded", 0) : "";
        return StoredReason.read(row.getString("reason", 0), coded);
    }

    private static RejectedRow row(Group row) {
        Fault fault =
                new Fault(row.getString("column", 0), row.getString("rule", 0), row.getString("value", 0), reason(row));
        return new RejectedRow(
                row.getLong(PartSchema.ROW, 0), row.getLong("line", 0), List.of(fault), row.getString("raw", 0), "");
    }
}
