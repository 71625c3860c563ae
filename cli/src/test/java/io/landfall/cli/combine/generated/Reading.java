package io.landfall.cli.combine.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code combine --yes} makes of a folder.
 *
 * @param rows the rows of the largest table
 * @param furtherRows the number of rows in other tables
 * @param doubts the questions, warnings, rejected rows and reasons why the result is not complete
 */
record Reading(List<Row> rows, long furtherRows, List<String> doubts) {
    /** The cells of a row, without those that say where it is from. */
    record Row(int line, List<String> cells) {}

    Reading {
        rows = List.copyOf(rows);
        doubts = List.copyOf(doubts);
    }

    /** Writes the table and the JSON beside the folder. */
    static Reading of(Path folder) throws IOException {
        Combined combined = Combined.withYes(folder, List.of());
        return combined.hasResult()
                ? of(combined.json(), combined.table())
                : new Reading(List.of(), 0, List.of(combined.failure()));
    }

    static Reading of(JsonNode json, String table) {
        List<String> doubts = new ArrayList<>();
        for (String list : List.of("questions", "warnings", "refused", "waiting")) {
            json.path(list).forEach(text -> doubts.add(list + ": " + text.asText()));
        }
        long rejected = json.path("rejected").asLong();
        long furtherRows = 0;
        for (JsonNode further : json.path("furtherTables")) {
            rejected += further.path("rejected").asLong();
            furtherRows += further.path("rows").asLong();
        }
        if (rejected > 0) {
            doubts.add("rejected: " + rejected);
        }
        if (!json.path("complete").asBoolean()) {
            doubts.add("not complete");
        }
        return new Reading(rows(records(table)), furtherRows, doubts);
    }

    private static List<Row> rows(List<List<String>> records) {
        if (records.isEmpty()) {
            return List.of();
        }
        int file = records.get(0).indexOf("_file");
        int line = records.get(0).indexOf("_line");
        return records.stream()
                .skip(1)
                .map(cells -> new Row(Integer.parseInt(cells.get(line)), cells.subList(0, file)))
                .toList();
    }

    static List<List<String>> records(String csv) {
        List<List<String>> records = new ArrayList<>();
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < csv.length(); i++) {
            char next = csv.charAt(i);
            if (next == '"') {
                quoted = !quoted;
                cell.append(quoted && i > 0 && csv.charAt(i - 1) == '"' ? "\"" : "");
            } else if (quoted || (next != ',' && next != '\n' && next != '\r')) {
                cell.append(next);
            } else if (next != '\r') {
                cells.add(cell.toString());
                cell.setLength(0);
                if (next == '\n') {
                    records.add(List.copyOf(cells));
                    cells.clear();
                }
            }
        }
        return records;
    }
}
