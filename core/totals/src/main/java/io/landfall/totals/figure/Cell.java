package io.landfall.totals.figure;

import io.landfall.contract.internal.total.Measure;
import io.landfall.totals.query.PartQuery;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rows of one file and period that agree in all that figures group by or test.
 *
 * @param day any day of the period; empty for rows without a date
 * @param keys what the database returned for each of these terms
 */
record Cell(
        DatasetRows.File file,
        Optional<LocalDate> day,
        Map<RowTerm, String> keys,
        Map<CellQuery.Input, PartQuery.Part> parts) {

    String key(RowTerm term) {
        return keys.getOrDefault(term, "");
    }

    /** The values of some columns, joined as those of a unit are. */
    String text(List<String> columns) {
        return columns.stream().map(RowTerm::text).map(this::key).collect(Collectors.joining(Measure.UNIT_SEPARATOR));
    }
}
