package io.landfall.rows.storage;

import io.landfall.contract.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** What a part says in its footer of the rows that it holds of each file: the key of a generation and their number. */
public final class FooterRows {
    /** Key of the footer's metadata; the value is a JSON object. */
    static final String KEY = "landfall.rows";

    private final Map<String, Long> rows = new LinkedHashMap<>();

    void add(String key, long count) {
        rows.merge(key, count, Long::sum);
    }

    long of(String key) {
        return rows.getOrDefault(key, 0L);
    }

    /** The key of the one generation that has rows, unless there are several. */
    public Optional<String> onlyFile() {
        return rows.size() == 1 ? rows.keySet().stream().findFirst() : Optional.empty();
    }

    long all() {
        return rows.values().stream().mapToLong(Long::longValue).sum();
    }

    FooterRows without(String key) {
        FooterRows others = new FooterRows();
        rows.forEach(others::add);
        others.rows.remove(key);
        return others;
    }

    Map<String, String> metadata() {
        return Map.of(KEY, Json.text(rows));
    }

    /** What a footer says; nothing if it says nothing of files. */
    public static FooterRows read(Map<String, String> metadata) {
        FooterRows footer = new FooterRows();
        String json = metadata.get(KEY);
        if (json != null) {
            Counts counts = Json.read("{\"rows\":" + json + "}", Counts.class);
            counts.rows().forEach(footer::add);
        }
        return footer;
    }

    private record Counts(Map<String, Long> rows) {}
}
