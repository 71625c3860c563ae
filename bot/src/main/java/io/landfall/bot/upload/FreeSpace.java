package io.landfall.bot.upload;

import io.landfall.bot.upload.RefusedUploadException.Reason;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Keeps uploads from filling a disk. A file needs room twice, since the job copies it to HDFS.
 *
 * @param disks a folder on each disk that an upload reaches
 */
public record FreeSpace(List<File> disks) {
    private static final long MAX_RESERVE = 1L << 30;
    private static final int RESERVE_PERCENT = 2;
    private static final int BYTES_BETWEEN_CHECKS = 1 << 20;
    private static final int BUFFER_BYTES = 1 << 16;

    public FreeSpace {
        disks = List.copyOf(disks);
    }

    /** Refuses a file before it is sent; a length below 1 is unknown. */
    void check(long bytes) throws RefusedUploadException {
        if (bytes > Math.max(0, room() / 2)) {
            throw new RefusedUploadException(Reason.FULL);
        }
    }

    /** Checks while it copies: the length may be unknown, and others write at the same time. */
    void copy(InputStream content, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long written = 0;
        long nextCheck = 0;
        for (int count = content.read(buffer); count >= 0; count = content.read(buffer)) {
            if (written >= nextCheck) {
                if (written + count > room()) {
                    throw new RefusedUploadException(Reason.FULL);
                }
                nextCheck = written + BYTES_BETWEEN_CHECKS;
            }
            out.write(buffer, 0, count);
            written += count;
        }
    }

    private long room() {
        long room = Long.MAX_VALUE;
        for (File disk : disks) {
            long size = disk.getTotalSpace();
            if (size > 0) { // some mounts report no size
                room = Math.min(room, disk.getUsableSpace() - Math.min(MAX_RESERVE, size / 100 * RESERVE_PERCENT));
            }
        }
        return room;
    }
}
