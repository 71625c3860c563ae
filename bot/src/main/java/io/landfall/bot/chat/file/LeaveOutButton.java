package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Optional;

/** Withdraws a file, after asking whether that is meant. */
public final class LeaveOutButton implements ButtonAction {
    private static final String WORD = "wrong";
    private static final String SURE = ":sure";

    private final FileStates files;
    private final PendingCommands commands;
    private final OutgoingMessages messages;

    public LeaveOutButton(FileStates files, PendingCommands commands, OutgoingMessages messages) {
        this.files = files;
        this.commands = commands;
        this.messages = messages;
    }

    static Button of(FileState state, Texts texts) {
        return new Button(texts.get("withdraw"), WORD + ":" + state.file().key());
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Verb.WITHDRAW.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> file =
                files.find(transaction, press).filter(state -> state.needsConfirmation() || state.countingRows() > 0);
        if (file.isEmpty()) {
            return press.texts().get("unusual.over");
        }
        messages.put(
                transaction, press.asCommand().messageKey(), press.chatId(), reply(transaction, press, file.get()));
        return "";
    }

    private Content.Text reply(Transaction transaction, ButtonCall press, FileState state) {
        Texts texts = press.texts();
        FileRef file = state.file();
        String reason = texts.get(state.needsConfirmation() ? "unusual.reason" : "withdraw.reason");
        String words = texts.get("withdraw") + ": " + file.name();
        if (press.argument().endsWith(SURE)) {
            return commands.publish(
                    transaction,
                    press.asCommand(),
                    FileAddress.request(Verb.WITHDRAW, file).with(Argument.REASON, reason),
                    PendingCommand.of(words));
        }
        return new Content.Text(
                new HtmlText(texts)
                        .say("sure", words, texts.get("withdraw.means"))
                        .markup(),
                List.of(List.of(new Button(texts.get("yes"), WORD + ":" + file.key() + SURE))),
                false);
    }
}
