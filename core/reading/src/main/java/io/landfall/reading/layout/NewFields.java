package io.landfall.reading.layout;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.format.value.FirstType;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.HeaderKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The fields of a table that become columns of its contract. */
final class NewFields {
    /** PostgreSQL has room for 1,600 columns. Further ones stay in the raw copy. */
    private static final int MAX_COLUMNS = 1_000;

    private final List<Candidate> fields;
    private final String withoutValues;

    private record Candidate(int field, String header, FirstType type) {}

    /** Takes the numbers of the unknown fields. Those without a header of their own stay unknown. */
    NewFields(DatasetContract contract, List<String> names, List<Integer> unknown) {
        boolean grows = contract.grows()
                && contract.fileRules().unexpected() == UnexpectedColumns.WARN
                && contract.reading().unpivot().isEmpty()
                && !unknown.isEmpty()
                && contract.columns().size() + unknown.size() <= MAX_COLUMNS;
        Map<String, Long> uses =
                grows ? names.stream().collect(Collectors.groupingBy(HeaderKey::of, Collectors.counting())) : Map.of();
        boolean isOfRun = grows && Recording.of(contract).isPresent();
        this.withoutValues = OpenTypes.keepsRows(contract) ? "" : "string";
        this.fields = unknown.stream()
                .filter(field -> uses.getOrDefault(HeaderKey.of(names.get(field)), 0L) == 1)
                .map(field -> new Candidate(field, names.get(field), new FirstType(names.get(field), isOfRun)))
                .filter(field -> !field.header.isEmpty() && field.header.equals(HeaderKey.tidy(field.header)))
                .toList();
    }

    void add(Row row) {
        for (Candidate field : fields) {
            if (!row.type(field.field).isFaulty()) {
                field.type.add(row.text(field.field));
            }
        }
    }

    /** Of a large file only head and tail were seen, which say nothing of the values between them. */
    void report(Decisions decisions, boolean sampled) {
        for (Candidate field : fields) {
            String type = field.type.type(sampled);
            decisions.need(new Growth(
                    Growth.Kind.NEW_COLUMN, field.header, type.isEmpty() ? withoutValues : type, Message.NONE));
        }
    }
}
