package io.landfall.reading.layout;

import io.landfall.contract.reading.Question;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.TableQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Remarks;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks about a second table beside the first: behind an empty column, with the same names or another length. */
final class SideTables {

    private SideTables() {}

    /**
     * The head with the fields that are to be read.
     *
     * @param isWanted whether a field is known to be a column
     */
    static SheetHead settle(SheetHead head, IntPredicate isWanted, Decisions decisions) throws IOException {
        List<String> names = head.frame().names();
        List<CellKind> kinds = head.frame().shape().kinds();
        List<Integer> named = IntStream.range(0, names.size())
                .filter(field -> !names.get(field).isEmpty()
                        || (kinds.get(field) != CellKind.EMPTY
                                && !head.frame().header().isEmpty()))
                .boxed()
                .toList();
        List<Integer> gaps = IntStream.range(1, named.size())
                .filter(i -> isGap(head, named.get(i - 1), named.get(i)))
                .boxed()
                .toList();
        // Report generators put empty columns between most columns of one table.
        boolean areSpacers = 2 * gaps.size() >= named.size();
        for (int i : gaps) {
            int field = named.get(i);
            NavigableSet<Long> left = lines(head, 0, field);
            NavigableSet<Long> right = lines(head, field, names.size());
            if (i < 2 || i + 1 == named.size() || right.isEmpty()) {
                continue;
            }
            // Tables side by side begin together, and the shorter one has no holes. The names of groups have.
            boolean areSameRows = areSpacers
                    || (!left.isEmpty()
                            && (left.last().equals(right.last())
                                    || (right.last() < left.last() && hasCellsBeside(head, Set.of(left.last()), field))
                                    || (right.containsAll(left)
                                            && right.headSet(left.last()).size() >= left.size())));
            boolean wantsRight = IntStream.range(field, names.size()).anyMatch(isWanted);
            if ((wantsRight && IntStream.range(0, field).anyMatch(isWanted))
                    || (areSameRows && !names.get(field).equals(names.get(named.get(0))))) {
                continue;
            }
            List<Integer> others = wantsRight ? named.subList(0, i) : named.subList(i, named.size());
            // Another table would begin with its names. Under older contracts, programs rely on the order of the
            // answers.
            boolean goesOn = right.size() > 2 * left.size()
                    || (kinds.get(field) == CellKind.NUMBER
                            && !names.get(field).equals(names.get(named.get(0)))
                            && hasCellsBeside(head, left, field));
            Advice advice = decisions.readsStructure() && !wantsRight && goesOn ? Advice.KEEP : Advice.LEAVE_OUT;
            if (!isOtherTable(head, others, advice, decisions)) {
                return head;
            }
            return wantsRight ? head.only(field, names.size(), List.of()) : head.only(0, field, head.margin());
        }
        return head;
    }

    /** Whether nearly all of some lines have a cell from a field on. */
    private static boolean hasCellsBeside(SheetHead head, Set<Long> lines, int from) {
        long beside = head.frame().below().stream()
                .filter(row -> lines.contains(row.line()) && row.extent() > from)
                .count();
        return 4 * beside >= 3L * lines.size();
    }

    static boolean isGap(SheetHead head, int leftField, int rightField) {
        int left = head.columns().get(leftField);
        int right = head.columns().get(rightField);
        int before = head.columns().indexOf(right - 1);
        return right - left > 1
                && (before < 0 || head.frame().shape().kinds().get(before) == CellKind.EMPTY)
                && head.sheet().merges().stream()
                        .noneMatch(merge -> merge.top() >= head.frame().firstLine()
                                && merge.left() <= left
                                && merge.right() >= right - 1);
    }

    private static NavigableSet<Long> lines(SheetHead head, int from, int to) {
        return head.frame().below().stream()
                .filter(row -> Remarks.labelField(row) < 0
                        && IntStream.range(from, to)
                                        .filter(field -> !row.isBlank(field))
                                        .count()
                                > 1)
                .map(Row::line)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isOtherTable(SheetHead head, List<Integer> fields, Advice advice, Decisions decisions)
            throws UnreadableFileException {
        IntFunction<String> letters = field -> Sheet.letters(head.columns().get(field));
        List<String> names = fields.stream()
                .map(field -> head.frame().names().get(field).isEmpty()
                        ? letters.apply(field)
                        : head.frame().names().get(field))
                .toList();
        Question question = TableQuestions.beside(head.frame().scope(), letters.apply(fields.get(0)), names, advice);
        return decisions.decide(question, Decisions.KEEP).equals(Decisions.LEAVE_OUT);
    }
}
