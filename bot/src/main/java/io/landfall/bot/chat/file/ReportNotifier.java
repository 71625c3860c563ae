package io.landfall.bot.chat.file;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.report.FormRecipients;
import io.landfall.bot.report.ReportDeliveries;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormSchedule;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sends reports: the report of a file to every subscribed chat, as a reply to the file's message if it has one; a requested
 * report to the chat of the request.
 */
public final class ReportNotifier implements EventReaction {
    private static final String ID = "[A-Za-z0-9._:-]{1,150}";

    private final ReportDeliveries deliveries;
    private final FormRecipients recipients;
    private final PendingCommands commands;
    private final Digests digests;
    private final Mails mails;
    private final Chats chats;
    private final OutgoingMessages messages;

    public ReportNotifier(
            ReportDeliveries deliveries,
            FormRecipients recipients,
            PendingCommands commands,
            Digests digests,
            Mails mails,
            Chats chats,
            OutgoingMessages messages) {
        this.deliveries = deliveries;
        this.recipients = recipients;
        this.commands = commands;
        this.digests = digests;
        this.mails = mails;
        this.chats = chats;
        this.messages = messages;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof EventData.ReportReady ready) {
            ready(transaction, ready, event.time());
        } else if (event.data() instanceof EventData.ReportFailed failed) {
            failed(transaction, failed, event.time());
        }
    }

    private void ready(Transaction transaction, EventData.ReportReady report, Instant happened) {
        if (!report.reportId().matches(ID)) {
            throw new IllegalArgumentException("report id " + report.reportId() + " must match " + ID);
        }
        Optional<PendingCommands.Published> asked = report.commandId().flatMap(id -> commands.find(transaction, id));
        if (asked.isPresent()) {
            String commandId = report.commandId().orElseThrow();
            commands.change(transaction, commandId, PendingCommand::madeReady);
            deliveries.bring(
                    transaction,
                    report,
                    commandId,
                    asked.get().chatId(),
                    Optional.of(asked.get().messageKey()));
            return;
        }
        if (report.file().filter(file -> digests.addReport(transaction, file)).isPresent()) {
            return;
        }
        if (!chats.isRecent(happened)) {
            return;
        }
        FormSchedule.Recipients chosen = recipients.of(transaction, report);
        if (!report.documents().isEmpty()) {
            Content content = deliveries.content(report, messages.texts());
            Stream.concat(
                            chosen.addresses().stream(),
                            chosen.subscribers() ? mails.everyone(transaction).stream() : Stream.empty())
                    .distinct()
                    .forEach(address -> mails.putTo(transaction, address, report.title(), content));
        }
        Set<Long> chatIds = new LinkedHashSet<>(chosen.people());
        if (chosen.subscribers()) {
            chatIds.addAll(chats.subscribed(transaction, happened, report.dataset()));
        }
        for (long chatId : chatIds) {
            Optional<String> replyTo = report.file().map(file -> FileAddress.messageKey(file, chatId));
            if (chosen.people().contains(chatId)) {
                deliveries.bring(transaction, report, report.reportId(), chatId, replyTo);
            } else {
                deliveries.announce(transaction, report, chatId, replyTo);
            }
        }
    }

    /** If the report belongs to a file, the file's message shows the failure. */
    private void failed(Transaction transaction, EventData.ReportFailed failure, Instant happened) {
        if (failure.commandId()
                .filter(id -> !id.startsWith(EventData.ReportReady.AUTOMATIC))
                .isPresent()) {
            commands.change(
                    transaction,
                    failure.commandId().get(),
                    command -> command.answered(Outcome.FAILED, failure.coded()));
        } else if (failure.file().isEmpty()) {
            for (long chatId : chats.subscribed(transaction, happened, failure.dataset())) {
                String key = "no-report:" + failure.reportId() + ":" + chatId;
                HtmlText text = new HtmlText(messages.texts(transaction, chatId))
                        .say("report.failed", deliveries.title(failure.dataset()))
                        .text(" ")
                        .sentence(failure.coded());
                messages.put(transaction, key, chatId, Content.Text.of(text.markup()));
            }
        }
    }
}
