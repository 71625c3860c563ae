package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.history.comparison.HashJoin.Paired;
import io.landfall.history.comparison.Slices.Group;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.MonthSums;
import io.landfall.rows.stored.Recent;
import io.landfall.rows.stored.RowHashes;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Calculates what it does when some rows end and others begin. Whole versions with nothing to pair need only their summaries. */
final class RowEffects {
    /** If more differing values have no key, their rows count as added and removed. It must not depend on the heap. */
    private static final long MAX_ALIKE_VALUES = 30_000_000;
    /** What a row takes in memory beside its values, in values. */
    private static final int ROW_OVERHEAD = 12;

    private static final long BYTES_PER_RECORD = 400;
    private static final long MONTH_SEED = RowHashes.mix(-2);

    private final RowShape shape;
    private final StoredBlocks blocks;
    private final Comparisons comparisons;
    private final HashJoin join;
    private final Recent<List<List<Subject>>, Effect> known;

    private record Subject(FileRef file, Group group, RowSet rows) {}

    RowEffects(RowShape shape, StoredBlocks blocks, Comparisons comparisons, long memory) {
        this.comparisons = comparisons;
        this.shape = shape;
        this.blocks = blocks;
        this.join = new HashJoin(memory);
        this.known = new Recent<>(memory / 4);
    }

    Effect of(List<Selection> ending, List<Selection> beginning) throws IOException {
        List<List<Subject>> subject = ending.isEmpty() ? List.of() : List.of(subjects(ending), subjects(beginning));
        Optional<Effect> cached = known.get(subject);
        if (cached.isPresent()) {
            return cached.get();
        }
        Effect effect;
        long damaged;
        do {
            damaged = damaged(ending) + damaged(beginning);
            effect = calculate(ending, beginning);
        } while (damaged != damaged(ending) + damaged(beginning));
        if (damaged == 0 && !ending.isEmpty()) {
            known.put(
                    subject,
                    effect,
                    bytes(ending)
                            + bytes(beginning)
                            + BYTES_PER_RECORD * effect.slices().size());
        }
        return new Effect(effect.slices(), damaged > 0);
    }

    private List<Subject> subjects(List<Selection> selections) {
        return selections.stream()
                .map(each -> new Subject(each.version().stored().file(), group(each.version()), each.rows()))
                .toList();
    }

    private long damaged(List<Selection> selections) {
        return selections.stream()
                .filter(each -> blocks.damage(each.version().stored()).isPresent())
                .count();
    }

    private static long bytes(List<Selection> selections) {
        return selections.stream()
                .mapToLong(each -> BYTES_PER_RECORD + each.rows().bytes())
                .sum();
    }

    private Group group(Version version) {
        return new Group(
                version.sender(),
                shape.rules().is(SeriesRules.Kind.SNAPSHOTS)
                        ? Optional.of(shape.rules().day(version))
                        : Optional.empty());
    }

    private Effect calculate(List<Selection> ending, List<Selection> beginning) throws IOException {
        Slices slices = new Slices(shape);
        Map<Group, List<Selection>> before =
                ending.stream().collect(Collectors.groupingBy(each -> group(each.version())));
        Map<Group, List<Selection>> after =
                beginning.stream().collect(Collectors.groupingBy(each -> group(each.version())));
        for (Group group : Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .toList()) {
            Rows old = new Rows(group, before.getOrDefault(group, List.of()), false);
            Rows now = new Rows(group, after.getOrDefault(group, List.of()), true);
            boolean mayPair = before.containsKey(group) && after.containsKey(group);
            old.addUp(slices, !mayPair);
            now.addUp(slices, !mayPair);
            if (mayPair) {
                pair(slices, old, now);
            }
        }
        return slices.effect();
    }

    private void pair(Slices slices, Rows old, Rows now) throws IOException {
        closeEqual(old, now);
        slices.count(old.group, old.months(), false);
        slices.count(now.group, now.months(), true);
        if (old.open.isEmpty() || now.open.isEmpty()) {
            return;
        }
        boolean hasKey = !shape.rules().key().isEmpty();
        if (hasKey || shape.labelsIdentify()) {
            Function<Block, RowHashes> identity = block -> shape.hashes(block, hasKey ? By.KEY : By.LABELS);
            Paired changed = join.pair(old.side(identity, TimeWindow.ALL), now.side(identity, TimeWindow.ALL), true);
            BitSet unequal = (BitSet) now.open.clone();
            now.open.and(changed.theirs().bits());
            now.months()
                    .forEach(month ->
                            slices.pair(now.group, Micros.month(month.times().last()), month.rows()));
            now.open.xor(unequal);
            old.open.andNot(changed.mine().bits());
        }
        // The items of a snapshot are mostly alike in any case.
        if (!hasKey && now.group.day().isEmpty() && !old.open.isEmpty() && !now.open.isEmpty()) {
            pairAlike(slices, old, now);
        }
    }

    /** Closes the rows that have an equal on the other side. Mostly the comparison of the two versions has found them. */
    private void closeEqual(Rows old, Rows now) throws IOException {
        Optional<Shared> compared = comparedEqual(old.selections, now.selections);
        if (compared.isPresent()) {
            old.close(compared.get().theirs());
            now.close(compared.get().mine());
            return;
        }
        Function<Block, RowHashes> values = block -> shape.addValues(block, new RowHashes(block.size()), true);
        Paired equal = join.pair(old.side(values, now.window()), now.side(values, old.window()), true);
        old.open.andNot(equal.mine().bits());
        now.open.andNot(equal.theirs().bits());
    }

    /** The equal rows of two whole versions are those of their selections too, if the selections have them all. */
    private Optional<Shared> comparedEqual(List<Selection> ending, List<Selection> beginning) {
        if (ending.size() != 1 || beginning.size() != 1 || !shape.pairsShareTime(By.VALUES) || shape.hasDerived()) {
            return Optional.empty();
        }
        Selection old = ending.get(0);
        Selection now = beginning.get(0);
        return comparisons
                .knownEqual(now.version(), old.version())
                .filter(shared -> shared.theirs().minus(old.rows()).isEmpty()
                        && shared.mine().minus(now.rows()).isEmpty());
    }

    private void pairAlike(Slices slices, Rows old, Rows now) throws IOException {
        if (((long) old.open.cardinality() + now.open.cardinality())
                        * (shape.compared().size() + ROW_OVERHEAD)
                <= MAX_ALIKE_VALUES) {
            Map<Integer, List<int[]>> before = old.values();
            now.values()
                    .forEach((month, after) -> slices.pair(
                            now.group,
                            month,
                            Arrays.stream(AlikeRows.partners(before.getOrDefault(month, List.of()), after))
                                    .filter(row -> row >= 0)
                                    .count()));
        }
    }

    /** The rows of a group that end, or those that begin. Their positions count through all versions. */
    private final class Rows {
        private final Group group;
        private final List<Selection> selections;
        private final boolean begins;
        /** Those that are still looked at. */
        private final BitSet open = new BitSet();

        /** Of all rows that were open at first. */
        private final List<RowSummary.Month> allMonths = new ArrayList<>();

        Rows(Group group, List<Selection> selections, boolean begins) {
            this.group = group;
            this.selections = new ArrayList<>(selections);
            this.begins = begins;
            // Names follow the order of the rows in shared parts.
            this.selections.sort(Comparator.comparing(
                            (Selection each) -> each.version().stored().unit())
                    .thenComparing(each -> each.version().stored().file().name()));
        }

        void addUp(Slices slices, boolean isUnpaired) throws IOException {
            long rows = 0;
            for (Selection selection : selections) {
                List<RowSummary.Month> months = sums(selection);
                boolean isDamaged = blocks.damage(selection.version().stored()).isPresent();
                slices.add(group, months, begins);
                if (isUnpaired || isDamaged) {
                    slices.count(group, months, begins);
                } else {
                    allMonths.addAll(months);
                    rows += months.stream().mapToLong(RowSummary.Month::rows).sum();
                }
            }
            open.set(0, Math.toIntExact(rows));
        }

        /** Of rows that can't be read, only the number and the span are known. */
        private List<RowSummary.Month> sums(Selection selection) throws IOException {
            Version version = selection.version();
            if (blocks.damage(version.stored()).isPresent()) {
                return List.of(new RowSummary.Month(
                        version.facts().span().map(Bounds::of).orElse(new Bounds(Micros.NONE, Micros.NONE)),
                        selection.rows().sizeAmong(version.stored().rows()),
                        List.of()));
            }
            if (selection.rows().equals(RowSet.ALL)) {
                return blocks.summary(version.stored()).months();
            }
            MonthSums sums = new MonthSums(shape, shape.sums());
            blocks.each(version.stored(), selection.rows(), sums::add);
            return sums.result();
        }

        /** Closes some rows of its only version, by their numbers. */
        void close(RowSet rows) throws IOException {
            AtomicInteger seen = new AtomicInteger();
            blocks.each(selections.get(0).version().stored(), selections.get(0).rows(), block -> {
                int first = seen.getAndAdd(block.size());
                for (int row : rows.indexesIn(block.rowNumbers())) {
                    open.clear(first + row);
                }
            });
        }

        /** The times of the rows that may be equal to these. */
        TimeWindow window() {
            return shape.pairsShareTime(By.VALUES) ? TimeWindow.around(allMonths) : TimeWindow.ALL;
        }

        private void each(TimeWindow window, BiConsumer<Block, long[]> consumer) throws IOException {
            AtomicInteger seen = new AtomicInteger();
            for (int i = 0; i < selections.size() && seen.get() < open.length(); i++) {
                blocks.each(
                        selections.get(i).version().stored(), selections.get(i).rows(), block -> {
                            int first = seen.getAndAdd(block.size());
                            int[] rows = openRows(block, first, window);
                            if (rows.length > 0) {
                                long[] positions = new long[rows.length];
                                Arrays.setAll(positions, n -> (long) first + rows[n]);
                                consumer.accept(block.select(rows), positions);
                            }
                        });
            }
        }

        private int[] openRows(Block block, int first, TimeWindow window) {
            BitSet own = open.get(first, first + block.size());
            IntPredicate isNear = own.isEmpty() ? row -> false : window.in(shape, block);
            int[] rows = new int[own.cardinality()];
            int count = 0;
            for (int row = own.nextSetBit(0); row >= 0; row = own.nextSetBit(row + 1)) {
                rows[count] = row;
                count += isNear.test(row) ? 1 : 0;
            }
            return Arrays.copyOf(rows, count);
        }

        private int[] monthOfEach(Block block) {
            return group.day().isPresent() ? new int[block.size()] : Micros.months(shape.times(block));
        }

        HashJoin.Side side(Function<Block, RowHashes> hash, TimeWindow window) {
            return new HashJoin.Side(
                    Math.min(open.cardinality(), window.rowsOf(allMonths)),
                    consumer -> each(window, (block, positions) -> {
                        RowHashes hashes = hash.apply(block);
                        int[] months = monthOfEach(block);
                        for (int row = 0; row < months.length; row++) {
                            hashes.add(row, MONTH_SEED, months[row]);
                        }
                        consumer.accept(hashes, positions);
                    }));
        }

        List<RowSummary.Month> months() throws IOException {
            MonthSums months = new MonthSums(shape, List.of());
            each(TimeWindow.ALL, (block, positions) -> months.add(block));
            return months.result();
        }

        Map<Integer, List<int[]>> values() throws IOException {
            Map<Integer, List<int[]>> byMonth = new HashMap<>();
            each(TimeWindow.ALL, (block, positions) -> {
                List<long[]> columns = shape.compared().stream()
                        .map(name -> shape.likeness(block, name))
                        .toList();
                int[] months = monthOfEach(block);
                IntStream.range(0, months.length)
                        .forEach(row -> byMonth.computeIfAbsent(months[row], any -> new ArrayList<>())
                                .add(columns.stream()
                                        .mapToInt(hashes -> (int) hashes[row])
                                        .toArray()));
            });
            return byMonth;
        }
    }
}
