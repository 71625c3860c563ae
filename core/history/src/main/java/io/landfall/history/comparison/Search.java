package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.Revision;
import io.landfall.rows.stored.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Knows the versions of a dataset, and finds those that share rows with one. */
final class Search {
    /** Two versions without a key are compared by a sample first if both have more rows. */
    private static final long MAX_UNSAMPLED_ROWS = 1_000_000;
    /** So many of the latest versions are tried before a search with a limit. */
    private static final int MAX_TRIED = 64;

    private final RowShape shape;
    private final StoredBlocks blocks;
    private final Comparisons comparisons;
    private final Remarks remarks;
    private final long memory;
    private final Map<String, List<Listed>> byId = new HashMap<>();
    /** These two are filled at the first search; many datasets have none. */
    private final Map<By, Candidates> candidates = new EnumMap<>(By.class);

    private final Map<Version, Listed> latestFirst = new TreeMap<>(Listed.LATEST_FIRST);

    Search(RowShape shape, StoredBlocks blocks, Comparisons comparisons, Remarks remarks, long memory) {
        this.shape = shape;
        this.blocks = blocks;
        this.comparisons = comparisons;
        this.remarks = remarks;
        this.memory = memory;
    }

    /** Lists a version beside the other rows that it has or had. */
    void add(Version version) {
        List<Listed> known = byId.getOrDefault(version.id(), List.of());
        for (Listed listed : known) {
            if (listed.hasRowsOf(version)) {
                if (isUpToDate(listed.version, version)) {
                    return;
                }
                remove(version.id(), listed::equals);
                add(version);
                return;
            }
        }
        Listed listed = new Listed(version);
        byId.put(
                version.id(),
                known.isEmpty()
                        ? List.of(listed)
                        : Stream.concat(known.stream(), Stream.of(listed)).toList());
        if (!candidates.isEmpty()) {
            latestFirst.put(version, listed);
            candidates.values().forEach(each -> each.add(listed));
        }
    }

    private static boolean isUpToDate(Version listed, Version now) {
        return listed.facts().span().equals(now.facts().span())
                && listed.stored().sealedAt().equals(now.stored().sealedAt());
    }

    void remove(String id, Predicate<Listed> gone) {
        List<Listed> known = byId.getOrDefault(id, List.of());
        for (Listed listed : known) {
            if (gone.test(listed)) {
                byId.computeIfPresent(
                        id,
                        (any, all) -> all.size() == 1
                                ? null
                                : all.stream()
                                        .filter(other -> !other.equals(listed))
                                        .toList());
                latestFirst.remove(listed.version);
                candidates.values().forEach(each -> each.remove(listed));
            }
        }
    }

    private Candidates candidates(By by) {
        return candidates.computeIfAbsent(by, any -> {
            Candidates all = new Candidates(by, shape, blocks, memory);
            byId.values().stream().flatMap(List::stream).forEach(listed -> {
                latestFirst.put(listed.version, listed);
                all.add(listed);
            });
            return all;
        });
    }

    List<Shared> find(Version version, By by, Function<String, Optional<Version>> among, int limit) throws IOException {
        Function<String, Optional<Version>> others = id -> id.equals(version.id()) ? Optional.empty() : among.apply(id);
        Candidates all = candidates(by);
        if (version.stored().rows() == 0
                || (blocks.knownSummary(version.stored()).isEmpty()
                        && latestFirst.values().stream()
                                .allMatch(listed -> listed.among(others).isEmpty()))) {
            return List.of();
        }
        List<Shared> found = limit < MAX_TRIED ? amongLatest(version, by, others, limit) : List.of();
        if (found.size() == limit) {
            return found;
        }
        List<Version> open = all.of(version, others);
        open.sort(Listed.LATEST_FIRST);
        if (by != By.KEY) {
            sample(version, open, by);
        }
        found = new ArrayList<>();
        for (int from = 0; from < open.size() && found.size() < limit; ) {
            int to = from + Math.min(open.size() - from, limit - found.size());
            found.addAll(sharing(version, open.subList(from, to), by));
            from = to;
        }
        return found;
    }

    List<Shared> closest(Version version, Function<String, Optional<Version>> among) throws IOException {
        remarks.limited(version);
        Optional<Version> closest = candidates(By.LABELS).closest(version, among);
        return sharing(version, closest.stream().toList(), By.LABELS);
    }

    /** Where keys are numbers of lines, all versions share some. The latest ones then reach the limit. */
    private List<Shared> amongLatest(Version version, By by, Function<String, Optional<Version>> among, int limit)
            throws IOException {
        List<Shared> found = new ArrayList<>();
        Iterator<Listed> latest = latestFirst.values().iterator();
        for (int tried = 0; tried < MAX_TRIED && latest.hasNext(); tried++) {
            Optional<Version> other = latest.next().among(among);
            if (other.isPresent()
                    && (!candidates(by).mayShare(version, other.get())
                            || !found.addAll(sharing(version, List.of(other.get()), by))
                            || found.size() == limit)) {
                break;
            }
        }
        return found;
    }

    private List<Shared> sharing(Version version, List<Version> others, By by) throws IOException {
        List<Shared> all = comparisons.of(version, others, by);
        List<Shared> found = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Version other = others.get(i);
            if (!all.get(i).mine().isEmpty()
                    || (by == By.LABELS
                            && Revision.areMarked(version, other)
                            && comparisons.shareLabels(version, other))) {
                found.add(all.get(i));
            }
        }
        remarks.checkRead(version, others);
        return found;
    }

    private void sample(Version version, List<Version> others, By by) throws IOException {
        if (shape.rules().key().isEmpty() && maySample(version)) {
            List<Version> large =
                    new ArrayList<>(others.stream().filter(Search::maySample).toList());
            large.removeAll(comparisons.sharingSamples(version, large, by));
            remarks.checkRead(version, large);
            if (others.removeAll(large)) {
                remarks.sampled(version);
            }
        }
    }

    /** An answer holds for all rows that two versions share, which a sample does not find. */
    private static boolean maySample(Version version) {
        return version.stored().rows() > MAX_UNSAMPLED_ROWS
                && version.decision().links().isEmpty();
    }
}
