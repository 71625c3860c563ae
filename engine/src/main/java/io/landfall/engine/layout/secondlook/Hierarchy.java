package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The groups that one kind of marks makes of a sheet's rows. Marks are also used for decoration, so the numbers must confirm them. */
final class Hierarchy {

    /** The {@link Amounts#evidence} that groups need if the table does not begin with one. */
    private static final double MIN_EVIDENCE = 4;

    /** Fewer numbers exceed those below them by chance. */
    private static final int MIN_EXCEEDING = 6;

    /** Deeper than any indent. */
    private static final int NOT_BOLD = 1_000;

    private final Amounts amounts;
    private final List<Group> groups;
    private final List<Group> withNumbers;
    private final int[] summed;
    private final List<Group> unequal;
    private final Verdict verdict;

    /** What the marked lines are. */
    enum Verdict {
        /** Groups with the sums of their items. */
        SUMS,
        /** Groups without numbers. */
        HEADINGS,
        /** The {@link Hierarchy#unequal} ones are items, and the lines below them only name some of their parts. */
        PARTS,
        /** Groups, but the unequal ones have wrong sums. */
        WRONG_SUMS,
        /** Probably groups, with figures that are no sums or only repeat a single item. */
        OTHER_FIGURES,
        /** Probably highlighted rows, of which one resembles a group by chance. */
        HIGHLIGHTED,
        /** Rows like the others. */
        ROWS
    }

    private Hierarchy(List<Line> lines, Amounts amounts, int[] depths, Set<Long> beforeParts) {
        this.amounts = amounts;
        this.groups = Group.in(lines, depths);
        this.withNumbers =
                groups.stream().filter(group -> group.head().hasNumbers()).toList();
        this.summed =
                IntStream.range(0, amounts.columns()).filter(this::isSummed).toArray();
        this.unequal = withNumbers.stream().filter(group -> !isSum(group)).toList();
        this.verdict = judge(
                depths[0] < depths[1] || (depths.length > 2 && depths[0] == depths[1] && depths[1] < depths[2]),
                beforeParts);
    }

    /** The best reading of some lines: one whose sums agree, and then the one with the most groups. */
    static Optional<Hierarchy> of(List<Line> all) {
        if (all.stream()
                .allMatch(line ->
                        !line.isGroup() && line.marks().equals(all.get(0).marks()))) {
            return Optional.empty();
        }
        List<Line> lines =
                all.stream().filter(line -> !isOnlyIntroduction(line)).toList();
        if (lines.size() < 2) {
            return Optional.empty();
        }
        Set<Long> beforeParts = IntStream.range(1, all.size())
                .filter(at -> !all.get(at).marks().equals(all.get(at - 1).marks())
                        || all.get(at).filled() == 1)
                .filter(at -> Vocabulary.starts(Meaning.PART, all.get(at).label()))
                .mapToObj(at -> all.get(at - 1).number())
                .collect(Collectors.toSet());
        Amounts amounts = new Amounts(lines);
        int[] bold = depths(lines, line -> line.marks().bold() ? 0 : 1);
        int[] known = depths(lines, line -> line.isGroup() ? 0 : 1);
        Stream<Hierarchy> marked = Stream.of(
                        depths(lines, line -> line.marks().outline()),
                        depths(lines, line -> line.marks().indent()),
                        bold,
                        depths(
                                lines,
                                line -> line.marks().indent() + (line.marks().bold() ? 0 : NOT_BOLD)))
                .map(depths -> withoutStrayMarks(lines, amounts, depths, beforeParts))
                .filter(each -> each.verdict != Verdict.ROWS);
        Stream<Hierarchy> inferred = Stream.of(stacked(bold), known, stacked(known))
                .map(depths -> new Hierarchy(lines, amounts, depths, beforeParts))
                .filter(each -> each.verdict == Verdict.SUMS || each.verdict == Verdict.HEADINGS);
        return Stream.concat(marked, inferred)
                .max(Comparator.comparing((Hierarchy each) -> each.verdict == Verdict.SUMS)
                        .thenComparingInt(each -> each.groups.size()));
    }

    /** A stray indent makes a line a part of its neighbour. It is an item if the sum of a higher group then agrees. */
    private static Hierarchy withoutStrayMarks(List<Line> lines, Amounts amounts, int[] depths, Set<Long> beforeParts) {
        Hierarchy marked = new Hierarchy(lines, amounts, depths, beforeParts);
        Set<Long> neighbours = marked.unequal.stream()
                .filter(group -> group.level() > 0 && group.inside().size() == 1)
                .map(group -> group.head().number())
                .filter(number -> !beforeParts.contains(number))
                .collect(Collectors.toSet());
        if (neighbours.isEmpty()) {
            return marked;
        }
        int[] levelled = IntStream.range(0, depths.length)
                .map(at ->
                        depths[at > 0 && neighbours.contains(lines.get(at - 1).number()) ? at - 1 : at])
                .toArray();
        Hierarchy other = new Hierarchy(lines, amounts, levelled, beforeParts);
        boolean haveNoFigures = marked.unequal.stream()
                .filter(group -> neighbours.contains(group.head().number()))
                .noneMatch(group -> group.inside().get(0).hasNumbers());
        return haveNoFigures || other.unequal.size() + neighbours.size() < marked.unequal.size() ? other : marked;
    }

    /** Whether a line only says "of which:". */
    static boolean isOnlyIntroduction(Line line) {
        return line.filled() == 1 && Vocabulary.is(Meaning.PART, Vocabulary.wordsOf(line.label()));
    }

    private static int[] depths(List<Line> lines, ToIntFunction<Line> depth) {
        return lines.stream().mapToInt(depth).toArray();
    }

    /** Of marked lines in a row, each ranks above the next, up to as many levels as the table begins with. */
    private static int[] stacked(int[] flat) {
        int levels = (int) IntStream.of(flat).takeWhile(depth -> depth == 0).count();
        int[] depths = flat.clone();
        for (int at = flat.length - 2; at >= 0 && levels > 1; at--) {
            depths[at] = flat[at] == 0 ? Math.max(depths[at + 1] - 1, 1 - levels) : 1;
        }
        return depths;
    }

    private boolean agrees(Group group, int column) {
        return Amounts.agree(
                amounts.of(group.head(), column),
                amounts.sum(group.parts(), column),
                group.parts().size());
    }

    /** A group of one item proves nothing, since it also has that item's price. */
    private boolean isSummed(int column) {
        List<Group> proving = withNumbers.stream()
                .filter(group -> amounts.of(group.head(), column) != 0
                        && group.parts().stream()
                                        .filter(part -> amounts.of(part, column) != 0)
                                        .count()
                                > 1)
                .toList();
        return !proving.isEmpty()
                && 3 * proving.stream().filter(group -> agrees(group, column)).count() >= proving.size();
    }

    private boolean isSum(Group group) {
        return summed.length > 0
                && !hasOwnAmount(group)
                && IntStream.of(summed)
                        .allMatch(column -> Double.isNaN(group.head().values()[column]) || agrees(group, column));
    }

    /** Such as an opening balance, which would be lost with its line. A number in the first cell only counts the groups. */
    private boolean hasOwnAmount(Group group) {
        return IntStream.range(CellKind.of(group.head().label()) == CellKind.NUMBER ? 1 : 0, amounts.columns())
                .anyMatch(column -> amounts.of(group.head(), column) != 0
                        && group.parts().stream().allMatch(part -> Double.isNaN(part.values()[column])));
    }

    private Verdict judge(boolean beginsWithGroup, Set<Long> beforeParts) {
        if (groups.isEmpty() || !groups.stream().allMatch(Hierarchy::isPossible)) {
            return Verdict.ROWS;
        }
        if (withNumbers.isEmpty()) {
            Line first = groups.get(0).head();
            boolean mayBeRow = groups.size() == 1 && !first.isGroup() && first.filled() > 1;
            return !beginsWithGroup ? Verdict.ROWS : mayBeRow ? Verdict.HIGHLIGHTED : Verdict.HEADINGS;
        }
        if (beginsWithGroup
                && withNumbers.stream().allMatch(group -> group.parts().size() == 1 && agreesFully(group))) {
            return Verdict.OTHER_FIGURES;
        }
        if (!unequal.isEmpty()
                && unequal.stream().allMatch(this::exceedsParts)
                && (summed.length > 0
                        || (unequal.size() > 1 && unequal.size() * amounts.columns() >= MIN_EXCEEDING)
                        || unequal.stream()
                                .anyMatch(group ->
                                        beforeParts.contains(group.head().number())))) {
            return Verdict.PARTS;
        }
        if (summed.length > 0 && (beginsWithGroup || evidence() >= MIN_EVIDENCE)) {
            return mayBeChance() ? Verdict.HIGHLIGHTED : unequal.isEmpty() ? Verdict.SUMS : Verdict.WRONG_SUMS;
        }
        return beginsWithGroup && withNumbers.stream().allMatch(Group::lacksCells)
                ? Verdict.OTHER_FIGURES
                : Verdict.ROWS;
    }

    /** One small sum proves nothing in a line that has all cells of an item, and a time or other figures. */
    private boolean mayBeChance() {
        return withNumbers.size() - unequal.size() <= 1
                && evidence() < MIN_EVIDENCE
                && groups.stream().noneMatch(group -> group.head().isGroup() || group.lacksCells())
                && groups.stream().allMatch(group -> group.head().time() != 0 || !agreesFully(group));
    }

    private boolean agreesFully(Group group) {
        return IntStream.range(0, amounts.columns()).allMatch(column -> agrees(group, column));
    }

    private double evidence() {
        return withNumbers.stream()
                .mapToDouble(group -> amounts.evidence(group.head(), group.parts()))
                .sum();
    }

    /** Without numbers, the head of a group has a name and perhaps a code. */
    private static boolean isPossible(Group group) {
        Line head = group.head();
        return head.isGroup()
                || head.hasNumbers()
                || (head.filled() <= 2 && group.inside().stream().anyMatch(line -> line.filled() > head.filled()));
    }

    private boolean exceedsParts(Group group) {
        return !group.head().marks().bold()
                && !group.head().isGroup()
                && !group.lacksCells()
                && (summed.length > 0 ? IntStream.of(summed) : IntStream.range(0, amounts.columns()))
                        .allMatch(column -> amounts.of(group.head(), column) >= amounts.sum(group.parts(), column)
                                || agrees(group, column));
    }

    Verdict verdict() {
        return verdict;
    }

    List<Group> groups() {
        return groups;
    }

    /** The groups whose numbers are not the sums of their parts. */
    List<Group> unequal() {
        return unequal;
    }
}
