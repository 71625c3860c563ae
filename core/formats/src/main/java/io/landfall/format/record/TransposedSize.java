package io.landfall.format.record;

import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;

/** The limits of a table whose columns are read as lines. It is held in memory. */
public final class TransposedSize {
    private static final int MAX_LINES = 5_000;
    private static final int MAX_CELLS = 500_000;
    private static final int MAX_MEGABYTES = 4;

    private int width;
    private long length;

    /** Counts a line, whose place in the table counts from 1. */
    public void add(long place, int cells, long characters) throws UnreadableFileException {
        width = Math.max(width, cells);
        length += characters;
        if (place > MAX_LINES || place * width > MAX_CELLS || length > MAX_MEGABYTES << 20) {
            throw new UnreadableFileException(RecordLimits.TOO_LONG, limits());
        }
    }

    /** The refusal of a larger table. */
    public static Message limits() {
        return Message.of("mark.transposed-large")
                .with("max", MAX_LINES)
                .with("cells", MAX_CELLS)
                .with("megabytes", MAX_MEGABYTES);
    }
}
