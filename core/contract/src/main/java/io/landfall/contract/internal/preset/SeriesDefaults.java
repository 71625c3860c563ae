package io.landfall.contract.internal.preset;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.sender.Senders;
import java.util.ArrayList;
import java.util.List;

/** What is proposed for a contract that gets a series. */
public final class SeriesDefaults {
    private static final String DATE_COLUMN = "file_date";

    private SeriesDefaults() {}

    /** The kind that comes closest to {@code sameKey} and {@code delivery}. Where none says the same, it is the one that asks. */
    public static SeriesRules.Kind kind(DatasetContract contract) {
        if (contract.arrival()
                .publish()
                .sameKey()
                .filter(rule -> rule.kept() == PublishRules.Kept.LAST)
                .isPresent()) {
            return SeriesRules.Kind.OVERLAPPING;
        }
        List<String> delivery = new ArrayList<>(contract.fileRules().delivery());
        Senders senders = contract.senders();
        boolean isDeclared = !delivery.isEmpty();
        delivery.removeAll(senders.columns());
        delivery.removeIf(column -> senders.haveMarks()
                && senders.all().stream()
                        .allMatch(sender -> sender.mark()
                                .filter(mark ->
                                        !mark.isPrefix() && mark.column().equals(column))
                                .isPresent()));
        return isDeclared && delivery.equals(contract.overview().time().stream().toList())
                ? SeriesRules.Kind.CUMULATIVE
                : SeriesRules.Kind.ADDITIONS;
    }

    /** The name of the column for the date of a file: the declared one, or a free one. */
    public static String dateColumn(DatasetContract contract) {
        String name = DATE_COLUMN;
        for (int number = 2; contract.indexOf(name) >= 0; number++) {
            name = DATE_COLUMN + "_" + number;
        }
        return contract.series().flatMap(SeriesRules::dateColumn).orElse(name);
    }
}
