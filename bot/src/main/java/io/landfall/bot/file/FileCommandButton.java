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
import io.landfall.contract.message.Message;
import java.util.Map;
import java.util.Optional;

/** A button under a file that sends a command about it to the job. */
public final class FileCommandButton implements ButtonAction {
    static final String AGAIN = "again";

    static final String INCLUDE = "include";

    private final String word;
    private final String verb;
    private final FileStates files;
    private final PendingCommands commands;
    private final OutgoingMessages messages;

    private FileCommandButton(
            String word, String verb, FileStates files, PendingCommands commands, OutgoingMessages messages) {
        this.word = word;
        this.verb = verb;
        this.files = files;
        this.commands = commands;
        this.messages = messages;
    }

    /** Has the file processed again, under the current contract. */
    public static ButtonAction again(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        return new FileCommandButton(AGAIN, "reprocess", files, commands, messages);
    }

    /** Lets in a file that no pattern matches. */
    public static ButtonAction include(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        return new FileCommandButton(INCLUDE, INCLUDE, files, commands, messages);
    }

    /** Whether a file waits because no pattern matches it. Release 1.0 reported this without a code. */
    public static boolean canInclude(Message waitingFor) {
        return waitingFor.english().startsWith("a name that matches ");
    }

    /** The job knows the id of a file only after it has taken the file. */
    static Map<String, String> arguments(String verb, FileRef file) {
        return verb.equals(INCLUDE)
                ? Map.of("dataset", file.dataset(), "name", file.name())
                : Map.of("dataset", file.dataset(), "fileId", file.fileId());
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public Role role() {
        return Role.needed(verb);
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> state = files.find(transaction, press);
        if (state.isEmpty()) {
            return press.texts().get("unknown-file");
        }
        FileRef file = state.get().file();
        CommandCall asked = press.asCommand();
        PendingCommand command = PendingCommand.of("/" + verb + " " + file.dataset() + " " + file.name());
        messages.put(
                transaction,
                asked.messageKey(),
                press.chatId(),
                commands.publish(transaction, asked, verb, arguments(verb, file), command));
        return "";
    }
}
