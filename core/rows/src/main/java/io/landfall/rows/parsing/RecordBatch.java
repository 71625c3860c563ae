package io.landfall.rows.parsing;

import io.landfall.contract.message.Message;
import io.landfall.format.record.RecordSink;
import io.landfall.format.text.EightBytes;
import java.util.Arrays;
import java.util.function.Supplier;

/** Lays the records of a {@link io.landfall.format.record.RecordReader} out as a batch. */
final class RecordBatch implements RecordSink {
    private static final int FIRST_BYTES = 1 << 16;
    private static final int FULL_BYTES = 1 << 20;

    private final SliceBatch batch;
    private final int fields;
    private final long lineBefore;
    private byte[] bytes;
    private int used;
    private long line;

    /**
     * Fills an empty batch whose columns are the reader's fields.
     *
     * @param lineBefore number of the line before the reader's first one
     * @param isFirst whether no batch was filled before it, so that the table may be short
     */
    RecordBatch(SliceBatch batch, int fields, long lineBefore, boolean isFirst) {
        this.bytes = new byte[isFirst ? FIRST_BYTES : FULL_BYTES + FIRST_BYTES];
        this.lineBefore = lineBefore;
        this.batch = batch;
        this.fields = fields;
    }

    @Override
    public boolean isFull() {
        return batch.isFull() || used >= FULL_BYTES;
    }

    @Override
    public void begin(long recordLine) {
        line = lineBefore + recordLine;
    }

    @Override
    public void value(int field, byte[] utf8, int offset, int length) {
        batch.field(field, append(utf8, offset, length), length, false);
    }

    @Override
    public void end(byte[] raw, int offset, int length) {
        batch.endRow(append(raw, offset, length), length, fields, line);
    }

    @Override
    public void malformed(long recordLine, String rule, Message reason, byte[] raw, int offset, int length) {
        batch.endMalformed(append(raw, offset, length), length, fields, rule, reason, lineBefore + recordLine);
    }

    @Override
    public void end(Supplier<String> raw) {
        batch.raw(raw);
        batch.endRow(0, 0, fields, line);
    }

    @Override
    public void fault(int field, Message reason) {
        batch.fault(field, reason);
    }

    /** The batch, with everything in its place. */
    SliceBatch finish() {
        batch.become(bytes);
        if (EightBytes.areAscii(bytes, 0, used)) {
            batch.markAscii();
        }
        return batch;
    }

    private int append(byte[] source, int offset, int length) {
        if (length > bytes.length - used) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(used, length), Math.min(bytes.length, 1 << 29) * 2));
        }
        System.arraycopy(source, offset, bytes, used, length);
        used += length;
        return used - length;
    }
}
