package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.audit.RunningSums.Run;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.TotalLabel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Proves lines to be the sums of the rows next to them. A line that looks like a row needs a match that is unlikely by chance. The sum of
 * one row proves nothing, unless the line is unlike the rows and like sums that are proven, or a proven total leaves it out.
 */
final class SumProofs {

    private static final int MAX_LEADS = 6;
    private static final int MAX_MOVED = 3;

    /** Bounds the work for a table with many such lines, in steps of the search. */
    private static final long BUDGET = 400_000_000;

    private static final int MIN_WINDOW = 200;

    /** The digits of a match that hardly one in a thousand such lines has by chance. */
    private static final double BEYOND_CHANCE = 3;

    /** What it adds that a run begins and ends just where a group does. */
    private static final double OF_A_GROUP = 0.5;

    private final RunningSums sums;
    private final List<LeftLine> all;

    /** Those that were open at the start. */
    private final List<LeftLine> lines;

    /** Where groups may begin and end: at the ends of the table, and at each line that is no row. */
    private final BitSet edges = new BitSet();

    private final int window;

    SumProofs(RunningSums sums, List<LeftLine> lines) {
        this.sums = sums;
        this.all = lines;
        this.lines = lines.stream().filter(line -> line.is(Verdict.OPEN)).toList();
        this.window = (int) Math.max(MIN_WINDOW, BUDGET / (2L * MAX_LEADS * Math.max(1, this.lines.size())));
        edges.set(0);
        edges.set(sums.size());
        lines.forEach(line -> edges.set(line.place));
    }

    void prove() {
        lines.forEach(line -> line.run = best(line));
        lines.stream().filter(this::isSure).forEach(line -> line.verdict = Verdict.PROVEN);
        Map<Looks.Look, Double> ofPeers = new HashMap<>();
        lines.forEach(line -> ofPeers.merge(line.look, support(line), Double::sum));
        for (LeftLine line : lines) {
            Run run = line.run.filter(this::isGroup).orElse(null);
            if (run != null && line.is(Verdict.OPEN) && (run.parts() > 1 || line.isUnlike)) {
                double others = ofPeers.getOrDefault(line.look, 0.0) - support(line);
                boolean isLikeSums = others + 1e-9 >= (line.isUnlike ? OF_A_GROUP : BEYOND_CHANCE)
                        && (line.isUnlike || agreesMostly(line, run));
                line.verdict = isLikeSums ? Verdict.PROVEN : Verdict.OPEN;
            }
        }
        proveByTotals();
        proveParts();
    }

    /** What a line that has the sum of a whole group says for the others that look like it. */
    private double support(LeftLine line) {
        return line.run
                .filter(run -> isGroup(run) && agreesMostly(line, run))
                .map(run -> run.parts() > 1 ? run.digits() + OF_A_GROUP : line.isUnlike ? OF_A_GROUP : 0)
                .orElse(0.0);
    }

    private Optional<Run> best(LeftLine line) {
        List<Run> runs = new ArrayList<>();
        for (double[] figures : placements(line)) {
            runs.add(sums.compare(figures, 0, sums.size(), line.isUnlike));
            runs.add(sums.compare(figures, 0, line.place, line.isUnlike));
            IntStream.range(0, figures.length)
                    .filter(column -> Math.abs(figures[column]) > 0)
                    .limit(MAX_LEADS)
                    .forEach(lead -> IntStream.of(-1, 1)
                            .forEach(step ->
                                    runs.addAll(sums.runs(figures, lead, line.place, step, window, line.isUnlike))));
            if (runs.stream().anyMatch(run -> !run.matched().isEmpty())) {
                break;
            }
        }
        return runs.stream()
                .filter(run -> !run.matched().isEmpty())
                .max(Comparator.comparingDouble(
                                (Run run) -> evidence(run) + (isGroup(run) ? 0.1 : 0) + (run.parts() > 1 ? 1 : 0))
                        .thenComparingInt(run -> run.to() - run.from()));
    }

    /** The figures of a line. A few sums may also stand in other columns than their parts. */
    private static List<double[]> placements(LeftLine line) {
        List<double[]> placements = new ArrayList<>(List.of(line.figures));
        int[] stated = line.stated().toArray();
        for (int own : line.isUnlike && stated.length <= MAX_MOVED ? stated : new int[0]) {
            for (int column = 0; column < line.figures.length; column++) {
                double[] moved = new double[line.figures.length];
                moved[column] = line.figures[own];
                placements.add(moved);
            }
        }
        return placements;
    }

    private boolean isGroup(Run run) {
        return edges.get(run.from()) && edges.get(run.to());
    }

    /** A run that may end anywhere had as many chances as it has parts. */
    private double evidence(Run run) {
        return run.digits() - (isGroup(run) ? 0 : Math.log10(run.parts()));
    }

    private static boolean agreesMostly(LeftLine line, Run run) {
        return 2L * run.matched().cardinality() + (line.isUnlike || run.digits() >= BEYOND_CHANCE ? 1 : 0)
                        > line.stated().count()
                || run.digits() >= 2 * BEYOND_CHANCE;
    }

    private boolean isSure(LeftLine line) {
        if (line.run.isEmpty()) {
            return false;
        }
        Run run = line.run.get();
        boolean isClaimed = line.look.label() == TotalLabel.SURE || (line.isUnlike && line.look.hasFormula());
        boolean isWhole = run.to() - run.from() == sums.size();
        if (isClaimed) {
            return isGroup(run) || run.parts() > 1;
        }
        if (line.isUnlike) {
            return run.parts() > 1 ? evidence(run) >= (isGroup(run) && agreesMostly(line, run) ? 0 : 2) : isWhole;
        }
        // Two payments often add up to a third one, and so do their taxes. A line with all of several names needs a
        // whole group.
        boolean mayBeChance = !isGroup(run)
                && ((run.parts() == 2 && run.matched().cardinality() == 1)
                        || line.look.names().cardinality() > 2);
        return run.parts() > 1
                && !mayBeChance
                && agreesMostly(line, run)
                && evidence(run) >= (isWhole ? 1 : BEYOND_CHANCE);
    }

    /** A total that agrees without a line in its midst shows that the file itself does not count that line. */
    private void proveByTotals() {
        BitSet[] covered = new BitSet[lines.isEmpty() ? 0 : lines.get(0).figures.length];
        Arrays.setAll(covered, column -> new BitSet());
        for (int at = 0; at < lines.size(); at++) {
            int index = at;
            LeftLine total = lines.get(at);
            total.run
                    .filter(run -> total.is(Verdict.PROVEN) && run.parts() > 1 && evidence(run) >= 2)
                    .ifPresent(run -> run.matched().stream()
                            .forEach(column -> covered[column].set(
                                    Math.min(index, firstAt(run.to() - run.from() == sums.size() ? 0 : run.from() + 1)),
                                    Math.max(index, firstAt(run.to())))));
        }
        for (int at = 0; at < lines.size(); at++) {
            int index = at;
            LeftLine line = lines.get(at);
            if (line.is(Verdict.OPEN)
                    && line.look.label() != TotalLabel.SURE
                    && (line.isUnlike
                            || line.run
                                    .filter(run -> isGroup(run)
                                            && run.matched().cardinality()
                                                    == line.stated().count())
                                    .isPresent())
                    && line.stated().anyMatch(column -> covered[column].get(index))) {
                line.verdict = Verdict.PROVEN;
            }
        }
    }

    /** The lines below "of which" are parts of the row above them if they add up to it in most of the columns that they all fill. */
    private void proveParts() {
        for (int at = 0; at < all.size(); at++) {
            LeftLine first = all.get(at);
            if (first.place > 0 && RowLabels.namesPart(first.row.texts().get(0))) {
                List<LeftLine> parts = all.subList(at, all.size()).stream()
                        .takeWhile(line -> line.place == first.place)
                        .filter(line -> line.is(Verdict.OPEN))
                        .toList();
                double[] added = IntStream.range(0, first.figures.length)
                        .mapToDouble(column -> parts.stream()
                                .mapToDouble(line -> line.figures[column])
                                .sum())
                        .toArray();
                Run run = sums.compare(added, first.place - 1, first.place, false);
                if (parts.size() > 1
                        && run.digits() >= BEYOND_CHANCE
                        && 2L * run.matched().cardinality()
                                > DoubleStream.of(added)
                                        .filter(Double::isFinite)
                                        .count()) {
                    parts.forEach(line -> line.verdict = Verdict.PROVEN);
                    parts.forEach(line -> line.run = Optional.empty());
                }
            }
        }
    }

    /** The index of the first line that has so many slots above it, or more. */
    private int firstAt(int place) {
        int low = 0;
        int high = lines.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (lines.get(middle).place < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
