package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import java.util.List;

/** Corrects the sums that a draft has guessed from headers, by what a person states. */
final class SummedColumns {
    private final Stated stated;

    SummedColumns(Stated stated) {
        this.stated = stated;
    }

    /** A table that has none of the stated columns keeps its own: a folder may have tables of several kinds. */
    String corrected(String yaml) {
        if (stated.sums().isEmpty()) {
            return yaml;
        }
        DatasetContract contract = ContractDraft.read(yaml);
        List<String> sums = stated.sums().get().stream()
                .flatMap(given -> Stated.column(given, OverviewColumns.numbers(contract.columns())).stream())
                .map(Column::name)
                .distinct()
                .toList();
        return sums.isEmpty() && !stated.sums().get().isEmpty()
                ? yaml
                : TableDraft.edited(yaml, List.of(Edit.of("", Attribute.SUMS, sums)));
    }
}
