package io.landfall.bot.chat.period;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.command.PeriodLink.Step;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.report.PeriodWords;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.internal.history.CalendarPeriod;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** {@code /totals}: the totals of a period. The title of a dataset and a period may follow; buttons choose what is left open. */
public final class TotalsCommand implements BotCommand {
    private final Datasets datasets;
    private final PeriodMessages screens;
    private final Clock clock;

    public TotalsCommand(Datasets datasets, PeriodMessages screens, Clock clock) {
        this.datasets = datasets;
        this.screens = screens;
        this.clock = clock;
    }

    @Override
    public String word() {
        return "totals";
    }

    @Override
    public boolean takesDataset() {
        return true;
    }

    @Override
    public boolean understands(CommandCall asked) {
        return period(asked.arguments().stream().skip(1).toList()).isPresent();
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        Optional<Dataset> named = asked.arguments().stream()
                .findFirst()
                .filter(asked.person()::sees)
                .flatMap(datasets::named);
        List<Dataset> offered = named.map(List::of).orElseGet(() -> datasets.seenBy(transaction, asked.person()));
        if (offered.isEmpty()) {
            return Content.Text.of(asked.texts().get("day.no-dataset"));
        }
        Optional<String> period = period(
                asked.arguments().stream().skip(named.isPresent() ? 1 : 0).toList());
        if (offered.size() == 1 && period.isPresent()) {
            String dataset = offered.getFirst().dataset();
            return screens.open(transaction, asked, dataset, PeriodLink.of(Step.TOTALS, dataset, period.get()));
        }
        return new Content.Text(
                new HtmlText(asked.texts())
                        .say(period.isPresent() ? "day.which-dataset" : "day.not-understood")
                        .markup(),
                NextStep.choice(offered, Step.TOTALS, period.orElse(PeriodLink.LATEST)),
                false);
    }

    /** As a link names it; empty if the words are no period of the calendar. */
    private Optional<String> period(List<String> words) {
        return words.isEmpty()
                ? Optional.of(PeriodLink.LATEST)
                : PeriodWords.ofCalendar(words, LocalDate.now(clock)).map(CalendarPeriod::id);
    }
}
