package io.landfall.reading.line;

import io.landfall.format.value.RowLabels;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.sum.Clues;
import io.landfall.reading.sum.Figures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Gives each line the signs of its position, such as "last line, after a gap". They depend on no role, so they are given once. */
final class PositionSigns {
    /** The most lines with figures that stand apart at the end of a table. */
    static final int MAX_LAST_BLOCK = 4;

    private static final int EXAMPLES_OF_CASE = 20;

    /** The share of a figure that its parts must have, to stand for it. */
    private static final double COMPLETE = 0.98;

    private final Body body;
    private final List<Line> lines;
    private final Figures figures;

    private PositionSigns(Body body) {
        this.body = body;
        this.lines = body.lines;
        this.figures = body.figures;
    }

    static void sign(Body body) {
        PositionSigns signs = new PositionSigns(body);
        signs.dropCommonLackOfNames();
        signs.dropCommonLooks();
        body.lines.forEach(signs::compareWithNeighbours);
        Statistics.signWords(body);
        signs.signEnds();
        signs.signBelowTable();
        signs.signLastNotes();
        signs.confirmLastRows();
    }

    /** An empty name sets no line apart if most lines have one, or if it is only written once for several rows. */
    private void dropCommonLackOfNames() {
        boolean isBelowTotal = false;
        for (Line line : lines.subList(lastIndexOf(line -> line.isUsual() && line.has(Sign.NAMED)) + 1, lines.size())) {
            // The tax below the last total continues no row.
            line.set(Sign.CONTINUES, line.has(Sign.CONTINUES) && !isBelowTotal);
            isBelowTotal |= line.has(Sign.TOTAL_WORD) && line.has(Sign.VALUES);
        }
        boolean areContinued = body.count(Sign.CONTINUES) >= Math.max(2, lines.size() / 8);
        List<Line> lacking = body.where(line -> line.has(Sign.LACKS_NAMES) && !line.isLabelled());
        boolean areMost = !areContinued && 5L * lacking.size() > 3 * body.count(Sign.VALUES);
        for (Line line : lacking) {
            line.set(Sign.CONTINUES, line.has(Sign.CONTINUES) && areContinued);
            line.set(Sign.LACKS_NAMES, !line.has(Sign.CONTINUES) && !areMost);
            line.set(Sign.NO_NAME, line.has(Sign.NO_NAME) && !areMost);
            line.set(Sign.NAMED, line.has(Sign.NAMED) || areMost);
        }
    }

    /** Bold type, gaps and capitals set no line apart if most lines have them. */
    private void dropCommonLooks() {
        int all = lines.size();
        boolean areBold = 10 * body.count(Sign.BOLD) > 7L * all;
        boolean areSpaced = 2 * body.count(Sign.AFTER_GAP) > all && all > 4;
        boolean areCapitals = body.frame.below().stream()
                .limit(EXAMPLES_OF_CASE)
                .flatMap(row -> row.texts().stream())
                .allMatch(text -> text.chars().noneMatch(Character::isLowerCase));
        int lastUsual = lastIndexOf(Line::isUsual);
        long lone = lines.subList(0, lastUsual + 1).stream()
                .filter(line -> line.has(Sign.LONE))
                .count();
        boolean areLone = 20 * lone > 9L * (lastUsual + 1) && all > 2 * body.count(Sign.NOTE_MARK) + 4;
        boolean areValuesBold = lines.stream().allMatch(line -> line.has(Sign.BOLD) || !line.has(Sign.VALUES));
        for (Line line : lines) {
            line.set(Sign.BOLD, line.has(Sign.BOLD) && !areBold && !(areValuesBold && line.has(Sign.VALUES)));
            line.set(Sign.AFTER_GAP, line.has(Sign.AFTER_GAP) && !(areSpaced && line.index <= lastUsual));
            line.set(Sign.CAPITALS, line.has(Sign.CAPITALS) && !areCapitals);
            line.set(Sign.COMMON, areLone && line.has(Sign.LONE) && line.index < lastUsual);
        }
    }

    private int lastIndexOf(Predicate<Line> test) {
        int at = lines.size() - 1;
        while (at >= 0 && !test.test(lines.get(at))) {
            at--;
        }
        return at;
    }

    private void compareWithNeighbours(Line line) {
        Line below = lines.get(Math.min(lines.size() - 1, line.index + 1));
        line.set(Sign.PARENT, below.depth > line.depth && (line.has(Sign.NO_VALUES) || hasDeeperValues(line)));
        boolean isBoldParent = line.has(Sign.PARENT) && line.has(Sign.BOLD);
        line.set(
                Sign.OWN_COLUMNS,
                !shareAColumn(line, below)
                        && body.hasAmount(line)
                        && body.hasAmount(below)
                        && (isBoldParent || isNumberedParent(line, below)));
        if (isBoldParent) {
            // Such heads are alike whatever cells they fill.
            line.look = List.of(line.depth, line.has(Sign.VALUES)).hashCode();
        }
        if (below != line && below.namesPart && (below.has(Sign.VALUES) || hasIncompleteParts(line))) {
            line.set(Sign.ABOVE_ITS_PART, line.isUsual() && !line.has(Sign.BOLD));
        }
        if (line.has(Sign.NO_VALUES)) {
            compareWords(line, lines.get(Math.max(0, line.index - 1)), below);
        }
    }

    /** Some programs indent headings further than items. The last item of a group is then no parent of the next heading. */
    private boolean hasDeeperValues(Line line) {
        return lines.subList(line.index + 1, lines.size()).stream()
                .filter(below -> below.has(Sign.VALUES))
                .findFirst()
                .filter(below -> below.depth > line.depth)
                .isPresent();
    }

    /** Whether the parts below a line fall short of it in a column in which one of them is empty. They can't take its place. */
    private boolean hasIncompleteParts(Line line) {
        List<Line> parts = lines.subList(line.index + 2, lines.size()).stream()
                .takeWhile(part -> part.depth > line.depth)
                .filter(body::hasAmount)
                .toList();
        return IntStream.range(0, figures.columns()).anyMatch(column -> {
            double[] values = parts.stream()
                    .mapToDouble(part -> figures.value(part.index, column))
                    .filter(Double::isFinite)
                    .toArray();
            return values.length < parts.size()
                    && DoubleStream.of(values).sum() < COMPLETE * figures.value(line.index, column);
        });
    }

    private boolean shareAColumn(Line one, Line other) {
        for (int column = 0; column < figures.columns(); column++) {
            if (Math.abs(figures.value(one.index, column) * figures.value(other.index, column)) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether the number of a line begins that of another, as "2. Roof" and "2.1 Tiles" do. */
    private boolean isNumberedParent(Line line, Line below) {
        String number = body.holds(line) ? body.label(line).split("\\.?(\\h|$)", 2)[0] : "";
        return number.matches("[\\d.]+")
                && body.holds(below)
                && body.label(below).startsWith(number + ".1");
    }

    private void compareWords(Line line, Line above, Line below) {
        boolean isAmongRows =
                above.isUsual() && !line.hasAny(Sign.AFTER_GAP, Sign.AT_START, Sign.NOTE_MARK, Sign.ABOVE_HEADER);
        boolean isAsDeep = line.depth > 0 && above.depth == line.depth && below.depth <= line.depth;
        boolean isPlainProse =
                line.has(Sign.LONE) && line.has(Sign.PROSE) && !line.hasAny(Sign.COLON, Sign.BOLD, Sign.BANNER);
        // Several rows in lower case are rather the items of a group.
        boolean goesOn = below.isUsual()
                && below.beginsInLowerCase
                && !below.namesPart
                && (line.index + 2 >= lines.size() || !lines.get(line.index + 2).beginsInLowerCase);
        line.set(Sign.STRAY, line.has(Sign.STRAY) && isAmongRows && !line.has(Sign.PROSE));
        line.set(Sign.CHILD, isAmongRows && isAsDeep && !line.has(Sign.BOLD));
        line.set(Sign.OPENS_LABEL, isPlainProse && goesOn);
        line.set(Sign.AT_START, line.has(Sign.AT_START) || (above.has(Sign.AT_START) && above.has(Sign.NO_VALUES)));
    }

    private void signEnds() {
        List<Line> amounts = body.where(line -> body.hasAmount(line) && (line.isRow() || !line.isFixed));
        if (amounts.size() < 2) {
            return;
        }
        for (int from = amounts.size() - 1; from >= Math.max(2, amounts.size() - MAX_LAST_BLOCK); from--) {
            List<Line> block = amounts.subList(from, amounts.size());
            if (block.get(0).has(Sign.AFTER_GAP)
                    && block.stream().anyMatch(line -> line.hasAny(Sign.LACKS_NAMES, Sign.STATISTIC_WORD))
                    && block.stream().filter(Line::isUsual).count() <= 1) {
                block.forEach(line -> line.set(Sign.APART_AT_END, true));
            }
        }
        List<Line> first = amounts.stream()
                .limit(RowLabels.MAX_IN_ORDER)
                .filter(body::holds)
                .toList();
        amounts.get(0).set(Sign.ABOVE_ORDER, isAboveOrder(first) && !startsInLowestQuarter(first));
        for (Line end : List.of(amounts.get(0), amounts.get(amounts.size() - 1))) {
            // A first row that only lacks one of its texts is too common.
            boolean isPlain = end == amounts.get(0)
                    && !end.isLabelled()
                    && !end.hasAny(Sign.NO_NAME, Sign.BOLD, Sign.PARENT, Sign.ABOVE_ORDER);
            end.set(Sign.AT_END, !isPlain && end.odds(Role.SUM) - Clues.PRIOR >= Clues.HINTED);
        }
    }

    private boolean isAboveOrder(List<Line> first) {
        return !body.shape.kinds().contains(CellKind.TIME)
                && RowLabels.isAboveOrder(first.stream().map(body::label).toList())
                && first.get(0).isUsual();
    }

    private boolean startsInLowestQuarter(List<Line> first) {
        return IntStream.range(0, figures.columns()).allMatch(column -> {
            double own = figures.value(first.get(0).index, column);
            long lower = first.stream()
                    .filter(line -> figures.value(line.index, column) < own)
                    .count();
            return 4 * lower < first.size();
        });
    }

    /** Below the last number of a table, a gap or a total begins the notes if one of the lines is marked as such. A date there is no figure. */
    private void signLastNotes() {
        int from = lines.size();
        boolean isMarked = false;
        for (int at = lines.size() - 1; at > 0 && !lines.get(at).isUsual() && !hasNumber(at); at--) {
            isMarked |= lines.get(at).has(Sign.NOTE_MARK);
            from = isMarked
                            && (lines.get(at).has(Sign.AFTER_GAP)
                                    || lines.get(at - 1).has(Sign.TOTAL_WORD))
                    ? at
                    : from;
        }
        from -= from == lines.size() && endsWithASentence() ? 1 : 0;
        for (Line line : lines.subList(figures.columns() == 0 ? lines.size() : from, lines.size())) {
            line.set(Sign.BELOW_TABLE, true);
            line.set(Sign.NO_NUMBERS, line.has(Sign.VALUES) && !line.isLabelled());
        }
    }

    /** Where every row has values, a last sentence is none. */
    private boolean endsWithASentence() {
        if (lines.size() < 2 || body.count(Sign.NO_VALUES) != 1) {
            return false;
        }
        Line last = lines.get(lines.size() - 1);
        return last.has(Sign.LONE)
                && last.has(Sign.PROSE)
                && body.holds(last)
                && !Remarks.isNumberedItem(body.row(last), body.frame);
    }

    /** A word stands for a value if other items have it too, or if its line is directly between rows. Otherwise it may name a column. */
    static void confirmStandIns(Body body) {
        List<Line> lines = body.lines;
        List<Line> candidates = body.where(line -> line.has(Sign.STAND_IN));
        Map<Integer, Set<Integer>> namesByWord = new HashMap<>();
        candidates.forEach(line ->
                namesByWord.computeIfAbsent(line.word, any -> new HashSet<>()).add(line.allNames));
        int lastUsual = new PositionSigns(body).lastIndexOf(Line::isUsual);
        for (Line line : candidates) {
            Line above = lines.get(Math.max(0, line.index - 1));
            boolean isAmongRows = line.index < lastUsual
                    && !line.hasAny(Sign.AT_START, Sign.AFTER_GAP)
                    && (above.isUsual() || above.has(Sign.STAND_IN));
            line.set(
                    Sign.STAND_IN,
                    isAmongRows || namesByWord.getOrDefault(line.word, Set.of()).size() > 1);
            line.set(Sign.NAMED, line.has(Sign.NAMED) || (line.has(Sign.STAND_IN) && !line.has(Sign.LACKS_NAMES)));
        }
    }

    /** Lone texts go on with their column only directly below the last row, and up to a gap, a marked note or the end. */
    private void confirmLastRows() {
        int from = lastIndexOf(line -> line.has(Sign.VALUES) && !line.hasAny(Sign.BELOW_TABLE, Sign.NOTE_MARK)) + 1;
        int to = from;
        while (to < lines.size() && !lines.get(to).hasAny(Sign.AFTER_GAP, Sign.NOTE_MARK, Sign.BOLD, Sign.BANNER)) {
            to++;
        }
        List<Line> last = lines.subList(from, to);
        List<Line> fitting =
                last.stream().filter(line -> line.has(Sign.FITS_COLUMN)).toList();
        boolean goOn = from > 0 && lines.get(from - 1).isUsual() && 2 * fitting.size() >= last.size();
        lines.forEach(line -> line.set(Sign.FITS_COLUMN, false));
        fitting.forEach(line -> line.set(Sign.FITS_COLUMN, goOn));
    }

    private boolean hasNumber(int line) {
        return IntStream.range(0, figures.columns()).anyMatch(column -> Double.isFinite(figures.value(line, column)));
    }

    /** Finds the first gap below which most figures lack their names, and no line is filled as a row above the gap is. */
    private void signBelowTable() {
        if (lines.stream().noneMatch(line -> line.has(Sign.AFTER_GAP))) {
            return;
        }
        Map<Integer, Integer> firstOfLook = new HashMap<>();
        lines.stream().filter(Line::isUsual).forEach(line -> firstOfLook.putIfAbsent(line.look, line.index));
        int firstRow = firstOfLook.values().stream().min(Integer::compare).orElse(lines.size());
        int from = lines.size();
        int earliest = lines.size();
        int usual = 0;
        int lacking = 0;
        for (int at = lines.size() - 1; at > firstRow + 2; at--) {
            Line line = lines.get(at);
            earliest = Math.min(earliest, line.isUsual() ? firstOfLook.getOrDefault(line.look, at) : at);
            usual += line.isUsual() ? 1 : 0;
            lacking += line.has(Sign.LACKS_NAMES) && !line.isLabelled() ? 1 : 0;
            from = earliest >= at && line.has(Sign.AFTER_GAP) && lacking > 2 * usual + 1 ? at : from;
        }
        lines.subList(from, lines.size()).forEach(line -> line.set(Sign.BELOW_TABLE, !line.isLabelled()));
    }
}
