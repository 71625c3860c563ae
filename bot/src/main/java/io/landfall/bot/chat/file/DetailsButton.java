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
import io.landfall.bot.state.file.WaitReason;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The button under a file's message: answers with what happened to the file. Admins get a further one for its ids and paths. */
public final class DetailsButton implements ButtonAction {
    static final String WORD = "details";

    private static final String TECHNICAL = ":ids";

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
        Content.Text answer =
                press.person().role() == Role.ADMIN && press.argument().endsWith(TECHNICAL)
                        ? NextStep.toFiles(DetailsText.forAdmin(state.get(), press.texts()), press.texts())
                        : details(state.get(), press.person(), press.texts());
        messages.put(
                transaction,
                new MessageRequest("answer:" + press.key(), press.chatId(), answer, Optional.of(press.messageKey())));
        return "";
    }

    private Content.Text details(FileState state, Person person, Texts texts) {
        List<List<Button>> buttons = new ArrayList<>(
                state.waitsForProposal() || state.waitsFor(WaitReason.NAME)
                        ? FileButtons.of(state, texts)
                        : FileButtons.answers(state, texts));
        FileButtons.report(state, texts)
                .filter(_ -> state.countingRows() > 0)
                .ifPresent(report -> buttons.add(List.of(report)));
        if (buttons.isEmpty()) {
            buttons.add(NextStep.files(texts));
        }
        if (state.countingRows() > 0
                && !state.needsConfirmation()
                && person.may(Verb.WITHDRAW.role(), Optional.of(state.file().dataset()))) {
            buttons.add(List.of(LeaveOutButton.of(state, texts)));
        }
        if (person.role() == Role.ADMIN) {
            buttons.add(List.of(new Button(
                    texts.get("details.where"), WORD + ":" + state.file().key() + TECHNICAL)));
        }
        return new Content.Text(
                DetailsText.of(state, datasets.columnTitles(state.file().dataset()), texts), buttons, false);
    }
}
