package io.landfall.bot.report;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.name.FileIds;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.message.Message;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code /report}: offers the datasets, or asks for the report of one. The title of a saved form may follow the dataset. */
public final class ReportCommand implements BotCommand, ButtonAction {

    private final Datasets datasets;
    private final OutgoingMessages messages;
    private final PendingCommands commands;
    private final Clock clock;

    public ReportCommand(Datasets datasets, OutgoingMessages messages, PendingCommands commands, Clock clock) {
        this.datasets = datasets;
        this.messages = messages;
        this.commands = commands;
        this.clock = clock;
    }

    @Override
    public String word() {
        return Verb.REPORT.word();
    }

    @Override
    public boolean takesDataset() {
        return true;
    }

    @Override
    public boolean understands(CommandCall asked) {
        return ReportArguments.of(
                        named(asked.arguments()).words(),
                        asked.arguments().subList(0, 1),
                        LocalDate.now(clock),
                        asked.texts())
                instanceof ReportArguments.Report;
    }

    /** The saved form that a command names, and its other words. */
    private record Named(Optional<FormVersion> form, List<String> words) {}

    /** Of titles that begin alike, the longest is meant. */
    private Named named(List<String> words) {
        for (int end = words.size(); end > 1; end--) {
            String typed = String.join(" ", words.subList(1, end));
            Optional<FormVersion> found = datasets.forms(words.get(0)).stream()
                    .filter(form -> form.form().equals(typed)
                            || form.title().strip().replaceAll("(?U)\\s+", " ").equalsIgnoreCase(typed))
                    .findFirst();
            if (found.isPresent()) {
                return new Named(
                        found,
                        Stream.concat(Stream.of(words.get(0)), words.stream().skip(end))
                                .toList());
            }
        }
        return new Named(Optional.empty(), words);
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        List<Dataset> known = asked.arguments().stream()
                .findFirst()
                .filter(asked.person()::sees)
                .flatMap(datasets::named)
                .map(List::of)
                .orElseGet(() -> datasets.seenBy(transaction, asked.person()));
        Named named = named(asked.arguments());
        ReportArguments ask = ReportArguments.of(
                named.words(), known.stream().map(Dataset::dataset).toList(), LocalDate.now(clock), asked.texts());
        if (ask instanceof ReportArguments.Invalid misunderstood) {
            Content.Text choice = choice(known, asked.texts());
            return new Content.Text(misunderstood.html() + "\n" + choice.html(), choice.buttons(), false);
        }
        if (ask instanceof ReportArguments.Report wanted) {
            Dataset dataset = known.stream()
                    .filter(one -> one.dataset().equals(wanted.dataset()))
                    .findFirst()
                    .orElseThrow();
            return unknownName(transaction, asked, wanted.dataset(), ReportArguments.names(named.words()))
                    .map(name -> Message.of("campaign.unknown-name")
                            .with("dataset", wanted.dataset())
                            .with("name", name))
                    .map(refusal -> Content.Text.of(
                            new HtmlText(asked.texts()).sentence(refusal).markup()))
                    .orElseGet(() -> request(transaction, asked, dataset, named.form(), wanted));
        }
        return choice(known, asked.texts());
    }

    /** A mistyped name in a list would give a report of the other files. */
    private static Optional<String> unknownName(
            Transaction transaction, CommandCall asked, String dataset, List<String> names) {
        return names.stream()
                .filter(name -> names.size() > 1 && asked.person().sees(dataset) && !ReportArguments.isPattern(name))
                .filter(name -> new FileStates()
                        .current(transaction, FileIds.of(transaction, dataset, name))
                        .isEmpty())
                .findFirst();
    }

    /** The buttons of messages that releases up to 1.3 have sent. */
    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String[] names = press.argument().split("/", 2);
        Optional<Dataset> dataset = datasets.named(names[0]);
        if (dataset.isEmpty()) {
            return press.texts().get("report.gone");
        }
        Optional<FormVersion> form = datasets.forms(names[0]).stream()
                .filter(saved -> names.length > 1 && saved.form().equals(names[1]))
                .findFirst();
        if (names.length > 1 && form.isEmpty()) {
            return press.texts().get("report.form-gone");
        }
        CommandCall asked = press.asCommand();
        ReportArguments.Report all = new ReportArguments.Report(names[0], Optional.empty(), Optional.empty());
        Content.Text answer = request(transaction, asked, dataset.get(), form, all);
        messages.put(transaction, asked.messageKey(), press.chatId(), answer);
        return press.texts().get("report.requested");
    }

    private Content.Text request(
            Transaction transaction,
            CommandCall asked,
            Dataset dataset,
            Optional<FormVersion> form,
            ReportArguments.Report wanted) {
        Map<String, String> arguments = new TreeMap<>(Map.of("dataset", dataset.dataset()));
        wanted.files().ifPresent(names -> arguments.put("files", names));
        form.ifPresent(saved -> arguments.putAll(saved.report(clock.instant()).arguments()));
        wanted.period().ifPresent(days -> {
            arguments.put("from", days.from().toString());
            arguments.put("to", days.to().toString());
        });
        Texts texts = asked.texts();
        String days = (arguments.containsKey("from") || arguments.containsKey("to")
                        ? texts.get("period", day(arguments, "from", texts), day(arguments, "to", texts))
                        : texts.get("all-days"))
                + wanted.files().map(names -> ", " + names).orElse("");
        return commands.publish(
                transaction,
                asked,
                new Request(Verb.REPORT, arguments),
                PendingCommand.ofReport(form.map(FormVersion::title).orElse(dataset.title()), days));
    }

    private static String day(Map<String, String> arguments, String name, Texts texts) {
        return arguments.containsKey(name) ? texts.day(LocalDate.parse(arguments.get(name))) : "…";
    }

    private static Content.Text choice(List<Dataset> known, Texts texts) {
        if (known.isEmpty()) {
            return Content.Text.of(texts.get("day.no-dataset"));
        }
        return new Content.Text(
                texts.get("day.which-dataset"),
                NextStep.choice(known, PeriodLink.Step.REPORTS, PeriodLink.LATEST),
                false);
    }
}
