package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Lines;
import io.landfall.format.record.RowMarks;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.line.MarkedSums;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.mark.FieldNames;
import io.landfall.reading.mark.MarkedRows;
import io.landfall.reading.mark.Wording;
import io.landfall.reading.row.CellKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds the marks that say what lines are. */
final class LineMarks {
    private static final int MAX_LEVELS = 8;
    private static final int MAX_PATTERNS = 20;

    private final Page page;
    private final Optional<DatasetContract> contract;
    private final List<Mark> marks;

    LineMarks(Page page, Optional<DatasetContract> contract, List<Mark> marks) {
        this.page = page;
        this.contract = contract;
        this.marks = marks;
    }

    /** Marks the lines like the chosen ones, but none of those that were pointed at as something else. */
    void add(Mark.Kind kind, Pointing pointing, Set<Long> unlike) throws IOException {
        ShownLines shown = ShownLines.of(page, contract, marks, pointing.lines());
        BitSet examples = shown.chosen(pointing.lines());
        if (examples.isEmpty()) {
            throw new InvalidEditException(
                    pointing.lines().isEmpty()
                            ? Message.of("mark.no-line")
                            : Message.of("mark.outside")
                                    .with("line", pointing.lines().get(0)));
        }
        // Groups have any names, so the other mark makes the exception.
        BitSet others = shown.where(line ->
                unlike.contains(line.number()) && (kind != Mark.Kind.GROUP || line.has(LinePattern.Trait.NUMBERS)));
        for (Mark mark : marks) {
            if (mark.mark().isOfLines()
                    && mark.mark() != kind
                    && (kind == Mark.Kind.DATA || kind == Mark.Kind.NO_DATA)) {
                BitSet taken = shown.matching(mark.like().orElseThrow());
                BodyLine example = shown.lines().get(examples.nextSetBit(0));
                taken.andNot(shown.matching(LinePattern.ANY.labelled(
                        "", Wording.general(example.row().text(example.first())), "", "")));
                others.or(taken);
            }
        }
        others.andNot(examples);
        List<Integer> fields = pointing.columns().size() == 1
                ? List.of(page.open(contract, marks)
                        .columns()
                        .indexOf(pointing.columns().get(0)))
                : List.of();
        BitSet found = kind == Mark.Kind.GROUP && kind.among(marks).isEmpty() ? foundGroups(shown) : new BitSet();
        LikeLines alike = new LikeLines(shown, kind, others);
        cover(kind, shown, alike, examples, fields);
        found.andNot(others);
        for (int at : found.stream().toArray()) {
            BitSet head = new BitSet();
            head.set(at);
            if (kind.among(marks).stream()
                    .noneMatch(mark -> shown.matching(mark.like().orElseThrow()).get(at))) {
                alike.find(head, List.of()).ifPresent(like -> marks.add(Mark.ofLines(kind, like)));
            }
        }
    }

    /**
     * Marks some lines as data, by patterns that fit no line but rows. Both sets have the numbers of lines.
     *
     * @param rows all lines that shall be rows, these too
     */
    void addRows(BitSet wanted, BitSet rows) throws IOException {
        if (wanted.isEmpty()) {
            return;
        }
        ShownLines shown = ShownLines.of(
                page,
                contract,
                marks,
                number -> wanted.get(Math.toIntExact(number)) || !rows.get(Math.toIntExact(number)));
        BitSet examples = shown.where(line -> wanted.get(Math.toIntExact(line.number())));
        BitSet others = shown.where(line -> !rows.get(Math.toIntExact(line.number())));
        // A mark with a label would win over a new one without.
        marks.removeIf(mark -> {
            BitSet lines = mark.mark().isOfLines() ? shown.matching(mark.like().orElseThrow()) : new BitSet();
            return !lines.isEmpty() && lines.stream().allMatch(examples::get);
        });
        List<Mark> before = List.copyOf(marks);
        try {
            cover(
                    Mark.Kind.DATA,
                    shown,
                    new LikeLines(shown, Mark.Kind.DATA, others),
                    (BitSet) examples.clone(),
                    List.of());
        } catch (InvalidEditException e) {
            marks.clear();
            marks.addAll(before);
            marks.add(Mark.ofLines(
                    Mark.Kind.DATA, byFilledColumn(shown, examples, others).orElseThrow(() -> e)));
        }
    }

    /**
     * For lines with many labels: the narrowest pattern that only asks for a value in a column. A sum of a later file has its label
     * first and then numbers, so these columns are no candidates.
     */
    private static Optional<LinePattern> byFilledColumn(ShownLines shown, BitSet examples, BitSet others) {
        List<CellKind> kinds = shown.names().frame().shape().kinds();
        return IntStream.range(shown.lines().get(examples.nextSetBit(0)).first() + 1, kinds.size())
                .filter(field -> kinds.get(field) != CellKind.NUMBER)
                .mapToObj(field -> LinePattern.ANY.labelled(shown.names().name(field), "", "", ""))
                .filter(like -> {
                    BitSet lines = shown.matching(like);
                    return examples.stream().allMatch(lines::get) && !lines.intersects(others);
                })
                .min(Comparator.comparingInt(like -> shown.matching(like).cardinality()));
    }

    /** One line for each style of the groups that are found without marks. Marks replace that search, so these get marks too. */
    private BitSet foundGroups(ShownLines shown) throws IOException {
        Set<String> heads = lines(page.open(contract, marks)).stream()
                .flatMap(lines -> lines.groups().stream())
                .flatMap(spans -> Stream.of(spans.split("-\\d+,?", -1)))
                .collect(Collectors.toSet());
        Set<RowMarks> seen = new HashSet<>();
        return shown.where(line -> heads.contains(String.valueOf(line.number()))
                && seen.size() < MAX_PATTERNS
                && seen.add(line.row().marks()));
    }

    private Optional<Lines> lines(Page.Opened opened) throws IOException {
        try {
            return Optional.of(opened.sorted(marks).lines(opened.frame()));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // reading the file reports it
        }
    }

    private void cover(Mark.Kind kind, ShownLines shown, LikeLines alike, BitSet examples, List<Integer> fields) {
        for (int count = 0; !examples.isEmpty(); count++) {
            if (count == MAX_PATTERNS) {
                throw new InvalidEditException(Message.of("mark.unlike"));
            }
            int first = examples.nextSetBit(0);
            LinePattern like = alike.find(examples, fields)
                    .or(() -> alike.find(examples.get(0, first + 1), fields))
                    .orElseThrow(() -> new InvalidEditException(Message.of("mark.no-difference")
                            .with("line", shown.lines().get(first).number())));
            BitSet lines = shown.matching(like);
            marks.removeIf(mark -> mark.mark().isOfLines()
                    && shown.matching(mark.like().orElseThrow()).equals(lines));
            boolean isAbove = kind == Mark.Kind.GROUP
                    && lines.stream().map(at -> lines.nextClearBit(at)).allMatch(shown.headers()::get);
            marks.add(Mark.ofLines(kind, like).withValue(isAbove ? Mark.ABOVE_HEADER : ""));
            examples.andNot(lines);
        }
    }

    /** Gives the marks of this page what only all of them together show: the levels of groups, and the columns of sums. */
    void complete() throws IOException {
        Page.Opened opened = page.open(contract, marks);
        MarkedRows rows = MarkedRows.of(opened.body(), opened.frame(), marks);
        Map<Mark, Mark> levelled = levelled(stacks(opened, rows));
        Map<Mark, List<String>> sums = sums(opened, rows);
        marks.replaceAll(mark -> levelled.getOrDefault(mark, mark)
                .withSums(mark.sums().isEmpty() ? sums.getOrDefault(mark, List.of()) : mark.sums()));
    }

    private Map<Mark, List<String>> sums(Page.Opened opened, MarkedRows rows) throws IOException {
        Optional<Lines> lines = lines(opened);
        if (lines.isEmpty()) {
            return Map.of();
        }
        MarkedSums sums =
                new MarkedSums(opened.body(), opened.frame(), opened.frame().shape(), lines.get(), rows.summing());
        return rows.summing().values().stream()
                .distinct()
                .collect(Collectors.toMap(
                        mark -> mark,
                        mark -> sums.agreeing(mark).stream()
                                .map(FieldNames.of(opened.frame())::name)
                                .toList()));
    }

    /** The marks of each run of groups that has no row in it. */
    private static List<List<Mark>> stacks(Page.Opened opened, MarkedRows rows) throws IOException {
        List<List<Mark>> stacks = new ArrayList<>();
        List<Mark> stack = new ArrayList<>();
        BodyLine.read(opened.body(), line -> {
            Mark mark = rows.summing().get(line.number());
            if (mark != null && mark.mark() == Mark.Kind.GROUP) {
                stack.add(mark);
            } else if (!stack.isEmpty() && !rows.leftOut().containsKey(line.number())) {
                stacks.add(List.copyOf(stack));
                stack.clear();
            }
        });
        return stacks;
    }

    /** A group is below those that are less deep, and below an earlier one of its depth that stands directly above it somewhere. */
    private static Map<Mark, Mark> levelled(List<List<Mark>> stacks) {
        Map<Mark, Mark> levelled = new HashMap<>();
        for (Mark mark : stacks.stream()
                .flatMap(List::stream)
                .distinct()
                .sorted(Comparator.comparingInt(LineMarks::depth))
                .toList()) {
            List<Mark> stack = stacks.stream()
                    .filter(each -> each.contains(mark))
                    .findFirst()
                    .orElseThrow();
            int level = Math.min(
                    MAX_LEVELS,
                    levelled.entrySet().stream()
                            .filter(upper -> depth(upper.getKey()) < depth(mark)
                                    || (depth(upper.getKey()) == depth(mark)
                                            && stacks.stream()
                                                    .anyMatch(each -> Collections.indexOfSubList(
                                                                    each, List.of(upper.getKey(), mark))
                                                            >= 0)))
                            .mapToInt(upper -> upper.getValue().level()
                                    + Math.max(1, upper.getValue().rows()))
                            .max()
                            .orElse(1));
            levelled.put(
                    mark, mark.atLevels(level, Math.min(MAX_LEVELS + 1 - level, Collections.frequency(stack, mark))));
        }
        return levelled;
    }

    private static int depth(Mark mark) {
        return mark.like()
                .map(like -> like.outline().or(like::indent).orElse(0))
                .orElse(0);
    }
}
