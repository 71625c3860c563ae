package io.landfall.bot.control;

import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.command.PeriodLink;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * A command that was published, and its result as soon as it is known.
 *
 * @param subject the command as it was typed, or the title of the dataset of a report; external text
 * @param reportPeriod the days of a report; empty for other commands
 * @param ready whether the documents of a report exist
 * @param message details of the outcome; external text
 * @param table what the chat gets when it is done
 * @param totals the totals that it concerns, to which its result leads
 */
public record PendingCommand(
        String subject,
        Optional<String> reportPeriod,
        boolean ready,
        Optional<Outcome> outcome,
        Message message,
        Optional<Content.Table> table,
        Optional<PeriodLink> totals) {
    /** A command without a result. */
    public static PendingCommand of(String typed) {
        return open(typed, Optional.empty(), Optional.empty());
    }

    /** A command that makes a table, without a result. */
    public static PendingCommand ofTable(String subject, Content.Table table) {
        return open(subject, Optional.empty(), Optional.of(table));
    }

    /** A report without a result. */
    public static PendingCommand ofReport(String title, String period) {
        return open(title, Optional.of(period), Optional.empty());
    }

    private static PendingCommand open(String subject, Optional<String> period, Optional<Content.Table> table) {
        return new PendingCommand(subject, period, false, Optional.empty(), Message.NONE, table, Optional.empty());
    }

    PendingCommand about(Optional<PeriodLink> link) {
        return new PendingCommand(subject, reportPeriod, ready, outcome, message, table, link);
    }

    /** The report's documents exist. */
    public PendingCommand madeReady() {
        return new PendingCommand(subject, reportPeriod, true, outcome, message, table, totals);
    }

    /** The command has a result; later results are ignored. */
    public PendingCommand answered(Outcome newOutcome, Message newMessage) {
        return outcome.isPresent()
                ? this
                : new PendingCommand(subject, reportPeriod, ready, Optional.of(newOutcome), newMessage, table, totals);
    }

    /** The message that answers the command. Once that has ended, it has a button for the next step. */
    Content.Text content(Texts texts) {
        if (!ready && outcome.isEmpty()) {
            return Content.Text.of(html(texts));
        }
        List<List<Button>> next = totals.map(link -> List.of(List.of(link.button(texts.get("day.totals")))))
                .orElseGet(() -> NextStep.day(texts));
        return new Content.Text(html(texts), next, false);
    }

    String html(Texts texts) {
        boolean done = ready || outcome.equals(Optional.of(Outcome.DONE));
        HtmlText text = new HtmlText(texts).text(done ? "✅ " : outcome.isPresent() ? "❌ " : "⏳ ");
        if (reportPeriod.isPresent()) {
            text.say(reportState(), subject, reportPeriod.get());
        } else {
            text.name(subject);
        }
        return ready || outcome.isEmpty()
                ? text.markup()
                : text.line().sentence(message).markup();
    }

    private String reportState() {
        if (ready) {
            return "asked.ready";
        }
        return outcome.map(known -> known == Outcome.DONE ? "asked.done" : "asked.failed")
                .orElse("asked.waits");
    }
}
