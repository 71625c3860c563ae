package io.landfall.bot.chat.incoming;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;

/** Answers what people on the allow-list send. Everything that follows is part of the same transaction. */
public interface IncomingHandler {
    /**
     * Answers a text message.
     *
     * @param key names the update; what follows from it is named after it
     */
    void answerText(Transaction transaction, String key, Incoming.TextMessage said, Person person);

    /**
     * Answers a pressed button.
     *
     * @param key names the update; what follows from it is named after it
     */
    void answerButton(Transaction transaction, String key, Incoming.PressedButton pressed, Person person);
}
