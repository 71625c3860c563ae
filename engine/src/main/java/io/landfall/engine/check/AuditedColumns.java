package io.landfall.engine.check;

import io.landfall.audit.AuditedTable;
import io.landfall.audit.Field;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.TableLayout;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the audit learns from a contract. */
public final class AuditedColumns {

    private AuditedColumns() {}

    /** The indexes of the columns that a file's statement shows: those that are added up, unless the file has them in another unit. */
    public static List<Integer> amounts(DatasetContract contract, Optional<TableLayout> layout) {
        return contract.overview().sums().stream()
                .filter(name -> layout.stream()
                        .flatMap(found -> found.tables().stream())
                        .flatMap(table -> Stream.ofNullable(table.spellings().get(name)))
                        .allMatch(spelling -> spelling.conversion().isEmpty()))
                .map(contract::indexOf)
                .filter(index -> index >= 0
                        && contract.columns().get(index).type().isNumber()
                        && contract.columns().get(index).fromName().isEmpty())
                .limit(Statement.MAX_COLUMNS)
                .toList();
    }

    /** Their titles. */
    public static List<String> titles(DatasetContract contract, Optional<TableLayout> layout) {
        return amounts(contract, layout).stream()
                .map(index -> contract.columns().get(index).title())
                .toList();
    }

    /**
     * The fields of a table.
     *
     * @param delimiter of a text; otherwise 0
     */
    public static AuditedTable.Columns of(
            DatasetContract contract, List<Integer> amounts, int[] columnOfField, char delimiter) {
        List<Field> fields = IntStream.of(columnOfField)
                .mapToObj(index ->
                        index < 0 ? Field.UNREAD : field(contract.columns().get(index), amounts.indexOf(index)))
                .toList();
        return new AuditedTable.Columns(
                fields,
                delimiter,
                Recording.of(contract).isEmpty()
                        && contract.overview().summaries().form().isEmpty());
    }

    private static Field field(Column column, int amount) {
        ColumnType type = column.type();
        return new Field(
                column.source(),
                type.isNumber() ? Field.Type.FIGURE : type.hasDate() ? Field.Type.DATE : Field.Type.TEXT,
                amount);
    }
}
