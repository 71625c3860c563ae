package io.landfall.bench.data;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Gives a workbook another hash without changing its cells. */
public final class ZipComment {
    private ZipComment() {}

    /** Copies a ZIP file that has no comment, adds a short one, and waits until the copy is on the disk. */
    public static void copyWith(String comment, Path source, Path target) throws IOException {
        byte[] text = comment.getBytes(StandardCharsets.UTF_8);
        ByteBuffer end = ByteBuffer.allocate(Short.BYTES + text.length).order(ByteOrder.LITTLE_ENDIAN);
        end.putShort((short) text.length).put(text).flip();
        Files.copy(source, target);
        try (FileChannel file = FileChannel.open(target, StandardOpenOption.WRITE)) {
            // The last field of a ZIP file without a comment is the length of the comment.
            file.position(file.size() - Short.BYTES).write(end);
            file.force(true);
        }
    }
}
