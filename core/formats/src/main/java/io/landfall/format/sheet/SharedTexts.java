package io.landfall.format.sheet;

import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The texts that the cells of a workbook refer to by number, stored as UTF-8 in blocks to save memory. */
public final class SharedTexts {
    /** Bytes of one text. */
    public static final int MAX_LENGTH = (1 << 20) - 1;

    /** Limit of all strings together, against files that are made to exhaust memory. */
    private static final long MAX_BYTES = 128L << 20;

    private static final int MAX_COUNT = 8_000_000;
    private static final int BITS = 20;
    private static final int MASK = (1 << BITS) - 1;

    /** Blocks and pages are small, because G1 rounds an array of {@link #HUGE} bytes or more up to whole regions. */
    private static final int BLOCK = 32 << 10;

    private static final int PAGE = BLOCK / Long.BYTES;
    private static final int HUGE = 500 << 10;

    private final List<byte[]> blocks = new ArrayList<>(List.of(new byte[BLOCK]));
    private final List<long[]> places = new ArrayList<>();
    private int current;
    private int count;
    private int used;
    private long bytes;

    /** The refusal of a text above {@link #MAX_LENGTH}. */
    public static UnreadableFileException tooLong() {
        return new UnreadableFileException(
                RecordLimits.TOO_LONG, Message.of("xlsx.long-text").with("max", MAX_LENGTH));
    }

    public int count() {
        return count;
    }

    public void add(String text) throws UnreadableFileException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        add(utf8, 0, utf8.length);
    }

    /** The same from UTF-8. */
    public void add(byte[] utf8, int offset, int length) throws UnreadableFileException {
        bytes += length < HUGE ? length : 2L * length;
        if (length > MAX_LENGTH) {
            throw tooLong();
        }
        if (count == MAX_COUNT || bytes > MAX_BYTES) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG,
                    Message.of("xlsx.many-texts")
                            .with("megabytes", MAX_BYTES >> 20)
                            .with("max", MAX_COUNT));
        }
        if (count % PAGE == 0) {
            places.add(new long[PAGE]);
        }
        places.get(count / PAGE)[count % PAGE] = store(utf8, offset, length) | length;
        count++;
    }

    /** Returns the block and the offset in it. A long text has a block of its own. */
    private long store(byte[] utf8, int offset, int length) {
        if (length > BLOCK / 16) {
            blocks.add(Arrays.copyOfRange(utf8, offset, offset + length));
            return (blocks.size() - 1L) << (2 * BITS);
        }
        if (length > BLOCK - used) {
            current = blocks.size();
            blocks.add(new byte[BLOCK]);
            used = 0;
        }
        System.arraycopy(utf8, offset, blocks.get(current), used, length);
        used += length;
        return ((long) current << (2 * BITS)) | ((long) (used - length) << BITS);
    }

    /** Makes the string with an index, from 0, the value of the current cell. */
    public void put(int index, BookBuilder book) throws IOException {
        if (index < 0 || index >= count) {
            throw new IOException("row " + book.line() + " names a shared text that isn't there");
        }
        long place = places.get(index / PAGE)[index % PAGE];
        int length = (int) (place & MASK);
        if (length > 0) {
            book.value(CellType.TEXT, blocks.get((int) (place >>> (2 * BITS))), (int) (place >>> BITS & MASK), length);
        }
    }
}
