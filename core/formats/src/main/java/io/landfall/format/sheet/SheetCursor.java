package io.landfall.format.sheet;

import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Walks through the rows of a sheet; see {@link Sheet#grid}. */
final class SheetCursor {

    private static final long MAX_REPEATED_BYTES = 1L << 30;

    private final Sheet sheet;
    private final int[] fieldOfColumn;
    private final int fields;
    private final long first;
    private final Iterator<Integer> blocks;
    private final Map<Integer, Repeated> repeated = new HashMap<>();
    private List<Integer> mergedOnce = List.of();
    private int nextMerge;
    private long repeatedBytes;
    private byte[] block = new byte[0];
    private int start;
    private int end;

    /** A merged cell, as it is stored. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Repeated(int bottom, byte[] cell) {}

    SheetCursor(Sheet sheet, int[] fieldOfColumn, long first, boolean mergesDown) throws UnreadableFileException {
        if (sheet.failure.isPresent()) {
            throw sheet.failure.get();
        }
        this.sheet = sheet;
        this.fieldOfColumn = fieldOfColumn;
        this.fields = IntStream.of(fieldOfColumn).max().orElse(-1) + 1;
        this.first = sheet.cuts.isEmpty() ? first : Math.max(first, sheet.cuts.get(0));
        this.blocks = sheet.blocks.iterator();
        this.nextMerge = mergesDown ? 0 : sheet.merges.size();
    }

    /** In these columns, the further rows of a merged number get 0. */
    SheetCursor countingOnce(List<Integer> columns) {
        mergedOnce = columns;
        return this;
    }

    /** Moves to the next row that has cells of its own. */
    boolean next() throws IOException {
        do {
            if (end == block.length) {
                if (!blocks.hasNext()) {
                    return false;
                }
                block = sheet.store.get(blocks.next());
                end = 0;
            }
            start = end;
            end = StoredCell.end(block, start);
        } while (line() < first);
        if (!sheet.cuts.isEmpty() && line() > sheet.cuts.get(1)) {
            return false;
        }
        if (!repeated.isEmpty()) {
            repeated.values().removeIf(each -> each.bottom() < line());
        }
        if (nextMerge < sheet.merges.size()) {
            beginMerges();
        }
        return true;
    }

    /** Sets the columns in which the remaining rows have cells. */
    void addColumnsTo(BitSet columns) throws IOException {
        while (next()) {
            for (int at = start + StoredCell.HEAD; at < end; at = StoredCell.end(block, at)) {
                columns.set(StoredCell.column(block, at));
            }
        }
    }

    private void beginMerges() {
        int at = start + StoredCell.HEAD;
        while (nextMerge < sheet.merges.size() && sheet.merges.get(nextMerge).top() <= line()) {
            Sheet.Merge merge = sheet.merges.get(nextMerge++);
            if (merge.top() < line() || merge.bottom() == line()) {
                continue;
            }
            while (at < end && StoredCell.column(block, at) < merge.left()) {
                at = StoredCell.end(block, at);
            }
            if (at < end && StoredCell.column(block, at) == merge.left()) {
                repeated.put(merge.left(), new Repeated(merge.bottom(), below(at)));
            }
        }
    }

    /** The cell that the further rows of a merged one get. A number may be stored as a text. */
    private byte[] below(int at) {
        int column = StoredCell.column(block, at);
        if (!mergedOnce.contains(column) || StoredCell.text(block, at).chars().noneMatch(Character::isDigit)) {
            return Arrays.copyOfRange(block, at, StoredCell.end(block, at));
        }
        byte[] zero = new byte[StoredCell.HEAD + 1];
        StoredCell.put(zero, 0, column, CellType.NUMBER, 0, 1);
        zero[StoredCell.HEAD] = '0';
        return zero;
    }

    int line() {
        return StoredCell.line(block, start);
    }

    /** The cells of the current row, which stay valid. */
    SheetRow cells() throws UnreadableFileException {
        if (repeated.isEmpty()) {
            return new SheetRow(sheet, block, start, fieldOfColumn, fields);
        }
        long more =
                repeated.values().stream().mapToLong(each -> each.cell().length).sum();
        repeatedBytes += more;
        if (repeatedBytes > MAX_REPEATED_BYTES || more > RecordLimits.VALUE) {
            throw BookBuilder.tooLarge(Message.of("sheet.limit.repeated"));
        }
        ByteBuffer all = ByteBuffer.allocate(end - start + (int) more).position(StoredCell.HEAD);
        repeated.values().forEach(each -> all.put(each.cell()));
        all.put(block, start + StoredCell.HEAD, end - start - StoredCell.HEAD);
        StoredCell.putRow(all.array(), 0, line(), all.capacity() - StoredCell.HEAD);
        StoredCell.mark(all.array(), 0, StoredCell.marks(block, start));
        return new SheetRow(sheet, all.array(), 0, fieldOfColumn, fields);
    }
}
