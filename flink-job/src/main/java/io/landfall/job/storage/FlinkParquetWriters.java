package io.landfall.job.storage;

import io.landfall.rows.storage.QuarantinePart;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.flink.api.common.serialization.BulkWriter;
import org.apache.flink.formats.parquet.ParquetWriterFactory;
import org.apache.flink.runtime.fs.hdfs.HadoopDataOutputStream;
import org.apache.hadoop.fs.FSDataOutputStream;

/** Writes the job's rejected rows with flink-parquet. */
final class FlinkParquetWriters implements QuarantinePart.Writers {
    @Override
    public <T> QuarantinePart.Writer<T> open(OutputStream out, QuarantinePart.Recipe<T> recipe) throws IOException {
        BulkWriter<T> writer = new ParquetWriterFactory<T>(recipe::build)
                .create(new HadoopDataOutputStream(new FSDataOutputStream(out, null)));
        return new QuarantinePart.Writer<>() {
            @Override
            public void write(T row) throws IOException {
                writer.addElement(row);
            }

            @Override
            public void finish() throws IOException {
                writer.finish();
            }
        };
    }
}
