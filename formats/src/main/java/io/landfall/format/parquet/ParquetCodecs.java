package io.landfall.format.parquet;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/** Decompresses Parquet pages without Hadoop's codecs and with limited memory. */
final class ParquetCodecs implements CompressionCodecFactory {
    private static final int MAX_PAGE = 128 << 20;
    private static final int ZSTD_WINDOW_LOG = 27;

    /** Decompresses a page into an array of the expected length. */
    private interface Codec {
        void unpack(byte[] packed, byte[] unpacked) throws IOException;
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        return switch (name) {
            case UNCOMPRESSED ->
                new Decompressor((packed, unpacked) -> {
                    if (packed.length != unpacked.length) {
                        throw new IOException("the declared size of a page is wrong");
                    }
                    System.arraycopy(packed, 0, unpacked, 0, packed.length);
                });
            case SNAPPY -> new Decompressor(ParquetCodecs::snappy);
            case GZIP ->
                new Decompressor((packed, unpacked) -> stream(
                        GzipCompressorInputStream.builder()
                                .setInputStream(new ByteArrayInputStream(packed))
                                .setDecompressConcatenated(true)
                                .get(),
                        unpacked));
            case ZSTD ->
                new Decompressor((packed, unpacked) -> stream(
                        new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(packed)).setLongMax(ZSTD_WINDOW_LOG),
                        unpacked));
            case LZ4_RAW -> new Decompressor(ParquetCodecs::lz4);
            case LZO, BROTLI, LZ4 -> throw new UncheckedIOException(refusal(name));
        };
    }

    /** Explains why a codec is not supported. */
    static UnreadableFileException refusal(CompressionCodecName name) {
        return new UnreadableFileException(
                "unsupported", Message.of("parquet.codec").with("codec", name));
    }

    private static void snappy(byte[] packed, byte[] unpacked) throws IOException {
        if (Snappy.uncompressedLength(packed) != unpacked.length) {
            throw new IOException("the declared size of a page is wrong");
        }
        if (Snappy.uncompress(packed, 0, packed.length, unpacked, 0) != unpacked.length) {
            throw new IOException("a page is shorter than it says");
        }
    }

    private static void lz4(byte[] packed, byte[] unpacked) throws IOException {
        int length = new Lz4Decompressor().decompress(packed, 0, packed.length, unpacked, 0, unpacked.length);
        if (length != unpacked.length) {
            throw new IOException("a page is shorter than it says");
        }
    }

    private static void stream(InputStream in, byte[] unpacked) throws IOException {
        try (in) {
            if (in.readNBytes(unpacked, 0, unpacked.length) < unpacked.length) {
                throw new EOFException();
            }
        }
    }

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        throw new UnsupportedOperationException("Parquet files are only read here");
    }

    @Override
    public void release() {
        // no resources
    }

    private record Decompressor(Codec codec) implements BytesInputDecompressor {
        @Override
        public BytesInput decompress(BytesInput bytes, int size) throws IOException {
            return BytesInput.from(unpacked(ParquetPageCheck.bytes(bytes), size));
        }

        @Override
        public void decompress(ByteBuffer in, int packedSize, ByteBuffer out, int size) throws IOException {
            byte[] packed = new byte[packedSize];
            in.get(packed);
            out.put(unpacked(packed, size));
        }

        private byte[] unpacked(byte[] packed, int size) throws IOException {
            if (size < 0 || size > MAX_PAGE) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("parquet.long-page")
                                .with("bytes", Integer.toUnsignedLong(size))
                                .with("max", MAX_PAGE));
            }
            byte[] unpacked = new byte[size];
            codec.unpack(packed, unpacked);
            return unpacked;
        }

        @Override
        public void release() {
            // no resources
        }
    }
}
