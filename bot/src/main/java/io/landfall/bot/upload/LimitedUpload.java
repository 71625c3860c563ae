package io.landfall.bot.upload;

import io.landfall.bot.upload.RefusedUploadException.Reason;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes of an upload, and refuses it if there are none or too many. */
public final class LimitedUpload extends InputStream {
    private final InputStream content;
    private final int maxMegabytes;
    private final Runnable atEnd;
    private long bytes;

    /** {@code atEnd} runs after the last byte, and can still refuse the upload by throwing. */
    public LimitedUpload(InputStream content, int maxMegabytes, Runnable atEnd) {
        this.content = content;
        this.maxMegabytes = maxMegabytes;
        this.atEnd = atEnd;
    }

    public static void checkSize(long bytes, int maxMegabytes) throws RefusedUploadException {
        if (bytes > (long) maxMegabytes << 20) {
            throw new RefusedUploadException(Reason.LARGE, maxMegabytes);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int count = content.read(into, from, length);
        if (count < 0 && bytes == 0) {
            throw new RefusedUploadException(Reason.EMPTY);
        }
        bytes += Math.max(0, count);
        checkSize(bytes, maxMegabytes);
        if (count < 0) {
            atEnd.run();
        }
        return count;
    }
}
