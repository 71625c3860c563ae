package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.engine.history.rows.Figure;
import io.landfall.engine.storage.JoinedColumn;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What was written of one dataset.
 *
 * @param files how many have rows that count
 * @param senders those of these files
 * @param months the number of rows in each; those without a date are under an empty text
 * @param rejectedFile exists only if rows are rejected
 */
record Table(
        DatasetContract contract,
        Path file,
        int files,
        List<String> senders,
        List<JoinedColumn> columns,
        Map<String, Long> months,
        List<Figure> figures,
        long rejected,
        Path rejectedFile) {
    long rows() {
        return months.values().stream().mapToLong(Long::longValue).sum();
    }
}
