package io.landfall.rows.stored;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Some rows of one file, as they are stored. A column is fetched when it is first used. */
public final class Block {
    static final String ROW = "_row";

    private final int size;
    private final Set<String> names;
    private final Function<String, Cells> source;
    private final Map<String, Cells> fetched = new HashMap<>();

    /** The source has the columns with these names, and {@link #ROW} if the rows come from a part. */
    Block(int size, Set<String> names, Function<String, Cells> source) {
        this.size = size;
        this.names = names;
        this.source = source;
    }

    public int size() {
        return size;
    }

    Set<String> names() {
        return names;
    }

    /** A column that is not stored has only missing values. */
    public Cells column(String name) {
        return names.contains(name) ? fetch(name) : Cells.absent(size);
    }

    /** A column that is stored, or one that says where the rows came from. */
    Cells fetch(String name) {
        return fetched.computeIfAbsent(name, source);
    }

    public long[] rowNumbers() {
        return fetch(ROW).numbers;
    }

    public Block where(IntPredicate wanted) {
        int[] rows = new int[size];
        int count = 0;
        for (int i = 0; i < size; i++) {
            if (wanted.test(i)) {
                rows[count++] = i;
            }
        }
        return select(Arrays.copyOf(rows, count));
    }

    /** The rows with these ascending indexes. */
    public Block select(int[] rows) {
        return rows.length == size
                ? this
                : new Block(rows.length, names, name -> fetch(name).select(rows));
    }

    /** A copy that no longer needs its source. */
    Block detached() {
        Block copy = new Block(size, names, name -> {
            throw new IllegalArgumentException("the column " + name + " was not kept");
        });
        names.forEach(name -> copy.fetched.put(name, fetch(name)));
        copy.fetched.put(ROW, fetch(ROW));
        return copy;
    }

    public long weight() {
        return fetched.values().stream().mapToLong(Cells::weight).sum();
    }
}
