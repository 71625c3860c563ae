package io.landfall.format.value;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The columns in which an odd value leaves only its cell empty: no date, key, total or rule depends on them. */
public final class SideColumns {
    private SideColumns() {}

    /** Their names; none unless the contract {@link OpenTypes#keepsRows}. */
    public static Set<String> of(DatasetContract contract) {
        if (!OpenTypes.keepsRows(contract)) {
            return Set.of();
        }
        TotalRules totals = TotalRules.of(contract);
        List<String> summed =
                totals.measures().stream().map(measure -> measure.column()).toList();
        Set<String> needed = new HashSet<>(totals.columnsOf(summed));
        needed.addAll(Recording.timeColumns(contract));
        contract.report().flatMap(report -> report.column("date")).ifPresent(needed::add);
        needed.addAll(contract.senders().columns());
        boolean mayFeedTotal = totals.form().isPresent()
                || summed.stream().anyMatch(contract.evaluation().computed()::contains);
        // Without a total of money, a number under an unknown header may be the amount.
        boolean mayLackAmount = Recording.of(contract).isEmpty()
                && summed.stream().map(contract::titleOf).allMatch(SummedHeaders::isQuantity);
        return contract.columns().stream()
                .filter(column ->
                        !column.required() && OpenTypes.isFree(contract, column) && !needed.contains(column.name()))
                .filter(column -> column.minimum().isEmpty() && column.maximum().isEmpty())
                .filter(column -> !(mayFeedTotal && Recording.isNumber(column)))
                .filter(column -> !(mayLackAmount && mayBeAmount(column)))
                .map(Column::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean mayBeAmount(Column column) {
        return Recording.isNumber(column)
                && column.unit()
                        .filter(unit -> Vocabulary.currency(unit).isEmpty())
                        .isEmpty()
                && !SummedHeaders.isNeverSummed(column.title())
                && !SummedHeaders.isCode(column.title())
                && !Vocabulary.occursIn(Vocabulary.Meaning.MEASURED, column.title());
    }
}
