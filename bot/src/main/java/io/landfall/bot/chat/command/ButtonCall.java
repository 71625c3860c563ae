package io.landfall.bot.chat.command;

import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import java.util.List;

/**
 * A button that a user pressed.
 *
 * @param key names the update that brought it
 * @param person who
 * @param chatId where
 * @param messageKey key of the message above the button
 * @param argument what the button carries behind its word; a client may send anything here
 * @param texts those of the chat's language
 */
public record ButtonCall(String key, Person person, long chatId, String messageKey, String argument, Texts texts) {
    /** The same as a command, which a new message answers. */
    public CommandCall asCommand() {
        return new CommandCall(key, person, chatId, "answer:" + key, List.of(), texts);
    }
}
