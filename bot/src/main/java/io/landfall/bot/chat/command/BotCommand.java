package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Verb;

/** A command that people type. */
public interface BotCommand extends Permitted {
    /** The word behind the slash. */
    String word();

    /** What it does, in one line of the menu. */
    default String purpose(Texts texts) {
        return Verb.of(word()).map(verb -> texts.said(verb.purpose())).orElseGet(() -> texts.get("command." + word()));
    }

    /** How it is typed, with arguments that the person knows. */
    default String example(Transaction transaction, CommandCall asked) {
        return "/" + word();
    }

    /** Whether its first argument is a dataset, for which people may type the title. */
    default boolean takesDataset() {
        return false;
    }

    /** Whether it can read these arguments; decides between titles that begin alike. */
    default boolean understands(CommandCall asked) {
        return true;
    }

    /** Whether this call changes so much that the person is to say yes once more. */
    default boolean asksFirst(CommandCall asked) {
        return false;
    }

    /** Answers it, and does what it asks for in the same transaction. */
    Content.Text answer(Transaction transaction, CommandCall asked);
}
