package io.landfall.rows.storage;

import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.Map;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.schema.MessageType;

/**
 * What a part's footer says.
 *
 * @param schema its columns
 * @param metadata what was written behind the rows
 */
record PartFooter(long rows, MessageType schema, Map<String, String> metadata) {

    static PartFooter read(Hdfs hdfs, String path) throws IOException {
        try (ParquetFileReader reader = new PartFile(hdfs, path).reader()) {
            return new PartFooter(
                    reader.getRecordCount(),
                    reader.getFileMetaData().getSchema(),
                    reader.getFileMetaData().getKeyValueMetaData());
        }
    }
}
