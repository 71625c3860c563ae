package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code /help}: the commands of the day's work. {@code /help all} lists the others, with examples. Both follow the person's role. */
public final class HelpCommand implements BotCommand {
    private final List<BotCommand> daily;
    private final List<BotCommand> others;

    public HelpCommand(List<BotCommand> daily, List<BotCommand> others) {
        this.daily = List.copyOf(daily);
        this.others = List.copyOf(others);
    }

    @Override
    public String word() {
        return "help";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        return asked.arguments().isEmpty() ? daily(asked) : others(transaction, asked);
    }

    private Content.Text daily(CommandCall asked) {
        Texts texts = asked.texts();
        HtmlText text = new HtmlText(texts).say("help").line().line();
        permitted(daily, asked).forEach(command -> write(text, command, texts));
        if (asked.person().may(Role.SENDER, Optional.empty())) {
            text.line().say("help.files");
        }
        List<List<Button>> buttons = new ArrayList<>(NextStep.day(texts));
        buttons.add(List.of(NextStep.command("help all", texts.get("day.other-commands"))));
        return new Content.Text(text.markup(), buttons, false);
    }

    private Content.Text others(Transaction transaction, CommandCall asked) {
        Texts texts = asked.texts();
        HtmlText text =
                new HtmlText(texts).bold(texts.get("day.other-commands")).line();
        for (BotCommand command : permitted(others, asked)) {
            write(text.line(), command, texts);
            String example = command.example(transaction, asked);
            if (!example.equals("/" + command.word())) {
                text.text("     ").say("for-example").text(" ").code(example).line();
            }
        }
        return new Content.Text(text.markup(), NextStep.day(texts), false);
    }

    private static List<BotCommand> permitted(List<BotCommand> commands, CommandCall asked) {
        return commands.stream()
                .filter(command -> asked.person().may(command.role(), Optional.empty()))
                .toList();
    }

    private static void write(HtmlText text, BotCommand command, Texts texts) {
        text.text("/" + command.word() + " – " + command.purpose(texts)).line();
    }
}
