package io.landfall.bot.chat.proposal;

import io.landfall.bot.chat.incoming.Incoming;
import io.landfall.bot.chat.incoming.IncomingHandler;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Verb;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Takes a person's plain text as the title that a card asked for, and passes everything else on. */
public final class TypedTitles implements IncomingHandler {
    /** Messages cut longer titles. */
    private static final int MAX_LENGTH = 60;

    /** A later text is probably about something else. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final IncomingHandler others;
    private final ProposalCards cards;
    private final OutgoingMessages messages;
    private final Clock clock;

    public TypedTitles(IncomingHandler others, ProposalCards cards, OutgoingMessages messages, Clock clock) {
        this.others = others;
        this.cards = cards;
        this.messages = messages;
        this.clock = clock;
    }

    @Override
    public void answerText(Transaction transaction, String key, Incoming.TextMessage said, Person person) {
        Optional<ProposalCard> asking = isPlain(said) ? asking(transaction, said, person) : Optional.empty();
        if (asking.isEmpty()) {
            others.answerText(transaction, key, said, person);
            return;
        }
        String title = said.text().replaceAll("(?U)[\\s\\p{Cc}]+", " ").strip();
        if (title.isEmpty() || title.length() > MAX_LENGTH) {
            String refusal = messages.texts(transaction, said.chatId()).get("draft.rename.long", MAX_LENGTH);
            messages.put(transaction, "answer:" + key, said.chatId(), Content.Text.of(refusal));
            return;
        }
        // A new card, since the old one is now above the person's text.
        cards.close(transaction, asking.get(), ProposalText::renamed);
        cards.load(
                transaction,
                new ProposalCard(
                        key,
                        person.id(),
                        said.chatId(),
                        asking.get().dataset(),
                        title,
                        true,
                        "",
                        ProposalCard.Step.LOADING,
                        clock.instant()));
    }

    private static boolean isPlain(Incoming.TextMessage said) {
        return said.document().isEmpty()
                && said.otherAuthor().isEmpty()
                && !said.text().isBlank()
                && !said.looksLikeCommand();
    }

    private Optional<ProposalCard> asking(Transaction transaction, Incoming.TextMessage said, Person person) {
        return cards.naming(transaction, person.id()).stream()
                .filter(card -> card.chatId() == said.chatId())
                .filter(card -> person.may(Verb.ACCEPT.role(), Optional.of(card.dataset())))
                .filter(card -> clock.instant().isBefore(card.changedAt().plus(TIMEOUT)))
                .findFirst();
    }

    @Override
    public void answerButton(Transaction transaction, String key, Incoming.PressedButton pressed, Person person) {
        others.answerButton(transaction, key, pressed, person);
    }
}
