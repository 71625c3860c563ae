package io.landfall.engine.question;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.layout.decision.Decisions;
import java.util.List;

/** Which answer is recommended for lines or sheets that may be no data. */
public enum Advice {
    LEAVE_OUT,
    KEEP,
    NONE;

    /** Completes a question with the choices to leave out, to keep and to refuse the file. The recommended one comes first. */
    Question ask(Question.Kind kind, String subject, String scope, Message text, Message leaveOut, Message keep) {
        Choice without = new Choice(Decisions.LEAVE_OUT, leaveOut);
        Choice with = new Choice(Decisions.KEEP, keep);
        List<Choice> choices = this == KEEP
                ? List.of(with, without, Decisions.refusal())
                : List.of(without, with, Decisions.refusal());
        return new Question(kind, subject, scope, text, choices, this == NONE);
    }
}
