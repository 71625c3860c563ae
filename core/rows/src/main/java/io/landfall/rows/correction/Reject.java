package io.landfall.rows.correction;

import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.validation.CellCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A rejected row with its fields.
 *
 * @param why its faults
 * @param texts its fields by the contract's columns
 * @param cells the rules of its table
 * @param isFirstFaultOfRow whether that fault depends on other cells or rows, as with keys and SQL
 */
public record Reject(
        RejectedRow why, List<String> texts, RangeContext context, CellCheck cells, boolean isFirstFaultOfRow) {
    public Reject {
        texts = List.copyOf(texts);
    }

    /** Where people see it. */
    public RowPlace place() {
        return new RowPlace(context.sheet(), why.line());
    }

    /** Its fields by the names of their columns, in a new map. */
    public Map<String, String> byName() {
        Map<String, String> named = new HashMap<>();
        for (int column = 0; column < texts.size(); column++) {
            named.put(context.contract().columns().get(column).name(), texts.get(column));
        }
        return named;
    }

    /** Whether its table has cells for the column with this index. Other columns are empty, or come from a name. */
    public boolean hasCell(int column) {
        return context.hasCells(column);
    }

    /** Whether it has a fault that a filter selects. */
    public boolean matches(Filter filter) {
        return why.faults().stream()
                .anyMatch(fault -> filter.column().map(fault.column()::equals).orElse(true)
                        && filter.rule().map(fault.rule()::equals).orElse(true)
                        && filter.value().map(value(fault)::equals).orElse(true));
    }

    /** The text of the cell that has a fault. */
    String value(Fault fault) {
        int column = context.contract().indexOf(fault.column());
        return column < 0 || texts.get(column).isEmpty() ? fault.value() : texts.get(column);
    }

    /** Whether every cell of the column with the same text has this fault. */
    boolean isOfCell(Fault fault) {
        return !isFirstFaultOfRow || !fault.equals(why.first());
    }
}
