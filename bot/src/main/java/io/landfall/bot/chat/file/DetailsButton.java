package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.MessageRequest;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import java.util.List;
import java.util.Optional;

/** The button under a file's message: answers with all that is known of the file. */
public final class DetailsButton implements ButtonAction {
    static final String WORD = "details";

    private final FileStates files;
    private final Datasets datasets;
    private final OutgoingMessages messages;

    public DetailsButton(FileStates files, Datasets datasets, OutgoingMessages messages) {
        this.datasets = datasets;
        this.files = files;
        this.messages = messages;
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> state = files.find(transaction, press);
        if (state.isEmpty()) {
            return press.texts().get("unknown-file");
        }
        List<List<Button>> answers = FileText.answerButtons(state.get(), press.texts());
        messages.put(
                transaction,
                new MessageRequest(
                        "answer:" + press.key(),
                        press.chatId(),
                        new Content.Text(
                                DetailsText.of(
                                        state.get(),
                                        datasets.columnTitles(state.get().file().dataset()),
                                        press.texts()),
                                answers.isEmpty() ? List.of(NextStep.files(press.texts())) : answers,
                                false),
                        Optional.of(press.messageKey())));
        return "";
    }
}
