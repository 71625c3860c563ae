package io.landfall.totals.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a report was made of.
 *
 * @param change the number of the last change that it shows; empty for reports from before the dataset had a history
 * @param keys of the generations that it has read
 * @param timeColumn the column by which rows belong to its days; empty if there is none, or if that is not known
 * @param firstDay of the rows that it shows, which may be before its own days; empty if there is no limit
 * @param unused ids of the files that it has read and that had no rows within its days
 * @param others present if its figures have read other datasets
 */
public record ReportBasis(
        Optional<Long> change,
        Set<String> keys,
        String timeColumn,
        Optional<LocalDate> firstDay,
        Set<String> unused,
        Optional<List<OtherRows>> others) {

    /** Reads the record beside a report's documents. Records of 1.0 name no unused files, and those of 0.1 no files at all. */
    public static Optional<ReportBasis> of(JsonNode record) {
        if (!record.has("madeFrom")) {
            return Optional.empty();
        }
        Set<String> unused = new TreeSet<>();
        record.at("/coverage/unusedFiles").forEach(id -> unused.add(id.asText()));
        return Optional.of(new ReportBasis(
                Optional.of(record.at("/madeFrom/change").asLong()).filter(number -> number > 0),
                new TreeSet<>(record.at("/madeFrom/files").findValuesAsText("key")),
                record.at("/coverage/timeColumn").asText(),
                Optional.ofNullable(record.at("/coverage/firstDay").textValue()).map(LocalDate::parse),
                unused,
                Optional.ofNullable(record.get("others"))
                        .map(others -> List.of(Json.read(others.toString(), OtherRows[].class)))));
    }

    /** Of a report of which nothing but its generations is known. */
    public static ReportBasis ofKeys(Set<String> keys) {
        return new ReportBasis(Optional.empty(), keys, "", Optional.empty(), Set.of(), Optional.empty());
    }

    /** The newest generation that it has read of each file, by the file's id. */
    Map<String, Integer> generations() {
        return keys.stream()
                .filter(key -> key.matches("\\w+-g\\d{1,9}"))
                .collect(Collectors.toMap(
                        key -> key.substring(0, key.indexOf('-')),
                        key -> Integer.valueOf(key.substring(key.lastIndexOf('g') + 1)),
                        Math::max));
    }
}
