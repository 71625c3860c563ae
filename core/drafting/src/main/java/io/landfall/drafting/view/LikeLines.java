package io.landfall.drafting.view;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.LinePattern.Trait;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.row.CellKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides what "lines like these" means. Subtotals and groups take the pattern whose lines add up best. Otherwise lines that look
 * different from the rows are known by their look, and all others by their label.
 */
final class LikeLines {
    private static final int MAX_SUMMED = 8;

    private final ShownLines shown;
    private final Mark.Kind kind;
    private final BitSet others;
    private final Map<LinePattern, BitSet> matches = new HashMap<>();

    /** Takes the indexes of the lines that are known to be something else. */
    LikeLines(ShownLines shown, Mark.Kind kind, BitSet others) {
        this.shown = shown;
        this.kind = kind;
        this.others = others;
    }

    private BitSet matching(LinePattern like) {
        return matches.computeIfAbsent(like, shown::matching);
    }

    private int count(LinePattern like) {
        return matching(like).cardinality();
    }

    /** One pattern for all examples, if there is one. */
    Optional<LinePattern> find(BitSet examples, List<Integer> fields) {
        BodyLine line = shown.lines().get(examples.nextSetBit(0));
        List<LinePattern> fitting = ranked(line, fields).stream()
                .distinct()
                .filter(like -> examples.stream().allMatch(matching(like)::get)
                        && !matching(like).intersects(others))
                .filter(like -> count(like) == examples.cardinality() || isMinority(like))
                .toList();
        if ((kind == Mark.Kind.SUBTOTAL || kind == Mark.Kind.GROUP) && line.has(Trait.NUMBERS)) {
            List<double[]> columns = IntStream.range(0, line.row().size())
                    .filter(field -> CellKind.of(line.row(), field) == CellKind.NUMBER)
                    .limit(MAX_SUMMED)
                    .mapToObj(this::numbers)
                    .toList();
            Function<LinePattern, Integer> score = like -> columns.stream()
                    .mapToInt(numbers ->
                            Math.max(agreement(matching(like), numbers, 1), agreement(matching(like), numbers, -1)))
                    .max()
                    .orElse(0);
            Optional<LinePattern> best = fitting.stream()
                    .max(Comparator.comparing(score))
                    .filter(like -> score.apply(like) > 1 && 2 * score.apply(like) > count(like));
            if (best.isPresent() && !isStyled(fitting.get(0))) {
                return best;
            }
        }
        return fitting.stream().findFirst();
    }

    private static boolean isStyled(LinePattern like) {
        return like.label().isEmpty()
                && (like.traits().contains(Trait.BOLD) || like.traits().contains(Trait.PARENT));
    }

    /** Whether it leaves enough lines with values to be the table. */
    private boolean isMinority(LinePattern like) {
        boolean hasLook = isStyled(like)
                || like.traits().contains(Trait.NO_NUMBERS)
                || !like.empty().isEmpty()
                || like.indent().orElse(0) + like.outline().orElse(0) > 0;
        int all = like.traits().contains(Trait.NUMBERS)
                ? count(LinePattern.ANY.with(Trait.NUMBERS))
                : shown.lines().size();
        return hasLook ? count(like) < all : 2 * count(like) <= all;
    }

    private List<LinePattern> ranked(BodyLine line, List<Integer> fields) {
        Candidates candidates = new Candidates(shown, line);
        LinePattern look = candidates.look();
        List<LinePattern> shared = new ArrayList<>();
        List<LinePattern> single = new ArrayList<>();
        for (int field : candidates.labels(fields)) {
            List<LinePattern> whole = candidates.whole(look, field);
            List<LinePattern> parts = candidates.parts(look, field);
            // A label that repeats is complete. Without a checksum, the longest common part is the safest.
            whole.stream()
                    .filter(like -> count(like) > 1 && (kind == Mark.Kind.NO_DATA || parts.isEmpty()))
                    .forEach(shared::add);
            parts.stream()
                    .filter(like -> count(like) > count(whole.get(0))
                            || like.starts().endsWith(":")
                            || (kind != Mark.Kind.NO_DATA && count(like) > 1))
                    .sorted(Comparator.comparing(
                                    (LinePattern like) -> like.starts().isEmpty())
                            .thenComparingInt(like -> -count(like))
                            .thenComparingInt(like ->
                                    kind == Mark.Kind.NO_DATA ? -like.label().length() : 0))
                    .forEach(shared::add);
            single.addAll(whole);
        }
        List<LinePattern> plain = kind == Mark.Kind.NO_DATA ? List.of(candidates.roughLook(), look) : List.of(look);
        List<LinePattern> marked = Stream.of(Trait.CAPITALS, Trait.AFTER_GAP)
                .filter(line::has)
                .map(look::with)
                .toList();
        List<List<LinePattern>> order;
        if (kind == Mark.Kind.GROUP && isStacked(look)) {
            order = List.of(
                    Stream.concat(
                                    marked.stream().filter(like -> like.traits().contains(Trait.CAPITALS)),
                                    shared.stream().filter(like -> like.starts().endsWith(":")))
                            .filter(like -> !isStacked(like))
                            .toList(),
                    plain,
                    shared,
                    marked,
                    single);
        } else if (kind == Mark.Kind.DATA) {
            order = List.of(
                    isStyled(look) ? plain : List.of(),
                    single.stream().filter(any -> line.has(Trait.NUMBERS)).toList(),
                    plain,
                    shared,
                    single);
        } else if (kind == Mark.Kind.NO_DATA && line.has(Trait.NUMBERS) && line.depth() == 0) {
            order = List.of(shared, single, plain);
        } else {
            order = List.of(plain, shared, marked, single);
        }
        return order.stream().flatMap(List::stream).toList();
    }

    private boolean isStacked(LinePattern like) {
        return matching(like).stream().anyMatch(at -> matching(like).get(at + 1));
    }

    private double[] numbers(int field) {
        return IntStream.range(0, shown.lines().size())
                .mapToDouble(at -> others.get(at)
                        ? 0
                        : WrittenNumber.of(shown.lines().get(at).row().text(field))
                                .flatMap(number -> number.value("."))
                                .map(BigDecimal::doubleValue)
                                .orElse(0.0))
                .toArray();
    }

    /** How many more of some lines are about the sum of the lines next to them than are not. */
    private static int agreement(BitSet lines, double[] numbers, int step) {
        return lines.stream()
                .map(line -> {
                    double sum = 0;
                    int at = line + step;
                    for (; at >= 0 && at < numbers.length && !lines.get(at); at += step) {
                        sum += numbers[at];
                        if (Math.abs(sum - numbers[line]) < 0.001 * Math.abs(sum)) {
                            return 1;
                        }
                    }
                    return at == line + step ? 0 : -1;
                })
                .sum();
    }
}
