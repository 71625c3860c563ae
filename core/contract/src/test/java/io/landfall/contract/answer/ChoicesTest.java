package io.landfall.contract.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChoicesTest {
    private static final Choice LEAVE = new Choice("leave-out", Message.text("Leave it out"));
    private static final Choice READ = new Choice("keep", Message.text("Read it"));
    private static final Choice REFUSE = new Choice(Question.REFUSE, Message.text("Refuse the file"));
    private static final Question ASKED =
            new Question(Question.Kind.SHEET, "May", "1f", Message.text("Read it?"), List.of(LEAVE, READ, REFUSE), 1);

    @Test
    void numbersCountFromOneAndEndWithTheList() {
        assertThat(Choices.numbered(ASKED, "1")).contains(LEAVE);
        assertThat(Choices.numbered(ASKED, "3")).contains(REFUSE);
        assertThat(List.of("0", "4", "-1", "01", "", "keep"))
                .allSatisfy(other -> assertThat(Choices.numbered(ASKED, other)).isEmpty());
    }

    @Test
    void aTypedLineIsANumberOrTheStartOfOneLabel() {
        assertThat(Choices.typed(ASKED, "3")).contains(REFUSE);
        assertThat(Choices.typed(ASKED, "rea")).contains(READ);
        assertThat(Choices.typed(ASKED, "re")).isEmpty();
        assertThat(Choices.typed(ASKED, "keep")).isEmpty();
    }

    @Test
    void anEmptyLineTakesOnlyARecommendedChoice() {
        assertThat(Choices.typed(ASKED, "")).contains(READ);
        assertThat(Choices.typed(ASKED.withoutRecommendation(), "")).isEmpty();
    }

    @Test
    void aCommandNamesTheStartOfALongValueAndAStoredAnswerAllOfIt() {
        Choice wide = new Choice("x".repeat(600), Message.text("Wide"));
        Question question = ASKED.withChoices(List.of(LEAVE, wide));

        assertThat(Choices.find(question, "x".repeat(500))).contains(wide);
        assertThat(Choices.withValue(question, "x".repeat(500))).isEmpty();
        assertThat(Choices.withValue(question, "x".repeat(600))).contains(wide);
    }
}
