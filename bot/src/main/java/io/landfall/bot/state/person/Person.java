package io.landfall.bot.state.person;

import io.landfall.contract.command.Role;
import java.util.List;
import java.util.Optional;

/**
 * Someone who may use Landfall.
 *
 * @param id Telegram's number of the person, or ours for one with a password
 * @param name as it was when the person came; external text
 * @param datasets those that the person sees; empty for all
 */
public record Person(long id, String name, Role role, List<String> datasets) {
    /** A visitor of the page who is not logged in. */
    public static final Person ANONYMOUS = new Person(0, "", Role.VIEWER, List.of());

    /** The start of the sequence {@code account_id}. Telegram's numbers have at most 52 bits. */
    private static final long FIRST_ACCOUNT = 100_000_000_000_000_000L;

    public Person {
        datasets = List.copyOf(datasets);
    }

    /** Whether the person may know of every dataset. */
    public boolean seesAll() {
        return role == Role.ADMIN || datasets.isEmpty();
    }

    /** Whether the person may know of a dataset. */
    public boolean sees(String dataset) {
        return seesAll() || datasets.contains(dataset);
    }

    /**
     * Whether the person may do something.
     *
     * @param dataset what it is done to; empty for the whole system
     */
    public boolean may(Role needed, Optional<String> dataset) {
        return role.compareTo(needed) >= 0 && dataset.map(this::sees).orElse(true);
    }

    /** Whether the person logs in with a password, and so has no chat. */
    public boolean hasPassword() {
        return id >= FIRST_ACCOUNT;
    }

    /** Who did something on the page, for the record of commands. */
    public String onThePage() {
        return id == 0 ? "web" : "web:" + (hasPassword() ? name : Long.toString(id));
    }
}
