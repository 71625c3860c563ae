package io.landfall.reading.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.policy.DoubtPolicy.Effect;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.question.TableQuestions;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecisionsTest {
    private static final Question SHEET = TableQuestions.continues("June");

    @ParameterizedTest
    @CsvSource({
        "unusual: ignore, assumed, assumed, AMBER, AMBER",
        "reading: strict, assumed, assumed, NOTHING, AMBER",
        "reading: ask, asked, assumed, AMBER, QUESTION",
        "series: additions, assumed, assumed, QUESTION, QUESTION",
        "reading: ask; series: additions, asked, asked, QUESTION, QUESTION"
    })
    void aContractIsAskedOnlyWhatItsReleaseAsked(
            String properties, String reading, String content, Effect conflict, Effect resemblance) throws IOException {
        DatasetContract contract = Reading.contract("{name: fruit, logicalType: string}", properties.split("; ", -1));
        Decisions decisions = new Decisions(Map.of(), question -> "asked").under(contract);
        decisions.readAsDeclared();

        assertThat(decisions.decide(SHEET, "keep").replace("keep", "assumed")).isEqualTo(reading);
        assertThat(decisions.decideContent(SHEET, "keep").replace("keep", "assumed"))
                .isEqualTo(content);
        assertThat(decisions.ask(DoubtKind.CONTENT, SHEET).orElse("assumed")).isEqualTo(content);
        assertThat(DoubtPolicy.effect(contract, DoubtKind.CONFLICT)).isEqualTo(conflict);
        assertThat(DoubtPolicy.effect(contract, DoubtKind.RESEMBLANCE)).isEqualTo(resemblance);
    }

    @ParameterizedTest
    @CsvSource({
        "unusual: ignore, false",
        "reading: ask, false",
        "series: additions, false",
        "reading: ask; series: additions, true"
    })
    void onlyAContractThatFollowsItsFilesDoubtsThousandsAndUnreadFields(String properties, boolean isRaised)
            throws IOException {
        DatasetContract contract = Reading.contract("{name: fruit, logicalType: string}", properties.split("; ", -1));
        Decisions decisions = new Decisions(Map.of(), Decisions.Asker.WAIT).under(contract);

        assertThat(decisions.raises(DoubtKind.THOUSANDS)).isEqualTo(isRaised);
        assertThat(decisions.raises(DoubtKind.UNREAD_FIELD)).isEqualTo(isRaised);
        assertThat(decisions.raises(DoubtKind.UNLABELLED_SUM)).isFalse();
    }

    @Test
    void aGivenAnswerIsFoundWithoutAsking() throws IOException {
        Decisions answered = new Decisions(Map.of(SHEET.id(), "keep"), Decisions.Asker.WAIT);
        Decisions refused = new Decisions(Map.of(SHEET.id(), "refuse"), Decisions.Asker.WAIT);

        assertThat(answered.given(TableQuestions.continues("July"))).isEmpty();
        assertThat(answered.given(SHEET)).contains("keep");
        assertThat(answered.used()).containsOnlyKeys(SHEET.id());
        assertThatThrownBy(() -> refused.given(SHEET)).isInstanceOf(UnreadableFileException.class);
    }
}
