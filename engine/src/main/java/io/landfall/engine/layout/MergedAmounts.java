package io.landfall.engine.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.decision.Terms;
import io.landfall.engine.question.ValueQuestions;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.WrittenNumber;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks about numbers that are merged over several rows. A spreadsheet adds such a cell once, but it may be meant for each row. */
final class MergedAmounts {
    private MergedAmounts() {}

    /** The columns of the sheet in which they count once. Prices and codes hold for each row. */
    static List<Integer> settle(SheetHead head, int[] columnOfField, Terms terms) throws IOException {
        List<Integer> once = new ArrayList<>();
        for (Map.Entry<Integer, Sheet.Merge> first :
                firstMerges(head, columnOfField, terms).entrySet()) {
            int index = first.getKey();
            if (countsOnce(terms.contract().columns().get(index), first.getValue(), head, terms)) {
                IntStream.range(0, columnOfField.length)
                        .filter(field -> columnOfField[field] == index)
                        .forEach(field -> once.add(head.columns().get(field)));
            }
        }
        return once;
    }

    /** By the index of the contract's column. Repeated headers and totals are merged too, but are no rows. */
    private static Map<Integer, Sheet.Merge> firstMerges(SheetHead head, int[] columnOfField, Terms terms)
            throws IOException {
        Set<Integer> numbers = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] >= 0
                        && terms.contract()
                                .columns()
                                .get(columnOfField[field])
                                .type()
                                .isNumber())
                .mapToObj(head.columns()::get)
                .collect(Collectors.toSet());
        Map<Long, List<Sheet.Merge>> byLine = head.sheet().merges().stream()
                .filter(merge -> merge.top() >= head.frame().bodyLine()
                        && numbers.contains(merge.left())
                        && IntStream.rangeClosed(merge.top() + 1, merge.bottom())
                                .anyMatch(head.sheet()::hasLine))
                .collect(Collectors.groupingBy(merge -> (long) merge.top()));
        Map<Integer, Sheet.Merge> first = new TreeMap<>();
        if (!byLine.isEmpty()) {
            head.body().read(row -> {
                for (Sheet.Merge merge : byLine.getOrDefault(row.line(), List.of())) {
                    int field = head.columns().indexOf(merge.left());
                    if (WrittenNumber.of(row.text(field)).isPresent()
                            && row.texts().stream().noneMatch(text -> TotalLabel.of(text) == TotalLabel.SURE)) {
                        first.putIfAbsent(columnOfField[field], merge);
                    }
                }
                return true;
            });
        }
        return first;
    }

    private static boolean countsOnce(Column column, Sheet.Merge merge, SheetHead head, Terms terms)
            throws UnreadableFileException {
        String title = Decisions.shown(column.source());
        boolean isAdded = TotalRules.of(terms.contract()).measures().stream()
                .anyMatch(
                        measure -> measure.column().equals(column.name()) && measure.summary() != Measure.Summary.MEAN);
        if (!isAdded) {
            if (!(column.type() instanceof ColumnType.Int64)) {
                terms.decisions().note(Message.of("sheet.merged-numbers").with("column", title));
            }
            return false;
        }
        return terms.decisions()
                .confirms(ValueQuestions.merged(head.frame().scope(), column, title, merge.top(), merge.bottom()));
    }
}
