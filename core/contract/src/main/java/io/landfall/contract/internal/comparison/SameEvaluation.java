package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Whether two contracts give a run the same values and verdict. Titles, ticked channels and further columns of files do not matter. */
final class SameEvaluation {
    private SameEvaluation() {}

    static boolean of(DatasetContract older, DatasetContract today) {
        Map<String, Column> before = older.columns().stream().collect(Collectors.toMap(Column::name, column -> column));
        return hasSameSql(older, today)
                && older.preprocess().equals(today.preprocess())
                && ContractKeys.REPROCESSED.stream()
                        .allMatch(key -> older.get(key).equals(today.get(key)))
                && today.columns().stream()
                        .allMatch(column -> rules(column).equals(rules(before.getOrDefault(column.name(), column))));
    }

    private static boolean hasSameSql(DatasetContract older, DatasetContract today) {
        if (older.sql().isEmpty() || today.sql().isEmpty()) {
            return older.sql().equals(today.sql());
        }
        return older.sql().get().isSame(today.sql().get())
                && Recording.timeOf(older).equals(Recording.timeOf(today))
                && Recording.of(older)
                        .flatMap(Recording::phase)
                        .equals(Recording.of(today).flatMap(Recording::phase));
    }

    private static List<Object> rules(Column column) {
        return List.of(
                column.type(),
                column.unit(),
                column.required(),
                column.minimum(),
                column.maximum(),
                column.minimumFrom(),
                column.maximumFrom(),
                column.allowed(),
                column.pattern());
    }
}
