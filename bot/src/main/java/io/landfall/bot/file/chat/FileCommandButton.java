package io.landfall.bot.file.chat;

import io.landfall.bot.command.ButtonAction;
import io.landfall.bot.command.ButtonCall;
import io.landfall.bot.command.CommandCall;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.file.FileAddress;
import io.landfall.bot.file.FileState;
import io.landfall.bot.file.FileStates;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.Optional;

/** A button under a file that sends a command about it to the job. */
public final class FileCommandButton implements ButtonAction {
    static final String AGAIN = "again";

    static final String INCLUDE = "include";

    private final String word;
    private final Verb verb;
    private final FileStates files;
    private final PendingCommands commands;
    private final OutgoingMessages messages;

    private FileCommandButton(
            String word, Verb verb, FileStates files, PendingCommands commands, OutgoingMessages messages) {
        this.word = word;
        this.verb = verb;
        this.files = files;
        this.commands = commands;
        this.messages = messages;
    }

    /** Has the file processed again, under the current contract. */
    public static ButtonAction again(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        return new FileCommandButton(AGAIN, Verb.REPROCESS, files, commands, messages);
    }

    /** Confirms a file that looks unusual. */
    public static ButtonAction confirm(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        return new FileCommandButton(UnusualButtons.FINE, Verb.CONFIRM, files, commands, messages);
    }

    /** Lets in a file that no pattern matches. */
    public static ButtonAction include(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        return new FileCommandButton(INCLUDE, Verb.INCLUDE, files, commands, messages);
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public Role role() {
        return verb.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> state = files.find(transaction, press);
        if (state.isEmpty()) {
            return press.texts().get("unknown-file");
        }
        FileRef file = state.get().file();
        CommandCall asked = press.asCommand();
        PendingCommand command = PendingCommand.of("/" + verb.word() + " " + file.dataset() + " " + file.name());
        messages.put(
                transaction,
                asked.messageKey(),
                press.chatId(),
                commands.publish(transaction, asked, FileAddress.request(verb, file), command));
        return "";
    }
}
