package io.landfall.bot.file;

import io.landfall.bot.command.ButtonAction;
import io.landfall.bot.command.ButtonCall;
import io.landfall.bot.command.CommandCall;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.bot.person.Role;
import io.landfall.contract.layout.FileRef;
import java.util.Map;
import java.util.Optional;

/** The button under a file that was processed: has it processed again, under the current contract. */
public final class AgainButton implements ButtonAction {
    static final String WORD = "again";

    private static final String VERB = "reprocess";

    private final FileStates files;
    private final PendingCommands commands;
    private final OutgoingMessages messages;

    /** Takes its parts. */
    public AgainButton(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        this.files = files;
        this.commands = commands;
        this.messages = messages;
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Role.needed(VERB);
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> state = files.find(transaction, press);
        if (state.isEmpty()) {
            return press.texts().get("unknown-file");
        }
        FileRef file = state.get().file();
        CommandCall asked = press.asCommand();
        PendingCommand command = PendingCommand.of("/" + VERB + " " + file.dataset() + " " + file.name());
        Map<String, String> arguments = Map.of("dataset", file.dataset(), "fileId", file.fileId());
        messages.put(
                transaction,
                asked.messageKey(),
                press.chatId(),
                commands.publish(transaction, asked, VERB, arguments, command));
        return "";
    }
}
