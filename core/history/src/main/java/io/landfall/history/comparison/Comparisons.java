package io.landfall.history.comparison;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.history.comparison.HashJoin.Paired;
import io.landfall.history.comparison.HashJoin.Side;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.Recent;
import io.landfall.rows.stored.RowHashes;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Finds the pairs between versions. Results are cached, since each answer to a question is tried. */
final class Comparisons {
    /** So many rows at each end of a version are its sample. */
    static final int SAMPLED_ROWS = 10_000;

    private static final int ONE_PROBED_IN = 4;
    private static final int ONE_LABEL_PROBED_IN = 3;
    private static final int FIRST_ROWS = 1_000;

    private final RowShape shape;
    private final StoredBlocks blocks;
    private final HashJoin join;
    private final Recent<Subject, Shared> known;
    private @Nullable List<String> identifying;

    private record Subject(FileRef mine, String other, FileRef theirs, By by) {
        Subject(Version version, Version other, By by) {
            this(version.stored().file(), other.id(), other.stored().file(), by);
        }
    }

    Comparisons(RowShape shape, StoredBlocks blocks, long memory) {
        this.shape = shape;
        this.blocks = blocks;
        this.join = new HashJoin(memory);
        this.known = new Recent<>(memory / 2);
    }

    /** The pairs with each of the others, in their order. */
    List<Shared> of(Version version, List<Version> others, By by) throws IOException {
        Map<String, Shared> results = new HashMap<>();
        List<Version> open = new ArrayList<>();
        for (Version other : others) {
            if (shape.mayPair(version, other, by)) {
                known.get(new Subject(version, other, by))
                        .ifPresentOrElse(shared -> results.put(other.id(), shared), () -> open.add(other));
            }
        }
        List<Version> ordered = probe(version, blocks.byPart(withinBounds(version, open, by)), by);
        List<Shared> fresh = ordered.isEmpty()
                ? List.of()
                : by == By.LABELS ? byLabels(version, ordered) : compare(version, ordered, by);
        for (int i = 0; i < ordered.size(); i++) {
            Version other = ordered.get(i);
            Shared shared = fresh.get(i);
            if (wereRead(version, other)) {
                results.put(other.id(), shared);
                remember(version, other, by, shared);
            }
        }
        return others.stream()
                .map(other -> results.getOrDefault(other.id(), noPairs(other)))
                .toList();
    }

    /** The equal rows of two versions, if they were compared lately. */
    Optional<Shared> knownEqual(Version version, Version other) {
        return known.get(new Subject(version, other, By.VALUES)).filter(any -> wereRead(version, other));
    }

    private static Shared noPairs(Version other) {
        return new Shared(other.id(), RowSet.NONE, RowSet.NONE, RowSet.NONE, false);
    }

    private boolean wereRead(Version version, Version other) {
        return blocks.damage(version.stored()).isEmpty()
                && blocks.damage(other.stored()).isEmpty();
    }

    /** Leaves out the others whose texts in some column are all below or all above those of the version. */
    private List<Version> withinBounds(Version version, List<Version> others, By by) throws IOException {
        List<String> columns = switch (by) {
            case KEY -> List.of();
            case VALUES -> shape.compared();
            case LABELS -> shape.labels();
        };
        List<Version> left = new ArrayList<>();
        for (Version other : others) {
            if (!blocks.differIn(columns, version.stored(), other.stored())) {
                left.add(other);
            }
        }
        return left;
    }

    /** Leaves out the others that differ in a few columns, so that their further columns need not be read. */
    private List<Version> probe(Version version, List<Version> others, By by) throws IOException {
        if (by == By.KEY || others.stream().allMatch(other -> isExpectedToRepeat(version, other))) {
            return others;
        }
        List<String> columns = probed(by).size() < 2 ? identifying(version) : probed(by);
        if (columns.isEmpty()) {
            return others;
        }
        Function<Block, RowHashes> hashes = block -> shape.hashes(block, columns);
        List<Paired> pairs = join.pair(
                near(version, others, by, hashes),
                others.stream()
                        .map(other -> near(other, List.of(version), by, hashes))
                        .toList(),
                true);
        List<Version> left = new ArrayList<>();
        for (int i = 0; i < others.size(); i++) {
            Version other = others.get(i);
            if (!pairs.get(i).mine().rows().isEmpty()) {
                left.add(other);
            } else if (wereRead(version, other)) {
                remember(version, other, By.VALUES, noPairs(other));
                if (shape.labels().containsAll(columns)) {
                    remember(version, other, By.LABELS, noPairs(other));
                }
            }
        }
        return left;
    }

    /** The exports of a series repeat the rows of the time that they share, so a probe would only add a pass. */
    private boolean isExpectedToRepeat(Version version, Version other) {
        return shape.rules().displacesByTime()
                && shape.pairsShareTime(By.VALUES)
                && version.sender().equals(other.sender())
                && version.spans(other, Span::overlaps).orElse(false);
    }

    /** Rows with other labels also have other values, so one probe serves both searches if most columns are labels. */
    private List<String> probed(By by) {
        List<String> labels = RowShape.spread(shape.labels(), shape.labels().size() / ONE_LABEL_PROBED_IN);
        int values = shape.compared().size() / ONE_PROBED_IN;
        return switch (by) {
            case KEY -> List.of();
            case VALUES -> labels.size() >= values ? labels : RowShape.spread(shape.probed(), values);
            case LABELS -> labels;
        };
    }

    /** In a narrow table, a label whose values differ in nearly all first rows of a long version, such as the number of an order. */
    private List<String> identifying(Version version) throws IOException {
        if (identifying == null
                && version.stored().rows() > SAMPLED_ROWS
                && shape.compared().size() > 2) {
            Map<String, Set<Long>> values = new LinkedHashMap<>();
            blocks.each(
                    version.stored(),
                    RowSet.of(LongStream.rangeClosed(1, FIRST_ROWS).toArray()),
                    block -> {
                        for (String label : shape.texts()) {
                            LongStream.of(shape.hashes(block, List.of(label)).high)
                                    .forEach(values.computeIfAbsent(label, any -> new HashSet<>())::add);
                        }
                    });
            identifying = values.entrySet().stream()
                    .filter(label -> label.getValue().size() > FIRST_ROWS - FIRST_ROWS / 100)
                    .map(Map.Entry::getKey)
                    .limit(1)
                    .toList();
        }
        return identifying == null ? List.of() : identifying;
    }

    private void remember(Version version, Version other, By by, Shared shared) {
        long bytes =
                shared.mine().bytes() + shared.theirs().bytes() + shared.equal().bytes();
        known.put(new Subject(version, other, by), shared, bytes);
        if (by == By.VALUES) {
            known.put(
                    new Subject(other, version, by),
                    new Shared(
                            version.id(),
                            /* mine= */ shared.theirs(),
                            /* theirs= */ shared.mine(),
                            /* equal= */ shared.theirs(),
                            shared.dated()),
                    bytes);
        }
    }

    private List<Shared> compare(Version version, List<Version> others, By by) throws IOException {
        Function<Block, RowHashes> hashes = block -> shape.hashes(block, by);
        List<Paired> pairs = join.pair(
                near(version, others, by, hashes),
                others.stream()
                        .map(other -> near(other, List.of(version), by, hashes))
                        .toList(),
                by == By.VALUES);
        List<RowSet> theirs =
                pairs.stream().map(paired -> paired.theirs().rows()).toList();
        boolean isAny = theirs.stream().anyMatch(rows -> !rows.isEmpty());
        List<Paired> equal = by == By.KEY && isAny ? equal(version, others, pairs, theirs) : pairs;
        // A date that is not compared does not make equal rows a repetition.
        RowSet dated = isAny && (by == By.KEY || shape.pairsShareTime(by)) ? dated(version) : RowSet.NONE;
        List<Shared> all = new ArrayList<>();
        for (int i = 0; i < others.size(); i++) {
            RowSet mine = pairs.get(i).mine().rows();
            all.add(new Shared(
                    others.get(i).id(),
                    mine,
                    theirs.get(i),
                    by == By.KEY ? equal.get(i).mine().rows() : mine,
                    !mine.intersect(dated).isEmpty()));
        }
        return all;
    }

    private List<Shared> byLabels(Version version, List<Version> others) throws IOException {
        List<Shared> all = new ArrayList<>(of(version, others, By.VALUES));
        for (int i = 0; i < others.size(); i++) {
            Version other = others.get(i);
            boolean identify = false;
            for (Function<Block, RowHashes> labels : shape.identities()) {
                if (labelsIdentify(version, other, labels)) {
                    identify = true;
                    all.set(i, further(version, other, all.get(i), labels));
                }
            }
            if (identify && mayHaveOtherTexts(version, other, all.get(i))) {
                all.set(i, further(version, other, all.get(i), shape::timeAndFigures));
            }
        }
        return all;
    }

    /** Adds the pairs among the rows that have none yet. */
    private Shared further(Version version, Version other, Shared known, Function<Block, RowHashes> hashes)
            throws IOException {
        if (known.mine().size()
                == Math.min(version.stored().rows(), other.stored().rows())) {
            return known;
        }
        Paired paired = join.pairEvenly(
                side(version, RowSet.ALL.minus(known.mine()), hashes),
                side(other, RowSet.ALL.minus(known.theirs()), hashes));
        RowSet mine = known.mine().plus(paired.mine().rows());
        return new Shared(
                other.id(),
                mine,
                known.theirs().plus(paired.theirs().rows()),
                known.equal(),
                !mine.isEmpty()
                        && shape.pairsShareTime(By.LABELS)
                        && !mine.intersect(dated(version)).isEmpty());
    }

    /** Labels that a version has several times may stand for other rows: of another month, or on either side of a cut within a day. */
    private boolean labelsIdentify(Version one, Version other, Function<Block, RowHashes> labels) throws IOException {
        if (!shape.labelsIdentify() && !shareTime(one, other)) {
            return false;
        }
        boolean mayRepeat = shape.hasLabels()
                && (one.facts().span().equals(other.facts().span())
                        || (shape.labelsIdentify()
                                && RelationRules.sharedBoundary(one, other).isEmpty()));
        return mayRepeat || (areDistinct(one, labels) && areDistinct(other, labels));
    }

    private boolean shareTime(Version one, Version other) {
        return one.spans(other, Span::overlaps)
                .orElse(one.facts().date().equals(other.facts().date())
                        && (one.facts().date().isPresent() || shape.rules().areUndated(one, other)));
    }

    boolean areDistinct(Version version, Function<Block, RowHashes> hashes) throws IOException {
        return join.repeated(side(version, RowSet.ALL, hashes), true).rows().isEmpty();
    }

    /** Whether two versions that may be of one time have an identity in common, however often. */
    boolean shareLabels(Version one, Version other) throws IOException {
        return (shape.labelsIdentify() || shareTime(one, other))
                && !shared(one, other, block -> shape.hashes(block, By.LABELS)).isEmpty();
    }

    /** The rows of one version whose hash the other has. */
    RowSet shared(Version one, Version other, Function<Block, RowHashes> hashes) throws IOException {
        return join.pair(side(one, RowSet.ALL, hashes), side(other, RowSet.ALL, hashes), false)
                .mine()
                .rows();
    }

    /** Two sales of a day may have the same price, so both versions must be exports of mostly the same rows. */
    private boolean mayHaveOtherTexts(Version version, Version other, Shared shared) throws IOException {
        Optional<Span> mine = version.facts().span();
        Optional<Span> theirs = other.facts().span();
        long pairs = shared.mine().size();
        return shape.hasTimeAndFigures()
                && shape.rules().key().isEmpty()
                && pairs > 1
                && mine.isPresent()
                && theirs.isPresent()
                && 2 * pairs > within(version, Bounds.of(theirs.get())).size()
                && 2 * pairs > within(other, Bounds.of(mine.get())).size();
    }

    /** Only rows that share their key can be equal. */
    private List<Paired> equal(Version version, List<Version> others, List<Paired> byKey, List<RowSet> theirs)
            throws IOException {
        Function<Block, RowHashes> hashes = block -> shape.addValues(block, shape.hashes(block, By.KEY), false);
        RowSet mine = byKey.size() == 1 ? byKey.get(0).mine().rows() : RowSet.ALL;
        return join.pair(
                side(version, mine, hashes),
                IntStream.range(0, others.size())
                        .mapToObj(i -> side(others.get(i), theirs.get(i), hashes))
                        .toList(),
                false);
    }

    private RowSet dated(Version version) throws IOException {
        RowSummary summary = blocks.summary(version.stored());
        return summary.hasUndatedRows() ? within(version, summary.times()) : RowSet.ALL;
    }

    RowSet within(Version version, Bounds span) throws IOException {
        if (blocks.knownSummary(version.stored())
                .filter(summary -> !summary.times().overlaps(span))
                .isPresent()) {
            return RowSet.NONE;
        }
        return blocks.within(version.stored(), span);
    }

    RowSet repeatedKeys(Version version, boolean firstCounts) throws IOException {
        if (blocks.summary(version.stored())
                .keys()
                .map(RowSummary.Keys::distinct)
                .orElse(true)) {
            return RowSet.NONE;
        }
        return join.repeated(side(version, RowSet.ALL, block -> shape.hashes(block, By.KEY)), firstCounts)
                .rows();
    }

    /** Those of the others of whose first or last rows a version has any. It reads the version only once. */
    List<Version> sharingSamples(Version version, List<Version> others, By by) throws IOException {
        Side samples = new Side(2L * SAMPLED_ROWS * others.size(), consumer -> {
            for (int i = 0; i < others.size(); i++) {
                long index = i;
                long tail = others.get(i).stored().rows() - SAMPLED_ROWS;
                AtomicLong seen = new AtomicLong();
                blocks.each(others.get(i).stored(), block -> {
                    long first = seen.getAndAdd(block.size());
                    Block ends = block.where(row -> first + row < SAMPLED_ROWS || first + row >= tail);
                    if (ends.size() > 0) {
                        consumer.accept(
                                shape.hashes(ends, by),
                                LongStream.generate(() -> index)
                                        .limit(ends.size())
                                        .toArray());
                    }
                });
            }
        });
        return join
                .pair(samples, side(version, RowSet.ALL, block -> shape.hashes(block, by)), false)
                .mine()
                .bits()
                .stream()
                .mapToObj(others::get)
                .toList();
    }

    /** The rows of a version that may have pairs in the others, by their times. Exports mostly share only some days. */
    private Side near(Version version, List<Version> others, By by, Function<Block, RowHashes> hashes) {
        Optional<RowSummary> own = blocks.knownSummary(version.stored());
        List<RowSummary> theirs = others.stream()
                .flatMap(other -> blocks.knownSummary(other.stored()).stream())
                .toList();
        if (!shape.pairsShareTime(by)
                || version.stored().rows() < StoredBlocks.MIN_LARGE_ROWS
                || own.isEmpty()
                || theirs.size() < others.size()) {
            return side(version, RowSet.ALL, hashes);
        }
        TimeWindow window = TimeWindow.around(
                theirs.stream().flatMap(summary -> summary.months().stream()).toList());
        return new Side(
                window.rowsOf(own.get().months()),
                consumer -> blocks.each(version.stored(), block -> {
                    Block some = block.where(window.in(shape, block));
                    if (some.size() > 0) {
                        consumer.accept(hashes.apply(some), some.rowNumbers());
                    }
                }));
    }

    private Side side(Version version, RowSet rows, Function<Block, RowHashes> hashes) {
        return new Side(
                Math.min(rows.size(), version.stored().rows()),
                consumer -> blocks.each(
                        version.stored(), rows, block -> consumer.accept(hashes.apply(block), block.rowNumbers())));
    }
}
