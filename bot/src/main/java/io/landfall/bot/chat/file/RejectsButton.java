package io.landfall.bot.chat.file;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.DeliveryReaction;
import io.landfall.bot.chat.outgoing.OutgoingMessage;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.control.WorkbookOrders;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.layout.FileRef;
import io.landfall.drafting.preview.WorkbookRequest;
import java.util.Optional;

/** The button under a file with rejected rows: sends them as a workbook that comes back corrected. */
public final class RejectsButton implements ButtonAction, DeliveryReaction {
    static final String WORD = "rejects";

    private final FileStates files;
    private final PendingCommands commands;
    private final WorkbookOrders workbooks;
    private final OutgoingMessages messages;

    public RejectsButton(
            FileStates files, PendingCommands commands, WorkbookOrders workbooks, OutgoingMessages messages) {
        this.files = files;
        this.commands = commands;
        this.workbooks = workbooks;
        this.messages = messages;
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Verb.REJECTS.role();
    }

    @Override
    public void sent(Transaction transaction, OutgoingMessage message) {
        // The chat shows it.
    }

    @Override
    public void dropped(Transaction transaction, OutgoingMessage message, String problem) {
        if (message.content() instanceof Content.Table) {
            String text = new HtmlText(messages.texts(transaction, message.chatId()))
                    .say("table.lost")
                    .text(" ")
                    .sentence(problem)
                    .line()
                    .say("table.elsewhere")
                    .markup();
            messages.put(transaction, "lost:" + message.key(), message.chatId(), Content.Text.of(text));
        }
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        Optional<FileState> state = files.find(transaction, press);
        if (state.isEmpty()) {
            return press.texts().get("unknown-file");
        }
        FileRef file = state.get().file();
        CommandCall asked = press.asCommand();
        Content.Table table = new Content.Table(
                CorrectionName.of(file.dataset(), ".xlsx"),
                WorkbookRequest.path(file, press.texts().language()),
                press.texts().get("table.correct"));
        Request request = FileAddress.request(Verb.REJECTS, file);
        WorkbookRequest workbook = new WorkbookRequest(
                file.dataset(), file.fileId(), Optional.empty(), press.texts().language());
        PendingCommand command = PendingCommand.ofTable(press.texts().get("asked.rejects", file.name()), table);
        messages.put(
                transaction,
                asked.messageKey(),
                press.chatId(),
                commands.begin(transaction, asked, request, command, id -> workbooks.add(transaction, id, workbook)));
        return "";
    }
}
