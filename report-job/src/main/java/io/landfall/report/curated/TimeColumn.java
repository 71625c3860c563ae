package io.landfall.report.curated;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.from_utc_timestamp;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFile.Kind;
import org.apache.spark.sql.Column;

/**
 * A date or timestamp column as local time: in the column's time zone, or as written if it has none. The Spark
 * session's time zone must be UTC.
 */
public final class TimeColumn {
    private final String name;
    private final ColumnType type;

    /**
     * Takes a date or timestamp column.
     *
     * @throws IllegalArgumentException if the column has another type
     */
    public TimeColumn(String name, ColumnType type) {
        if (!FormCheck.fits(Kind.TIME, type)) {
            throw new IllegalArgumentException(name + " is neither a date nor a timestamp");
        }
        this.name = name;
        this.type = type;
    }

    public Column local() {
        Column column = col(name);
        if (type instanceof ColumnType.Timestamp timestamp && !timestamp.zone().isEmpty()) {
            return from_utc_timestamp(column, timestamp.zone());
        }
        return column;
    }
}
