package io.landfall.engine.layout.header;

import io.landfall.contract.dataset.Column;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.question.HeaderQuestions;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Handles a header with one name fewer than the rows have values, as R writes it. An unquoted comma looks the same. */
final class UnnamedField {
    private UnnamedField() {}

    /**
     * The frame with an empty name for that field, or the frame itself if nearly no row has one.
     *
     * @param declared the columns of the contract, which may show the place
     */
    static Frame settle(Frame frame, List<Column> declared, Decisions decisions) throws UnreadableFileException {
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
                ? declared.get(0).position() == 1 && !declared.get(0).source().equals(names.get(0))
                : decisions
                        .decide(HeaderQuestions.unnamedField(frame.scope(), width))
                        .equals(HeaderQuestions.FIRST);
        names.add(isFirst ? 0 : width, "");
        return frame.withNames(names);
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
