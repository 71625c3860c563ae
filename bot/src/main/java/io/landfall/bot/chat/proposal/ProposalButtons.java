package io.landfall.bot.chat.proposal;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.proposal.ProposalCard.Step;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.control.ProposalCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The buttons of a card. They carry {@code draft:<choice>:<key of the card>}. */
public final class ProposalButtons implements ButtonAction {
    private static final Logger LOG = LoggerFactory.getLogger(ProposalButtons.class);
    private static final String WORD = "draft";

    private final ProposalCards cards;
    private final ProposalCommands commands;
    private final Clock clock;

    public ProposalButtons(ProposalCards cards, PendingCommands commands, Clock clock) {
        this.cards = cards;
        this.commands = new ProposalCommands(commands);
        this.clock = clock;
    }

    /** What a button does. {@code DISCARD} only asks, and {@code SURE} discards. */
    enum Choice {
        ACCEPT,
        RENAME,
        DISCARD,
        SURE,
        BACK;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        Button button(String cardKey, Texts texts) {
            return new Button(texts.get("draft.button." + word()), WORD + ":" + word() + ":" + cardKey);
        }
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Verb.ACCEPT.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String[] parts = press.argument().split(":", 2);
        Optional<Choice> choice = Stream.of(Choice.values())
                .filter(each -> each.word().equals(parts[0]))
                .findFirst();
        Optional<ProposalCard> found = cards.find(transaction, parts[parts.length - 1])
                .filter(card ->
                        card.chatId() == press.chatId() && press.person().sees(card.dataset()));
        if (choice.isEmpty() || found.isEmpty()) {
            return press.texts().get("draft.old");
        }
        if (found.get().step() == Step.LOADING) {
            return "";
        }
        if (choice.get() == Choice.RENAME && press.chatId() != press.person().id()) {
            return press.texts().get("draft.rename.private");
        }
        ProposalCard card = found.get().at(Step.SHOWN, press.person().id(), clock.instant());
        try {
            if ((choice.get() == Choice.ACCEPT || choice.get() == Choice.SURE) && !cards.isCurrent(card)) {
                cards.load(transaction, card);
                return press.texts().get("draft.changed");
            }
        } catch (IOException e) {
            LOG.warn("the proposal {} can't be read: {}", card.dataset(), e.toString());
            return press.texts().get("draft.unavailable");
        }
        carryOut(transaction, press, choice.get(), card);
        return "";
    }

    private void carryOut(Transaction transaction, ButtonCall press, Choice choice, ProposalCard card) {
        switch (choice) {
            case ACCEPT -> publish(transaction, press, card, accepting(card));
            case RENAME -> askTitle(transaction, card);
            case DISCARD -> cards.keep(transaction, card, texts -> ProposalText.askDiscard(card, texts));
            case SURE -> publish(transaction, press, card, Verb.DISCARD.with(Argument.DATASET, card.dataset()));
            case BACK -> cards.load(transaction, card);
        }
    }

    /** With the title that the person saw, as on the page. */
    private static Request accepting(ProposalCard card) {
        Request accept = Verb.ACCEPT.with(Argument.DATASET, card.dataset()).with(Argument.ASK, true);
        Request titled = accept.with(Argument.TITLE, card.title());
        return titled.problem().isEmpty() ? titled : accept;
    }

    /** Only one card of a person waits for a title. */
    private void askTitle(Transaction transaction, ProposalCard card) {
        cards.naming(transaction, card.userId()).forEach(other -> cards.load(transaction, other));
        cards.keep(
                transaction,
                card.at(Step.NAMING, card.userId(), card.changedAt()),
                texts -> ProposalText.askTitle(card, texts));
    }

    /** The card's message becomes that of the command. */
    private void publish(Transaction transaction, ButtonCall press, ProposalCard card, Request request) {
        CommandCall asked = new CommandCall(
                press.key(), press.person(), press.chatId(), card.messageKey(), List.of(), press.texts());
        Content.Text answer = commands.publish(transaction, asked, request, card.title());
        cards.close(transaction, card, _ -> answer);
    }
}
