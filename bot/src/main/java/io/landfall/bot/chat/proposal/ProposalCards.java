package io.landfall.bot.chat.proposal;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.page.contracts.ProposalTrials;
import io.landfall.bot.page.contracts.ShownContracts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.ChatNotes;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.store.ProposedContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the messages that show proposals, and fills them in the background: no answer waits for HDFS or for the worker. */
public final class ProposalCards {
    private static final Logger LOG = LoggerFactory.getLogger(ProposalCards.class);
    private static final Duration IDLE = Duration.ofMinutes(10);
    private static final Duration KEPT = Duration.ofDays(30);

    private final ChatNotes<ProposalCard> notes = new ChatNotes<>("proposal", ProposalCard.class);
    private final Signal due = new Signal();
    private final Database database;
    private final ShownContracts contracts;
    private final ProposalTrials trials;
    private final OutgoingMessages messages;
    private final Clock clock;

    /** By the key of the card. Only the thread that fills cards uses it. */
    private final Map<String, CompletableFuture<?>> forecasts = new HashMap<>();

    public ProposalCards(
            Database database,
            ShownContracts contracts,
            ProposalTrials trials,
            OutgoingMessages messages,
            Clock clock) {
        this.database = database;
        this.contracts = contracts;
        this.trials = trials;
        this.messages = messages;
        this.clock = clock;
    }

    Optional<ProposalCard> find(Transaction transaction, String key) {
        return notes.find(transaction, key);
    }

    /** Those that wait for a title from a person. */
    List<ProposalCard> naming(Transaction transaction, long userId) {
        return notes.ofPerson(transaction, userId).stream()
                .filter(card -> card.step() == ProposalCard.Step.NAMING)
                .toList();
    }

    /** Whether the proposal is still the one that a card shows. This alone reads HDFS during an answer; the command needs it too. */
    boolean isCurrent(ProposalCard card) throws IOException {
        return contracts.proposal(card.dataset()).map(ProposalCards::basis).equals(Optional.of(card.basis()));
    }

    private static String basis(ProposedContract proposed) {
        return FileRef.idOf(proposed.dataset(), ProposalTrials.basis(proposed));
    }

    /** Has a card filled. */
    void load(Transaction transaction, ProposalCard card) {
        keep(transaction, card.at(ProposalCard.Step.LOADING, card.userId(), clock.instant()), ProposalText::opening);
        transaction.afterCommit(due::raise);
    }

    void keep(Transaction transaction, ProposalCard card, Function<Texts, Content.Text> text) {
        notes.put(transaction, card.key(), card.userId(), card);
        show(transaction, card, text);
    }

    /** Its buttons do nothing from now on. */
    void close(Transaction transaction, ProposalCard card, Function<Texts, Content.Text> text) {
        notes.remove(transaction, card.key());
        show(transaction, card, text);
    }

    private void show(Transaction transaction, ProposalCard card, Function<Texts, Content.Text> text) {
        messages.put(
                transaction, card.messageKey(), card.chatId(), text.apply(messages.texts(transaction, card.chatId())));
    }

    /** Is raised when a card can be filled. */
    public Signal signal() {
        return due;
    }

    /** Fills the cards that wait, as far as their totals are known, and forgets old ones. Returns when to do it again. */
    public Duration fillDue() {
        for (ProposalCard card : database.inTransaction(notes::all)) {
            if (card.changedAt().isBefore(clock.instant().minus(KEPT))) {
                change(card, transaction -> notes.remove(transaction, card.key()));
            } else if (card.step() == ProposalCard.Step.LOADING) {
                fill(card);
            }
        }
        return IDLE;
    }

    private void fill(ProposalCard card) {
        Optional<ProposedContract> found = read(card.dataset());
        if (found.isEmpty()) {
            forecasts.remove(card.key());
            change(card, transaction -> close(transaction, card, ProposalText::gone));
            return;
        }
        ProposedContract proposed = found.get();
        String title = card.isRenamed() ? card.title() : proposed.contract().title();
        CompletableFuture<?> forecast = forecast(card, proposed);
        if (!forecast.isDone()) {
            ProposalText text = new ProposalText(card.key(), title, proposed);
            change(card, transaction -> show(transaction, card, text::calculating));
            return;
        }
        forecasts.remove(card.key());
        if (forecast.isCompletedExceptionally()) {
            LOG.warn("the chat shows the proposal {} without totals", card.dataset(), forecast.exceptionNow());
        }
        ProposalText text = new ProposalText(card.key(), title, trials.withForecast(proposed));
        change(card, transaction -> keep(transaction, card.shownAs(title, basis(proposed)), text::result));
    }

    /** A failure stays until it is shown. After a success the trials are asked again, since more files may have arrived. */
    private CompletableFuture<?> forecast(ProposalCard card, ProposedContract proposed) {
        CompletableFuture<?> begun = forecasts.get(card.key());
        if (begun != null && begun.state() != Future.State.SUCCESS) {
            return begun;
        }
        CompletableFuture<?> forecast = trials.begin(proposed, Optional.empty());
        var _ = forecast.whenComplete((_, _) -> due.raise());
        forecasts.put(card.key(), forecast);
        return forecast;
    }

    private Optional<ProposedContract> read(String dataset) {
        try {
            return contracts.proposal(dataset);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read the proposal " + dataset, e);
        }
    }

    /** Does nothing if a person has changed the card since it was read. */
    private void change(ProposalCard card, Consumer<Transaction> change) {
        database.change(transaction -> {
            if (notes.find(transaction, card.key()).equals(Optional.of(card))) {
                change.accept(transaction);
            }
        });
    }
}
