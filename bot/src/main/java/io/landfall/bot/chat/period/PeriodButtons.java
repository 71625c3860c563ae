package io.landfall.bot.chat.period;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.command.PeriodLink.Step;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.page.period.HeldNotices;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.CalendarPeriod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The buttons that carry a {@link PeriodLink}. For a person who may not see its dataset, that dataset does not exist. */
public final class PeriodButtons implements ButtonAction {
    private final Datasets datasets;
    private final PeriodMessages screens;
    private final HeldNotices held;
    private final PendingCommands commands;
    private final OutgoingMessages messages;

    public PeriodButtons(
            Datasets datasets,
            PeriodMessages screens,
            HeldNotices held,
            PendingCommands commands,
            OutgoingMessages messages) {
        this.datasets = datasets;
        this.screens = screens;
        this.held = held;
        this.commands = commands;
        this.messages = messages;
    }

    @Override
    public String word() {
        return PeriodLink.WORD;
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<PeriodLink> link = PeriodLink.read(press.argument()).filter(PeriodButtons::hasValidPeriod);
        if (link.isEmpty()) {
            return press.texts().get("old-button");
        }
        return datasets.all().stream()
                .map(Dataset::dataset)
                .filter(name -> press.person().sees(name)
                        && PeriodLink.hash(name).equals(link.get().dataset()))
                .findFirst()
                .map(dataset -> follow(transaction, press, dataset, link.get()))
                .orElseGet(() -> press.texts().get("day.gone"));
    }

    private static boolean hasValidPeriod(PeriodLink link) {
        boolean needsOne = List.of(Step.ASK, Step.CLOSE, Step.REOPEN).contains(link.step());
        return CalendarPeriod.parse(link.period()).isPresent()
                || (!needsOne && List.of(PeriodLink.LATEST, PeriodLink.ALL_TIME).contains(link.period()));
    }

    private String follow(Transaction transaction, ButtonCall press, String dataset, PeriodLink link) {
        return switch (link.step()) {
            case OPEN -> {
                CommandCall asked = press.asCommand();
                messages.put(
                        transaction,
                        asked.messageKey(),
                        press.chatId(),
                        screens.open(transaction, asked, dataset, link.to(Step.TOTALS)));
                yield "";
            }
            case TOTALS, STATEMENT, REPORTS, ASK -> turn(transaction, press, dataset, link);
            case CLOSE -> changeClosing(transaction, press, Verb.CLOSE, dataset, link);
            case REOPEN -> changeClosing(transaction, press, Verb.REOPEN, dataset, link);
            case REPORT -> requestReport(transaction, press, dataset, link);
            case HELD ->
                held.bring(transaction, dataset, press) ? "" : press.texts().get("chat.settled");
        };
    }

    /** The message of the button keeps its text until the next screen is ready. */
    private String turn(Transaction transaction, ButtonCall press, String dataset, PeriodLink link) {
        CommandCall inPlace = new CommandCall(
                press.key(), press.person(), press.chatId(), press.messageKey(), List.of(), press.texts());
        screens.follow(transaction, inPlace, dataset, link);
        return "";
    }

    private String changeClosing(
            Transaction transaction, ButtonCall press, Verb verb, String dataset, PeriodLink link) {
        Texts texts = press.texts();
        String period =
                texts.said(CalendarPeriod.parse(link.period()).orElseThrow().inWords());
        commands.press(
                transaction,
                press,
                new Request(verb, Map.of(Argument.DATASET.key(), dataset, Argument.PERIOD.key(), link.period())),
                PendingCommand.of(texts.get("periods." + verb.word(), period) + ": " + datasets.title(dataset)));
        return turn(transaction, press, dataset, link.to(Step.TOTALS));
    }

    private String requestReport(Transaction transaction, ButtonCall press, String dataset, PeriodLink link) {
        Texts texts = press.texts();
        Optional<FormVersion> form = datasets.forms(dataset).stream()
                .filter(saved -> PeriodLink.hash(saved.form()).equals(link.form()))
                .findFirst();
        if (form.isEmpty() && !link.form().isEmpty()) {
            return texts.get("report.form-gone");
        }
        Optional<CalendarPeriod> period = CalendarPeriod.parse(link.period());
        Map<String, String> arguments = new TreeMap<>(Map.of(Argument.DATASET.key(), dataset));
        form.ifPresent(saved -> arguments.put(Argument.FORM.key(), saved.form()));
        period.ifPresent(days -> {
            arguments.put(Argument.FROM.key(), days.first().toString());
            arguments.put(Argument.TO.key(), days.last().toString());
        });
        commands.press(
                transaction,
                press,
                new Request(Verb.REPORT, arguments),
                PendingCommand.ofReport(
                        form.map(FormVersion::title).orElse(datasets.title(dataset)),
                        period.map(days -> texts.said(days.inWords())).orElse(texts.get("all-days"))));
        return texts.get("report.requested");
    }
}
