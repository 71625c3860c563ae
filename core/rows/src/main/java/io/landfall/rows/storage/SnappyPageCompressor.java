package io.landfall.rows.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/**
 * Compresses Parquet pages with Snappy, without Hadoop's codecs. The result is valid until the next page is compressed.
 */
public final class SnappyPageCompressor implements BytesInputCompressor {
    /**
     * Codec factory for parquet-java's own writers. The default factory uses Hadoop's static codec pool, which outlives
     * the job and would leak its class loader.
     */
    static final class Factory implements CompressionCodecFactory {
        @Override
        public BytesInputCompressor getCompressor(CompressionCodecName codec) {
            if (codec != CompressionCodecName.SNAPPY) {
                throw new UnsupportedOperationException("only Snappy is supported, not " + codec);
            }
            return new SnappyPageCompressor();
        }

        @Override
        public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
            throw new UnsupportedOperationException("decompression is not supported");
        }

        @Override
        public void release() {
            // no resources
        }
    }

    private byte[] packed = new byte[0];

    @Override
    public BytesInput compress(BytesInput page) throws IOException {
        ByteBuffer plain = page.toByteBuffer(new HeapByteBufferAllocator(), _ -> {});
        int length = plain.remaining();
        int atMost = Snappy.maxCompressedLength(length);
        if (packed.length < atMost) {
            packed = new byte[atMost];
        }
        return BytesInput.from(
                packed, 0, Snappy.compress(plain.array(), plain.arrayOffset() + plain.position(), length, packed, 0));
    }

    @Override
    public CompressionCodecName getCodecName() {
        return CompressionCodecName.SNAPPY;
    }

    @Override
    public void release() {
        packed = new byte[0];
    }
}
