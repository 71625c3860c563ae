package io.landfall.format.xls;

import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Refuses a compound file ([MS-CFB]) whose tables would make POI take far more memory than the file has bytes. */
final class CompoundFileCheck {
    private static final int HEADER = 512;
    private static final int TABLES_IN_HEADER = 109;
    private static final int MAX_DIRECTORY_BYTES = 1 << 20;

    private final SourceChannel file;
    private final int sector;

    private CompoundFileCheck(SourceChannel file) throws IOException {
        this.file = file;
        this.sector = (number(30) & 0xFF) == 12 ? 4_096 : HEADER;
    }

    static void check(Original data) throws IOException {
        try (SourceChannel file = SourceChannel.marked(data)) {
            new CompoundFileCheck(file).checkTables();
        }
    }

    private void checkTables() throws IOException {
        long count = Integer.toUnsignedLong(number(44));
        int entries = sector / Integer.BYTES;
        if ((count - 2) * sector * entries > file.size() + (8 << 20)) {
            throw new EOFException();
        }
        int bytes = 0;
        for (int next = number(48); next >= 0; next = entry(table(next / entries), next % entries)) {
            bytes += sector;
            if (bytes > MAX_DIRECTORY_BYTES || next / entries >= count) {
                throw new IOException("its directory has no end");
            }
        }
    }

    /** The sector of an allocation table. Those that the header has no room for are in a chain of lists. */
    private int table(int index) throws IOException {
        if (index < TABLES_IN_HEADER) {
            return number(HEADER - (long) Integer.BYTES * (TABLES_IN_HEADER - index));
        }
        int inList = sector / Integer.BYTES - 1;
        int list = number(68);
        for (int i = 0; i < (index - TABLES_IN_HEADER) / inList; i++) {
            list = entry(list, inList);
        }
        return entry(list, (index - TABLES_IN_HEADER) % inList);
    }

    private int entry(int ofSector, int index) throws IOException {
        return number((Integer.toUnsignedLong(ofSector) + 1) * sector + (long) Integer.BYTES * index);
    }

    private int number(long position) throws IOException {
        byte[] bytes = new byte[Integer.BYTES];
        if (position >= file.size() || file.readAt(position, bytes, 0, bytes.length) < bytes.length) {
            throw new EOFException();
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt();
    }
}
