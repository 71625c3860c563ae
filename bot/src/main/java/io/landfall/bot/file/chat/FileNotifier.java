package io.landfall.bot.file.chat;

import io.landfall.bot.database.Transaction;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.event.EventReaction;
import io.landfall.bot.file.FileState;
import io.landfall.bot.file.FileStates;
import io.landfall.bot.outgoing.Chats;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Updates the message of a file in every subscribed chat, or the one that it shares with others. */
public final class FileNotifier implements EventReaction {
    /** Events that change other generations, or are changed by them. */
    private static final Set<EventType> CONCERN_OTHERS =
            Set.of(EventType.FILE_ARRIVED, EventType.FILE_VALIDATED, EventType.FILE_FAILED, EventType.FILE_WITHDRAWN);

    private final FileStates files;
    private final Digests digests;
    private final OpenQuestions questions;
    private final Datasets datasets;
    private final Chats chats;
    private final OutgoingMessages messages;
    private final Duration eraseAfter;

    /** Takes its parts. */
    public FileNotifier(
            FileStates files,
            Digests digests,
            OpenQuestions questions,
            Datasets datasets,
            Chats chats,
            OutgoingMessages messages,
            Duration eraseAfter) {
        this.files = files;
        this.digests = digests;
        this.questions = questions;
        this.datasets = datasets;
        this.chats = chats;
        this.messages = messages;
        this.eraseAfter = eraseAfter;
    }

    /** Key of the message of a file in a chat. */
    public static String messageKey(FileRef file, long chatId) {
        return "file:" + file.key() + ":" + chatId;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        FileState.subject(event.data()).ifPresent(file -> update(transaction, file, event));
    }

    private void update(Transaction transaction, FileRef file, StageEvent event) {
        Optional<FileState> known = files.find(transaction, file.key());
        FileState state = known.orElse(FileState.of(file)).apply(event);
        if (CONCERN_OTHERS.contains(event.type()) || (known.isEmpty() && file.generation() > 1)) {
            for (FileState other : files.generations(transaction, file.fileId())) {
                if (other.file().generation() != file.generation()) {
                    state = state.beside(other);
                    FileState moved = other.beside(state);
                    if (!moved.equals(other)) {
                        show(transaction, moved, event.time());
                    }
                }
            }
        }
        if (known.isEmpty() && !file.wasCollected()) {
            digests.begin(transaction, state, event.time());
        }
        // An event that comes again must not rewrite a message that an older version of the bot wrote.
        if (!known.equals(Optional.of(state))) {
            show(transaction, state, event.time());
        }
    }

    /** Keeps a state, and shows it in the chats that were subscribed when it happened. */
    void show(Transaction transaction, FileState state, Instant happened) {
        files.keep(transaction, state);
        showMessage(transaction, state, happened);
        questions.update(transaction, state, happened);
    }

    private void showMessage(Transaction transaction, FileState state, Instant happened) {
        boolean isQuiet = state.file().wasCollected() && state.failed().isEmpty();
        if (isQuiet || digests.change(transaction, state.file())) {
            return;
        }
        for (long chatId : chats.subscribed(transaction, happened, state.file().dataset())) {
            String key = messageKey(state.file(), chatId);
            Texts texts = messages.texts(transaction, chatId);
            messages.put(
                    transaction,
                    key,
                    chatId,
                    FileText.of(
                            state,
                            datasets.title(state.file().dataset()),
                            datasets.columnTitles(state.file().dataset()),
                            eraseAfter,
                            texts));
            if (state.withdrawn().isPresent()) {
                messages.changeAnswers(
                        transaction,
                        key,
                        Content.Text.of(texts.get(state.isReplaced() ? "replace.kept" : "file.withdrawn")));
            }
        }
    }
}
