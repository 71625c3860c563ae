package io.landfall.rows.correction;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.ledger.RejectOverview.Cause;
import io.landfall.contract.ledger.RejectOverview.Value;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.validation.CellCheck;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts rejected rows by cause and value, in bounded memory. */
public final class RejectGroups {
    private static final int MAX_CAUSES = 30;
    private static final int MAX_SHOWN_VALUES = 20;
    private static final int MAX_COUNTED_VALUES = 100_000;

    private final DatasetContract contract;
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private int counted;

    /** The rows with one cause. */
    private static final class Group {
        private final Fault first;
        private final boolean isOfCells;
        private final Map<String, SeenValue> values = new LinkedHashMap<>();
        private long rows;

        Group(Fault first, boolean isOfCells) {
            this.first = first;
            this.isOfCells = isOfCells;
        }
    }

    /** A value, with the place and the rules of the first row that has it. */
    record SeenValue(String text, long rows, RowPlace first, CellCheck cells) {}

    public RejectGroups(DatasetContract contract) {
        this.contract = contract;
    }

    /** Counts each fault of a row. */
    public void add(Reject reject) {
        for (Fault fault : reject.why().faults()) {
            Group group = groups.computeIfAbsent(fault.key(), any -> new Group(fault, reject.isOfCell(fault)));
            group.rows++;
            String text = reject.value(fault);
            SeenValue seen = group.values.get(text);
            if (seen != null) {
                group.values.put(text, new SeenValue(text, seen.rows() + 1, seen.first(), seen.cells()));
            } else if ((counted < MAX_COUNTED_VALUES || group.values.size() < MAX_SHOWN_VALUES)
                    && isOneLine(text)
                    && contract.indexOf(fault.column()) >= 0) {
                group.values.put(text, new SeenValue(text, 1, reject.place(), reject.cells()));
                counted++;
            }
        }
    }

    private static boolean isOneLine(String text) {
        return text.length() <= Replacement.MAX_LENGTH && text.chars().noneMatch(Character::isISOControl);
    }

    /** The most frequent causes. */
    public List<Cause> causes() {
        return groups.values().stream()
                .sorted(Comparator.comparingLong(group -> -group.rows))
                .limit(MAX_CAUSES)
                .map(this::cause)
                .toList();
    }

    private Cause cause(Group group) {
        List<SeenValue> values = group.values.values().stream()
                .sorted(Comparator.comparingLong(value -> -value.rows()))
                .toList();
        String column = group.first.column();
        return new Cause(
                column,
                contract.titleOf(column),
                group.first.rule(),
                group.rows,
                group.first.reason(),
                values.stream()
                        .limit(MAX_SHOWN_VALUES)
                        .map(value -> new Value(value.text(), value.rows(), value.first()))
                        .toList(),
                group.isOfCells && !values.isEmpty()
                        ? new ProposeReplacements(contract, column).of(values)
                        : List.of());
    }
}
