package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Confirms the files of a {@link SharedReason}, if they are still those that its message has counted. Each gets its own command, since
 * one for the whole dataset would also release the files that are held.
 */
public final class ConfirmAllButton implements ButtonAction {
    private static final String WORD = "fine-all";

    private final FileStates files;
    private final PendingCommands commands;

    public ConfirmAllButton(FileStates files, PendingCommands commands) {
        this.files = files;
        this.commands = commands;
    }

    static Button of(SharedReason shared, Texts texts) {
        return new Button(texts.get("digest.confirm", shared.files().size()), WORD + ":" + argument(shared));
    }

    /** The first file, and a hash of the versions of all. */
    private static String argument(SharedReason shared) {
        FileRef first = shared.files().getFirst().file();
        String all = shared.files().stream().map(state -> state.file().key()).collect(Collectors.joining(" "));
        return first.key() + ":" + FileRef.idOf(first.dataset(), all);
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
        Optional<SharedReason> shown = files.find(transaction, press)
                .flatMap(first -> SharedReason.in(transaction, first.file().dataset()))
                .filter(shared -> argument(shared).equals(press.argument()));
        if (shown.isEmpty()) {
            return press.texts().get("digest.confirm.outdated");
        }
        for (FileState state : shown.get().files()) {
            FileRef file = state.file();
            ButtonCall own = new ButtonCall(
                    press.key() + "-" + file.fileId(),
                    press.person(),
                    press.chatId(),
                    press.messageKey(),
                    press.argument(),
                    press.texts());
            PendingCommand command = PendingCommand.of(press.texts().get("unusual.confirm") + ": " + file.name());
            commands.press(transaction, own, FileAddress.request(Verb.CONFIRM, file), command);
        }
        return "";
    }
}
