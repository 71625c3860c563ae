package io.landfall.reading.sum;

import io.landfall.reading.sum.Matches.Match;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the lines that are the sums of their neighbours. Evidence and the weights below are odds, as powers of ten.
 *
 * <ol>
 *   <li>{@link Matches} chooses the sums among the lines. Each takes the place of its parts, and the next level is searched.
 *   <li>The sums are weighed together. Those that cover a table support each other; a lone one must be unlikely by itself.
 *   <li>If some were chance, they may have hidden true ones, so the search is repeated without them.
 * </ol>
 */
public final class SumFinder {
    private static final int MAX_LEVELS = 16;
    private static final int MAX_EXAMINED = 200;

    /** What other sums can add if they cover half of the table, and how much more or less if they cover all or none. */
    private static final double SUPPORT = -Clues.PRIOR;

    private static final double SUPPORT_OF_COVER = 2.5;

    /** What each of several sums gains if they leave no line over. */
    private static final double OF_FULL_COVER = 0.5;

    /** The evidence that a line needs to be a sum, if it is a sum or a part of one already. The more such lines, the more it needs. */
    private static final double MIN_BEYOND = 2.7;

    /** The first and the last line are likelier sums than others. */
    private static final double AT_END = 0.6;

    /** An exact sum of several parts is a doubt at least, if fewer than one in a thousand tables of that length have it by chance. */
    private static final double RARE = 3;

    private static final int MIN_PARTS_OF_RARE = 3;
    private static final double OF_DOUBT = 0.1 - Clues.PRIOR;

    private final Figures figures;
    private final Clues clues;
    private final int[] withAmounts;

    /** The evidence of each line that is a sum so far. */
    private final Map<Integer, Double> sums = new HashMap<>();

    private final Map<Integer, double[]> sumsOfParts = new HashMap<>();
    private final List<Found> found = new ArrayList<>();
    /** The lines that are not yet parts of a sum. */
    private int[] remaining;

    private double leadOfHeads;
    private int depth;

    /** A sum with the lines of its parts, and the number of the level that had it. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Found(
            int line, int[] parts, boolean isExact, boolean isDifference, boolean isRare, double evidence, int depth) {}

    private SumFinder(Figures figures, Clues clues) {
        this.figures = figures;
        this.clues = clues;
        this.withAmounts = linesWithAmounts(figures, clues);
        this.remaining = withAmounts;
        boolean hasFound = withAmounts.length > 1;
        while (hasFound && depth++ < MAX_LEVELS) {
            hasFound = search();
        }
    }

    /** The sums that are likelier than not, and all those of lines with a hint, in the order of their lines. */
    public static List<Sum> find(Figures figures, Clues clues) {
        if (figures.hasOwnTimes() && !hasHints(figures, clues)) {
            return List.of(); // a sum without a hint has the time of its parts
        }
        BitSet chance = new BitSet();
        Clues rest = new WithKnownRows(clues, chance);
        List<Sum> likely = List.of();
        for (int attempt = 0; attempt < 3; attempt++) {
            List<Sum> weighed = new SumFinder(figures, chance.isEmpty() ? clues : rest).weighed();
            BitSet kept = new BitSet();
            weighed.stream().filter(sum -> isLikely(sum, clues)).forEach(sum -> kept.set(sum.line()));
            likely = weighed.stream().filter(sum -> kept.get(sum.line())).toList();
            if (likely.size() == weighed.size() || (likely.isEmpty() && !hasHints(figures, clues))) {
                break;
            }
            weighed.stream().filter(sum -> !kept.get(sum.line())).forEach(sum -> chance.set(sum.line()));
        }
        return likely;
    }

    private static int[] linesWithAmounts(Figures figures, Clues clues) {
        int[] lines = new int[figures.size()];
        int count = 0;
        for (int line = 0; line < lines.length; line++) {
            if (figures.hasAmount(line) && !clues.isIgnored(line)) {
                lines[count++] = line;
            }
        }
        return count == lines.length ? lines : Arrays.copyOf(lines, count);
    }

    private static boolean isLikely(Sum sum, Clues clues) {
        double hint = clues.hint(sum.line());
        return hint >= Clues.HINTED || Clues.PRIOR + hint + sum.evidence() > 0;
    }

    private static boolean hasHints(Figures figures, Clues clues) {
        return !clues.equals(Clues.NONE)
                && IntStream.range(0, figures.size()).anyMatch(line -> clues.hint(line) >= Clues.HINTED);
    }

    private record WithKnownRows(Clues clues, BitSet rows) implements Clues {
        @Override
        public double hint(int line) {
            return rows.get(line) ? Double.NEGATIVE_INFINITY : clues.hint(line);
        }

        @Override
        public boolean isIgnored(int line) {
            return clues.isIgnored(line);
        }

        @Override
        public boolean mayRepeat(int line) {
            return clues.mayRepeat(line);
        }

        @Override
        public boolean isNoCopy(int line) {
            return clues.isNoCopy(line);
        }

        @Override
        public boolean mayMove(int line) {
            return clues.mayMove(line);
        }

        @Override
        public boolean isAfterBreak(int line) {
            return clues.isAfterBreak(line);
        }
    }

    /** Searches one level, in the usual way first. Returns whether it had a sum. */
    private boolean search() {
        Level level = new Level(figures, remaining, line -> false, sumsOfParts);
        Matches matches = matches(level, new BitSet());
        // A sum of sums that is only near may become exact, when a further sum among its parts is found.
        Predicate<Match> isSettled = match -> match.agreement().exact() > 0
                || IntStream.range(match.from(), Math.min(match.to(), match.from() + MAX_EXAMINED))
                        .noneMatch(place -> sums.containsKey(level.line(place)));
        if (take(level, matches.best(leadOfHeads > 0, isSettled), line -> false)) {
            return true;
        }
        List<Match> near = matches.best(leadOfHeads > 0, isSettled.negate());
        if (!near.isEmpty()) {
            return searchBeyond() || take(level, near, line -> false);
        }
        // A wrong subtotal or a mean must not hide the total behind it.
        IntPredicate isClaim = line -> !sums.containsKey(line) && Clues.PRIOR + clues.hint(line) > 0;
        if (hasHints(figures, clues) && IntStream.of(remaining).anyMatch(isClaim)) {
            Level without = new Level(figures, remaining, isClaim, sumsOfParts);
            if (take(without, matches(without, new BitSet()).best(leadOfHeads > 0, match -> true), isClaim)) {
                return true;
            }
        }
        return sums.isEmpty() ? take(level, amidParts(level), line -> false) : takeDifference(level) || searchBeyond();
    }

    /** A line below two sums may have their difference. Then one of these has the sum of the other two lines. */
    private boolean takeDifference(Level level) {
        for (int place = 2; place < level.size(); place++) {
            int[] parts = {level.line(place - 2), level.line(place - 1)};
            int line = level.line(place);
            if (!sums.containsKey(parts[0])
                    || !sums.containsKey(parts[1])
                    || sums.containsKey(line)
                    || clues.hint(line) == Double.NEGATIVE_INFINITY) {
                continue;
            }
            int from = place - 2;
            Optional<Level.Agreement> agreement = Stream.of(from, from + 1)
                    .flatMap(whole -> level.compare(whole, from, from + 3, false).stream())
                    .filter(each -> each.exact() > each.missed())
                    .findFirst();
            if (agreement.isPresent()) {
                found.add(new Found(
                        line, parts, true, true, false, agreement.get().evidence(), depth));
                sums.put(line, agreement.get().evidence());
                remaining = IntStream.of(remaining)
                        .filter(other -> other != parts[0] && other != parts[1])
                        .toArray();
                return true;
            }
        }
        return false;
    }

    /** Searches sums that the levels hide: a total with a second breakdown, or a first or last part with parts of its own beyond the run. */
    private boolean searchBeyond() {
        BitSet outermost = new BitSet();
        found.forEach(sum -> outermost.set(sum.line < sum.parts[0] ? sum.parts[sum.parts.length - 1] : sum.parts[0]));
        sums.keySet().forEach(outermost::clear);
        int[] lines = IntStream.concat(IntStream.of(remaining), outermost.stream())
                .sorted()
                .toArray();
        Level level = new Level(figures, lines, outermost::get, sumsOfParts);
        BitSet known = (BitSet) outermost.clone();
        sums.keySet().forEach(known::set);
        double least = MIN_BEYOND + Math.log10(known.cardinality());
        Predicate<Match> isClear = match -> match.to() - match.from() == 1
                || (match.evidence() >= least && match.agreement().exact() > 0);
        return take(level, matches(level, known).best(leadOfHeads > 0, isClear), outermost::get);
    }

    private Matches matches(Level level, BitSet known) {
        Matches matches = new Matches(figures, level, clues, sums, known);
        leadOfHeads += matches.leadOfHeads();
        return matches;
    }

    /** A total that sorting has put among its rows. */
    private List<Match> amidParts(Level level) {
        for (int place = 1; place < level.size() - 1; place++) {
            int line = level.line(place);
            Optional<Level.Agreement> agreement = figures.rows(line) == 1
                            && clues.hint(line) > Double.NEGATIVE_INFINITY
                            && (figures.time(line) == 0 || figures.time(line) == figures.time(level.line(0)))
                    ? level.compare(place, 0, level.size(), false).filter(each -> each.exact() > 0)
                    : Optional.empty();
            if (agreement.isPresent()) {
                double places = Math.log10(level.size());
                return List.of(new Match(
                        place, 0, level.size(), agreement.get(), agreement.get().evidence() - places));
            }
        }
        return List.of();
    }

    private boolean take(Level level, List<Match> matches, IntPredicate isSkipped) {
        BitSet taken = new BitSet();
        for (Match match : matches) {
            int line = level.line(match.place());
            int[] parts = IntStream.range(match.from(), match.to())
                    .map(level::line)
                    .filter(part -> part != line && !isSkipped.test(part))
                    .toArray();
            if (parts.length > 0) {
                IntStream.of(parts).forEach(taken::set);
                sumsOfParts.putIfAbsent(line, level.sums(match.place(), match.from(), match.to()));
                boolean isExact = match.agreement().missed() == 0;
                boolean isRare = isExact && parts.length >= MIN_PARTS_OF_RARE && isRare(match.agreement());
                found.add(new Found(line, parts, isExact, false, isRare, match.evidence(), depth));
            }
        }
        if (taken.isEmpty()) {
            return false;
        }
        found.forEach(sum -> sums.merge(sum.line, sum.evidence, Math::max));
        remaining = IntStream.of(remaining).filter(line -> !taken.get(line)).toArray();
        return true;
    }

    /** Each line could have been the sum of a run of any such length. */
    private boolean isRare(Level.Agreement agreement) {
        double tries = (double) withAmounts.length * (withAmounts.length - MIN_PARTS_OF_RARE);
        return agreement.exact() > 0 && agreement.evidence() - Math.log10(tries) >= RARE;
    }

    private List<Sum> weighed() {
        if (found.isEmpty()) {
            return List.of();
        }
        long uncovered = IntStream.of(remaining)
                .filter(line -> !sums.containsKey(line))
                .mapToLong(figures::rows)
                .sum();
        double sparseness =
                uncovered == 0 && found.size() > 1 ? -OF_FULL_COVER : Math.log10(1 + (double) uncovered / found.size());
        double cover = Math.max(0, 1 - (double) uncovered / withAmounts.length);
        double most = SUPPORT + SUPPORT_OF_COVER * (2 * cover - 1);
        double[] together = new double[2];
        Set<Integer> counted = new HashSet<>();
        Map<Integer, Double> fromAbove = new HashMap<>();
        Map<Integer, Integer> depths = new HashMap<>();
        for (Found sum : found) {
            together[group(sum)] += counted.add(figures.hash(sum.line)) ? support(sum, sparseness) : 0;
            depths.putIfAbsent(sum.line, sum.depth);
            // A sum of sums agrees only if the parts of those are left out.
            IntStream.of(sum.parts)
                    .filter(part -> depths.getOrDefault(part, sum.depth) < sum.depth)
                    .forEach(part -> fromAbove.put(part, ownEvidence(sum, sparseness) + clues.hint(sum.line)));
        }
        Map<Found, Double> evidence = new HashMap<>();
        for (Found sum : found) {
            double others = together[group(sum)] - support(sum, sparseness);
            double supported = ownEvidence(sum, sparseness)
                    + Math.min(most, Math.max(0, Math.max(others, fromAbove.getOrDefault(sum.line, 0.0))));
            evidence.put(sum, sum.isRare ? Math.max(OF_DOUBT, supported) : supported);
        }
        return withExtents(evidence);
    }

    /** 1 for a sum with a hint, such as the label "Total", and 0 for a plain one. Only sums of one group support each other. */
    private int group(Found sum) {
        return clues.hint(sum.line) >= Clues.HINTED ? 1 : 0;
    }

    private double ownEvidence(Found sum, double sparseness) {
        boolean isAtEnd = sum.line == withAmounts[0] || sum.line == withAmounts[withAmounts.length - 1];
        return sum.evidence + (group(sum) == 1 ? 0 : (isAtEnd ? AT_END : 0) - sparseness);
    }

    private double support(Found sum, double sparseness) {
        boolean isBareCopy = sum.parts.length == 1 && !clues.mayRepeat(sum.line);
        return isBareCopy ? 0 : Math.max(0, sum.evidence + (group(sum) == 1 ? 0.5 : -sparseness));
    }

    /** A sum covers what its outer parts cover. */
    private List<Sum> withExtents(Map<Found, Double> evidence) {
        found.sort(Comparator.comparingInt(Found::line));
        Map<Integer, Integer> firsts = new HashMap<>();
        Map<Integer, Integer> lasts = new HashMap<>();
        for (int at = 0; at < found.size(); at++) {
            Found down = found.get(at);
            firsts.merge(down.line, Math.min(down.line, extent(firsts, down.parts[0])), Math::min);
            Found up = found.get(found.size() - 1 - at);
            lasts.merge(up.line, Math.max(up.line, extent(lasts, up.parts[up.parts.length - 1])), Math::max);
        }
        List<Sum> weighed = new ArrayList<>();
        for (Found sum : found) {
            int first = extent(firsts, sum.parts[0]);
            BitSet parts = new BitSet();
            IntStream.of(sum.parts).forEach(part -> parts.set(part - first));
            weighed.add(new Sum(
                    sum.line,
                    first,
                    extent(lasts, sum.parts[sum.parts.length - 1]),
                    parts,
                    sum.isExact,
                    sum.isDifference,
                    evidence.getOrDefault(sum, 0.0)));
        }
        return weighed;
    }

    private static int extent(Map<Integer, Integer> extents, int line) {
        return extents.getOrDefault(line, line);
    }
}
