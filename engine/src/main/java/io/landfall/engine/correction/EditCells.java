package io.landfall.engine.correction;

import io.landfall.contract.message.Message;
import io.landfall.engine.manifest.Corrections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives single cells of rejected rows other texts: all of them, or none if one is invalid. */
public final class EditCells implements Correction {
    private final Map<Long, List<Cell>> byLine;
    private final Set<Cell> unseen;
    private final Map<Long, Map<String, String>> rows = new HashMap<>();
    private Optional<Message> problem = Optional.empty();

    /**
     * The new text of a cell.
     *
     * @param line the number that people see in the file
     * @param sheet needed if several sheets have a rejected row with that number
     * @param row {@code _row}; needed if a line has several rows, as in a cross table
     * @param column the name of its column
     */
    public record Cell(long line, Optional<String> sheet, Optional<Long> row, String column, String text) {
        private boolean isOf(Reject reject) {
            return sheet.map(reject.place().sheet()::equals).orElse(true)
                    && row.map(number -> number == reject.why().row()).orElse(true);
        }
    }

    /** Takes at least one cell. */
    public EditCells(List<Cell> cells) {
        this.unseen = new LinkedHashSet<>(cells);
        this.byLine = unseen.stream().collect(Collectors.groupingBy(Cell::line));
    }

    /** Why a cell of a row can't have a text. */
    static Optional<Message> problem(Reject reject, int column, String text) {
        return reject.hasCell(column)
                ? reject.cells().problem(column, text)
                : Optional.of(Message.of("correction.no-cell")
                        .with(
                                "column",
                                reject.context()
                                        .contract()
                                        .columns()
                                        .get(column)
                                        .title()));
    }

    @Override
    public void see(Reject reject) {
        for (Cell cell : byLine.getOrDefault(reject.why().line(), List.of())) {
            if (problem.isEmpty() && cell.isOf(reject)) {
                problem = edit(reject, cell)
                        .map(why -> Message.of("row.in-line")
                                .with("line", reject.place().inWords())
                                .with("reason", why));
            }
        }
    }

    private Optional<Message> edit(Reject reject, Cell cell) {
        int column = reject.context().contract().indexOf(cell.column());
        if (column < 0) {
            return Optional.of(Message.of("correction.no-cell").with("column", cell.column()));
        }
        if (!unseen.remove(cell)) {
            return Optional.of(Message.of("correction.ambiguous").with("line", cell.line()));
        }
        rows.computeIfAbsent(reject.why().row(), any -> reject.byName())
                .put(cell.column(), reject.cells().spelled(column, cell.text()));
        return problem(reject, column, cell.text());
    }

    @Override
    public Result result(Corrections earlier) {
        return problem.or(() -> unseen.stream()
                        .findFirst()
                        .map(cell -> Message.of("correction.no-such-line").with("line", cell.line())))
                .map(why -> Result.refused(Message.of("correction.none").with("reason", why)))
                .orElseGet(() -> Result.done(
                        earlier.with(rows), Message.of("correction.note.edited").with("rows", rows.size())));
    }
}
