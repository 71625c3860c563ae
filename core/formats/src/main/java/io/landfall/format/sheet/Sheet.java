package io.landfall.format.sheet;

import io.landfall.contract.reading.Syntax;
import io.landfall.format.record.Grid;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** One sheet of a {@link Book}. Lines are the numbers of its rows, from 1; columns count from 0. It does not change once it is built. */
public final class Sheet {

    final CellStore store;
    final List<Integer> blocks = new ArrayList<>();
    final BitSet lines = new BitSet();
    final BitSet hiddenLines = new BitSet();
    final BitSet mergedAcross = new BitSet();
    final BitSet columns = new BitSet();
    final List<Merge> merges = new ArrayList<>();
    final Map<Signed, BitSet> signedLines = new HashMap<>();
    final Map<Long, String> formulas = new HashMap<>();
    boolean hidden;
    boolean from1904;
    int transposedFrom;

    /** Whether the zeros that its formulas have stored are only placeholders. */
    boolean isUncalculated;

    Optional<UnreadableFileException> failure = Optional.empty();

    /** The lines of a {@link #part}; empty for a whole sheet. */
    List<Integer> cuts = List.of();

    private final String name;
    private final Map<Integer, Sheet> transposed = new HashMap<>();

    /** Merged cells, by their first and last lines and columns. */
    public record Merge(int top, int bottom, int left, int right) {}

    /** The numbers of a column that have one {@link NumberStyle#sign()}. */
    record Signed(int column, String sign) {}

    Sheet(String name, boolean hidden, CellStore store) {
        this.name = name;
        this.hidden = hidden;
        this.store = store;
    }

    /** The key of a cell's formula. */
    static long place(int line, int column) {
        return (long) column * BookBuilder.MAX_ROWS + line;
    }

    public static String letters(int column) {
        StringBuilder letters = new StringBuilder();
        for (int rest = column + 1; rest > 0; rest = (rest - 1) / 26) {
            letters.insert(0, (char) ('A' + (rest - 1) % 26));
        }
        return letters.toString();
    }

    /** Unique in its workbook; empty if the format has no sheets. */
    public String name() {
        return name;
    }

    /** How a layout names it. */
    public Syntax syntax() {
        return new Syntax(Syntax.Kind.SHEET, "", cuts, name, List.of(), transposedFrom);
    }

    /** A view of the lines from one to another, which keep their numbers. */
    public Sheet part(int first, int last) throws IOException {
        Sheet part = new Sheet(name, hidden, store);
        part.cuts = List.of(first, last);
        part.from1904 = from1904;
        part.transposedFrom = transposedFrom;
        part.isUncalculated = isUncalculated;
        part.failure = failure;
        part.formulas.putAll(formulas);
        part.signedLines.putAll(signedLines);
        part.mergedAcross.or(mergedAcross);
        part.lines.set(first, last + 1);
        part.lines.and(lines);
        part.hiddenLines.or(hiddenLines);
        part.hiddenLines.and(part.lines);
        merges.stream()
                .filter(merge -> merge.top() >= first && merge.top() <= last)
                .forEach(part.merges::add);
        part.blocks.addAll(blocks);
        new SheetCursor(part, new int[0], first, false).addColumnsTo(part.columns);
        return part;
    }

    /** The last line with cells, or 0. */
    public int lastLine() {
        return Math.max(0, lines.length() - 1);
    }

    /** See {@link Syntax#transposedFrom}. */
    public synchronized Sheet transposed(int from) throws IOException {
        if (from > 0 && !transposed.containsKey(from)) {
            transposed.put(from, new TransposedSheet(this, from).build());
        }
        return transposed.getOrDefault(from, this);
    }

    /** Whether a person who opens the workbook does not see it. */
    public boolean isHidden() {
        return hidden;
    }

    /** Whether it is known to have no cells. */
    public boolean isEmpty() {
        return lines.isEmpty() && failure.isEmpty();
    }

    /** Whether it was decoded; otherwise reading its rows throws the cause. */
    public boolean isIntact() {
        return failure.isEmpty();
    }

    /** The lines that have cells, from one on. */
    public IntStream lines(long first) {
        return lines.stream().filter(line -> line >= first);
    }

    public boolean hasLine(int line) {
        return lines.get(line);
    }

    /** The lines without cells, from one to the last row. */
    public IntStream emptyLines(long first) {
        return IntStream.range((int) first, lines.length()).filter(line -> !lines.get(line));
    }

    /** The lines with cells that are hidden or filtered out. */
    public IntStream hiddenLines() {
        return hiddenLines.stream();
    }

    /** The signs that the formats of a column's numbers show in some lines, sorted. */
    public List<String> signs(int column, IntPredicate isWanted) {
        return signedLines.entrySet().stream()
                .filter(each -> each.getKey().column() == column
                        && each.getValue().stream().anyMatch(isWanted))
                .map(each -> each.getKey().sign())
                .sorted()
                .toList();
    }

    public IntStream columns() {
        return columns.stream();
    }

    /** From top to bottom. Those within one row are known only near the top, where headers are. */
    public List<Merge> merges() {
        return Collections.unmodifiableList(merges);
    }

    /**
     * Its rows from a line on.
     *
     * @param fieldOfColumn for each column the field that it fills, or -1; of several cells the last one counts
     * @param mergesDown whether a merged cell that begins in these rows is the value of each of its rows
     */
    public Grid grid(int[] fieldOfColumn, long first, boolean mergesDown) {
        return grid(fieldOfColumn, first, mergesDown, List.of());
    }

    /** The same with 0 in the further rows of the numbers that are merged in some columns. */
    public Grid grid(int[] fieldOfColumn, long first, boolean mergesDown, List<Integer> mergedOnce) {
        return taker ->
                RowsAhead.read(new SheetCursor(this, fieldOfColumn, first, mergesDown).countingOnce(mergedOnce), taker);
    }
}
