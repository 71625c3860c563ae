package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.history.Version;
import java.util.List;

/**
 * The formulas of a contract that releases up to 1.3 got wrong: in {@code AVERAGE([x]; [y] > 5)} they took the condition for a second
 * value. Rows that were made since are {@linkplain Version.Stored#filtered marked}.
 *
 * @param columns those whose values depend on such a formula
 */
public record AddedConditions(List<String> formulas, List<String> columns) {
    public AddedConditions {
        formulas = List.copyOf(formulas);
        columns = List.copyOf(columns);
    }

    public static AddedConditions of(DatasetContract contract) {
        Evaluation evaluation = contract.evaluation();
        List<String> formulas = evaluation.texts().stream()
                .filter(contract.conditions()::wereAdded)
                .distinct()
                .toList();
        List<String> columns = evaluation.computed().stream()
                .filter(column -> !formulas.isEmpty()
                        && evaluation.withInputs(column).stream()
                                .flatMap(input -> evaluation.textsOf(input).stream())
                                .anyMatch(formulas::contains))
                .toList();
        return new AddedConditions(formulas, columns);
    }

    /** Whether such a release made some rows. */
    public boolean outdate(Version.Stored rows) {
        return !formulas.isEmpty() && !rows.filtered();
    }

    /** The same for the values of one column. */
    public boolean outdate(Version.Stored rows, String column) {
        return outdate(rows) && columns.contains(column);
    }
}
