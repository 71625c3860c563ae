package io.landfall.audit;

import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Finds lines of a text that a stray quote has made a part of the row above. It counts line ends and delimiters itself. */
final class HiddenLines {

    /** With fewer delimiters, a line of an address or a remark may look like a row. */
    private static final int MIN_DELIMITERS = 1;

    private HiddenLines() {}

    static Optional<Finding> in(Rows rows, AuditedTable.Columns columns) {
        int size = rows.size();
        int delimiters = columns.fields().size() - 1;
        if (columns.delimiter() == 0 || delimiters < MIN_DELIMITERS || size == 0) {
            return Optional.empty();
        }
        List<Long> hidden = new ArrayList<>();
        boolean mayHide = rows.line(size - 1) - rows.line(0) >= size;
        for (int row = mayHide ? 0 : size - 1; row < size; row++) {
            if (row == size - 1 || rows.line(row + 1) > rows.line(row) + 1) {
                List<String> lines = rows.record(row).lines().toList();
                IntPredicate isRow = at -> count(lines.get(at), columns.delimiter()) >= delimiters
                        && lines.get(at).chars().anyMatch(Character::isDigit);
                // The lines of one true row share its delimiters.
                if (lines.size() > 1
                        && IntStream.range(0, lines.size()).filter(isRow).count() * 2 > lines.size()) {
                    long first = rows.line(row);
                    IntStream.range(1, lines.size()).filter(isRow).forEach(at -> hidden.add(first + at));
                }
            }
        }
        return Optional.of(hidden)
                .filter(any -> !hidden.isEmpty())
                .map(any -> new Finding(
                        Finding.Kind.LOST,
                        hidden,
                        Message.of("audit.hidden").with("count", hidden.size()).with("lines", Cells.lines(hidden))));
    }

    private static long count(String line, char sign) {
        return line.chars().filter(each -> each == sign).count();
    }
}
