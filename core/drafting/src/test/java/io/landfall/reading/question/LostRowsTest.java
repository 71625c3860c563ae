package io.landfall.reading.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.question.LineQuestions.Lines;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LostRowsTest {
    private static final DatasetContract CRATES = Reading.contract(
            "{name: day, physicalName: Day, logicalType: date}, {name: fruit, physicalName: Fruit, logicalType: string}, {name: crates, physicalName: Crates, logicalType: integer}",
            "reading: ask");

    private static String rows(int count, String fruit) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(day -> "2026-06-%02d,%s,%d\n".formatted(day, fruit, day * day + 40))
                .collect(Collectors.joining());
    }

    private static Question aboutSecondTable(int above, int below) throws IOException {
        return Reading.question(
                CRATES, "Day,Fruit,Crates\n" + rows(above, "Plum") + "\nPicked on,Sort,Boxes\n" + rows(below, "Pear"));
    }

    @Test
    void leavingOutASecondTableIsRecommendedOnlyIfHalfOfTheRowsStay() throws IOException {
        Question small = aboutSecondTable(20, 3);
        Question large = aboutSecondTable(3, 20);

        assertThat(small.recommended()).map(Choice::value).contains("leave-out");
        assertThat(large.recommended()).isEmpty();
        assertThat(large.id()).isEqualTo(small.id());
        assertThat(large.choices()).extracting(Choice::value).containsExactly("leave-out", "keep", "refuse");
    }

    @Test
    void linesThatCountInOtherRowsAreNotLost() {
        Question parts = LineQuestions.leaveOut(Lines.PARTS, "1f", Message.text("3, 4"), Advice.LEAVE_OUT);

        assertThat(LostRows.weighed(parts, List.of(2L, 30L, 0L)).recommended()).isPresent();
    }

    @Test
    void aSheetOfAnotherMeasureIsLeftOutUnlessNearlyNothingStays() {
        Question tonnes = TableQuestions.otherUnit("Weight", "t", "crates");

        assertThat(LostRows.weighed(tonnes, List.of(10L, 40L, 0L)).recommended())
                .isPresent();
        assertThat(LostRows.weighed(tonnes, List.of(1L, 900L, 0L)).recommended())
                .isEmpty();
    }

    @Test
    void furtherSheetsAreCountedWithTheSameAnswerButCopiesAreNot() throws IOException {
        Question june = TableQuestions.continues("June");
        Decisions.Asker keeping = LostRows.alike(june, june.choices().get(1));

        assertThat(keeping.ask(TableQuestions.continues("July"))).isEqualTo("keep");
        assertThat(keeping.ask(TableQuestions.repeats("July (2)"))).isEqualTo("leave-out");
    }
}
