package io.landfall.reading.check;

import io.landfall.audit.RowTally;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import java.util.List;

/**
 * The part of a file's audit that comes from processing its rows. Those of its batches add up.
 *
 * @param tally what the audit saw in them; nothing if it has already seen them beside their cells
 * @param statement the rows that count, are rejected or were changed
 * @param checks those that apply to such rows, before any fault
 */
public record AuditedRows(RowTally tally, Statement statement, List<Check> checks) {

    public AuditedRows {
        checks = List.copyOf(checks);
    }

    public AuditedRows plus(AuditedRows other) {
        return new AuditedRows(
                tally.plus(other.tally),
                statement.plus(other.statement.items()),
                checks.isEmpty() ? other.checks : checks);
    }
}
