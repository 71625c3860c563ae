package io.landfall.totals.verdict;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import java.util.Locale;
import java.util.Optional;

/** The further tables that the SQL step writes by itself, if the contract has what they are about. See {@code docs/reference/datasets/recordings.md}. */
public enum ResultTable {
    VERDICT("verdict STRING, exceedances BIGINT"),
    /** What 1.2 has stored ends with {@code exceedances}, and what 1.3 has stored with {@code longest_gap_s}. */
    LIMITS("number BIGINT, column_name STRING, at_least DOUBLE, at_most DOUBLE, seconds DOUBLE, phase STRING,"
            + " verdict STRING, exceedances BIGINT, allowed_gap_s DOUBLE, worst DOUBLE, worst_row BIGINT, worst_s DOUBLE,"
            + " measured_share DOUBLE, longest_gap_s DOUBLE, at_least_formula STRING, at_most_formula STRING"),
    EXCEEDANCES("number BIGINT, column_name STRING, from_row BIGINT, to_row BIGINT, peak_row BIGINT, from_s DOUBLE,"
            + " to_s DOUBLE, peak_s DOUBLE, peak DOUBLE"),
    CHANGED_VALUES("column_name STRING, row_number BIGINT, at_s DOUBLE, old_value DOUBLE, new_value DOUBLE"),
    WARNED_ROWS("row_number BIGINT, rule STRING, message STRING"),
    /** A row for each recorded channel that has readings. The last three columns are about its longest frozen stretch. */
    STANDSTILLS(
            "column_name STRING, usual_s DOUBLE, rest_value DOUBLE, frozen_s DOUBLE, from_s DOUBLE, to_s DOUBLE, value DOUBLE");

    /** A table lists at most so many rows for each limit, column or rule of a file. Counts and verdicts include the others. */
    public static final int MAX_ROWS = 10_000;

    private final String columns;

    ResultTable(String columns) {
        this.columns = columns;
    }

    /** Its name in reports, and after the dataset's in PostgreSQL. */
    public String tableName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Names and types as both DuckDB and Spark read them, without {@code _file_id} and {@code _generation}. */
    public String columns() {
        return columns;
    }

    /** Whether a contract has a further table of its own with this name, which is stored instead. */
    public boolean isReplacedIn(ContractSql sql) {
        return sql.tables().contains(tableName());
    }

    public Optional<Part> part(FileParts entry) {
        return entry.parts(Part.Kind.TABLE).stream().filter(this::isIn).findFirst();
    }

    public boolean isIn(Part part) {
        return part.path().endsWith("." + tableName() + ".parquet");
    }
}
