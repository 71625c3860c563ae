package io.landfall.rows.storage;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.hdfs.LastUsed;
import io.landfall.rows.storage.schema.PartSchema;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.jspecify.annotations.Nullable;

/** Writes the bad rows of one split. The slow path: only bad rows take it, so a row writer serves. */
public final class QuarantinePart {
    private final Writer<BadRow> writer;
    private final FooterRows rows = new FooterRows();

    private record BadRow(FileRef file, RejectedRow row) {}

    /** Builds parquet-java's writer for a file. */
    public interface Recipe<T> {
        ParquetWriter<T> build(OutputFile file) throws IOException;
    }

    /** Takes the rows of one part. */
    public interface Writer<T> {
        void write(T row) throws IOException;

        void finish() throws IOException;
    }

    /** Connects parquet-java to a stream. The job uses flink-parquet for it, which this module must not know. */
    public interface Writers {
        /** Without a framework. */
        Writers PLAIN = new Writers() {
            @Override
            public <T> Writer<T> open(OutputStream out, Recipe<T> recipe) throws IOException {
                ParquetWriter<T> parquet = recipe.build(new StreamFile(out));
                return new Writer<>() {
                    @Override
                    public void write(T row) throws IOException {
                        parquet.write(row);
                    }

                    @Override
                    public void finish() throws IOException {
                        parquet.close();
                    }
                };
            }
        };

        <T> Writer<T> open(OutputStream out, Recipe<T> recipe) throws IOException;
    }

    /** Writes to a stream, which stays open. */
    QuarantinePart(OutputStream out, Writers writers) throws IOException {
        this.writer = writers.open(
                out,
                output -> new Builder(output, rows)
                        .withConf(new PlainParquetConfiguration())
                        .withCompressionCodec(CompressionCodecName.SNAPPY)
                        .withCodecFactory(new SnappyPageCompressor.Factory())
                        .withDictionaryEncoding("row", false)
                        .withDictionaryEncoding("line", false)
                        .withDictionaryEncoding("value", false)
                        .withDictionaryEncoding("reason", false)
                        .withDictionaryEncoding("faults", false)
                        .withDictionaryEncoding("raw", false)
                        .withDictionaryEncoding("coded", false)
                        .build());
    }

    FooterRows rows() {
        return rows;
    }

    void write(RejectedRow row, FileRef file) throws IOException {
        writer.write(new BadRow(file, row));
        rows.add(file.key(), 1);
    }

    void finish() throws IOException {
        writer.finish();
    }

    private static final class Builder extends ParquetWriter.Builder<BadRow, Builder> {
        private final FooterRows counts;

        Builder(OutputFile output, FooterRows counts) {
            super(output);
            this.counts = counts;
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        @SuppressWarnings("deprecation") // parquet-java still asks for both
        protected WriteSupport<BadRow> getWriteSupport(Configuration configuration) {
            return new Rows(counts);
        }

        @Override
        protected WriteSupport<BadRow> getWriteSupport(ParquetConfiguration configuration) {
            return new Rows(counts);
        }
    }

    /** A message as a sentence and as JSON. */
    private record Reason(Binary english, Binary coded) {
        Reason(Message message) {
            this(
                    Binary.fromConstantByteArray(message.english().getBytes(StandardCharsets.UTF_8)),
                    Binary.fromConstantByteArray(Json.bytes(message)));
        }
    }

    private static final class Rows extends WriteSupport<BadRow> {
        private final Map<Message, Reason> reasons = new LastUsed<>(RejectedRow.Fault.MAX_REMEMBERED);
        private final FooterRows counts;
        private @Nullable FileRef file;
        private Binary fileId = Binary.fromConstantByteArray(new byte[0]);

        @SuppressWarnings("NullAway.Init") // parquet-java calls prepareForWrite before write
        private RecordConsumer consumer;

        Rows(FooterRows counts) {
            this.counts = counts;
        }

        @Override
        @SuppressWarnings("deprecation") // parquet-java still asks for both
        public WriteContext init(Configuration configuration) {
            return new WriteContext(PartSchema.QUARANTINE, Map.of());
        }

        @Override
        public WriteContext init(ParquetConfiguration configuration) {
            return new WriteContext(PartSchema.QUARANTINE, Map.of());
        }

        @Override
        public void prepareForWrite(RecordConsumer recordConsumer) {
            consumer = recordConsumer;
        }

        @Override
        public FinalizedWriteContext finalizeWrite() {
            return new FinalizedWriteContext(counts.metadata());
        }

        @Override
        public void write(BadRow bad) {
            RejectedRow row = bad.row();
            if (!bad.file().equals(file)) {
                file = bad.file();
                fileId = Binary.fromConstantByteArray(file.fileId().getBytes(StandardCharsets.UTF_8));
            }
            Reason reason = reasons.computeIfAbsent(row.coded(), Reason::new);
            consumer.startMessage();
            binary(0, fileId);
            consumer.startField(PartSchema.GENERATION, 1);
            consumer.addInteger(bad.file().generation());
            consumer.endField(PartSchema.GENERATION, 1);
            number(2, row.row());
            number(3, row.line());
            text(4, row.column());
            text(5, row.rule());
            text(6, row.value());
            binary(7, reason.english());
            text(8, row.raw());
            text(9, row.keys());
            binary(10, reason.coded());
            consumer.endMessage();
        }

        private void text(int field, String value) {
            binary(field, Binary.fromConstantByteArray(value.getBytes(StandardCharsets.UTF_8)));
        }

        private void binary(int field, Binary value) {
            String name = PartSchema.QUARANTINE.getFieldName(field);
            consumer.startField(name, field);
            consumer.addBinary(value);
            consumer.endField(name, field);
        }

        private void number(int field, long value) {
            String name = PartSchema.QUARANTINE.getFieldName(field);
            consumer.startField(name, field);
            consumer.addLong(value);
            consumer.endField(name, field);
        }
    }
}
