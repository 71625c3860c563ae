package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.JoinedStatement;
import io.landfall.contract.internal.check.StatedFiles;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.reading.Statement;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.view.LeftOutLines;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * The lines of a table's files that have figures and are no rows. They are read from the raw copies, so the job must still be open.
 *
 * @param entries by the ids of the versions
 */
record LeftOut(Hdfs store, DatasetContract contract, JoinedStatement statement, Map<String, LedgerEntry> entries) {

    /**
     * One of them.
     *
     * @param sheet empty for a text; external text
     * @param row its number and its cells; external text
     */
    record Line(StatedFiles.File file, Statement.Kind kind, String sheet, Row row) {}

    /** The first lines of some kinds, such as those that {@code ShownStatement.canBeTakenBack}, by file and line. */
    List<Line> first(int limit, Predicate<Statement.Kind> isWanted) throws IOException {
        List<Line> lines = new ArrayList<>();
        for (JoinedStatement.Part part : statement.parts()) {
            List<Statement.Item> items = part.statement().items().stream()
                    .filter(item -> isWanted.test(item.kind()) && !item.places().isEmpty())
                    .toList();
            if (items.isEmpty() || lines.size() >= limit) {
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
