package io.landfall.bot.chat.command;

import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import java.util.List;

/**
 * A command that a user sent.
 *
 * @param key names the update that brought it
 * @param person who
 * @param chatId where
 * @param messageKey key of the message that will answer it
 * @param arguments the words after the command; external text
 * @param texts those of the chat's language
 */
public record CommandCall(
        String key, Person person, long chatId, String messageKey, List<String> arguments, Texts texts) {
    public CommandCall {
        arguments = List.copyOf(arguments);
    }

    CommandCall with(List<String> others) {
        return new CommandCall(key, person, chatId, messageKey, others, texts);
    }
}
