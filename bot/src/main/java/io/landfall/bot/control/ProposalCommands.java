package io.landfall.bot.control;

import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.ChatNotes;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/** Accepts or discards a proposal that was shown in a chat. Its messages call it by its title, which outlasts its questions. */
public final class ProposalCommands {
    /** By the id of the command. */
    private static final ChatNotes<Shown> SHOWN = new ChatNotes<>("titled", Shown.class);

    private static final List<String> ACCEPTED = List.of("command.accept.done", "command.accept.in-folder");

    private final PendingCommands commands;

    public ProposalCommands(PendingCommands commands) {
        this.commands = commands;
    }

    /**
     * How a person saw a proposal.
     *
     * @param isGiven whether the command gives it this title
     */
    record Shown(String title, boolean isGiven) {}

    /** Publishes the command if the person may give it; returns the first answer. */
    public Content.Text publish(Transaction transaction, CommandCall asked, Request request, String title) {
        Content.Text answer = commands.publish(transaction, asked, request, PendingCommand.of(title));
        String commandId = PendingCommands.idOf(asked);
        if (commands.find(transaction, commandId).isEmpty()) {
            return answer;
        }
        Shown shown = new Shown(title, request.find(Argument.TITLE).isPresent());
        SHOWN.put(transaction, commandId, asked.person().id(), shown);
        return Content.Text.of(
                new HtmlText(asked.texts()).say("draft.waits", title).markup());
    }

    /** Empty for a command that was given in another way. */
    static Optional<Shown> shown(Transaction transaction, String commandId) {
        return SHOWN.find(transaction, commandId);
    }

    /** The message of a command that has its result, if it asks about a proposal or was published here. */
    static Optional<Content.Text> result(
            Transaction transaction, String commandId, PendingCommand command, Texts texts) {
        Optional<String> title = shown(transaction, commandId).map(Shown::title);
        return ProposalQuestion.in(command.message())
                .map(question -> AcceptButton.asking(commandId, title.orElse(question.dataset()), question, texts))
                .or(() -> title.map(known -> new Content.Text(end(known, command, texts), NextStep.day(texts), false)));
    }

    private static String end(String title, PendingCommand command, Texts texts) {
        HtmlText text = new HtmlText(texts);
        if (!command.outcome().equals(Optional.of(Outcome.DONE))) {
            text.say("draft.failed", title).line().sentence(command.message());
            return text.line().line().say("draft.failed.next").markup();
        }
        List<Message> parts = parts(command.message());
        if (parts.getFirst().code().equals("verb.discard.done")) {
            return text.say("draft.discarded", title).markup();
        }
        if (!ACCEPTED.contains(parts.getFirst().code())) {
            return text.say("draft.gone").markup();
        }
        text.say("draft.accepted", title).line();
        if (parts.stream().anyMatch(part -> part.code().equals("answer.left-open"))) {
            text.say("draft.accepted.open").line();
        }
        return text.line().say("draft.accepted.next").markup();
    }

    /** Undoes {@link Message#all}. */
    private static List<Message> parts(Message message) {
        return message.values().get("messages") instanceof List<?> parts && !parts.isEmpty()
                ? parts.stream().map(Message.class::cast).toList()
                : List.of(message);
    }
}
