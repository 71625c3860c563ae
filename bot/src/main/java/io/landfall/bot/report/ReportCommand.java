package io.landfall.bot.report;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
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
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code /report}: offers the datasets, or asks for the report of one; its buttons do the same. */
public final class ReportCommand implements BotCommand, ButtonAction {
    private static final int MOST_BUTTONS = 40;
    private static final int LONGEST_LABEL = 40;
    private static final int MAX_TITLE_LENGTH = 200;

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
                        asked.arguments(), asked.arguments().subList(0, 1), LocalDate.now(clock), asked.texts())
                instanceof ReportArguments.Report;
    }

    @Override
    public String example() {
        String dataset =
                datasets.all().stream().findFirst().map(Dataset::dataset).orElse("dataset");
        return "/report " + dataset + " 2012-01-01 2012-12-31";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        List<Dataset> known = asked.arguments().stream()
                .findFirst()
                .flatMap(datasets::named)
                .map(List::of)
                .orElseGet(() -> datasets.seenBy(transaction, asked.person()));
        ReportArguments ask = ReportArguments.of(
                asked.arguments(), known.stream().map(Dataset::dataset).toList(), LocalDate.now(clock), asked.texts());
        if (ask instanceof ReportArguments.Invalid misunderstood) {
            return Content.Text.of(misunderstood.html());
        }
        if (ask instanceof ReportArguments.Report wanted) {
            Dataset dataset = known.stream()
                    .filter(one -> one.dataset().equals(wanted.dataset()))
                    .findFirst()
                    .orElseThrow();
            return unknownName(transaction, asked, wanted.dataset())
                    .map(name -> Message.of("campaign.unknown-name")
                            .with("dataset", wanted.dataset())
                            .with("name", name))
                    .map(refusal -> Content.Text.of(
                            new HtmlText(asked.texts()).sentence(refusal).markup()))
                    .orElseGet(() -> request(transaction, asked, dataset, wanted));
        }
        return choice(known, asked.texts());
    }

    /** A mistyped name in a list would give a report of the other files. */
    private static Optional<String> unknownName(Transaction transaction, CommandCall asked, String dataset) {
        List<String> names = ReportArguments.names(asked.arguments());
        return names.stream()
                .filter(name -> names.size() > 1 && asked.person().sees(dataset) && !ReportArguments.isPattern(name))
                .filter(name -> new FileStates()
                        .current(transaction, FileIds.of(transaction, dataset, name))
                        .isEmpty())
                .findFirst();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<Dataset> dataset = datasets.named(press.argument());
        if (dataset.isEmpty()) {
            return press.texts().get("report.gone");
        }
        CommandCall asked = press.asCommand();
        ReportArguments.Report all = new ReportArguments.Report(press.argument(), Optional.empty(), Optional.empty());
        Content.Text answer = request(transaction, asked, dataset.get(), all);
        messages.put(transaction, asked.messageKey(), press.chatId(), answer);
        return press.texts().get("report.requested");
    }

    private Content.Text request(
            Transaction transaction, CommandCall asked, Dataset dataset, ReportArguments.Report wanted) {
        Map<String, String> arguments = new TreeMap<>(Map.of("dataset", dataset.dataset()));
        wanted.files().ifPresent(names -> arguments.put("files", names));
        wanted.period().ifPresent(days -> {
            arguments.put("from", days.from().toString());
            arguments.put("to", days.to().toString());
        });
        Texts texts = asked.texts();
        String days = wanted.period()
                        .map(of -> texts.get(
                                "period",
                                asked.texts().day(of.from()),
                                asked.texts().day(of.to())))
                        .orElseGet(() -> texts.get("all-days"))
                + wanted.files().map(names -> ", " + names).orElse("");
        return commands.publish(
                transaction,
                asked,
                new Request(Verb.REPORT, arguments),
                PendingCommand.ofReport(dataset.title(), days));
    }

    private Content.Text choice(List<Dataset> known, Texts texts) {
        if (known.isEmpty()) {
            return Content.Text.of(texts.get("report.none"));
        }
        HtmlText text = new HtmlText(texts).say("report.which").line();
        String typed =
                "/report " + UntrustedText.line(datasets.title(known.get(0).dataset()), MAX_TITLE_LENGTH) + " ";
        text.code(typed + "2012-01-01 2012-12-31")
                .text(" ")
                .say("report.or")
                .text(" ")
                .code(typed + texts.get("report.last-month"));
        List<List<Button>> buttons = known.stream()
                .filter(dataset -> Button.fits(action(dataset)))
                .limit(MOST_BUTTONS)
                .map(dataset ->
                        List.of(new Button(UntrustedText.line(dataset.title(), LONGEST_LABEL), action(dataset))))
                .toList();
        return new Content.Text(text.markup(), buttons, false);
    }

    private String action(Dataset dataset) {
        return word() + ":" + dataset.dataset();
    }
}
