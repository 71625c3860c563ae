package io.landfall.bot.control;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.TypedDataset;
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
import io.landfall.contract.text.UntrustedText;
import java.util.List;
import java.util.Optional;

/** A verb that people type in the chat: hands it to the job or the deployer. */
public final class VerbCommand implements BotCommand {
    private static final int MAX_TITLE_LENGTH = 120;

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

    /** A proposal has no title that could be typed, so {@code /accept} leads to its button. */
    @Override
    public String example(Transaction transaction, CommandCall asked) {
        if (verb == Verb.ACCEPT) {
            return "/" + word();
        }
        String title = datasets.seenBy(transaction, asked.person()).stream()
                .findFirst()
                .map(first -> UntrustedText.line(datasets.title(first.dataset()), MAX_TITLE_LENGTH))
                .orElseGet(() -> asked.texts().get("example.dataset"));
        return typed.example(title, asked.texts());
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        List<String> words = asked.arguments();
        if (takesDataset()
                && !words.isEmpty()
                && datasets.named(words.getFirst()).isEmpty()) {
            return usage(transaction, asked, unknown(asked));
        }
        TypedWords withFiles = new TypedWords(verb, (dataset, name) -> FileIds.known(transaction, dataset, name));
        List<String> names = withFiles.knownNames(words);
        if (names.size() > 1) {
            HtmlText text = new HtmlText(asked.texts()).say("several-files", names.getFirst(), names.getLast());
            return NextStep.toFiles(text.markup(), asked.texts());
        }
        PendingCommand command = PendingCommand.of(TypedDataset.shown(this, words, datasets));
        return withFiles
                .read(words)
                .map(request -> commands.publish(transaction, asked, request, command))
                .orElseGet(() -> verb == Verb.ACCEPT
                        ? NextStep.toFiles(asked.texts().get("want.accept"), asked.texts())
                        : usage(transaction, asked, new HtmlText(asked.texts()).say(typed.wanted())));
    }

    private HtmlText unknown(CommandCall asked) {
        String dataset = asked.arguments().getFirst();
        List<String> known = datasets.all().stream()
                .map(Dataset::dataset)
                .filter(asked.person()::sees)
                .toList();
        HtmlText text = new HtmlText(asked.texts()).say("no-such-dataset", dataset);
        Optional<String> nearest = NearestName.of(dataset, known);
        if (nearest.isPresent()) {
            text.text(" ").say("did-you-mean", datasets.title(nearest.get()));
        } else if (!known.isEmpty()) {
            text.line().choices(known.stream().map(datasets::title).toList());
        }
        return text;
    }

    private Content.Text usage(Transaction transaction, CommandCall asked, HtmlText text) {
        return Content.Text.of(text.line()
                .line()
                .say("for-example")
                .text(" ")
                .code(example(transaction, asked))
                .markup());
    }
}
