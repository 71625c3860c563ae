package io.landfall.engine.manifest;

import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.engine.hdfs.Hdfs;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Corrected rows of a file: what is read in place of their fields. Every generation that is made from the file's untouched
 * copy takes them up.
 *
 * @param rows texts by the row's number and the name of the column; a column that isn't there is empty
 */
public record Corrections(NavigableMap<Long, Map<String, String>> rows) {
    /** No rows. */
    public static final Corrections NONE = new Corrections(new TreeMap<>());

    /** Copies the map. */
    public Corrections {
        rows = Collections.unmodifiableNavigableMap(new TreeMap<>(rows));
    }

    /** Reads what was kept for a generation. */
    public static Corrections read(Hdfs hdfs, Optional<KeptCompanion> kept) throws IOException {
        return kept.isEmpty() ? NONE : Json.read(hdfs.readExisting(kept.get().path()), Corrections.class);
    }

    /** These and others; where both have a row, the others count. */
    public Corrections with(Map<Long, Map<String, String>> others) {
        NavigableMap<Long, Map<String, String>> both = new TreeMap<>(rows);
        both.putAll(others);
        return new Corrections(both);
    }
}
