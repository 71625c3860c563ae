package io.landfall.bot.upload;

import io.landfall.bot.upload.RefusedUploadException.Reason;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes of an upload, and refuses it if there are none or too many. */
final class LimitedUpload extends InputStream {
    private final InputStream content;
    private long bytes;

    LimitedUpload(InputStream content) {
        this.content = content;
    }

    long bytes() {
        return bytes;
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
        SenderInbox.checkSize(bytes);
        return count;
    }
}
