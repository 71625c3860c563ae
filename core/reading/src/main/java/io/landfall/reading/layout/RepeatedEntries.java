package io.landfall.reading.layout;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TableQuestions;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Asks about a zip whose files repeat each other's rows. It is one version, so its series does not compare them. */
public final class RepeatedEntries {
    private static final int MAX_ROWS_OF_TABLE = 50_000;
    private static final int MAX_REMEMBERED = 100_000;

    /** Files repeat each other if they share one row in so many. */
    private static final int SHARE = 10;

    private final Decisions decisions;

    /** By the hash of a row, the oldest first. */
    private final Map<Long, Seen> seen = new LinkedHashMap<>();

    private boolean isDecided;

    private record Seen(String file, int rows) {}

    public RepeatedEntries(Decisions decisions) {
        this.decisions = decisions;
    }

    /** Compares the first rows of a table with those of the files before it that are of its kind. */
    public void add(String file, int kind, Grid rows) throws IOException {
        if (isDecided) {
            return;
        }
        Set<Long> own = new HashSet<>();
        rows.read(row -> {
            own.add(hash(row) + kind);
            return own.size() < MAX_ROWS_OF_TABLE;
        });
        Seen table = new Seen(file, own.size());
        Map<Seen, Integer> shared = new HashMap<>();
        for (long hash : own) {
            Seen other = seen.remove(hash);
            seen.put(hash, table);
            if (other != null
                    && !other.file().equals(file)
                    && shared.merge(other, 1, Integer::sum) > Math.max(1, Math.min(other.rows(), own.size()) / SHARE)) {
                isDecided = true;
                decisions.confirms(TableQuestions.zipRepeats(file, other.file()));
                return;
            }
        }
        Iterator<Long> oldest = seen.keySet().iterator();
        while (seen.size() > MAX_REMEMBERED) {
            oldest.next();
            oldest.remove();
        }
    }

    private static long hash(Row row) {
        long hash = 0;
        for (String cell : row.cells()) {
            hash = (hash + cell.hashCode()) * 0x9E3779B97F4A7C15L;
        }
        return hash;
    }
}
