package io.landfall.bot.notice.deployment;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.DeploymentStep;
import io.landfall.contract.event.EventData.RedeployStep;
import io.landfall.contract.event.StageEvent;

/** Shows each redeploy as one message in every subscribed chat, and stores its result. */
public final class DeploymentNotifier implements EventReaction {
    private final Deployments deployments;
    private final Chats chats;
    private final OutgoingMessages messages;

    public DeploymentNotifier(Deployments deployments, Chats chats, OutgoingMessages messages) {
        this.deployments = deployments;
        this.chats = chats;
        this.messages = messages;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (!(event.data() instanceof RedeployStep step) || deployments.hasEnded(transaction, step.commandId())) {
            return;
        }
        if (step.step().isLast()) {
            deployments.keep(transaction, step, event.time());
        }
        for (long chatId : chats.subscribed(transaction, event.time())) {
            String key = "deployment:" + step.commandId() + ":" + chatId;
            Texts texts = messages.texts(transaction, chatId);
            String html = text(step, texts);
            messages.put(
                    transaction,
                    key,
                    chatId,
                    step.step().isLast() ? NextStep.toStatus(html, texts) : Content.Text.of(html));
        }
    }

    /** How far it is, in words. */
    static String text(RedeployStep step, Texts texts) {
        HtmlText text =
                new HtmlText(texts).bold(texts.name("verb", step.verb())).line();
        if (!step.release().equals(step.before())) {
            text.code(step.before()).text(" → ").code(step.release()).line();
        } else if (step.parallelism() != step.parallelismBefore()) {
            text.say("deployment.parallelism", step.parallelismBefore(), step.parallelism())
                    .line();
        } else {
            text.code(step.release()).line();
        }
        text.text(mark(step.step()) + " ").say("deployment." + step.step().name());
        step.coded().ifAny().ifPresent(message -> text.line().sentence(message));
        return text.markup();
    }

    static String mark(DeploymentStep step) {
        return switch (step) {
            case KEPT -> "✅";
            case RETURNED -> "↩️";
            case REFUSED -> "❌";
            default -> "⏳";
        };
    }
}
