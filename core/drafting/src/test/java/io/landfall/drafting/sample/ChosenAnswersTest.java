package io.landfall.drafting.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ProposedContract;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.HeaderQuestions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChosenAnswersTest {

    private static final Question HEADER = HeaderQuestions.header(2, List.of("tea", "12"), Advice.KEEP);

    /** Release 1.3 put the recommended "no" first. */
    private static final ProposedContract.Question AS_STORED = new ProposedContract.Question(
            HEADER.text(), List.of(Message.of("draft.header.no"), Message.of("draft.header.yes")), 0);

    @Test
    void aStoredAnswerKeepsItsMeaningInAnotherOrder() {
        ChosenAnswers answers = new ChosenAnswers(List.of(), Map.of(), Map.of(), List.of(AS_STORED));

        assertThat(answers.choose(HEADER).map(Question.Choice::value)).contains("row");
    }

    @Test
    void aPlaceIsThatOfTheProposalThatThePersonSaw() {
        ChosenAnswers answers = new ChosenAnswers(List.of(1), Map.of()).shownAs(List.of(AS_STORED));

        assertThat(answers.choose(HEADER).map(Question.Choice::value)).contains("names");
    }
}
