package io.landfall.bot.upload;

import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.ChatNotes;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides which sent files share a message, and keeps their batches. */
final class Batches {
    /** The longest pause between two files that get one question. */
    private static final Duration WHILE_ASKING = Duration.ofSeconds(30);

    /** The same without an open question. It is shorter, because a person may overlook a changed message. */
    private static final Duration WITHOUT_QUESTION = Duration.ofSeconds(5);

    private final ChatNotes<Batch> notes = new ChatNotes<>("files", Batch.class);
    private final Clock clock;

    Batches(Clock clock) {
        this.clock = clock;
    }

    /** The batch that a file joins now, or a new one. Forgets the person's finished batches. */
    Batch join(Transaction transaction, CommandCall sent) {
        List<Batch> earlier = notes.ofPerson(transaction, sent.person().id());
        Optional<Batch> open = earlier.stream()
                .filter(batch -> batch.chatId() == sent.chatId())
                .filter(batch -> isOpen(transaction, batch))
                .max(Comparator.comparing(Batch::lastSentAt));
        earlier.stream()
                .filter(batch ->
                        SentFile.ofMessage(transaction, batch.messageKey()).isEmpty())
                .forEach(batch -> notes.remove(transaction, batch.messageKey()));
        return open.orElseGet(() -> Batch.empty(sent.messageKey(), sent.person().id(), sent.chatId()))
                .sentAt(clock.instant());
    }

    private boolean isOpen(Transaction transaction, Batch batch) {
        boolean asks =
                SentFile.ofMessage(transaction, batch.messageKey()).stream().anyMatch(SentFile::isUndecided);
        return batch.answer().isEmpty()
                && batch.refused().size() < BatchText.MAX_REFUSED
                && clock.instant().isBefore(batch.lastSentAt().plus(asks ? WHILE_ASKING : WITHOUT_QUESTION));
    }

    /** The batch of a file. One that was sent to release 1.3 has none yet. */
    Batch of(Transaction transaction, SentFile file) {
        return notes.find(transaction, file.messageKey())
                .orElseGet(() -> Batch.empty(file.messageKey(), file.userId(), file.chatId()));
    }

    void keep(Transaction transaction, Batch batch) {
        notes.put(transaction, batch.messageKey(), batch.userId(), batch);
    }
}
