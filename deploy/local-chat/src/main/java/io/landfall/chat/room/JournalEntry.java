package io.landfall.chat.room;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.landfall.chat.telegram.MenuCommand;
import io.landfall.chat.telegram.Message;
import io.landfall.chat.telegram.Update;
import java.util.List;

/** One line of the journal: something that happened, with all that is needed to know it again. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "entry")
@JsonSubTypes({
    @JsonSubTypes.Type(value = JournalEntry.Began.class, name = "began"),
    @JsonSubTypes.Type(value = JournalEntry.Saved.class, name = "saved"),
    @JsonSubTypes.Type(value = JournalEntry.Deleted.class, name = "deleted"),
    @JsonSubTypes.Type(value = JournalEntry.Queued.class, name = "queued"),
    @JsonSubTypes.Type(value = JournalEntry.Confirmed.class, name = "confirmed"),
    @JsonSubTypes.Type(value = JournalEntry.Commands.class, name = "commands"),
    @JsonSubTypes.Type(value = JournalEntry.Stored.class, name = "stored"),
})
sealed interface JournalEntry {

    /**
     * The first line of a new journal.
     *
     * @param firstUpdateId number of its first update
     */
    record Began(int firstUpdateId) implements JournalEntry {}

    /** A message of the bot came or changed. */
    record Saved(Message message) implements JournalEntry {}

    /** A message is gone. */
    record Deleted(long chatId, int messageId) implements JournalEntry {}

    /** The bot has to hear of something; a user's message is also saved by this. */
    record Queued(Update update) implements JournalEntry {}

    /** The bot has all updates below this id. */
    record Confirmed(int below) implements JournalEntry {}

    /** The bot offers these commands to a scope. */
    record Commands(String scope, List<MenuCommand> commands) implements JournalEntry {
        /** Takes a list that JSON left out as an empty one. */
        public Commands {
            commands = commands == null ? List.of() : List.copyOf(commands);
        }
    }

    /** A file lies in the documents folder. */
    record Stored(StoredFile file) implements JournalEntry {}
}
