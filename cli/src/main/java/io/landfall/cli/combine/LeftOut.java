package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.view.LeftOutLines;
import io.landfall.format.record.Row;
import io.landfall.rows.export.CountingFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.StatedFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The lines of a table's files that have figures and do not count. They are read from the raw copies, so the job must still be open.
 *
 * @param entries by the ids of the versions
 * @param counting by the same ids
 */
record LeftOut(
        Hdfs store,
        DatasetContract contract,
        JoinedStatement statement,
        Map<String, LedgerEntry> entries,
        Map<String, CountingFile> counting) {

    /**
     * One of them.
     *
     * @param sheet empty for a text; external text
     * @param row its number and its cells; external text
     */
    record Line(StatedFiles.File file, Statement.Kind kind, String sheet, Row row) {}

    /** The first lines of some kinds, such as those that {@code ShownStatement.canBeTakenBack}, by file and line. */
    List<Line> first(int limit, Predicate<Statement.Kind> isWanted) throws IOException {
        return read(
                limit,
                part -> part.statement().items().stream()
                        .filter(item ->
                                isWanted.test(item.kind()) && !item.places().isEmpty())
                        .toList());
    }

    /** The first rows that have ended in files that still count, unless their lines are ambiguous. */
    List<Line> replaced(int limit) throws IOException {
        return read(
                limit,
                part -> Stream.ofNullable(counting.get(part.file().version().id()))
                        .filter(file ->
                                part.file().counts() && !file.ended().isEmpty() && hasOneRowInEachLine(file.entry()))
                        .map(file -> new Statement.Item(
                                Statement.Kind.REPLACED,
                                file.ended().size(),
                                List.of(),
                                file.lines().places(file.ended()),
                                List.of()))
                        .toList());
    }

    private static boolean hasOneRowInEachLine(LedgerEntry entry) {
        return entry.layout()
                .map(layout -> layout.tables().stream()
                                .allMatch(table ->
                                        table.entry() == 0 && table.fields().rowsPerRecord() == 1)
                        && layout.tables().stream()
                                        .map(table -> table.syntax().sheet())
                                        .distinct()
                                        .count()
                                == layout.tables().size())
                .orElse(!entry.file().name().toLowerCase(Locale.ROOT).endsWith(".zip"));
    }

    private List<Line> read(int limit, Function<JoinedStatement.Part, List<Statement.Item>> wanted) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (JoinedStatement.Part part : statement.parts()) {
            List<Statement.Item> items = lines.size() < limit ? wanted.apply(part) : List.of();
            if (items.isEmpty()) {
                continue;
            }
            LedgerEntry entry =
                    Objects.requireNonNull(entries.get(part.file().version().id()));
            RawCopy raw = entry.raw().orElseThrow();
            LeftOutLines.each(
                    store.original(raw, entry.bytes()), contract, entry.allAnswers(), items, (kind, sheet, row) -> {
                        lines.add(new Line(part.file(), kind, sheet, row));
                        return lines.size() < limit;
                    });
        }
        return lines;
    }
}
