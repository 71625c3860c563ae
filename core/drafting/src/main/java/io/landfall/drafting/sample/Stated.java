package io.landfall.drafting.sample;

import io.landfall.contract.dataset.Column;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a person knows about a folder. A draft takes it as it is, and guesses only the rest. A column is given by its header or its
 * name; an empty list says that there is none.
 */
public record Stated(Optional<Relation> series, Optional<List<String>> key, Optional<List<String>> sums) {
    public static final Stated NOTHING = new Stated(Optional.empty(), Optional.empty(), Optional.empty());

    /** How the files of a folder relate: as a kind of series, or as files of different senders. */
    public enum Relation {
        ADDITIONS,
        OVERLAPPING,
        CUMULATIVE,
        SNAPSHOTS,
        SENDERS
    }

    public Stated {
        key = key.map(List::copyOf);
        sums = sums.map(List::copyOf);
    }

    /** The column that a person means: by its exact title, or else by its title, header or name in any case. */
    public static Optional<Column> column(String given, List<Column> columns) {
        return Stream.concat(
                        columns.stream().filter(column -> column.title().equals(given)),
                        columns.stream()
                                .filter(column -> Stream.of(column.title(), column.source(), column.name())
                                        .anyMatch(given.strip()::equalsIgnoreCase)))
                .findFirst();
    }
}
