package io.landfall.drafting.series;

import io.landfall.audit.folder.FolderRows;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.history.check.AuditFolder;
import io.landfall.history.decision.VersionRows;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.RowShape;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The rows that a draft has read, for a trial. They have no corrections, marks or damage, and effects count only rows. */
final class SampledRows implements VersionRows, AuditFolder.Source {
    private final RelationRules rules;
    private final RowShape shape;
    private final Map<String, SeenFile> files;
    private final Map<List<Object>, Shared> compared = new HashMap<>();

    /** Takes the files by the ids of their versions. */
    SampledRows(RelationRules rules, Map<String, SeenFile> files) {
        this.rules = rules;
        this.shape = new RowShape(rules);
        this.files = files;
    }

    /** For each of some hashes the index of an equal one among others, or -1. Equal ones are paired in their order. */
    static int[] partners(long[] mine, long[] theirs) {
        Map<Long, Integer> firsts = new HashMap<>();
        int[] next = new int[theirs.length];
        for (int row = theirs.length - 1; row >= 0; row--) {
            next[row] = Objects.requireNonNullElse(firsts.put(theirs[row], row), -1);
        }
        int[] partners = new int[mine.length];
        for (int row = 0; row < mine.length; row++) {
            partners[row] = firsts.getOrDefault(mine[row], -1);
            if (partners[row] >= 0) {
                firsts.put(mine[row], next[partners[row]]);
            }
        }
        return partners;
    }

    static int count(int[] partners) {
        return (int) Arrays.stream(partners).filter(row -> row >= 0).count();
    }

    private SeenFile file(Version version) {
        return Objects.requireNonNull(files.get(version.id()));
    }

    long[] hashes(SeenFile file, By by) {
        return file.hashes(
                switch (by) {
                    case KEY -> rules.key();
                    case VALUES -> shape.compared();
                    case LABELS -> shape.labels();
                });
    }

    private RowSet where(Version version, IntPredicate holds) {
        RowSet.Builder rows = new RowSet.Builder();
        IntStream.range(0, file(version).size()).filter(holds).forEach(row -> rows.add(row + 1L));
        return rows.build();
    }

    /** A trial weighs rows, so they have no amounts. */
    @Override
    public FolderRows rows(Version version, RowSet ended) {
        SeenFile file = file(version);
        long[] days = new long[file.size()];
        BitSet indexes = new BitSet();
        for (int row = 0; row < days.length; row++) {
            days[row] = file.day(row).map(LocalDate::toEpochDay).orElse(FolderRows.NO_DAY);
            indexes.set(row, ended.contains(row + 1L));
        }
        return shape.forAudit(name -> file.hashes(List.of(name)), days, new double[days.length], indexes);
    }

    @Override
    public List<Shared> find(Version version, By by, Function<String, Optional<Version>> among, int limit) {
        return files.keySet().stream()
                .filter(id -> !id.equals(version.id()))
                .flatMap(id -> among.apply(id).stream())
                .map(other -> compare(version, other, by))
                .filter(shared -> !shared.mine().isEmpty())
                .limit(limit)
                .toList();
    }

    @Override
    public List<Shared> closest(Version version, Function<String, Optional<Version>> among) {
        return find(version, By.LABELS, among, Integer.MAX_VALUE).stream()
                .max(Comparator.comparingLong(shared -> shared.mine().size()))
                .stream()
                .toList();
    }

    @Override
    public Shared compare(Version version, Version other, By by) {
        return compared.computeIfAbsent(List.of(version.id(), other.id(), by), any -> pairs(version, other, by));
    }

    /** Labels identify rows only in versions that may be of one time, and where both have equally many with them. */
    private long[] identities(Version version, Version other, By by) {
        long[] own = hashes(file(version), by);
        if (by != By.LABELS) {
            return own;
        }
        long[] values = hashes(file(version), By.VALUES);
        if (file(version).span().isEmpty()
                && !version.facts().date().equals(other.facts().date())) {
            return values;
        }
        Map<Long, Integer> surplus = new HashMap<>();
        Arrays.stream(own).forEach(hash -> surplus.merge(hash, 1, Integer::sum));
        Arrays.stream(hashes(file(other), by)).forEach(hash -> surplus.merge(hash, -1, Integer::sum));
        return IntStream.range(0, own.length)
                .mapToLong(row -> surplus.getOrDefault(own[row], 0) == 0 ? own[row] : values[row])
                .toArray();
    }

    private Shared pairs(Version version, Version other, By by) {
        if (by == By.KEY && rules.key().isEmpty()) {
            return new Shared(other.id(), RowSet.NONE, RowSet.NONE, RowSet.NONE, false);
        }
        int[] partners = partners(identities(version, other, by), identities(other, version, by));
        long[] mine = hashes(file(version), By.VALUES);
        long[] theirs = hashes(file(other), By.VALUES);
        BitSet paired = new BitSet();
        Arrays.stream(partners).filter(row -> row >= 0).forEach(paired::set);
        return new Shared(
                other.id(),
                where(version, row -> partners[row] >= 0),
                where(other, paired::get),
                where(version, row -> partners[row] >= 0 && mine[row] == theirs[partners[row]]),
                version.facts().span().isPresent());
    }

    @Override
    public RowSet within(Version version, Span span) {
        SeenFile file = file(version);
        if (file.span().isEmpty()) {
            return where(
                    version,
                    row -> version.facts().span().filter(span::overlaps).isPresent());
        }
        return where(
                version,
                row -> file.day(row)
                        .map(day -> span.covers(new Span(day.atStartOfDay(), day.atStartOfDay())))
                        .orElse(false));
    }

    @Override
    public Effect effect(List<Selection> ending, List<Selection> beginning) {
        By identity = rules.key().isEmpty() ? By.LABELS : By.KEY;
        long[] before = hashes(ending, By.VALUES);
        long[] after = hashes(beginning, By.VALUES);
        int equal = count(partners(before, after));
        int kept = Math.max(equal, count(partners(hashes(ending, identity), hashes(beginning, identity))));
        return equal == Math.max(before.length, after.length)
                ? Effect.NONE
                : new Effect(List.of(new Effect.Slice(
                        "",
                        "1970-01",
                        Optional.empty(),
                        after.length - kept,
                        kept - equal,
                        before.length - kept,
                        List.of())));
    }

    private long[] hashes(List<Selection> selections, By by) {
        return selections.stream()
                .flatMapToLong(each -> {
                    long[] all = hashes(file(each.version()), by);
                    return IntStream.range(0, all.length)
                            .filter(row -> each.rows().contains(row + 1L))
                            .mapToLong(row -> all[row]);
                })
                .toArray();
    }

    @Override
    public List<Version> resembling(Version version, List<Version> smaller) {
        return smaller.stream()
                .filter(other -> 2 * compare(version, other, By.LABELS).mine().size()
                        > other.stored().rows())
                .toList();
    }

    @Override
    public List<Message> unusual(Version version) {
        return List.of();
    }

    @Override
    public Optional<List<CorrectedRow>> corrected(Version version, Version other) {
        return Optional.of(List.of());
    }

    @Override
    public List<Version> unreadable(Version version) {
        return List.of();
    }

    @Override
    public boolean isDamaged(Version version) {
        return false;
    }

    @Override
    public void takeAsLost(Predicate<Version.Stored> rows) {}

    /** A draft tries such texts as a key. */
    @Override
    public boolean hasDistinctTexts(Version version) {
        return false;
    }

    @Override
    public long sharedTexts(Version version, Version other) {
        return count(partners(file(version).hashes(shape.texts()), file(other).hashes(shape.texts())));
    }

    @Override
    public RowSet repeatedKeys(Version version, boolean firstCounts) {
        return RowSet.NONE;
    }

    @Override
    public Set<FormFigure> figures(Version version) {
        return Set.of();
    }

    @Override
    public Map<String, Long> marks(Version version) {
        return Map.of();
    }

    @Override
    public List<Effect.Difference> totals(List<Selection> selections) {
        return List.of();
    }
}
