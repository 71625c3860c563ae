package io.landfall.bot.question;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The buttons that answer a question, and those that take the answers of a file back. */
public final class AnswerButton implements ButtonAction {
    static final String WORD = "answer";

    private static final String REOPEN = "reopen";

    private final FileStates files;
    private final PendingCommands commands;

    public AnswerButton(FileStates files, PendingCommands commands) {
        this.files = files;
        this.commands = commands;
    }

    /** The buttons that take the answers of a file back. */
    public static List<List<Button>> reopening(FileRef file, Texts texts) {
        return Stream.of("file", "all")
                .map(scope -> List.of(new Button(
                        texts.get("question.reopen." + scope), WORD + ":" + file.key() + ":" + REOPEN + "-" + scope)))
                .toList();
    }

    /** The command that a button stands for, here and on the page; empty if there is no such button. */
    public static Optional<Request> request(FileState state, String action) {
        return action.matches(REOPEN + "-(file|all)")
                ? Optional.of(
                        FileAddress.request(Verb.REOPEN, state.file()).with(Argument.ALL_FILES, action.endsWith("all")))
                : ShownQuestion.request(state, action);
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Verb.ANSWER.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String action = press.argument().substring(press.argument().indexOf(':') + 1);
        Optional<FileState> file = files.find(transaction, press);
        Optional<Request> request = file.flatMap(state -> request(state, action));
        if (request.isEmpty()) {
            return press.texts().get(file.isPresent() ? "version.outdated" : "unknown-file");
        }

        PendingCommand command = PendingCommand.of(
                press.texts().get("answer") + ": " + file.orElseThrow().file().name());
        commands.press(transaction, press, request.get(), command);
        return "";
    }
}
