package io.landfall.bot.control;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The buttons that answer the open questions of a proposal while it is accepted, and release 1.3's button that accepts at once. */
public final class AcceptButton implements ButtonAction {
    private static final int MAX_LABEL_LENGTH = 60;

    private final PendingCommands commands;
    private final OutgoingMessages messages;

    public AcceptButton(PendingCommands commands, OutgoingMessages messages) {
        this.messages = messages;
        this.commands = commands;
    }

    @Override
    public String word() {
        return Verb.ACCEPT.word();
    }

    @Override
    public Role role() {
        return Verb.ACCEPT.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String[] parts = press.argument().split(":", 2);
        Optional<Map<String, String>> arguments = parts.length == 1
                ? Optional.of(Map.of("dataset", parts[0], "ask", "true"))
                : commands.find(transaction, parts[1])
                        .flatMap(published ->
                                ProposalQuestion.in(published.command().message()))
                        .map(question -> parts[0].matches("[0-9]")
                                ? question.answer(Integer.parseInt(parts[0]))
                                : Map.of("dataset", question.dataset()));
        if (arguments.isEmpty()) {
            return press.texts().get("old-button");
        }

        Request request = new Request(Verb.ACCEPT, arguments.get());
        Optional<ProposalCommands.Shown> shown =
                parts.length == 1 ? Optional.empty() : ProposalCommands.shown(transaction, parts[1]);
        if (shown.isPresent()) {
            acceptAsShown(transaction, press.asCommand(), request, shown.get());
        } else {
            String typed = "/" + word() + " " + arguments.get().get("dataset");
            commands.press(transaction, press, request, PendingCommand.of(typed));
        }
        return "";
    }

    private void acceptAsShown(
            Transaction transaction, CommandCall asked, Request request, ProposalCommands.Shown shown) {
        Request titled = shown.isGiven() ? request.with(Argument.TITLE, shown.title()) : request;
        Content.Text answer = new ProposalCommands(commands).publish(transaction, asked, titled, shown.title());
        messages.put(transaction, asked.messageKey(), asked.chatId(), answer);
    }

    /** The message for a command that was refused with a question; its buttons name that command. */
    static Content.Text asking(String commandId, String title, ProposalQuestion question, Texts texts) {
        HtmlText text = new HtmlText(texts).text("❓ ").dataset(title).line().sentence(question.text());
        List<List<Button>> buttons = new ArrayList<>();
        for (Message choice : question.choices()) {
            buttons.add(List.of(new Button(
                    UntrustedText.line(texts.said(choice), MAX_LABEL_LENGTH),
                    "accept:" + buttons.size() + ":" + commandId)));
        }
        buttons.add(List.of(new Button(texts.get("proposal.leave-open"), "accept:-:" + commandId)));
        return new Content.Text(text.markup(), buttons, false);
    }
}
