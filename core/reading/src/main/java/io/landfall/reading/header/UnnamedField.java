package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.question.HeaderQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Handles a header with one name fewer than the rows have values, as R writes it. An unquoted comma looks the same. */
public final class UnnamedField {
    private UnnamedField() {}

    /**
     * The frame with an empty name for that field, or the frame itself if nearly no row has one.
     *
     * @param columns those of the contract, whose values may show the place
     * @param isOpen whether their positions don't settle it
     */
    static Frame settle(Frame frame, List<Column> columns, boolean isOpen, Decisions decisions)
            throws UnreadableFileException {
        List<Column> declared = isOpen ? List.of() : columns;
        int width = frame.names().size();
        int widest = frame.below().stream().mapToInt(Row::extent).max().orElse(0);
        // Single words between the rows may mark runs.
        List<Integer> sizes = frame.below().stream()
                .map(Row::extent)
                .filter(size -> size > 1 || width < 3)
                .toList();
        if (!frame.header().isEmpty() && sizes.size() > 1 && sizes.stream().allMatch(size -> size > width + 1)) {
            return withLastFields(frame, widest, declared, decisions);
        }
        long longer =
                frame.below().stream().filter(row -> row.extent() == width + 1).count();
        if (frame.header().isEmpty()
                || longer == 0
                || 10 * longer < 9L * frame.below().size()) {
            return frame;
        }
        List<String> names = new ArrayList<>(frame.names());
        boolean isDeclared = declared.size() == width + 1
                && (declared.get(0).position() == 1 || declared.get(width).position() == width + 1);
        boolean isFirst = isDeclared
                && declared.get(0).position() == 1
                && !declared.get(0).source().equals(names.get(0));
        List<Field> found = HeaderHistory.fields(Collections.nCopies(width + 1, ""), frame.below());
        List<Field> kinds = known(names, columns, Map.of());
        if (!isDeclared || (fit(kinds, found, isFirst) < 0 && fit(kinds, found, !isFirst) > 0)) {
            Question question = advised(
                    HeaderQuestions.unnamedField(frame.scope(), width),
                    known(names, columns, decisions.surroundings().stored().get()),
                    found);
            isFirst = decisions.decide(question).equals(HeaderQuestions.FIRST);
        }
        names.add(isFirst ? 0 : width, "");
        return frame.withNames(names);
    }

    private static List<Field> known(List<String> names, List<Column> columns, Map<String, List<String>> stored) {
        Map<String, Field> byKey = new HashMap<>();
        columns.forEach(column -> byKey.putIfAbsent(HeaderKey.of(column.source()), Field.of(column, stored)));
        return names.stream()
                .map(name -> byKey.getOrDefault(HeaderKey.of(name), new Field(name, List.of())))
                .toList();
    }

    /**
     * The question, recommending the alignment whose values continue those of other files. None is recommended if the values don't
     * decide, or if a decimal comma may have split a number.
     *
     * @param known for each name of the header, what other files have
     * @param found the fields of the rows, one more
     */
    public static Question advised(Question question, List<Field> known, List<Field> found) {
        int lead = fit(known, found, true) - fit(known, found, false);
        if (lead > 0 || known.stream().allMatch(field -> field.kind() == CellKind.EMPTY)) {
            return question;
        }
        boolean maySplit = IntStream.range(0, known.size())
                .anyMatch(at -> known.get(at).kind() == CellKind.NUMBER
                        && found.get(at).values().stream().allMatch(value -> value.matches("-?\\d+"))
                        && found.get(at + 1).values().stream().allMatch(value -> value.matches("\\d\\d?")));
        return lead == 0 || maySplit ? question.withoutRecommendation() : question.recommending(1);
    }

    /** The sum of the weights of an alignment; -1 if a column contradicts it. A column of text may hold anything. */
    private static int fit(List<Field> known, List<Field> found, boolean isFirst) {
        IntSummaryStatistics weights = IntStream.range(0, known.size())
                .filter(at -> known.get(at).kind() != CellKind.TEXT
                        || !known.get(at).values().isEmpty())
                .map(at -> Likeness.ofValues(known.get(at), found.get(isFirst ? at + 1 : at)).weight)
                .summaryStatistics();
        return weights.getMin() < 0 ? -1 : (int) weights.getSum();
    }

    /** Some banks continue the last text in any number of further fields. */
    private static Frame withLastFields(Frame frame, int fields, List<Column> declared, Decisions decisions)
            throws UnreadableFileException {
        int width = frame.names().size();
        if (declared.isEmpty()) {
            decisions.decide(HeaderQuestions.unnamedFields(frame.scope(), width, fields));
        } else if (declared.stream().noneMatch(column -> column.position() > width)) {
            return frame;
        }
        List<String> names = new ArrayList<>(frame.names());
        names.addAll(Collections.nCopies(fields - width, ""));
        return frame.withNames(names);
    }
}
