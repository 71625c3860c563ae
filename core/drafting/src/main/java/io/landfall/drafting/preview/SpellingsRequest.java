package io.landfall.drafting.preview;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.history.comparison.StoredVersionRows;
import io.landfall.rows.cell.AlikeTexts;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The values of a text column in the rows that count, grouped by what is probably one value. */
public record SpellingsRequest(String dataset, String column) implements WorkerRequest<SpellingsRequest.Groups> {
    private static final int MAX_VALUES = 5_000;
    private static final Pattern MIXED = Pattern.compile("\\p{IsLatin}\\p{IsCyrillic}|\\p{IsCyrillic}\\p{IsLatin}");

    /**
     * One spelling.
     *
     * @param fileId of a file that has it
     */
    public record Value(String text, long rows, String fileId) {
        /** Whether a word of it has Latin and Cyrillic letters, which people can't see. */
        public boolean mixesAlphabets() {
            return MIXED.matcher(text).find();
        }
    }

    /** The most frequent spelling in one alphabet comes first. */
    public record Groups(List<List<Value>> all) {}

    @Override
    public Groups carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        DatasetContract contract = new StoredFiles(hdfs).contract(dataset);
        if (!AlikeTexts.canBeMerged(contract, column)) {
            throw new NoAnswerException(Message.of("cell.merge.no-text").with("column", contract.titleOf(column)));
        }
        DatasetState state = History.read(hdfs, dataset).state();
        StoredVersionRows rows = new StoredVersionRows(hdfs, new RelationRules(contract));
        Map<String, Value> values = new TreeMap<>();
        for (Version version : state.counting()) {
            rows.texts(version, RowSet.ALL.minus(state.ended(version.id())), List.of(column), row -> {
                String text = row.get(0);
                if (!text.isBlank() && text.length() <= Replacement.MAX_LENGTH && values.size() <= MAX_VALUES) {
                    values.merge(
                            text,
                            new Value(text, 1, version.path()),
                            (old, one) -> new Value(text, old.rows() + 1, old.fileId()));
                }
            });
            if (values.size() > MAX_VALUES) {
                throw new NoAnswerException(Message.of("cell.merge.too-many").with("max", MAX_VALUES));
            }
        }
        return new Groups(List.copyOf(values.values().stream()
                .sorted(Comparator.comparing(Value::mixesAlphabets).thenComparingLong(value -> -value.rows()))
                .collect(Collectors.groupingBy(
                        value -> AlikeTexts.key(value.text()), LinkedHashMap::new, Collectors.toList()))
                .values()));
    }
}
