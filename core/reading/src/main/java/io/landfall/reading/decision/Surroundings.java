package io.landfall.reading.decision;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Evidence beside a file. It is used only where the file leaves something open, and what follows from it is pinned in the layout.
 *
 * @param named whether a day lies in the period that the file's path names
 * @param stored some values of each column in the newest stored file, by its name; empty if there is no such file
 * @param lasting the ids of the answers that were given for other files
 */
public record Surroundings(
        Predicate<LocalDate> named, Supplier<Map<String, List<String>>> stored, Set<String> lasting) {

    /** Of a file of which only the content is known. */
    public static final Surroundings NONE = new Surroundings(day -> false, Map::of);

    /** Without lasting answers. */
    public Surroundings(Predicate<LocalDate> named, Supplier<Map<String, List<String>>> stored) {
        this(named, stored, Set.of());
    }
}
