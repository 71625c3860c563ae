package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.By;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.RowHashes;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rules out the versions that can't share rows with one. Spans or the bounds of keys come first. Where they leave more than a few
 * versions, those are read once into an index.
 */
final class Candidates {
    private static final int FEW = 8;
    /** Larger versions would take the room of thousands, and are streamed about as fast as they are looked up. */
    private static final long MAX_INDEXED_ROWS = 500_000;

    /** A hash that more versions have distinguishes none of them, and counting them all would take quadratic time. */
    private static final int MAX_COUNTED = 64;

    private final By by;
    private final RowShape shape;
    private final StoredBlocks blocks;
    private final long memory;
    private final Intervals<Listed> unindexed = new Intervals<>();
    private final Intervals<Listed> indexed = new Intervals<>();
    private final List<Listed> numbered = new ArrayList<>();
    private final Set<Listed> current = new HashSet<>();
    private @Nullable HashIndex index;

    Candidates(By by, RowShape shape, StoredBlocks blocks, long memory) {
        this.by = by;
        this.shape = shape;
        this.blocks = blocks;
        this.memory = memory;
    }

    /** Enters a version, or takes its bounds anew. */
    void add(Listed listed) {
        (current.contains(listed) ? indexed : unindexed).put(listed, knownBounds(listed.version));
    }

    void remove(Listed listed) {
        unindexed.remove(listed);
        indexed.remove(listed);
        if (current.remove(listed) && 2 * current.size() < numbered.size() && index != null) {
            index.release();
            index = null;
            numbered.clear();
            for (Listed rest : current) {
                indexed.remove(rest);
                unindexed.put(rest, knownBounds(rest.version));
            }
            current.clear();
        }
    }

    /** Without reading. Rows that have no date are outside of it. */
    private Bounds knownBounds(Version version) {
        Optional<RowSummary> summary = blocks.knownSummary(version.stored());
        if (shape.pairsShareTime(by)) {
            return summary.map(RowSummary::times)
                    .or(() -> version.facts().span().map(Bounds::of))
                    .filter(times -> !times.equals(Bounds.NONE))
                    .orElse(Bounds.ALL);
        }
        return summary.flatMap(RowSummary::keys)
                .filter(any -> by == By.KEY)
                .map(RowSummary.Keys::bounds)
                .orElse(Bounds.ALL);
    }

    /** The bounds that those of another version must overlap. */
    private Bounds sought(Version version) throws IOException {
        return blocks.summary(version.stored()).hasUndatedRows() && shape.pairsShareTime(by)
                ? Bounds.ALL
                : knownBounds(version);
    }

    boolean mayShare(Version version, Version other) throws IOException {
        return sought(version).overlaps(knownBounds(other));
    }

    /** The wanted versions that may share rows with one, in no order. */
    List<Version> of(Version version, Function<String, Optional<Version>> among) throws IOException {
        Bounds bounds = sought(version);
        Map<Version, Listed> open = wanted(unindexed.overlapping(bounds, Integer.MAX_VALUE), among);
        // Many files of one day all meet. They must enter the index, or each search would go through them again.
        if (by == By.VALUES && open.size() <= FEW) {
            open.keySet().removeIf(other -> blocks.onlyMeet(version.stored(), other.stored()));
        }
        List<Version> found = new ArrayList<>();
        int overlapping = 0;
        for (Version other : blocks.byPart(open.keySet())) {
            Listed listed = Objects.requireNonNull(open.get(other));
            if (by == By.KEY && !shape.pairsShareTime(by)) {
                blocks.summary(other.stored());
                add(listed);
            }
            if (knownBounds(other).overlaps(bounds)) {
                boolean isCrowded = ++overlapping > FEW || index != null;
                if (!isCrowded || !enter(listed)) {
                    found.add(other);
                }
            }
        }
        List<Listed> near = indexed.overlapping(bounds, FEW + 1);
        found.addAll(wanted(near.size() > FEW ? lookUp(version) : near, among).keySet());
        return found;
    }

    /** The wanted version that has the most hashes of one, among those that fit into the index. */
    Optional<Version> closest(Version version, Function<String, Optional<Version>> among) throws IOException {
        Map<Version, Listed> open = wanted(unindexed.overlapping(sought(version), Integer.MAX_VALUE), among);
        for (Version other : blocks.byPart(open.keySet())) {
            enter(Objects.requireNonNull(open.get(other)));
        }
        HashIndex hashes = index;
        if (hashes == null) {
            return Optional.empty();
        }
        int[] hits = new int[numbered.size()];
        blocks.each(
                version.stored(), block -> hashes.find(shape.hashes(block, by), MAX_COUNTED, number -> hits[number]++));
        return IntStream.range(0, hits.length)
                .filter(number -> hits[number] > 1 && current.contains(numbered.get(number)))
                .boxed()
                .sorted(Comparator.comparingInt((Integer number) -> -hits[number])
                        .thenComparing(number -> numbered.get(number).version, Listed.LATEST_FIRST))
                .flatMap(number -> numbered.get(number).among(among).stream())
                .findFirst();
    }

    private static Map<Version, Listed> wanted(List<Listed> all, Function<String, Optional<Version>> among) {
        Map<Version, Listed> wanted = new TreeMap<>(Comparator.comparing(Version::id));
        all.forEach(listed -> listed.among(among).ifPresent(version -> wanted.put(version, listed)));
        return wanted;
    }

    /** Moves a version into the index, if it is readable and there is room. */
    private boolean enter(Listed listed) throws IOException {
        Version.Stored stored = listed.version.stored();
        HashIndex hashes = index == null ? new HashIndex() : index;
        index = hashes;
        if (stored.rows() > MAX_INDEXED_ROWS || !hashes.reserve(stored.rows(), memory)) {
            return false;
        }
        List<RowHashes> read = new ArrayList<>();
        blocks.each(stored, block -> read.add(shape.hashes(block, by)));
        if (blocks.damage(stored).isPresent()) {
            hashes.reserve(-stored.rows(), Long.MAX_VALUE);
            return false;
        }
        read.forEach(some -> hashes.add(some, numbered.size()));
        numbered.add(listed);
        current.add(listed);
        unindexed.remove(listed);
        add(listed);
        return true;
    }

    private List<Listed> lookUp(Version version) throws IOException {
        HashIndex hashes = Objects.requireNonNull(index);
        BitSet numbers = new BitSet();
        blocks.each(version.stored(), block -> hashes.find(shape.hashes(block, by), Integer.MAX_VALUE, numbers::set));
        return numbers.stream()
                .mapToObj(numbered::get)
                .filter(current::contains)
                .toList();
    }
}
