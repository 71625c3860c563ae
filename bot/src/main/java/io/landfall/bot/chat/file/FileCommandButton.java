package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.Optional;
import java.util.function.Function;

/** A button under a file that sends a command about it to the job. */
public final class FileCommandButton implements ButtonAction {
    static final String AGAIN = "again";

    static final String INCLUDE = "include";

    static final String FINE = "fine";

    private final String word;
    private final Verb verb;
    private final Function<FileState, String> label;
    private final FileStates files;
    private final PendingCommands commands;

    private FileCommandButton(
            String word, Verb verb, Function<FileState, String> label, FileStates files, PendingCommands commands) {
        this.word = word;
        this.verb = verb;
        this.label = label;
        this.files = files;
        this.commands = commands;
    }

    /** Has the file processed again, under the current contract. */
    public static ButtonAction again(FileStates files, PendingCommands commands) {
        return new FileCommandButton(AGAIN, Verb.REPROCESS, _ -> "reprocess", files, commands);
    }

    public static ButtonAction confirm(FileStates files, PendingCommands commands) {
        return new FileCommandButton(FINE, Verb.CONFIRM, FileState::confirmationKey, files, commands);
    }

    /** Lets in a file that no pattern matches. */
    public static ButtonAction include(FileStates files, PendingCommands commands) {
        return new FileCommandButton(INCLUDE, Verb.INCLUDE, _ -> "file.include", files, commands);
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

        PendingCommand command = PendingCommand.of(press.texts().get(label.apply(state.get())) + ": " + file.name());
        commands.press(transaction, press, FileAddress.request(verb, file), command);
        return "";
    }
}
