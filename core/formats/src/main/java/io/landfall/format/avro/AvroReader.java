package io.landfall.format.avro;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.ExpansionLimit;
import io.landfall.format.source.SourceStream;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.io.input.BoundedInputStream;
import org.xerial.snappy.Snappy;

/**
 * Reads an Avro object container file (specification 1.12) as a stream. Avro's library parses the schema and primitive
 * values. Blocks and records are decoded here, because the library allocates whatever lengths a file declares. A
 * record's line is its number in the file.
 */
public final class AvroReader implements RecordReader {
    private static final byte[] MAGIC = {'O', 'b', 'j', 1};
    private static final int SYNC_BYTES = 16;
    private static final int MAX_METADATA = 16 << 20;
    private static final int MAX_SCHEMA = 4 << 20;
    private static final int MAX_SNAPPY_BLOCK = 64 << 20;
    private static final int ZSTD_WINDOW_LOG = 27;

    private final BinaryDecoder file;
    private final InputStream source;
    private final RecordBuilder record;
    private final ExpansionLimit expansion;
    private final Schema schema;
    private final String codec;
    private final byte[] sync;
    private Optional<BinaryDecoder> block = Optional.empty();
    private final Inflater inflater = new Inflater(true);
    private InputStream packed = InputStream.nullInputStream();
    private InputStream unpacked = InputStream.nullInputStream();
    private long left;
    private long number;

    /**
     * Reads the header.
     *
     * @param in the file; closed with this reader
     */
    public AvroReader(InputStream in, DatasetContract contract, ExpansionLimit expansion) throws IOException {
        this.source = new SourceStream(in);
        this.file = DecoderFactory.get().binaryDecoder(source, null);
        this.record = new RecordBuilder(contract, true);
        this.expansion = expansion;
        try {
            if (!Arrays.equals(bytes(MAGIC.length), MAGIC)) {
                throw new UnreadableFileException("corrupt", Message.of("avro.other-format"));
            }
            Map<String, byte[]> metadata = metadata();
            this.sync = bytes(SYNC_BYTES);
            this.codec = new String(
                    metadata.getOrDefault("avro.codec", "null".getBytes(StandardCharsets.UTF_8)),
                    StandardCharsets.UTF_8);
            this.schema = schema(new String(metadata.getOrDefault("avro.schema", new byte[0]), StandardCharsets.UTF_8));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            in.close();
            throw judged(e);
        }
        if (schema.getType() != Schema.Type.RECORD
                || !List.of("null", "deflate", "snappy", "zstandard", "bzip2").contains(codec)) {
            in.close();
            throw new UnreadableFileException(
                    "unsupported",
                    schema.getType() == Schema.Type.RECORD
                            ? Message.of("avro.codec").with("codec", UntrustedText.line(codec, 40))
                            : Message.of("avro.no-records"));
        }
    }

    private static IOException judged(Throwable failure) {
        return DecoderFailures.classify(failure, Message.of("avro.file"), Message.of("format.export-again"));
    }

    private byte[] bytes(int count) throws IOException {
        byte[] bytes = new byte[count];
        file.readFixed(bytes);
        return bytes;
    }

    /** Parses a schema, which may be anybody's. */
    static Schema schema(String json) throws IOException {
        return schema(json, parser());
    }

    static Schema.Parser parser() {
        return new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
    }

    /** A schema that may use the types which the parser has read before. */
    static Schema schema(String json, Schema.Parser parser) throws IOException {
        if (json.length() > MAX_SCHEMA) {
            throw new IOException("its schema is longer than " + MAX_SCHEMA + " characters");
        }
        return parser.parse(json);
    }

    private Map<String, byte[]> metadata() throws IOException {
        Map<String, byte[]> metadata = new HashMap<>();
        long room = MAX_METADATA;
        for (long count = file.readLong(); count != 0; count = file.readLong()) {
            if (count < 0) {
                file.readLong();
            }
            for (long each = Math.abs(count); each != 0; each--) {
                byte[] key = bytes(within(room));
                room -= key.length + 64;
                byte[] value = bytes(within(room));
                room -= value.length;
                metadata.put(new String(key, StandardCharsets.UTF_8), value);
            }
        }
        return metadata;
    }

    private int within(long room) throws IOException {
        long length = file.readLong();
        if (length < 0 || length > room) {
            throw new IOException("its header is longer than " + MAX_METADATA + " bytes");
        }
        return (int) length;
    }

    @Override
    public List<String> fields() {
        return record.paths().names();
    }

    @Override
    public List<String> unexpected() {
        return record.paths()
                .unexpected(schema.getFields().stream().map(Schema.Field::name).toList());
    }

    @Override
    public List<String> missing() {
        return record.paths()
                .missing(name -> schema.getField(name) != null || reaches(schema, name.split("\\.", -1), 0));
    }

    /** Whether the schema has a field with this dotted path. */
    private static boolean reaches(Schema type, String[] steps, int step) {
        if (step == steps.length) {
            return true;
        }
        if (type.getType() == Schema.Type.UNION) {
            return type.getTypes().stream()
                    .anyMatch(branch -> branch.getType() == Schema.Type.RECORD && reaches(branch, steps, step));
        }
        Schema.Field field = type.getType() == Schema.Type.RECORD ? type.getField(steps[step]) : null;
        return field != null && reaches(field.schema(), steps, step + 1);
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        try {
            while (!sink.isFull()) {
                if (left == 0 && !nextBlock()) {
                    return false;
                }
                left--;
                number++;
                expansion.record();
                record.begin();
                new AvroDecoder(block.orElseThrow(), record, expansion).value(schema);
                record.finish(number, sink);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            throw judged(e);
        }
    }

    private boolean nextBlock() throws IOException {
        while (left == 0) {
            endBlock();
            if (file.isEnd()) {
                return false;
            }
            left = length();
            packed = BoundedInputStream.builder()
                    .setInputStream(file.inputStream())
                    .setMaxCount(length())
                    .setPropagateClose(false)
                    .get();
            unpacked = unpacked(packed);
            block = Optional.of(DecoderFactory.get().binaryDecoder(unpacked, null));
        }
        return true;
    }

    private long length() throws IOException {
        long length = file.readLong();
        if (length < 0) {
            throw new IOException("a block has a negative length");
        }
        return length;
    }

    private void endBlock() throws IOException {
        if (block.isEmpty()) {
            return;
        }
        if (!block.get().isEnd()) {
            throw new IOException("a block has extra data after record " + number);
        }
        unpacked.close();
        packed.transferTo(OutputStream.nullOutputStream());
        if (!Arrays.equals(bytes(SYNC_BYTES), sync)) {
            throw new IOException("a block has no sync marker at its end, after record " + number);
        }
        block = Optional.empty();
    }

    private InputStream unpacked(InputStream in) throws IOException {
        return switch (codec) {
            case "deflate" -> {
                inflater.reset();
                yield new InflaterInputStream(in, inflater, 8 << 10);
            }
            case "snappy" -> snappy(in);
            case "zstandard" -> new ZstdInputStreamNoFinalizer(in).setLongMax(ZSTD_WINDOW_LOG);
            case "bzip2" -> new BZip2CompressorInputStream(in, true);
            default -> in;
        };
    }

    /** A block in Snappy's raw format, followed by the CRC-32 of the uncompressed data. */
    private static InputStream snappy(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_SNAPPY_BLOCK + 1);
        int length = bytes.length - 4;
        if (length < 0) {
            throw new EOFException();
        }
        byte[] part = Arrays.copyOf(bytes, length);
        if (bytes.length > MAX_SNAPPY_BLOCK || Snappy.uncompressedLength(part) > MAX_SNAPPY_BLOCK) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG, Message.of("avro.long-block").with("megabytes", MAX_SNAPPY_BLOCK >> 20));
        }
        byte[] unpacked = Snappy.uncompress(part);
        CRC32 crc = new CRC32();
        crc.update(unpacked);
        if ((int) crc.getValue() != ByteBuffer.wrap(bytes, length, 4).getInt()) {
            throw new IOException("the checksum of a block is wrong");
        }
        return new ByteArrayInputStream(unpacked);
    }

    @Override
    public void close() throws IOException {
        unpacked.close();
        inflater.end();
        source.close();
    }
}
