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
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.InputFile;
import org.xerial.snappy.Snappy;

/** Decompresses Parquet pages without Hadoop's codecs and with limited memory. */
public final class ParquetCodecs implements CompressionCodecFactory {
    /** For files from outside. */
    static final ParquetCodecs LIMITED = new ParquetCodecs(128 << 20);

    /** For parts, whose pages are as long as Landfall has made them. */
    public static final ParquetCodecs OWN = new ParquetCodecs(Integer.MAX_VALUE);

    private static final int ZSTD_WINDOW_LOG = 27;

    private final int maxPage;

    private ParquetCodecs(int maxPage) {
        this.maxPage = maxPage;
    }

    /** Opens a file with these codecs and without Hadoop's configuration. The checksums of its pages are verified. */
    public ParquetFileReader open(InputFile file) throws IOException {
        return ParquetFileReader.open(
                file,
                ParquetReadOptions.builder(new PlainParquetConfiguration())
                        .withCodecFactory(this)
                        .withUseHadoopVectoredIo(false)
                        .usePageChecksumVerification(true)
                        .build());
    }

    /** Decompresses a page into an array of the expected length. */
    private interface Codec {
        void unpack(byte[] packed, byte[] unpacked) throws IOException;
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        return switch (name) {
            case UNCOMPRESSED ->
                new Decompressor(maxPage, (packed, unpacked) -> {
                    if (packed.length != unpacked.length) {
                        throw new IOException("the declared size of a page is wrong");
                    }
                    System.arraycopy(packed, 0, unpacked, 0, packed.length);
                });
            case SNAPPY -> new Decompressor(maxPage, ParquetCodecs::snappy);
            case GZIP ->
                new Decompressor(
                        maxPage,
                        (packed, unpacked) -> stream(
                                GzipCompressorInputStream.builder()
                                        .setInputStream(new ByteArrayInputStream(packed))
                                        .setDecompressConcatenated(true)
                                        .get(),
                                unpacked));
            case ZSTD ->
                new Decompressor(
                        maxPage,
                        (packed, unpacked) -> stream(
                                new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(packed))
                                        .setLongMax(ZSTD_WINDOW_LOG),
                                unpacked));
            case LZ4_RAW -> new Decompressor(maxPage, ParquetCodecs::lz4);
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

    private record Decompressor(int maxPage, Codec codec) implements BytesInputDecompressor {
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
            if (size < 0 || size > maxPage) {
                throw new UnreadableFileException(
                        RecordLimits.TOO_LONG,
                        Message.of("parquet.long-page")
                                .with("bytes", Integer.toUnsignedLong(size))
                                .with("max", maxPage));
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
