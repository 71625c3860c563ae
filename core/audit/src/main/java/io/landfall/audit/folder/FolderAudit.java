package io.landfall.audit.folder;

import io.landfall.audit.folder.FolderFinding.Kind;
import io.landfall.audit.folder.Successors.Proof;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Each row that stops counting has a successor with its identity, or a snapshot, a whole later version or a person explains it. Equal
 * rows count in two files only if a person says so.
 *
 * <p>A successor has the row's key. Without keys it has its time and labels. If a text has changed, as from "pending" to "booked", it
 * has its time and figures, or its time and the labels that all files have and that are no status.
 */
public final class FolderAudit {
    /** Later files that have this share of some rows are a whole version of them, and may drop the others in their own days. */
    private static final double WHOLE_IN_ITS_DAYS = 2 / 3.0;

    /** With this share of a whole file, they may drop other days too. */
    private static final double WHOLE = 0.9;

    /** A column with more values is no status. */
    private static final int MAX_STATES = 3;

    /** So many different figures don't recur by chance. */
    private static final int MIN_FIGURES_OF_COPY = 8;

    private final List<FolderFile> files;
    private final boolean areSnapshots;
    private final Successors successors;
    private final List<LongSummaryStatistics> days;

    /** Takes the oldest file first. The scope of a snapshot has its day. */
    public FolderAudit(List<FolderFile> files, boolean areSnapshots) {
        this.files = List.copyOf(files);
        this.areSnapshots = areSnapshots;
        this.successors = new Successors(this.files);
        this.days = files.stream()
                .map(file -> Arrays.stream(file.rows().days())
                        .filter(day -> day != FolderRows.NO_DAY)
                        .summaryStatistics())
                .toList();
    }

    /** Accounts for each row that does not count. */
    public List<FolderFinding> endedRows() {
        if (files.stream().allMatch(file -> file.rows().ended().isEmpty())) {
            return List.of();
        }
        search(files.get(0).rows());
        List<FolderFinding> findings = new ArrayList<>();
        for (int at = 0; at < files.size(); at++) {
            FolderFile file = files.get(at);
            BitSet counted = successors.counted(at);
            BitSet lost = lost(at);
            IntStream dropped = file.rows().ended().stream().filter(row -> !counted.get(row) && !lost.get(row));
            findings.add(FolderFinding.of(Kind.SUCCEEDED, file, "", counted.stream()));
            findings.add(FolderFinding.of(Kind.DROPPED, file, "", dropped));
            findings.add(FolderFinding.of(Kind.LOST, file, "", lost.stream()));
        }
        findings.removeIf(finding -> finding.rows() == 0);
        return Collections.unmodifiableList(findings);
    }

    private void search(FolderRows columns) {
        if (!areSnapshots) { // a copy may have been saved under another date or sender
            successors.search(file -> file.rows().values(""), Proof.WHOLE_FILE);
        }
        if (!columns.keys().isEmpty()) {
            successors.search(file -> hashes(file, file.rows().keys(), List.of()), Proof.KEY);
            return;
        }
        successors.search(file -> hashes(file, file.rows().times(), file.rows().labels()), Proof.ONE_FOR_ONE);
        if (!columns.times().isEmpty() && !columns.figures().isEmpty()) {
            searchWithout(FolderRows::figures, FolderAudit::isLacking);
        }
        searchWithout(FolderRows::labels, FolderAudit::isLacking);
        searchWithout(FolderRows::labels, values -> isLacking(values) || isStatus(values));
        searchWithoutCounts(columns);
    }

    /**
     * Integers that vary within a file are counts, and may be revised, if the time and the other labels distinguish all rows of each file.
     * A file with one row for each day is the usual case.
     */
    private void searchWithoutCounts(FolderRows columns) {
        if (columns.integers().isEmpty() || !successors.areOpen()) {
            return;
        }
        List<Integer> kept = IntStream.range(0, columns.labels().size())
                .filter(column -> !columns.integers().get(column)
                        || files.stream()
                                .allMatch(file -> distinct(file.rows().labels().get(column)) <= 1))
                .boxed()
                .toList();
        Function<FolderFile, long[]> identity = file -> hashes(
                file,
                file.rows().times(),
                kept.stream().map(file.rows().labels()::get).toList());
        if (files.stream()
                .allMatch(file -> distinct(identity.apply(file)) == file.rows().size())) {
            successors.search(identity, Proof.ONE_FOR_ONE);
        }
    }

    private static int distinct(long[] hashes) {
        Slots slots = new Slots(hashes.length);
        Arrays.stream(hashes).forEach(slots::add);
        return slots.size();
    }

    /** Searches by the time and some columns, without those that are doubtful by their numbers of values in each file. */
    private void searchWithout(
            Function<FolderRows, List<long[]>> columns, Predicate<LongSummaryStatistics> isDoubtful) {
        if (!successors.areOpen()) {
            return;
        }
        List<Integer> kept = IntStream.range(
                        0, columns.apply(files.get(0).rows()).size())
                .filter(column -> !isDoubtful.test(files.stream()
                        .filter(file -> file.rows().size() > 1)
                        .mapToLong(
                                file -> Arrays.stream(columns.apply(file.rows()).get(column))
                                        .distinct()
                                        .limit(MAX_STATES + 1)
                                        .count())
                        .summaryStatistics()))
                .boxed()
                .toList();
        successors.search(
                file -> hashes(
                        file,
                        file.rows().times(),
                        kept.stream().map(columns.apply(file.rows())::get).toList()),
                Proof.IF_UNIQUE);
    }

    /** Columns come and go. A file that lacks one has only one value in it. */
    private static boolean isLacking(LongSummaryStatistics values) {
        return values.getMin() == 1 && values.getMax() > 1;
    }

    /** A text that is the same throughout each file, such as a shop, names the file's subject. */
    private static boolean isStatus(LongSummaryStatistics values) {
        return values.getMax() > 1 && values.getMax() <= MAX_STATES;
    }

    private static long[] hashes(FolderFile file, List<long[]> some, List<long[]> others) {
        return file.rows().hashes(file.scope(), List.of(some, others));
    }

    private BitSet lost(int at) {
        FolderFile file = files.get(at);
        FolderRows rows = file.rows();
        BitSet missing = successors.missing(at);
        if (missing.isEmpty() || file.isEndedByPerson()) {
            return new BitSet();
        }
        int[] versions = IntStream.range(0, files.size())
                .filter(other -> other != at && files.get(other).scope().equals(file.scope()))
                .filter(other ->
                        other > at || (!rows.counts() && files.get(other).rows().counts()))
                .toArray();
        double share = 1 - missing.cardinality() / (double) rows.ended().cardinality();
        if (!rows.counts() && (share >= WHOLE || (areSnapshots && versions.length > 0))) {
            return new BitSet();
        }
        IntPredicate isDropped = row -> rows.days()[row] == FolderRows.NO_DAY
                ? !rows.counts()
                : IntStream.of(versions)
                        .mapToObj(days::get)
                        .anyMatch(span -> span.getMin() <= rows.days()[row] && rows.days()[row] <= span.getMax());
        BitSet lost = new BitSet();
        missing.stream()
                .filter(row -> share < WHOLE_IN_ITS_DAYS || !isDropped.test(row))
                .forEach(lost::set);
        return lost;
    }

    /**
     * The rows that count in two files of one scope, at the later file: equal ones, or those with one key and time. Without dates, a
     * few are equal by chance. A copy with its texts in another spelling or language has the times and figures of its original.
     */
    public List<FolderFinding> doubledRows() {
        List<FolderFinding> equal = doubledRows(
                file -> file.rows().keys().isEmpty()
                        ? file.rows().values(file.scope())
                        : hashes(file, file.rows().keys(), file.rows().times()),
                FolderAudit::isBeyondChance);
        if (files.stream()
                .map(FolderFile::rows)
                .anyMatch(rows -> rows.labels().isEmpty() || rows.figures().isEmpty())) {
            return equal;
        }
        Set<String> named = equal.stream().map(FolderFinding::file).collect(Collectors.toSet());
        Stream<FolderFinding> copies =
                doubledRows(
                                file -> hashes(
                                        file, file.rows().times(), file.rows().figures()),
                                FolderAudit::isCopy)
                        .stream()
                        .filter(finding -> !named.contains(finding.file()));
        return Stream.concat(equal.stream(), copies).toList();
    }

    /** Judges the rows of a file that have the identity of a row of an earlier one. */
    private interface Repetition {
        boolean isProven(FolderFile file, FolderFile other, BitSet rows);
    }

    private List<FolderFinding> doubledRows(Function<FolderFile, long[]> identity, Repetition repetition) {
        int counting = files.stream()
                .mapToInt(file -> file.rows().size() - file.rows().ended().cardinality())
                .sum();
        Slots slots = new Slots(counting);
        int[] firstFile = new int[counting];
        List<FolderFinding> findings = new ArrayList<>();
        for (int at = 0; at < files.size(); at++) {
            FolderFile file = files.get(at);
            long[] values = identity.apply(file);
            Map<Integer, BitSet> repeated = new TreeMap<>();
            BitSet ended = file.rows().ended();
            for (int row = ended.nextClearBit(0); row < values.length; row = ended.nextClearBit(row + 1)) {
                int known = slots.size();
                int slot = slots.add(values[row]);
                if (slot == known) {
                    firstFile[slot] = at;
                } else if (firstFile[slot] != at) {
                    repeated.computeIfAbsent(firstFile[slot], any -> new BitSet())
                            .set(row);
                }
            }
            repeated.forEach((other, rows) -> {
                if (repetition.isProven(file, files.get(other), rows) && !areKept(file, files.get(other))) {
                    findings.add(
                            FolderFinding.of(Kind.TWICE, file, files.get(other).id(), rows.stream()));
                }
            });
        }
        return findings;
    }

    private static boolean isBeyondChance(FolderFile file, FolderFile other, BitSet rows) {
        return !file.rows().keys().isEmpty()
                || rows.stream().anyMatch(row -> file.rows().days()[row] != FolderRows.NO_DAY)
                || 2 * rows.cardinality()
                        > Math.min(file.rows().size(), other.rows().size());
    }

    /** Whether nearly all rows of the shorter file recur, and have figures of their own. Hours and fixed prices recur anyway. */
    private static boolean isCopy(FolderFile file, FolderFile other, BitSet rows) {
        if (rows.cardinality()
                        < WHOLE * Math.min(file.rows().size(), other.rows().size())
                || isOtherPeriod(file, other, rows)) {
            return false;
        }
        long[] figures = hashes(file, file.rows().figures(), List.of());
        int distinct = distinct(rows.stream().mapToLong(row -> figures[row]).toArray());
        return distinct >= MIN_FIGURES_OF_COPY && 2 * distinct > rows.cardinality();
    }

    /** Rents and salaries without dates are the same each month, but for a text that all rows of a file have, such as "Rent for May". */
    private static boolean isOtherPeriod(FolderFile file, FolderFile other, BitSet rows) {
        return rows.stream().allMatch(row -> file.rows().days()[row] == FolderRows.NO_DAY)
                && IntStream.range(0, file.rows().labels().size()).anyMatch(column -> {
                    long[] own = file.rows().labels().get(column);
                    long[] theirs = other.rows().labels().get(column);
                    return distinct(own) == 1 && distinct(theirs) == 1 && own[0] != theirs[0];
                });
    }

    private static boolean areKept(FolderFile file, FolderFile other) {
        return file.keptBeside().contains(other.id()) || other.keptBeside().contains(file.id());
    }
}
