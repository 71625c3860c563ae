package io.landfall.reading.question;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.reading.decision.Decisions;
import java.util.ArrayList;
import java.util.List;

/** Builds a question of the catalogue. The first choice is recommended, unless it refuses the file. */
final class Entry {

    private final Question empty;
    private final List<Choice> choices = new ArrayList<>();

    private Entry(Question empty) {
        this.empty = empty;
    }

    static Entry of(Kind kind, String subject, String scope, Message text) {
        return new Entry(new Question(kind, subject, scope, text, List.of()));
    }

    Entry choice(String value, Message label) {
        return choice(value, label, false);
    }

    /** Adds a choice at the end, or else at the start. */
    Entry choice(String value, Message label, boolean isFirst) {
        choices.add(isFirst ? 0 : choices.size(), new Choice(value, label));
        return this;
    }

    /** Adds the choice that no row shall count. */
    Entry refusal(boolean isFirst) {
        return choice(Question.REFUSE, Decisions.refusal().label(), isFirst);
    }

    /** Completes a question whose last choice is the refusal. */
    Question orRefuse() {
        return refusal(false).question();
    }

    /** Completes a question about something that is left out or kept. The answers have one order, whichever is recommended. */
    Question leaveOutOrKeep(Message leaveOut, Message keep, Advice advice) {
        return advice.given(choice(Decisions.LEAVE_OUT, leaveOut)
                .choice(Decisions.KEEP, keep)
                .orRefuse());
    }

    /** Completes a question about a file that has only one reading, which may be wrong. */
    Question asItIs(boolean isLikelyRight) {
        return choice(Decisions.KEEP, Message.of("look.as-it-is"))
                .refusal(!isLikelyRight)
                .question();
    }

    /** A refusal loses all rows, so only a person chooses it. */
    Question question() {
        Question question = empty.withChoices(choices);
        return choices.get(0).value().equals(Question.REFUSE) ? question.withoutRecommendation() : question;
    }
}
