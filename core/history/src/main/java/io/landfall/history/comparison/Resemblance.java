package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.rows.series.By;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Recent;
import io.landfall.rows.stored.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rules out, by a random sample, that {@link RowEffects} would pair most rows of a version without a key.
 * A row is a hash for each compared column, and then one for each of the {@link #identities}.
 */
final class Resemblance {
    /** If half of all rows have a partner, less than a quarter of so many have one in under 1 of 100 million samples. */
    private static final int SAMPLED_ROWS = 128;

    private static final int BYTES_PER_ROW = 32;

    private final RowShape shape;
    private final StoredBlocks blocks;
    private final int columns;
    /** Each makes a pair by itself. */
    private final List<By> identities;

    private final Recent<FileRef, List<int[]>> samples;

    Resemblance(RowShape shape, StoredBlocks blocks, long memory) {
        this.shape = shape;
        this.blocks = blocks;
        this.columns = shape.compared().size();
        this.identities = shape.labelsIdentify() ? List.of(By.VALUES, By.LABELS) : List.of(By.VALUES);
        this.samples = new Recent<>(memory);
    }

    /** Reads the version once for all the smaller ones. Nothing is ruled out about rows that can't be read. */
    List<Version> of(Version version, List<Version> smaller) throws IOException {
        if (smaller.isEmpty()) {
            return List.of();
        }
        List<List<int[]>> unpaired = new ArrayList<>();
        for (Version other : smaller) {
            unpaired.add(new ArrayList<>(sample(other)));
        }
        blocks.each(version.stored(), block -> {
            Index index = new Index(rows(block));
            for (int i = 0; i < smaller.size(); i++) {
                int needed = equalValuesNeeded(version, smaller.get(i));
                unpaired.get(i).removeIf(row -> index.hasPartner(row, needed));
            }
        });
        return IntStream.range(0, smaller.size())
                .filter(i -> isDamaged(version) || areFew(unpaired.get(i).size(), smaller.get(i)))
                .mapToObj(smaller::get)
                .toList();
    }

    private static boolean areFew(int unpaired, Version sampled) {
        long rows = sampled.stored().rows();
        return rows <= SAMPLED_ROWS ? 2L * unpaired < rows : 4 * unpaired <= 3 * SAMPLED_ROWS;
    }

    /** Until most rows are paired, half of each version is left. A time splits them into months, which may be small. */
    private int equalValuesNeeded(Version one, Version other) {
        int most = columns / 2 + 1;
        return shape.hasTime()
                        || AlikeRows.pairsNearest(
                                one.stored().rows() / 2, other.stored().rows() / 2, columns)
                ? most
                : Math.max(most, columns - 1);
    }

    private boolean isDamaged(Version version) {
        return blocks.damage(version.stored()).isPresent();
    }

    /** The seed is fixed, since a decision must be the same after a restart. */
    private List<int[]> sample(Version version) throws IOException {
        Optional<List<int[]>> known = samples.get(version.stored().file());
        if (known.isPresent()) {
            return known.get();
        }
        long rows = version.stored().rows();
        long[] chosen = new SplittableRandom(rows)
                .longs(0, Math.max(1, rows))
                .distinct()
                .limit(Math.min(rows, SAMPLED_ROWS))
                .toArray();
        Arrays.sort(chosen);
        List<int[]> sample = new ArrayList<>();
        AtomicLong seen = new AtomicLong();
        blocks.each(version.stored(), block -> {
            long first = seen.getAndAdd(block.size());
            sample.addAll(rows(block.where(row -> Arrays.binarySearch(chosen, first + row) >= 0)));
        });
        if (isDamaged(version)) {
            return List.of();
        }
        samples.put(version.stored().file(), sample, (BYTES_PER_ROW + (long) Integer.BYTES * columns) * sample.size());
        return Collections.unmodifiableList(sample);
    }

    private List<int[]> rows(Block block) {
        List<long[]> hashes = Stream.concat(
                        shape.compared().stream().map(name -> shape.likeness(block, name)),
                        identities.stream().map(by -> shape.hashes(block, by).high))
                .toList();
        return IntStream.range(0, block.size())
                .mapToObj(row ->
                        hashes.stream().mapToInt(column -> (int) column[row]).toArray())
                .toList();
    }

    /** For each value of each column, a chain of the rows that have it. Rows count from 1, and 0 ends a chain. */
    private final class Index {
        private final List<int[]> rows;
        private final HashTable heads;
        private final int[][] next;
        private final int[][] length;

        Index(List<int[]> rows) {
            int width = columns + identities.size();
            this.rows = rows;
            this.heads = new HashTable((long) width * rows.size());
            this.next = new int[width][rows.size() + 1];
            this.length = new int[width][rows.size() + 1];
            for (int row = 1; row <= rows.size(); row++) {
                for (int column = 0; column < width; column++) {
                    long hash = AlikeRows.hash(rows.get(row - 1), column);
                    int slot = heads.slot(hash, 0);
                    next[column][row] = heads.get(slot);
                    length[column][row] = length[column][heads.get(slot)] + 1;
                    heads.put(slot, hash, 0, row);
                }
            }
        }

        /** A partner that may differ in n columns shares one of any n + 1 values, so only the rarest are followed. */
        boolean hasPartner(int[] row, int needed) {
            for (int identity = columns; identity < row.length; identity++) {
                if (head(row, identity) != 0) {
                    return true;
                }
            }
            long[] byRarity = new long[columns];
            Arrays.setAll(byRarity, column -> ((long) length[column][head(row, column)] << Integer.SIZE) | column);
            Arrays.sort(byRarity);
            for (int i = 0; i <= columns - needed; i++) {
                int column = (int) byRarity[i];
                for (int other = head(row, column); other != 0; other = next[column][other]) {
                    if (AlikeRows.equalValues(row, rows.get(other - 1), columns) >= needed) {
                        return true;
                    }
                }
            }
            return false;
        }

        private int head(int[] row, int column) {
            return heads.get(heads.slot(AlikeRows.hash(row, column), 0));
        }
    }
}
