package io.landfall.reading.question;

import io.landfall.contract.reading.Question;

/** Which answer is recommended for lines or sheets that may be no data. */
public enum Advice {
    LEAVE_OUT,
    KEEP,
    NONE;

    /** A question with this advice. Its first answer leaves out, and its second keeps. */
    Question given(Question question) {
        return switch (this) {
            case LEAVE_OUT -> question;
            case KEEP -> question.recommending(1);
            case NONE -> question.withoutRecommendation();
        };
    }
}
