package io.landfall.rows.storage;

import io.landfall.format.parquet.ParquetCodecs;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.InputFile;

/** A part, as parquet-java's readers want it. */
record PartFile(Hdfs hdfs, String path) implements InputFile {
    /** A file of this machine. Parquet's own class for them reads byte by byte. */
    static PartFile local(Path file) throws IOException {
        Hdfs folder = Hdfs.connect(Hdfs.scratchRoot(Objects.requireNonNull(file.getParent())));
        return new PartFile(folder, String.valueOf(file.getFileName()));
    }

    ParquetFileReader reader() throws IOException {
        return ParquetCodecs.OWN.open(this);
    }

    @Override
    public long getLength() throws IOException {
        return hdfs.length(path);
    }

    @Override
    public HdfsStream newStream() throws IOException {
        return hdfs.open(path);
    }

    @Override
    public String toString() {
        return hdfs.path(path);
    }
}
