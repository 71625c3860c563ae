package io.landfall.engine.draft;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognizes a recording: numbers at moments of their own, without categories other than its phases. */
final class DraftRecording {
    private static final String PHASE = "phase|faza|rezhim|etap";
    private static final String SPEED = "speed|airspeed|ias|skorost|vpr";
    private static final String HEIGHT = "height|altitude|vysota|hbar|nbar";

    private DraftRecording() {}

    /** The columns for the roles of a recording's forms; empty if the table is none. */
    static Map<String, String> roles(List<ColumnDraft> columns) {
        Optional<ColumnDraft> dated =
                ofType(columns, "date|timestamp").max(Comparator.comparing(ColumnDraft::required));
        Optional<ColumnDraft> stamp =
                dated.filter(column -> column.type().logicalType().equals("timestamp"));
        Optional<ColumnDraft> time = stamp.or(() -> ofType(columns, "time").findFirst())
                .filter(column -> column.values() == ColumnDraft.Values.UNIQUE);
        Optional<String> phase = named(columns, "string", PHASE);
        // Sales have times of day, too.
        boolean isTable = columns.stream().anyMatch(column -> column.values() == ColumnDraft.Values.CHOICES)
                || (stamp.isEmpty()
                        && dated.isPresent()
                        && !DraftTotals.sums(columns).isEmpty());
        if (time.isEmpty() || (isTable && phase.isEmpty())) {
            return Map.of();
        }
        Map<String, String> roles = new LinkedHashMap<>();
        roles.put("time", time.get().name());
        dated.filter(date -> stamp.isEmpty()).ifPresent(date -> roles.put("date", date.name()));
        phase.ifPresent(name -> roles.put("phase", name));
        named(columns, "number|integer", SPEED).ifPresent(name -> roles.put("speed", name));
        named(columns, "number|integer", HEIGHT).ifPresent(name -> roles.put("height", name));
        return roles;
    }

    private static Optional<String> named(List<ColumnDraft> columns, String types, String names) {
        return ofType(columns, types)
                .map(ColumnDraft::name)
                .filter(name -> name.matches("(flight_)?(" + names + ")(_polyota|_poleta)?"))
                .findFirst();
    }

    private static Stream<ColumnDraft> ofType(List<ColumnDraft> columns, String types) {
        return columns.stream().filter(column -> column.type().logicalType().matches(types));
    }
}
