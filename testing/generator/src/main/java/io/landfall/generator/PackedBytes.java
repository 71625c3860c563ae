package io.landfall.generator;

import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;

/** Compresses bytes for tests. */
public final class PackedBytes {
    private PackedBytes() {}

    /** A compression method. */
    private interface Packer {
        OutputStream on(OutputStream out) throws IOException;
    }

    private static byte[] packed(Packer packer, byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            try (OutputStream packing = packer.on(out)) {
                packing.write(part);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return out.toByteArray();
    }

    /** These parts, each as a member of its own. */
    public static byte[] gzip(byte[]... parts) {
        return packed(GZIPOutputStream::new, parts);
    }

    /** These parts, each as a frame of its own. */
    public static byte[] zstd(byte[]... parts) {
        return packed(ZstdOutputStream::new, parts);
    }

    /** These parts, each as a stream of its own. */
    public static byte[] bzip2(byte[]... parts) {
        return packed(BZip2CompressorOutputStream::new, parts);
    }

    public static byte[] zip(Map<String, byte[]> files) {
        return zip(files, "");
    }

    public static byte[] zip(Map<String, byte[]> files, String comment) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setComment(comment);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
                zip.closeEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }
}
