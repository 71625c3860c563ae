package io.landfall.bot.control;

import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.MessageRequest;
import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Lookups;
import io.landfall.bot.state.person.NeededRole;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Publishes commands for the other parts of Landfall, and shows each result in the message that answers the command. */
public final class PendingCommands implements WorkbookOrders.Recipient {
    private final OutgoingMessages messages;
    private final OutgoingEvents events;
    private final CommandRecords records;
    private final Clock clock;

    public PendingCommands(OutgoingMessages messages, OutgoingEvents events, CommandRecords records, Clock clock) {
        this.records = records;
        this.messages = messages;
        this.events = events;
        this.clock = clock;
    }

    /** A published command with the message that answers it. */
    public record Published(long chatId, String messageKey, PendingCommand command) {}

    /** Publishes the command of a button, and shows the first answer in its chat. */
    public void press(Transaction transaction, ButtonCall press, Request request, PendingCommand command) {
        CommandCall asked = press.asCommand();
        messages.put(transaction, asked.messageKey(), press.chatId(), publish(transaction, asked, request, command));
    }

    /** Publishes a command if the person may give it, once for each update from Telegram; returns the first answer. */
    public Content.Text publish(Transaction transaction, CommandCall asked, Request request, PendingCommand command) {
        EventData.Command given = new EventData.Command(
                request.verb().word(),
                request.arguments(),
                "telegram:" + asked.person().id());
        return begin(
                transaction,
                asked,
                request,
                command,
                id -> events.publishCommand(transaction, id, given, clock.instant()));
    }

    /** The same for a command that is started in another way, under the id that its result must have. */
    public Content.Text begin(
            Transaction transaction,
            CommandCall asked,
            Request request,
            PendingCommand command,
            Consumer<String> start) {
        String verb = request.verb().word();
        Map<String, String> arguments = request.arguments();
        Role needed = NeededRole.of(request);
        if (!asked.person().may(needed, request.find(Argument.DATASET))
                || !(asked.person().seesAll() || Lookups.areWithin(request, asked.person()::sees))) {
            records.refuse(transaction, asked.key(), asked.person().id(), verb + " " + arguments);
            return Content.Text.of(
                    asked.person().may(needed, Optional.empty())
                            ? asked.texts().get("not-permitted.dataset")
                            : asked.texts().get("not-permitted", asked.texts().role(needed)));
        }
        String commandId = idOf(asked);
        if (find(transaction, commandId).isEmpty()) {
            start.accept(commandId);
            transaction.update(
                    "insert into chat_command (command_id, chat_id, message_key, body) values (?, ?, ?, ?)",
                    commandId,
                    asked.chatId(),
                    asked.messageKey(),
                    Json.text(command.about(totalsOf(request))));
        }
        return command.content(asked.texts());
    }

    static String idOf(CommandCall asked) {
        return "telegram-" + asked.key();
    }

    private static Optional<PeriodLink> totalsOf(Request request) {
        String period = Optional.ofNullable(request.arguments().get(Argument.PERIOD.key()))
                .flatMap(CalendarPeriod::parse)
                .map(CalendarPeriod::id)
                .orElse(PeriodLink.LATEST);
        return request.find(Argument.DATASET)
                .filter(any -> request.verb() != Verb.DISCARD)
                .map(dataset -> PeriodLink.of(PeriodLink.Step.OPEN, dataset, period));
    }

    /** The command with this id, if it was given in a chat. */
    public Optional<Published> find(Transaction transaction, String commandId) {
        return transaction.first(
                "select chat_id, message_key, body from chat_command where command_id = ?",
                row -> new Published(
                        row.getLong("chat_id"),
                        row.getString("message_key"),
                        Json.read(row.getString("body"), PendingCommand.class)),
                commandId);
    }

    /** Changes a command and the message that answers it, if it was given in a chat. */
    public void change(Transaction transaction, String commandId, UnaryOperator<PendingCommand> change) {
        find(transaction, commandId).ifPresent(published -> {
            PendingCommand changed = change.apply(published.command());
            transaction.update("update chat_command set body = ? where command_id = ?", Json.text(changed), commandId);
            Texts texts = messages.texts(transaction, published.chatId());
            messages.put(
                    transaction,
                    published.messageKey(),
                    published.chatId(),
                    ProposalCommands.result(transaction, commandId, changed, texts)
                            .orElseGet(() -> changed.content(texts)));
        });
    }

    /** Brings the answer to a command to the chat that gave it, and the table that was made. */
    void answer(Transaction transaction, CommandResult result) {
        answer(transaction, result.commandId(), result.outcome(), result.coded(), Optional.empty());
    }

    private void answer(Transaction transaction, String id, Outcome outcome, Message message, Optional<String> path) {
        change(transaction, id, command -> command.answered(outcome, message));
        Optional<Published> published = find(transaction, id).filter(any -> outcome == Outcome.DONE);
        published
                .flatMap(found -> found.command().table())
                .map(table -> new MessageRequest(
                        "table:" + id,
                        published.get().chatId(),
                        new Content.Table(table.name(), path.orElse(table.path()), table.caption()),
                        Optional.of(published.get().messageKey())))
                .ifPresent(table -> messages.put(transaction, table));
    }

    @Override
    public void takeWorkbook(Transaction transaction, String id, Optional<String> path, Message message) {
        answer(transaction, id, path.isPresent() ? Outcome.DONE : Outcome.FAILED, message, path);
    }
}
