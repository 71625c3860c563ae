package io.landfall.bot.control;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The button under a file that waits for a contract: accepts the proposed one. Its open questions come first, with further buttons. */
public final class AcceptButton implements ButtonAction {
    private static final int MAX_LABEL_LENGTH = 60;

    private final PendingCommands commands;

    public AcceptButton(PendingCommands commands) {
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

        PendingCommand command =
                PendingCommand.of("/" + word() + " " + arguments.get().get("dataset"));
        commands.press(transaction, press, new Request(Verb.ACCEPT, arguments.get()), command);
        return "";
    }

    /** The message for a command that was refused with a question; its buttons name that command. */
    static Content.Text asking(String commandId, ProposalQuestion question, Texts texts) {
        HtmlText text =
                new HtmlText(texts).text("❓ ").name(question.dataset()).line().sentence(question.text());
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
