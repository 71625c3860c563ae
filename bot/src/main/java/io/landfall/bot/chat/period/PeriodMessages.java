package io.landfall.bot.chat.period;

import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.command.PeriodLink.Step;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.page.overview.OverviewTable;
import io.landfall.bot.page.period.PeriodStatements;
import io.landfall.bot.page.period.PeriodView;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the messages about periods in the background, since an answer must wait neither for HDFS nor for totals. A message follows
 * its dataset for some minutes after the last press. A restart ends that, and its buttons still work.
 */
public final class PeriodMessages {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodMessages.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration FOLLOWED = Duration.ofMinutes(5);

    private final Database database;
    private final Datasets datasets;
    private final Persons persons;
    private final DatasetRemarks states;
    private final KeptTotals totals;
    private final PeriodStatements statements;
    private final OutgoingMessages messages;
    private final Clock clock;
    private final FileStates files = new FileStates();
    private final Signal wanted = new Signal();
    private final Map<String, Followed> byMessage = new ConcurrentHashMap<>();

    private record Followed(long personId, long chatId, String dataset, PeriodLink link, Instant until) {}

    public PeriodMessages(
            Database database,
            Datasets datasets,
            Persons persons,
            DatasetRemarks states,
            KeptTotals totals,
            PeriodStatements statements,
            OutgoingMessages messages,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.persons = persons;
        this.states = states;
        this.totals = totals;
        this.statements = statements;
        this.messages = messages;
        this.clock = clock;
    }

    /** Is raised when a message must be written. */
    public Signal signal() {
        return wanted;
    }

    /** Has a new message show a screen; returns what it shows until then. */
    Content.Text open(Transaction transaction, CommandCall asked, String dataset, PeriodLink link) {
        follow(transaction, asked, dataset, link);
        return waiting(link, asked.texts().get("overview.counting"), asked.texts());
    }

    /** Has the message of a call show a screen. */
    void follow(Transaction transaction, CommandCall asked, String dataset, PeriodLink link) {
        Followed followed = new Followed(
                asked.person().id(),
                asked.chatId(),
                dataset,
                link,
                clock.instant().plus(FOLLOWED));
        transaction.afterCommit(() -> {
            byMessage.put(asked.messageKey(), followed);
            wanted.raise();
        });
    }

    private static Content.Text waiting(PeriodLink link, String reason, Texts texts) {
        return new Content.Text(
                new HtmlText(texts).text("⏳ ").sentence(reason).markup(),
                List.of(List.of(link.button(texts.get("day.refresh")))),
                false);
    }

    /** Brings the messages up to date; returns when to do it again. */
    public Duration update() {
        byMessage.values().removeIf(followed -> followed.until().isBefore(clock.instant()));
        byMessage.forEach(this::update);
        return INTERVAL;
    }

    private void update(String key, Followed followed) {
        Optional<Person> person = database.inTransaction(transaction -> persons.find(transaction, followed.personId()))
                .filter(found -> found.sees(followed.dataset()));
        Optional<DatasetContract> contract = datasets.contract(followed.dataset());
        if (person.isEmpty() || contract.isEmpty()) {
            return;
        }
        Texts texts = database.inTransaction(transaction -> messages.texts(transaction, followed.chatId()));
        Content.Text content = content(contract.get(), followed.link(), person.get(), texts);
        database.change(transaction -> messages.put(transaction, key, followed.chatId(), content));
    }

    private Content.Text content(DatasetContract contract, PeriodLink link, Person person, Texts texts) {
        TotalRules rules = TotalRules.of(contract);
        LocalDate today = LocalDate.ofInstant(clock.instant(), rules.zone());
        PeriodView view;
        try {
            view = states.read(
                    contract.dataset(),
                    state -> PeriodView.of(state, rules, CalendarPeriod.parse(link.period()), today));
        } catch (IOException e) {
            LOG.warn("the history of {} can't be read: {}", contract.dataset(), e.toString());
            return waiting(link, texts.said(Message.of("history.unavailable")), texts);
        }
        ShownPeriod shown = new ShownPeriod(contract, link, view, today, texts);
        PeriodScreens screens = new PeriodScreens(shown, person);

        if (link.step() == Step.REPORTS) {
            return screens.reports(datasets.forms(contract.dataset()));
        }
        PeriodScreens.Known known = database.inTransaction(transaction -> known(transaction, shown));
        if (link.step() == Step.STATEMENT) {
            return screens.statement(statements.of(contract, shown.days(), rules.total()), known);
        }
        return link.step() == Step.ASK ? screens.closing(known) : screens.totals(known);
    }

    private PeriodScreens.Known known(Transaction transaction, ShownPeriod shown) {
        DatasetContract contract = shown.contract();
        int working = files.inWork(transaction, contract.dataset()).size();
        if (shown.hasRuns()) {
            return new PeriodScreens.Known(Optional.empty(), Optional.empty(), working);
        }
        Optional<String> column = TotalRules.of(contract).total();
        KeptTotals.Known known = totals.of(contract, column);
        Optional<TotalsText> figures = known.totals()
                .map(sums -> new OverviewTable(
                        contract,
                        sums,
                        DeliveryGrid.of(transaction, contract, sums, clock.instant()),
                        known.remarks().orElseThrow(),
                        column,
                        sums.summed().unit(Optional.empty()),
                        Optional.empty()))
                .map(table -> new TotalsText(shown, table));
        return new PeriodScreens.Known(figures, lag(known, shown.texts()), working);
    }

    private static Optional<String> lag(KeptTotals.Known known, Texts texts) {
        if (known.failure().isPresent()) {
            return Optional.of(texts.get("overview.failed", known.failure().get()));
        }
        return Optional.of(texts.get(known.totals().isEmpty() ? "overview.counting" : "overview.behind"))
                .filter(any -> known.isBehind());
    }
}
