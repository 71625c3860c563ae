package io.landfall.bot.state.person;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.text.UntrustedText;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The names of the people of the chat, for texts that say who did something. Looking one up needs no transaction. */
public final class PersonNames {
    private static final int MAX_LENGTH = 100;

    /** The admins of the settings have no row among the people. */
    private static final ChatNotes<Named> NOTES = new ChatNotes<>("name", Named.class);

    private final Map<Long, String> byId = new ConcurrentHashMap<>();

    private record Named(long id, String name) {}

    /** Reads the names that were known before. */
    public PersonNames(Database database, Persons persons) {
        database.change(transaction -> {
            persons.letIn(transaction).forEach(person -> byId.put(person.id(), person.name()));
            NOTES.all(transaction).forEach(named -> byId.put(named.id(), named.name()));
        });
    }

    /** Keeps the name under which a person with access has written; external text. */
    public void note(Transaction transaction, long id, String written) {
        String name = UntrustedText.line(written, MAX_LENGTH);
        if (!name.equals(byId.get(id))) {
            NOTES.put(transaction, Long.toString(id), id, new Named(id, name));
            transaction.afterCommit(() -> byId.put(id, name));
        }
    }

    /** The name for an author such as {@code telegram:4711} or {@code web:4711}; the author itself if none is known. */
    public String of(String author) {
        return Optional.of(author)
                .filter(given -> given.matches("(telegram|web):\\d{1,18}"))
                .map(given -> byId.get(Long.parseLong(given.substring(given.indexOf(':') + 1))))
                .filter(name -> !name.isEmpty())
                .orElse(author);
    }
}
