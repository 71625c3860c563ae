package io.landfall.rows.inspection;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import java.util.List;
import java.util.Optional;

/** Contracts made in code, for tests of one subject each. */
public final class ContractsOf {
    private ContractsOf() {}

    /** A contract about nothing but its columns, dialect and rules for the whole file. */
    public static DatasetContract table(CsvDialect dialect, FileRules rules, List<Column> columns) {
        return new DatasetContract(
                "any",
                "Any",
                "1",
                "",
                ArrivalRules.of("*"),
                FileFormat.CSV,
                Optional.empty(),
                dialect,
                columns,
                rules,
                List.of(),
                Optional.empty());
    }

    /** The same without rules for the whole file. */
    public static DatasetContract table(CsvDialect dialect, List<Column> columns) {
        return table(dialect, FileRules.NONE, columns);
    }

    /** A column of this type whose header is its name. */
    public static Column column(String name, ColumnType type, boolean required) {
        return column(name, name, type, required, required ? Presence.MANDATORY : Presence.OPTIONAL, 0);
    }

    /** A text column. */
    public static Column text(String source, Presence presence, int position) {
        String name = "c" + Integer.toHexString(source.hashCode());
        return column(name, source, new ColumnType.Text(), presence == Presence.MANDATORY, presence, position);
    }

    /** Text columns that the file must have, with values that may be missing. */
    public static List<Column> texts(List<String> headers) {
        return headers.stream()
                .map(header -> column(header, header, new ColumnType.Text(), false, Presence.MANDATORY, 0))
                .toList();
    }

    /** A column without further rules. */
    public static Column column(
            String name, String source, ColumnType type, boolean required, Presence presence, int position) {
        return new Column(
                name,
                source,
                type,
                required,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                source,
                presence,
                position,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
