package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.engine.value.Vocabulary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the key that several files prove. A key rejects rows, so all rows must have been read: each has a value that no other row
 * of its file has, and a value that comes again in another file belongs to the same row.
 */
final class DraftKey {
    private static final int MIN_VALUES = 15;
    private static final Pattern REFERENCE = Pattern.compile("(?iuU)\\b(ref|reference|invoice|документ\\w*)\\b");

    private DraftKey() {}

    static Optional<String> of(DatasetContract contract, List<SeenFile> files) {
        if (!files.stream().allMatch(SeenFile::isWhole)) {
            return Optional.empty();
        }
        return contract.columns().stream()
                .filter(DraftKey::isCalledSo)
                .map(Column::name)
                .filter(name -> files.stream().allMatch(file -> file.has(name) && identifiesRows(file.texts(name))))
                .filter(name -> holdsAcross(contract, files, name))
                .findFirst();
    }

    private static boolean isCalledSo(Column column) {
        return (column.type() instanceof ColumnType.Text || column.type() instanceof ColumnType.Int64)
                && (SummedHeaders.isCode(column.source())
                        || Vocabulary.occursIn(Vocabulary.Meaning.KEY, column.source())
                        || REFERENCE
                                .matcher(SummedHeaders.spaced(column.source()))
                                .find());
    }

    private static boolean identifiesRows(List<String> values) {
        return !values.contains("") && new HashSet<>(values).size() == values.size() && !countsLines(values);
    }

    private static boolean countsLines(List<String> values) {
        return values.size() > 1
                && values.stream().allMatch(value -> value.matches("[1-9]\\d{0,8}"))
                && Integer.parseInt(values.get(values.size() - 1)) - Integer.parseInt(values.get(0))
                        == values.size() - 1;
    }

    /** Without dates, the code of an item that each file lists looks like a row that is sent again. */
    private static boolean holdsAcross(DatasetContract contract, List<SeenFile> files, String name) {
        Optional<String> time =
                contract.overview().time().filter(column -> files.stream().allMatch(file -> file.has(column)));
        Map<String, String> dates = new HashMap<>();
        for (SeenFile file : files) {
            List<String> values = file.texts(name);
            List<String> times = file.texts(time.orElse(name));
            for (int row = 0; row < values.size(); row++) {
                String before = dates.put(values.get(row), times.get(row));
                if (before != null && (time.isEmpty() || !before.equals(times.get(row)))) {
                    return false;
                }
            }
        }
        return dates.size() >= MIN_VALUES;
    }
}
