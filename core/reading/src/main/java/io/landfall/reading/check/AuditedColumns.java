package io.landfall.reading.check;

import io.landfall.audit.AuditedTable;
import io.landfall.audit.Field;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the audit learns from a contract. */
public final class AuditedColumns {

    private AuditedColumns() {}

    /** The indexes of the columns that a file's statement shows: those that are added up, unless the file has them in a unit with another zero. */
    public static List<Integer> amounts(DatasetContract contract, Optional<TableLayout> layout) {
        return contract.overview().sums().stream()
                .filter(name -> layout.stream()
                        .flatMap(found -> found.tables().stream())
                        .flatMap(table -> Stream.ofNullable(table.spellings().get(name)))
                        .flatMap(spelling -> spelling.conversion().stream())
                        .allMatch(conversion -> conversion.offset().signum() == 0))
                .map(contract::indexOf)
                .filter(index -> index >= 0
                        && contract.columns().get(index).type().isNumber()
                        && contract.columns().get(index).fromName().isEmpty())
                .limit(Statement.MAX_COLUMNS)
                .toList();
    }

    /** What turns an amount of a table into the unit of its column. */
    public static BigDecimal factor(Optional<Table> table, Column column) {
        return table.map(found -> found.spellings().get(column.name()))
                .flatMap(Spelling::conversion)
                .map(conversion -> conversion.factor().divide(conversion.divisor(), MathContext.DECIMAL64))
                .orElse(BigDecimal.ONE);
    }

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
            DatasetContract contract,
            Optional<Table> table,
            List<Integer> amounts,
            int[] columnOfField,
            char delimiter) {
        List<Field> fields = IntStream.of(columnOfField)
                .mapToObj(index -> index < 0
                        ? Field.UNREAD
                        : field(contract, contract.columns().get(index), amounts.indexOf(index), table))
                .toList();
        return new AuditedTable.Columns(
                fields,
                delimiter,
                Recording.of(contract).isEmpty()
                        && contract.overview().summaries().form().isEmpty());
    }

    private static Field field(DatasetContract contract, Column column, int amount, Optional<Table> table) {
        ColumnType type = column.type();
        return new Field(
                column.source(),
                type.isNumber() ? Field.Type.FIGURE : type.hasDate() ? Field.Type.DATE : Field.Type.TEXT,
                amount,
                factor(table, column),
                renamedLines(contract, column));
    }

    private static List<String> renamedLines(DatasetContract contract, Column column) {
        return contract.overview().summaries().form().stream()
                .filter(form -> form.by().contains(column.name()))
                .flatMap(any -> contract.get(ContractKeys.FORM_VERSIONS).all().stream())
                .filter(line -> !line.names().isEmpty())
                .map(FormVersions.Line::line)
                .toList();
    }
}
