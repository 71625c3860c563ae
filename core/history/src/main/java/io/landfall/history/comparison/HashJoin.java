package io.landfall.history.comparison;

import io.landfall.rows.stored.RowHashes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/** Finds rows with equal hashes in bounded memory. If the rows don't fit, each of several passes takes a share of the hashes. */
final class HashJoin {
    private static final int BYTES_PER_ROW = 33;
    private static final int END = -1;
    /** Stands for a difference of 0 between two counts, since 0 is a free slot. */
    private static final int EVEN = Integer.MIN_VALUE;

    private final long rowsPerPass;

    HashJoin(long memory) {
        this.rowsPerPass = Math.max(1, memory / BYTES_PER_ROW);
    }

    /** Gives hashes with a position for each, always in the same order. */
    interface Scan {
        void each(BiConsumer<RowHashes, long[]> consumer) throws IOException;
    }

    /** At most so many rows. */
    record Side(long rows, Scan scan) {}

    /** The positions of the rows that have a pair. */
    record Paired(Positions mine, Positions theirs) {}

    private interface Taker {
        void take(long high, long low, int position);
    }

    Paired pair(Side mine, Side other, boolean oneToOne) throws IOException {
        return pair(mine, List.of(other), oneToOne).get(0);
    }

    /**
     * Pairs one side with each of some others.
     *
     * @param oneToOne whether a row has at most one pair in each; the first rows get them
     */
    List<Paired> pair(Side mine, List<Side> others, boolean oneToOne) throws IOException {
        if (others.size() == 1 && others.get(0).rows() < mine.rows()) {
            Paired swapped = pair(/* mine= */ others.get(0), /* other= */ mine, oneToOne);
            return List.of(new Paired(/* mine= */ swapped.theirs(), /* theirs= */ swapped.mine()));
        }
        List<Paired> all = others.stream()
                .map(other -> new Paired(new Positions(), new Positions()))
                .toList();
        int passes = others.isEmpty() ? 0 : passes(mine);
        for (int pass = 0; pass < passes; pass++) {
            Chains chains = new Chains((int) (mine.rows() / passes));
            scan(mine, pass, passes, chains::add);
            chains.link();
            for (int i = 0; i < others.size(); i++) {
                Paired paired = all.get(i);
                chains.restart(i + 1 < others.size());
                scan(others.get(i), pass, passes, (high, low, position) -> {
                    if (chains.take(high, low, oneToOne, paired.mine())) {
                        paired.theirs().add(position);
                    }
                });
            }
        }
        return all;
    }

    /** Pairs the rows of each hash that both sides have equally often. For other hashes, nothing shows which rows belong together. */
    Paired pairEvenly(Side mine, Side other) throws IOException {
        Paired paired = new Paired(new Positions(), new Positions());
        int passes = passes(mine);
        for (int pass = 0; pass < passes; pass++) {
            HashTable surplus = new HashTable(mine.rows() / passes);
            scan(mine, pass, passes, (high, low, position) -> {
                int slot = surplus.slot(high, low);
                surplus.put(slot, high, low, (surplus.get(slot) == 0 ? EVEN : surplus.get(slot)) + 1);
            });
            AtomicBoolean isAny = new AtomicBoolean();
            scan(other, pass, passes, (high, low, position) -> {
                int slot = surplus.slot(high, low);
                if (surplus.get(slot) != 0) {
                    surplus.set(slot, surplus.get(slot) - 1);
                    isAny.setPlain(true);
                }
            });
            if (isAny.getPlain()) {
                scan(mine, pass, passes, even(surplus, paired.mine()));
                scan(other, pass, passes, even(surplus, paired.theirs()));
            }
        }
        return paired;
    }

    private static Taker even(HashTable surplus, Positions found) {
        return (high, low, position) -> {
            if (surplus.get(surplus.slot(high, low)) == EVEN) {
                found.add(position);
            }
        };
    }

    /** All positions of each hash but the smallest, or but the largest. */
    Positions repeated(Side side, boolean keepsFirst) throws IOException {
        Positions repeated = new Positions();
        int passes = passes(side);
        for (int pass = 0; pass < passes; pass++) {
            HashTable table = new HashTable(side.rows() / passes);
            scan(side, pass, passes, (high, low, position) -> {
                int slot = table.slot(high, low);
                int kept = table.get(slot) - 1;
                boolean wins = kept < 0 || (position < kept) == keepsFirst;
                if (kept >= 0) {
                    repeated.add(wins ? kept : position);
                }
                table.put(slot, high, low, (wins ? position : kept) + 1);
            });
        }
        return repeated;
    }

    private int passes(Side side) {
        return Math.toIntExact((side.rows() + rowsPerPass - 1) / rowsPerPass);
    }

    private static void scan(Side side, int pass, int passes, Taker taker) throws IOException {
        side.scan().each((hashes, positions) -> {
            for (int i = 0; i < positions.length; i++) {
                if (!hashes.unpaired[i]
                        && (Integer.toUnsignedLong((int) hashes.high[i]) * passes) >>> Integer.SIZE == pass) {
                    taker.take(hashes.high[i], hashes.low[i], Math.toIntExact(positions[i]));
                }
            }
        });
    }

    /** For each hash, its rows that have no pair yet. Rows are numbered from 1. */
    private static final class Chains {
        private final HashTable heads;
        /** Two bits of one word for each hash. It fits into a cache, and answers for most rows that have no pair. */
        private final long[] filter;

        private int[] positions;
        /** Until they are linked, the slot of each row. */
        private int[] next;

        private int count;
        /** Slots with the heads that they had. */
        private LongStream.Builder taken = LongStream.builder();

        private boolean isUsedAgain;

        Chains(int expected) {
            heads = new HashTable(expected);
            filter = new long[1 + expected / Long.BYTES];
            positions = new int[expected + expected / 100 + 2];
            next = new int[positions.length];
        }

        void add(long high, long low, int position) {
            if (++count == positions.length) {
                positions = Arrays.copyOf(positions, count + count / 2);
                next = Arrays.copyOf(next, positions.length);
            }
            filter[word(high)] |= bits(high);
            positions[count] = position;
            next[count] = heads.slot(high, low);
            heads.put(next[count], high, low, END);
        }

        private int word(long high) {
            return (int) (((high >>> Integer.SIZE) * filter.length) >>> Integer.SIZE);
        }

        private static long bits(long high) {
            return (1L << high) | (1L << (high >>> Byte.SIZE));
        }

        void link() {
            for (int row = count; row > 0; row--) {
                int slot = next[row];
                next[row] = heads.get(slot);
                heads.set(slot, row);
            }
        }

        /** Makes all rows available again. */
        void restart(boolean isFollowed) {
            taken.build().forEach(was -> {
                int slot = (int) (was >>> Integer.SIZE);
                heads.set(slot, heads.get(slot) == END ? (int) was : Math.min(heads.get(slot), (int) was));
            });
            taken = LongStream.builder();
            isUsedAgain = isFollowed;
        }

        boolean take(long high, long low, boolean onlyOne, Positions paired) {
            if ((~filter[word(high)] & bits(high)) != 0) {
                return false;
            }
            int slot = heads.slot(high, low);
            int row = heads.get(slot);
            if (row <= 0) {
                return row == END && !onlyOne;
            }
            if (isUsedAgain) {
                taken.add(((long) slot << Integer.SIZE) | row);
            }
            do {
                paired.add(positions[row]);
                row = next[row];
            } while (row != END && !onlyOne);
            heads.set(slot, row);
            return true;
        }
    }
}
