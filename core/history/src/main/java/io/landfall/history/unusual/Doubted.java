package io.landfall.history.unusual;

import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * A file that looks unusual. No file is compared with it, but its neighbours may continue the change that it begins.
 *
 * @param kinds of its reasons
 * @param question the id of the file whose question it waits with, mostly its own; empty if its rows count
 */
public record Doubted(Profile profile, List<String> kinds, Optional<String> question) {
    public Doubted {
        kinds = List.copyOf(kinds);
    }

    /** Takes the kinds from a file's notes. */
    public static Doubted of(Profile file, List<Message> notes, Optional<String> question) {
        return new Doubted(
                file,
                notes.stream().filter(Unusual::isReason).map(Finding::kindOf).toList(),
                question);
    }
}
