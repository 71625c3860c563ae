package io.landfall.publish.folder;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.publish.targets.ChosenRows;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The column that gives the month of a row. An instant has its month in the zone; any other date or time has it as written. */
record MonthColumn(String name, ZoneId zone) {
    static MonthColumn of(Target.Dataset dataset) {
        return new MonthColumn(
                dataset.rules().month().orElseThrow(), dataset.monthZone().normalized());
    }

    boolean hasInstants(Map<String, String> columns) {
        return "TIMESTAMP WITH TIME ZONE".equals(columns.get(name));
    }

    /** A term such as 2026-02 for the rows of some files. Older parts may lack the column, or have another type in it. */
    String term(Map<String, String> columns, List<RowsFile.Source> files) {
        if (!columns.containsKey(name)) {
            return "'undated'";
        }
        String text = "CAST(" + Queries.quoted(name) + " AS VARCHAR)";
        String zoned = files.stream()
                .filter(RowsFile.Source::instants)
                .map(file -> "'" + file.key() + "'")
                .collect(Collectors.joining(", "));
        if (!zoned.isEmpty()) {
            String instant = "TRY_CAST(" + Queries.quoted(name) + " AS TIMESTAMPTZ)";
            String local = zone instanceof ZoneOffset offset
                    ? instant + " + to_seconds(" + offset.getTotalSeconds() + ")"
                    : "timezone('" + zone.getId() + "', " + instant + ")";
            text = "if(_file_id || '-g' || _generation IN (" + zoned + "), CAST(" + local + " AS VARCHAR), " + text
                    + ")";
        }
        return "coalesce(nullif(regexp_extract(" + text + ", '^[0-9]{4}-[0-9]{2}'), ''), 'undated')";
    }

    /** The months of some rows of a file that has good rows. */
    Set<String> months(LocalParts parts, RowsFile.Source file, RowSet rows)
            throws IOException, InterruptedException, SQLException {
        String stored = parts.rows(file.good());
        return new TreeSet<>(new Queries(parts.duckdb())
                .texts("SELECT DISTINCT " + term(parts.columns(stored), List.of(file)) + " FROM "
                        + new ChosenRows(parts, "dated", Map.of(file.key(), rows)).of(stored)));
    }
}
