package io.landfall.cli.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UnprovenAnswersTest {
    private static Statement statement(Kind kind, String amount) {
        return new Statement(
                List.of("Amount"),
                List.of(new Statement.Item(
                        kind,
                        1,
                        List.of(new BigDecimal(amount)),
                        List.of(),
                        List.of(new Statement.Excerpt("", 6, List.of("Target", amount))))));
    }

    private static Question question(Question.Kind kind, String subject) {
        return new Question(
                kind, subject, subject, Message.text("?"), List.of(new Question.Choice("yes", Message.text("yes"))));
    }

    @Test
    void givesOneWarningForEachCauseWithTheSumOfItsFiles() {
        UnprovenAnswers unproven = new UnprovenAnswers();
        unproven.add("a.csv", statement(Kind.ANSWERED, "1000.50"), List.of(question(Question.Kind.TOTAL, "6")));
        unproven.add("b.csv", statement(Kind.ANSWERED, "7"), List.of(question(Question.Kind.SECOND_TABLE, "parts")));
        unproven.add(
                "c.csv",
                statement(Kind.ANSWERED, "200"),
                List.of(question(Question.Kind.TOTAL, "9"), question(Question.Kind.DATE_ORDER, "day")));
        unproven.add("d.csv", statement(Kind.MARKED, "5"), List.of(question(Question.Kind.TOTAL, "6")));

        assertThat(unproven.warnings())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("a.csv, c.csv: ")
                                .contains("2 lines with 1,200.50 in \"Amount\"", "line 6 (Target | 1000.50) of a.csv"),
                        second -> assertThat(second).startsWith("b.csv: ").contains("1 line with 7 in"));
    }

    @Test
    void doesNotClaimThatNoFiguresAreLeftOut() {
        CheckList passed = new CheckList(List.of(new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.HOLDS)));

        assertThat(UnprovenAnswers.checks(passed, Optional.of(statement(Kind.ANSWERED, "7")), List.of())
                        .failures())
                .singleElement()
                .asString()
                .contains("a recommended answer left out 1 line with 7");
        assertThat(UnprovenAnswers.checks(passed, Optional.of(statement(Kind.PROVEN, "7")), List.of()))
                .isEqualTo(passed);
    }
}
