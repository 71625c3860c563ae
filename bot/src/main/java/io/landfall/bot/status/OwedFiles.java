package io.landfall.bot.status;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.notice.schedule.MissingFiles;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.internal.total.TotalRules;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code /late}: who owes a file, by the same grid as the home page. {@code /status} begins with the same lines. */
public final class OwedFiles implements BotCommand {
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_LINES = 20;

    private final Datasets datasets;
    private final KeptTotals totals;
    private final Clock clock;

    public OwedFiles(Datasets datasets, KeptTotals totals, Clock clock) {
        this.datasets = datasets;
        this.totals = totals;
        this.clock = clock;
    }

    /** Keeps the totals at hand, since an answer can't wait for them; returns when to do it again. */
    public Duration prepare() {
        contracts(datasets.all()).stream().filter(OwedFiles::expectsSenders).forEach(this::known);
        return INTERVAL;
    }

    @Override
    public String word() {
        return "late";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        HtmlText text = new HtmlText(asked.texts());
        List<Dataset> listed = write(transaction, text, asked.person(), asked.texts());
        if (listed.isEmpty()) {
            return new Content.Text(text.say("day.no-deadlines").markup(), NextStep.day(asked.texts()), false);
        }
        return new Content.Text(
                text.say("day.late.next").markup(),
                NextStep.choice(listed, PeriodLink.Step.OPEN, PeriodLink.LATEST),
                false);
    }

    /** Returns the datasets that it has written about. */
    List<Dataset> write(Transaction transaction, HtmlText text, Person person, Texts texts) {
        List<Dataset> listed = new ArrayList<>();
        for (DatasetContract contract : contracts(datasets.seenBy(transaction, person))) {
            List<String> lines = new ArrayList<>();
            MissingFiles.byName(transaction, contract)
                    .forEach((day, missing) -> lines.add("🔴 " + texts.day(day) + ": " + texts.said(missing)));
            if (expectsSenders(contract)) {
                KeptTotals.Known known = known(contract);
                if (known.isBehind() || known.failure().isPresent()) {
                    lines.add(texts.get("chat.owed.behind"));
                }
                known.totals()
                        .map(sums -> DeliveryGrid.of(transaction, contract, sums, clock.instant()))
                        .ifPresent(grid -> lines.addAll(owed(contract.senders().expected(), grid, texts)));
                if (lines.isEmpty()) {
                    lines.add(texts.get("chat.owed.none"));
                }
            }
            if (!lines.isEmpty()) {
                text.say("chat.owed", datasets.title(contract.dataset())).line();
                lines.stream()
                        .limit(MAX_LINES)
                        .forEach(line -> text.sentence(line).line());
                if (lines.size() > MAX_LINES) {
                    text.say("more", lines.size() - MAX_LINES).line();
                }
                text.line();
                datasets.named(contract.dataset()).ifPresent(listed::add);
            }
        }
        return listed;
    }

    private static List<String> owed(List<String> senders, DeliveryGrid grid, Texts texts) {
        List<String> lines = new ArrayList<>();
        grid.overdue(texts)
                .forEach((sender, periods) ->
                        lines.add("🔴 " + sender + ": " + texts.get("overview.no-file", String.join(", ", periods))));
        for (LocalDate period : grid.periods()) {
            String awaited = senders.stream()
                    .filter(sender -> grid.status(sender, period) == DeliveryGrid.Status.AWAITED)
                    .collect(Collectors.joining(", "));
            if (!awaited.isEmpty()) {
                lines.add(texts.get("chat.owed.awaited", grid.title(period, texts), awaited));
            }
        }
        return lines;
    }

    private List<DatasetContract> contracts(List<Dataset> some) {
        return some.stream()
                .flatMap(known -> datasets.contract(known.dataset()).stream())
                .toList();
    }

    private static boolean expectsSenders(DatasetContract contract) {
        return !contract.senders().expected().isEmpty();
    }

    private KeptTotals.Known known(DatasetContract contract) {
        return totals.of(contract, TotalRules.of(contract).total());
    }
}
