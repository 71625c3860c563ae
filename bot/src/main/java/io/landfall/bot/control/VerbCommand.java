package io.landfall.bot.control;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.name.FileIds;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.NearestName;
import io.landfall.contract.event.EventData.Dataset;
import java.util.List;
import java.util.Optional;

/** A verb that people type in the chat: hands it to the job or the deployer. */
public final class VerbCommand implements BotCommand {
    private final Verb verb;
    private final TypedWords typed;
    private final Datasets datasets;
    private final PendingCommands commands;

    private VerbCommand(Verb verb, Datasets datasets, PendingCommands commands) {
        this.verb = verb;
        this.typed = new TypedWords(verb);
        this.datasets = datasets;
        this.commands = commands;
    }

    public static List<BotCommand> all(Datasets datasets, PendingCommands commands) {
        return Verb.all(Verb.Trait.CHAT).stream()
                .map(verb -> (BotCommand) new VerbCommand(verb, datasets, commands))
                .toList();
    }

    @Override
    public String word() {
        return verb.word();
    }

    @Override
    public Role role() {
        return verb.role();
    }

    @Override
    public boolean asksFirst(CommandCall asked) {
        return verb.is(Verb.Trait.CONFIRMED) && typed.read(asked.arguments()).isPresent();
    }

    @Override
    public boolean takesDataset() {
        return verb.required().contains(Argument.DATASET) && verb != Verb.ACCEPT;
    }

    @Override
    public boolean understands(CommandCall asked) {
        return typed.read(asked.arguments()).isPresent();
    }

    @Override
    public String example() {
        return typed.example(names().stream().findFirst().orElse("dataset"));
    }

    private List<String> names() {
        return datasets.all().stream().map(Dataset::dataset).toList();
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        List<String> words = asked.arguments();
        HtmlText text = new HtmlText(asked.texts());
        if (takesDataset() && !words.isEmpty() && !names().contains(words.get(0))) {
            return unknown(
                    text,
                    words.get(0),
                    names().stream().filter(asked.person()::sees).toList());
        }
        PendingCommand command = PendingCommand.of(("/" + verb.word() + " " + String.join(" ", words)).strip());
        return new TypedWords(verb, (dataset, name) -> FileIds.of(transaction, dataset, name))
                .read(words)
                .map(request -> commands.publish(transaction, asked, request, command))
                .orElseGet(() -> usage(text.say(typed.wanted())));
    }

    private Content.Text unknown(HtmlText text, String dataset, List<String> known) {
        text.say("no-such-dataset", dataset);
        Optional<String> nearest = NearestName.of(dataset, known);
        if (nearest.isPresent()) {
            text.text(" ").say("did-you-mean", nearest.get());
        } else if (!known.isEmpty()) {
            text.line().choices(known.stream().map(datasets::title).toList());
        }
        return usage(text);
    }

    private Content.Text usage(HtmlText text) {
        return Content.Text.of(
                text.line().line().say("for-example").text(" ").code(example()).markup());
    }
}
