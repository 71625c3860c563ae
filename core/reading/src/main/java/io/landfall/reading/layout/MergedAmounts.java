package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.question.ValueQuestions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks about numbers that are merged over several rows. A spreadsheet adds such a cell once, but it may be meant for each row. */
final class MergedAmounts {
    private MergedAmounts() {}

    /** The columns of the sheet in which they count once. Prices and codes hold for each row. */
    static List<Integer> settle(SheetHead head, int[] columnOfField, Terms terms) throws IOException {
        // Columns that are merged over the same lines have one cause, and one question.
        Map<List<Integer>, List<Integer>> byLines = new LinkedHashMap<>();
        firstMerges(head, columnOfField, terms).forEach((index, merge) -> {
            if (isAdded(terms.contract().columns().get(index), terms)) {
                byLines.computeIfAbsent(List.of(merge.top(), merge.bottom()), any -> new ArrayList<>())
                        .add(index);
            }
        });
        Set<Integer> once = new HashSet<>();
        for (Map.Entry<List<Integer>, List<Integer>> group : byLines.entrySet()) {
            once.addAll(countOnce(group.getValue(), group.getKey(), head, terms));
        }
        return IntStream.range(0, columnOfField.length)
                .filter(field -> once.contains(columnOfField[field]))
                .mapToObj(head.columns()::get)
                .toList();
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

    /** Notes the other numbers, unless they are whole. */
    private static boolean isAdded(Column column, Terms terms) {
        boolean isAdded = TotalRules.of(terms.contract()).measures().stream()
                .anyMatch(
                        measure -> measure.column().equals(column.name()) && measure.summary() != Measure.Summary.MEAN);
        if (!isAdded && !(column.type() instanceof ColumnType.Int64)) {
            terms.decisions().note(Message.of("sheet.merged-numbers").with("column", Decisions.shown(column.source())));
        }
        return isAdded;
    }

    /** The answer for the first of some columns holds for all that have none of their own. */
    private static List<Integer> countOnce(List<Integer> indexes, List<Integer> lines, SheetHead head, Terms terms)
            throws UnreadableFileException {
        List<Column> columns =
                indexes.stream().map(terms.contract().columns()::get).toList();
        Function<List<Column>, Question> about =
                some -> ValueQuestions.merged(head.frame().scope(), some, lines.get(0), lines.get(1));
        boolean isUsual = terms.decisions().confirms(about.apply(columns));
        List<Integer> once = new ArrayList<>();
        for (int at = 0; at < columns.size(); at++) {
            Optional<String> own =
                    at == 0 ? Optional.empty() : terms.decisions().given(about.apply(List.of(columns.get(at))));
            if (own.map(answer -> !answer.equals(Decisions.KEEP)).orElse(isUsual)) {
                once.add(indexes.get(at));
            }
        }
        return once;
    }
}
