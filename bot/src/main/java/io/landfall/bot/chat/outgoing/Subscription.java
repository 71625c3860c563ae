package io.landfall.bot.chat.outgoing;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The datasets that a chat gets messages about.
 *
 * @param all whether it is all of them, also those to come
 * @param datasets their names if it is not
 */
public record Subscription(boolean all, Set<String> datasets) {
    public static final Subscription ALL = new Subscription(true, Set.of());

    public static final Subscription NONE = new Subscription(false, Set.of());

    private static final String EVERY = "*";

    public Subscription {
        datasets = Set.copyOf(datasets);
    }

    public boolean has(String dataset) {
        return all || datasets.contains(dataset);
    }

    /** The same with a dataset, or without it if it was there. */
    public Subscription toggled(String dataset, List<String> known) {
        Set<String> changed = new TreeSet<>(all ? known : datasets);
        if (!changed.remove(dataset)) {
            changed.add(dataset);
        }
        return new Subscription(false, changed);
    }

    static Subscription read(String stored) {
        return stored.equals(EVERY)
                ? ALL
                : new Subscription(false, stored.isEmpty() ? Set.of() : Set.of(stored.split(",", -1)));
    }

    String stored() {
        return all ? EVERY : String.join(",", new TreeSet<>(datasets));
    }
}
