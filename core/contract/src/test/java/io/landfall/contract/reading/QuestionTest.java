package io.landfall.contract.reading;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.answer.Choices;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question.Choice;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuestionTest {
    private static final Choice FIRST = new Choice("leave-out", Message.text("Leave it out"));
    private static final Question ASKED = new Question(
            Question.Kind.SHEET,
            "May",
            "1f",
            Message.text("Read it?"),
            List.of(FIRST, new Choice("keep", Message.text("Read it"))));

    @Test
    void aDoubtRecommendsItsAnswerInTheOrderOfAnOlderContract() {
        List<Doubt.Option> options = List.of(
                new Doubt.Option(Doubt.Answer.REPLACE, Effect.NONE), new Doubt.Option(Doubt.Answer.ADD, Effect.NONE));
        Question question = new Doubt(
                        Doubt.Topic.REPEATS, "", Message.NONE, List.of(), false, options, Doubt.Answer.ADD, false)
                .question();

        assertThat(question.choices().get(0).value()).isEqualTo("replace");
        assertThat(question.likeliest().value()).isEqualTo("add");
    }

    @Test
    void aDoubtStoresAMemberOnlyIfItRecommendsNone() {
        List<Doubt.Option> options = List.of(new Doubt.Option(Doubt.Answer.ADD, Effect.NONE));
        String released = Json.text(new Doubt(Doubt.Topic.REPEATS, "", Message.NONE, List.of(), false, options));
        String open = Json.text(
                new Doubt(Doubt.Topic.REPEATS, "", Message.NONE, List.of(), false, options, Doubt.Answer.ADD, true));

        assertThat(Json.read(released, JsonNode.class).fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("topic", "scope", "text", "others", "foreign", "options", "recommended");
        assertThat(Json.read(released, Doubt.class).recommendation()).contains(Doubt.Answer.ADD);
        assertThat(Json.read(open, Doubt.class).question().recommended()).isEmpty();
    }

    @Test
    void aQuestionAsReleasesStoredItRecommendsItsFirstChoice() {
        String stored = Json.text(ASKED);

        assertThat(Json.read(stored, JsonNode.class).fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("kind", "subject", "scope", "text", "choices");
        assertThat(Json.read(stored, Question.class).recommended()).contains(FIRST);
    }

    @Test
    void aQuestionStaysWithoutARecommendationWhenItIsChangedOrStored() {
        Question open = Choices.shortened(
                ASKED.withoutRecommendation().withText(Message.text("Keep it?")).withChoices(ASKED.choices()));

        Question read = Json.read(Json.text(open), Question.class);

        assertThat(read.recommended()).isEmpty();
        assertThat(read.id()).isEqualTo("sheet:May@1f");
        assertThat(read.choices()).isEqualTo(ASKED.choices());
    }
}
