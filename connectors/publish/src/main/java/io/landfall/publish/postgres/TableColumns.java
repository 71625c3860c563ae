package io.landfall.publish.postgres;

import io.landfall.publish.targets.StoredText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The columns of a table in PostgreSQL, and the rule that names new ones. A column holds the values of one name and one type:
 * binary values in a column of another type would be misread without an error.
 */
final class TableColumns {
    private static final int MAX_NAME_BYTES = 63;
    private static final Set<String> SYSTEM_COLUMNS = Set.of("tableoid", "xmin", "cmin", "xmax", "cmax", "ctid");

    private final Map<String, StoredColumn> byName = new LinkedHashMap<>();

    /**
     * A column of a table.
     *
     * @param name in PostgreSQL
     * @param type as it is declared
     * @param fullName in the parts; empty if it was not recorded, as by release 1.0
     */
    record StoredColumn(String name, String type, String fullName) {}

    /** Takes the existing columns, in their order. */
    TableColumns(List<StoredColumn> existing) {
        existing.forEach(column -> byName.put(column.name(), column));
    }

    /** The columns with the values of a name: one for each type that it has had. */
    List<StoredColumn> holding(String fullName) {
        return byName.values().stream()
                .filter(column -> column.fullName().isEmpty()
                        ? column.name().equals(preferredName(fullName))
                        : column.fullName().equals(fullName))
                .toList();
    }

    /**
     * Finds or adds a column for each column of a part.
     *
     * @param types declared types by name
     * @return the columns in the same order
     */
    List<StoredColumn> place(Map<String, String> types) {
        List<StoredColumn> wanted = new ArrayList<>();
        types.forEach((name, type) -> wanted.add(new StoredColumn(name, type, StoredText.withoutNul(name))));
        // A column that can keep its name must not lose it to one that is renamed.
        wanted.stream()
                .sorted(Comparator.comparing(column -> !keepsName(column)))
                .forEachOrdered(this::place);
        return wanted.stream().map(this::place).toList();
    }

    private StoredColumn place(StoredColumn wanted) {
        String suffix = "_" + wanted.type().replaceAll("[^a-z0-9]+", "_").replaceAll("_$", "");
        String stem = preferredName(wanted.fullName());
        while (hasOtherType(stem, wanted) && StoredText.bytes(stem) < MAX_NAME_BYTES) {
            stem = numbered(stem + suffix, 1);
        }
        int number = 1;
        while (!isFree(numbered(stem, number), wanted)) {
            number++;
        }
        StoredColumn column = new StoredColumn(numbered(stem, number), wanted.type(), wanted.fullName());
        byName.put(column.name(), column);
        return column;
    }

    private boolean keepsName(StoredColumn wanted) {
        return preferredName(wanted.fullName()).equals(wanted.name()) && isFree(wanted.name(), wanted);
    }

    private boolean hasOtherType(String name, StoredColumn wanted) {
        StoredColumn there = byName.get(name);
        return there != null && !there.type().equals(wanted.type());
    }

    private boolean isFree(String name, StoredColumn wanted) {
        StoredColumn there = byName.get(name);
        return there == null
                || (there.type().equals(wanted.type())
                        && (there.fullName().isEmpty() || there.fullName().equals(wanted.fullName())));
    }

    private static String preferredName(String fullName) {
        return SYSTEM_COLUMNS.contains(fullName) ? fullName + "_" : numbered(fullName, 1);
    }

    /** A name as PostgreSQL truncates it; from the second on, it ends with {@code $2}, {@code $3} and so on. */
    static String numbered(String name, int number) {
        String end = number == 1 ? "" : "$" + number;
        return StoredText.truncated(name, MAX_NAME_BYTES - end.length()) + end;
    }
}
