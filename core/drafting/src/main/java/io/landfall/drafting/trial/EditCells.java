package io.landfall.drafting.trial;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.cell.FileRecord;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.correction.Correction;
import io.landfall.rows.correction.RejectedRecords;
import io.landfall.rows.correction.TypedValue;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Gives single cells other texts: all of them, or none if one is invalid or a stored row would be rejected. Without a reason it
 * changes only rows that are rejected, or that were and have been corrected without one.
 */
public final class EditCells implements Correction {
    private final List<Cell> cells;
    private final Terms terms;
    private final Set<Long> rejected = new HashSet<>();
    private final Map<Long, Map<String, String>> rows = new HashMap<>();
    private final Set<Long> restored = new HashSet<>();
    private final List<CellEdit> edits = new ArrayList<>();

    /**
     * The new text of a cell.
     *
     * @param line the number that people see in the file
     * @param sheet needed if several sheets have a row with that number
     * @param row {@code _row}; needed if a line has several rows, as in a cross table
     * @param column the name of its column
     */
    public record Cell(long line, Optional<String> sheet, Optional<Long> row, String column, String text) {
        private boolean isOf(FileRecord record) {
            return sheet.map(record.place().sheet()::equals).orElse(true)
                    && row.map(number -> number == record.number()).orElse(true);
        }
    }

    /**
     * What holds for all cells.
     *
     * @param language in which numbers and days are typed; without one they are written as in the file
     * @param undoes whether the cells get the texts of the file again, even invalid ones
     * @param hdfs the root below which the contract's SQL finds other datasets
     */
    public record Terms(CellEdit.Author author, Optional<String> language, boolean undoes, String hdfs) {}

    /** Takes at least one cell. */
    public EditCells(List<Cell> cells, Terms terms) {
        this.cells = cells.stream().distinct().toList();
        this.terms = terms;
    }

    @Override
    public Result applyTo(RejectedRecords rejects) throws IOException {
        rejects.each(reject -> rejected.add(reject.why().row()));
        Map<Long, List<FileRecord>> byLine = editable(rejects.all());
        for (Cell cell : cells) {
            List<FileRecord> found = byLine.getOrDefault(cell.line(), List.of()).stream()
                    .filter(cell::isOf)
                    .toList();
            if (!hasReason() && !terms.undoes() && found.stream().anyMatch(this::isRejected)) {
                found = found.stream().filter(this::isRejected).toList();
            }
            if (found.isEmpty()) {
                return refused(
                        hasReason()
                                ? Message.of("cell.no-such-line").with("line", cell.line())
                                : Message.of("correction.no-such-line").with("line", cell.line()));
            }
            Optional<Message> problem = found.size() > 1
                    ? Optional.of(Message.of("correction.ambiguous").with("line", cell.line()))
                    : edit(found.get(0), cell);
            if (problem.isPresent()) {
                return refused(inLine(found.get(found.size() - 1).place(), problem.get()));
            }
        }
        Corrections all = rejects.corrections().with(rows).after(edits, restored);
        Optional<Message> problem = rejected.containsAll(rows.keySet()) ? Optional.empty() : harm(rejects.with(all));
        return problem.map(EditCells::refused)
                .orElseGet(() -> Result.done(
                        all,
                        terms.undoes()
                                ? Message.of("cell.undone")
                                : Message.of("correction.note.edited").with("rows", rows.size())));
    }

    private boolean hasReason() {
        return !terms.author().reason().isEmpty();
    }

    private boolean isRejected(FileRecord record) {
        return rejected.contains(record.number());
    }

    private Map<Long, List<FileRecord>> editable(FileRecords file) throws IOException {
        Set<Long> lines = cells.stream().map(Cell::line).collect(Collectors.toSet());
        Set<Long> reasoned = file.corrections().rowsWithReason();
        Map<Long, List<FileRecord>> byLine = new HashMap<>();
        file.each(record -> {
            boolean wasRejected = !record.corrected().isEmpty() && !reasoned.contains(record.number());
            if (lines.contains(record.place().line())
                    && (hasReason() || isRejected(record) || wasRejected)
                    && file.corrections().dropped(record.number(), 1).isEmpty()) {
                byLine.computeIfAbsent(record.place().line(), any -> new ArrayList<>())
                        .add(record);
            }
        });
        return byLine;
    }

    private Optional<Message> edit(FileRecord record, Cell cell) {
        String name = cell.column();
        if (!record.columns().contains(name)) {
            return Optional.of(Message.of("correction.no-cell")
                    .with("column", record.context().contract().titleOf(name)));
        }
        Optional<String> written = terms.undoes() ? Optional.of(record.originalText(name)) : written(record, cell);
        Optional<Message> problem = terms.undoes()
                ? Optional.empty()
                : record.cells().problem(record.index(name), written.orElse(cell.text()));
        if (problem.isPresent() || written.isEmpty()) {
            return problem.or(() -> Optional.of(Message.of("cell.unclear").with("text", cell.text())));
        }
        String value = record.valueOf(name, written.get());
        boolean isOriginal = terms.undoes() || (!isRejected(record) && value.equals(record.originalValue(name)));
        Map<String, String> texts = rows.computeIfAbsent(record.number(), any -> record.byName());
        texts.put(name, isOriginal ? record.originalText(name) : written.get());
        if (!value.equals(record.value(name))
                || (isOriginal && record.correctedColumns().contains(name))) {
            edits.add(new CellEdit(
                    record.number(), name, record.value(name), value, isOriginal, terms.author(), Optional.empty()));
        }
        restored.remove(record.number());
        if (isOriginal
                && (terms.undoes() || record.malformed().isEmpty())
                && record.columns().stream()
                        .allMatch(column -> record.originalText(column).equals(texts.get(column)))) {
            restored.add(record.number());
        }
        return Optional.empty();
    }

    /** Empty if the file might read the text as another value than the person means. */
    private Optional<String> written(FileRecord record, Cell cell) {
        int index = record.index(cell.column());
        ColumnType type = record.context().contract().columns().get(index).type();
        Optional<String> value = terms.language().flatMap(language -> TypedValue.of(cell.text(), type, language));
        if (value.isPresent()) {
            return record.cells().written(index, value.get());
        }
        return terms.language().isPresent() && TypedValue.isAmbiguous(cell.text(), type)
                ? Optional.empty()
                : Optional.of(record.cells().spelled(index, cell.text()));
    }

    /** Why stored rows can't be corrected so: nothing changes, or a key or SQL rejects a row that is stored now. */
    private Optional<Message> harm(RejectedRecords after) throws IOException {
        if (edits.isEmpty()) {
            return Optional.of(Message.of("correction.same-text"));
        }
        List<Message> problems = new ArrayList<>();
        Consumer<RejectedRow> check = row -> {
            if (problems.isEmpty()
                    && !rejected.contains(row.row())
                    && !(terms.undoes() && rows.containsKey(row.row()))) {
                problems.add(
                        Message.of("cell.would-reject").with("line", row.line()).with("reason", row.coded()));
            }
        };
        after.each(reject -> check.accept(reject.why()));
        if (problems.isEmpty() && after.contract().sql().isPresent()) {
            CorrectionTrial.run(after.all(), terms.hdfs(), check).ifPresent(problems::add);
        }
        return problems.stream().findFirst();
    }

    private static Message inLine(RowPlace place, Message why) {
        return Message.of("row.in-line").with("line", place.inWords()).with("reason", why);
    }

    private static Result refused(Message why) {
        return Result.refused(Message.of("correction.none").with("reason", why));
    }
}
