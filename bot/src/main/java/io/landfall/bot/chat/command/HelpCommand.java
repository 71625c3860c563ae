package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /help}: each command with an example. */
public final class HelpCommand implements BotCommand {
    private final List<BotCommand> commands;

    public HelpCommand(List<BotCommand> others) {
        this.commands = new ArrayList<>(others);
        this.commands.add(this);
    }

    @Override
    public String word() {
        return "help";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        Texts texts = asked.texts();
        HtmlText text = new HtmlText(texts).say("help").line();
        for (BotCommand command : commands) {
            if (!asked.person().may(command.role(), Optional.empty())) {
                continue;
            }
            text.line()
                    .text("/" + command.word() + " – " + command.purpose(texts))
                    .line();
            if (!command.example().equals("/" + command.word())) {
                text.text("     ")
                        .say("for-example")
                        .text(" ")
                        .code(command.example())
                        .line();
            }
        }
        return Content.Text.of(text.line().say("help.files").markup());
    }
}
