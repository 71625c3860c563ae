package io.landfall.engine.layout.secondlook;

import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.decision.Terms;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.Totals;
import io.landfall.engine.layout.secondlook.Figures.Line;
import io.landfall.format.source.UnreadableFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Asks the questions of the second look. Under a contract that release 1.0 or 1.1 could read, each is only a warning. */
public record Doubts(Decisions decisions, boolean asks) {

    /** For a file of a contract. */
    public static Doubts of(Terms terms) {
        return new Doubts(
                terms.decisions(),
                Growth.isAllowedBy(terms.contract())
                        || !terms.contract().reading().fromGroup().isEmpty());
    }

    /** Whether the answer is another one than {@link Totals#KEEP}, which is what earlier releases did. */
    public boolean confirms(Question question) throws UnreadableFileException {
        return !(asks ? decisions.decide(question, Totals.KEEP) : decisions.assume(question, Totals.KEEP))
                .equals(Totals.KEEP);
    }

    /** Asks whether to leave lines out. The id has neither lines nor values, so that the answer can hold for later files. */
    boolean leavesOut(String subject, Frame frame, Message text) throws UnreadableFileException {
        return confirms(new Question(Question.Kind.SECOND_TABLE, subject, frame.scope(), text, choices()));
    }

    /** The same, if they are more likely rows. */
    boolean leavesOutRows(String subject, Frame frame, Message text) throws UnreadableFileException {
        List<Choice> choices = new ArrayList<>(choices());
        Collections.swap(choices, 0, 1);
        return confirms(new Question(Question.Kind.SECOND_TABLE, subject, frame.scope(), text, choices));
    }

    static List<Choice> choices() {
        return List.of(
                new Choice(Totals.LEAVE_OUT, Message.of("look.leave-out")),
                new Choice(Totals.KEEP, Message.of("look.keep")),
                Decisions.refusal());
    }

    /** Asks about a file of which no reading is known to be right. */
    void recommendRefusal(Question.Kind kind, String subject, String scope, Message text)
            throws UnreadableFileException {
        confirms(new Question(
                kind,
                subject,
                scope,
                text,
                List.of(Decisions.refusal(), new Choice(Totals.KEEP, Message.of("look.as-it-is")))));
    }

    static Message named(List<Line> lines) {
        return Phrases.some(
                lines.stream()
                        .limit(LeftOut.MAX_NAMED)
                        .map(line -> line.number() + " (" + Decisions.shown(line.label()) + ")")
                        .toList(),
                lines.size());
    }
}
