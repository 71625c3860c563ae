package io.landfall.job.sealing.replacement;

import io.landfall.contract.answer.Replacing.Content;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.engine.likeness.RowSketch;
import io.landfall.engine.likeness.RowSketch.Identity;
import io.landfall.job.sealing.replacement.SketchLog.Sketched;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds for the files of a unit the earlier files that they may repeat, by their sketches alone. */
final class Candidates {
    /** Of the files that share a hash, only the newest are taken; otherwise a key that is in every file would pair all of them. */
    private static final int MAX_PER_HASH = 4;

    /** Well below a half, since it is an estimate. */
    private static final double MIN_SHARE = 0.2;

    private final Map<Long, Deque<Sketched>> byHash = new HashMap<>();
    private final Map<List<Long>, List<Sketched>> byDelivery = new HashMap<>();

    private Candidates() {}

    /** An earlier file, with the estimated shares of equal rows and keys. */
    record Candidate(String unit, Content content, double rows, double keys, Identity identity) {}

    /** The likeliest first, by file id. Each of the unit's own files is also compared with those before it. */
    static Map<String, List<Candidate>> of(
            List<Sketched> earlier, List<Sketched> own, Optional<DeliveryRules> expected) {
        Candidates index = new Candidates();
        own.forEach(file -> hashes(file).forEach(hash -> index.byHash.put(hash, new ArrayDeque<>(1))));
        earlier.forEach(index::add);
        Map<String, List<Candidate>> found = new HashMap<>();
        for (Sketched file : own) {
            found.put(file.content().fileId(), index.find(file, expected));
            index.add(file);
        }
        return found;
    }

    private static List<Long> hashes(Sketched file) {
        RowSketch sketch = file.sketch();
        return sketch.keys().isEmpty()
                ? sketch.rows()
                : Stream.concat(sketch.rows().stream(), sketch.keys().stream()).toList();
    }

    private void add(Sketched file) {
        for (Long hash : hashes(file)) {
            Deque<Sketched> holders = byHash.get(hash);
            if (holders != null) {
                holders.removeIf(other -> other.content().equals(file.content()));
                holders.addFirst(file);
                if (holders.size() > MAX_PER_HASH) {
                    holders.removeLast();
                }
            }
        }
        if (!file.sketch().delivery().isEmpty()) {
            byDelivery
                    .computeIfAbsent(file.sketch().delivery(), any -> new ArrayList<>())
                    .add(file);
        }
    }

    private List<Candidate> find(Sketched file, Optional<DeliveryRules> expected) {
        RowSketch sketch = file.sketch();
        Map<Content, Sketched> others = new LinkedHashMap<>();
        for (Long hash : hashes(file)) {
            Objects.requireNonNull(byHash.get(hash)).forEach(other -> others.put(other.content(), other));
        }
        for (Sketched other : byDelivery.getOrDefault(sketch.delivery(), List.of())) {
            if (sketch.identity(other.sketch(), expected) != Identity.OTHER) {
                others.put(other.content(), other);
            }
        }
        return others.isEmpty()
                ? List.of()
                : others.values().stream()
                        .filter(other ->
                                !other.content().fileId().equals(file.content().fileId()))
                        .map(other -> new Candidate(
                                other.unit(),
                                other.content(),
                                RowSketch.share(sketch.rows(), other.sketch().rows()),
                                RowSketch.share(sketch.keys(), other.sketch().keys()),
                                sketch.identity(other.sketch(), expected)))
                        .filter(other ->
                                other.identity() != Identity.OTHER || Math.max(other.rows(), other.keys()) >= MIN_SHARE)
                        .sorted(Comparator.comparing(Candidate::identity)
                                .thenComparingDouble(other -> -other.rows() - other.keys()))
                        .toList();
    }
}
