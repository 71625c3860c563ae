package io.landfall.bot.notice.deployment;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import java.time.Duration;
import java.util.List;

/** {@code /deployments}: which releases took each other's place, how that ended, and how long it took. */
public final class BotDeploymentsCommand implements BotCommand {
    private static final int MOST = 8;

    private final Deployments deployments;

    public BotDeploymentsCommand(Deployments deployments) {
        this.deployments = deployments;
    }

    @Override
    public String word() {
        return "deployments";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        List<Deployments.Ended> newest = deployments.newest(transaction, MOST);
        Texts texts = asked.texts();
        HtmlText text = new HtmlText(texts);
        if (newest.isEmpty()) {
            text.say("deployments.none");
        }
        for (Deployments.Ended ended : newest) {
            text.text(DeploymentNotifier.mark(ended.step().step()) + " " + texts.moment(ended.at()) + " ")
                    .bold(texts.name("verb", ended.step().verb()))
                    .text(", " + texts.duration(Duration.ofMillis(ended.step().millis())))
                    .line();
            ended.step()
                    .coded()
                    .ifAny()
                    .ifPresent(message -> text.sentence(message).line());
        }
        return NextStep.toStatus(text.markup(), texts);
    }
}
