package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import java.util.Optional;

/** Confirms the files of a {@link SharedReason}. It does nothing once a file with another reason has turned amber. */
public final class ConfirmAllButton implements ButtonAction {
    private static final String WORD = "fine-all";

    private final FileStates files;
    private final PendingCommands commands;

    public ConfirmAllButton(FileStates files, PendingCommands commands) {
        this.files = files;
        this.commands = commands;
    }

    static Button of(SharedReason shared, Texts texts) {
        return new Button(
                label(shared, texts),
                WORD + ":" + shared.files().getFirst().file().key());
    }

    private static String label(SharedReason shared, Texts texts) {
        return texts.get("digest.confirm", shared.files().size());
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Verb.CONFIRM.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> shown = files.find(transaction, press).filter(FileState::needsConfirmation);
        Optional<SharedReason> shared =
                shown.flatMap(file -> SharedReason.in(transaction, file.file().dataset()));
        if (shared.isEmpty()) {
            return press.texts().get("digest.confirm.outdated");
        }
        Request request = Verb.CONFIRM
                .with(Argument.DATASET, shown.orElseThrow().file().dataset())
                .with(Argument.ALL_FILES, true);
        commands.press(transaction, press, request, PendingCommand.of(label(shared.get(), press.texts())));
        return "";
    }
}
