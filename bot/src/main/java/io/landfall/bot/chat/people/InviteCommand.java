package io.landfall.bot.chat.people;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.TypedDataset;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.layout.FileRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code /invite}: a link that lets one person in. */
public final class InviteCommand implements BotCommand {
    private final Persons persons;
    private final Datasets datasets;
    private final CommandRecords records;
    private final Supplier<String> botName;

    /** Makes links to the bot of this name. */
    public InviteCommand(Persons persons, Datasets datasets, CommandRecords records, Supplier<String> botName) {
        this.persons = persons;
        this.datasets = datasets;
        this.records = records;
        this.botName = botName;
    }

    @Override
    public String word() {
        return "invite";
    }

    @Override
    public String example(Transaction transaction, CommandCall asked) {
        return "/invite sender"
                + datasets.seenBy(transaction, asked.person()).stream()
                        .findFirst()
                        .map(first -> " " + NextStep.label(datasets.title(first.dataset())))
                        .orElse("");
    }

    @Override
    public Role role() {
        return Role.ADMIN;
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        Reading reading = read(asked.arguments(), datasets.all());
        List<String> words = reading.words();
        Optional<Role> role = words.isEmpty() ? Optional.empty() : Role.of(words.get(0));
        boolean areDatasets = words.stream().skip(1).allMatch(FileRef::isDataset);
        HtmlText text = new HtmlText(asked.texts());
        if (role.isEmpty() || !areDatasets) {
            text.say("want.role").line();
            for (Role each : Role.values()) {
                text.text("• ")
                        .code(each.word())
                        .text(" ")
                        .say("role." + each.word())
                        .line();
            }
            return Content.Text.of(text.line()
                    .say("for-example")
                    .text(" ")
                    .code(example(transaction, asked))
                    .markup());
        }
        if (!reading.choices().isEmpty()) {
            text.say("chat.invite.which");
            for (Dataset each : reading.choices()) {
                text.line().text("• ").code(each.dataset()).text(" " + each.title());
            }
            return Content.Text.of(text.markup());
        }
        String code = persons.invite(transaction, role.get(), words.subList(1, words.size()), asked.person());
        records.done(transaction, asked.key(), "telegram:" + asked.person().id(), word(), String.join(" ", words));
        text.say("invite", Persons.INVITED.toDays())
                .line()
                .text("https://t.me/" + botName.get() + "?start=" + code)
                .line()
                .line()
                .say("invite.or")
                .text(" ")
                .code("/start " + code);
        return Content.Text.of(text.markup());
    }

    /** The role and the names of datasets, up to the first title that leaves choices. */
    private record Reading(List<String> words, List<Dataset> choices) {}

    /** Names go before titles. A name need not have a dataset yet. */
    private static Reading read(List<String> typed, List<Dataset> known) {
        List<String> names = known.stream().map(Dataset::dataset).toList();
        List<String> words = new ArrayList<>(typed.stream().limit(1).toList());
        List<String> rest = typed.stream().skip(1).toList();
        while (!rest.isEmpty()) {
            List<TypedDataset> meant = TypedDataset.in(rest, known);
            int length = meant.isEmpty() ? 1 : rest.size() - meant.get(0).rest().size();
            List<String> title = rest.subList(0, length);
            boolean mayBeNames = title.stream().allMatch(FileRef::isDataset);
            if (meant.isEmpty()
                    || names.containsAll(title)
                    || (mayBeNames && !meant.get(0).isWhole())) {
                words.addAll(title);
            } else {
                List<Dataset> choices = choices(meant, mayBeNames ? title : List.of(), known);
                if (choices.size() > 1 || !meant.get(0).isWhole()) {
                    return new Reading(words, choices);
                }
                words.add(choices.get(0).dataset());
            }
            rest = rest.subList(length, rest.size());
        }
        return new Reading(words, List.of());
    }

    /** The datasets of the longest readings, and those with these names. */
    private static List<Dataset> choices(List<TypedDataset> meant, List<String> names, List<Dataset> known) {
        List<Dataset> longest = meant.stream()
                .filter(each -> each.rest().equals(meant.get(0).rest()))
                .map(TypedDataset::dataset)
                .toList();
        return known.stream()
                .filter(each -> longest.contains(each) || names.contains(each.dataset()))
                .toList();
    }
}
