package io.landfall.format.sheet;

import io.landfall.format.record.TransposedSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/** Copies a sheet with its columns as lines. The titles above them keep their places. */
final class TransposedSheet {
    private final Sheet source;
    private final Sheet copy;
    private final int from;
    private final SortedMap<Integer, ByteArrayOutputStream> rows = new TreeMap<>();

    TransposedSheet(Sheet source, int from) {
        this.source = source;
        this.from = from;
        this.copy = new Sheet(source.name(), source.hidden, source.store);
    }

    Sheet build() throws IOException {
        copy.transposedFrom = from;
        copy.from1904 = source.from1904;
        copy.isUncalculated = source.isUncalculated;
        copy.mergedAcross.or(source.mergedAcross.get(0, from));
        TransposedSize size = new TransposedSize();
        for (int number : source.blocks) {
            byte[] block = source.store.get(number);
            for (int row = 0; row < block.length; row = StoredCell.end(block, row)) {
                int line = StoredCell.line(block, row);
                for (int at = row + StoredCell.HEAD; at < StoredCell.end(block, row); at = StoredCell.end(block, at)) {
                    size.add(line - from + 1L, StoredCell.column(block, at) + 1, StoredCell.length(block, at));
                    add(line, block, at);
                }
            }
        }
        store();
        source.merges.stream()
                .map(merge -> merge.top() < from
                        ? merge
                        : new Sheet.Merge(
                                from + merge.left(), from + merge.right(), merge.top() - from, merge.bottom() - from))
                .sorted(Comparator.comparingInt(Sheet.Merge::top).thenComparingInt(Sheet.Merge::left))
                .forEach(copy.merges::add);
        source.signedLines.forEach(
                (signed, lines) -> lines.stream().filter(line -> line >= from).forEach(line -> addSign(line, signed)));
        return copy;
    }

    private void addSign(int line, Sheet.Signed signed) {
        copy.signedLines
                .computeIfAbsent(new Sheet.Signed(line - from, signed.sign()), any -> new BitSet())
                .set(from + signed.column());
    }

    private void add(int line, byte[] block, int at) {
        int column = line < from ? StoredCell.column(block, at) : line - from;
        byte[] cell = Arrays.copyOfRange(block, at, StoredCell.end(block, at));
        // What a formula adds up is no longer above it.
        StoredCell.put(
                cell,
                0,
                column,
                StoredCell.type(block, at),
                StoredCell.flags(block, at) & ~StoredCell.SUM,
                StoredCell.length(block, at));
        rows.computeIfAbsent(
                        line < from ? line : from + StoredCell.column(block, at), any -> new ByteArrayOutputStream())
                .writeBytes(cell);
        copy.columns.set(column);
    }

    private void store() throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        byte[] head = new byte[StoredCell.HEAD];
        rows.forEach((line, cells) -> {
            StoredCell.putRow(head, 0, line, cells.size());
            block.writeBytes(head);
            block.writeBytes(cells.toByteArray());
            copy.lines.set(line);
        });
        copy.blocks.add(copy.store.add(block.toByteArray(), block.size()));
    }
}
