package io.landfall.contract.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckListTest {
    @Test
    void aCheckOfTheDatasetThatWasNotReportedIsNeitherClaimedNorMissed() {
        CheckList list = new CheckList(List.of(
                new Check(Kind.OWN_TOTAL, State.HOLDS),
                new Check(Kind.NO_SUMS_AMONG_ROWS, State.HOLDS),
                new Check(Kind.NOTHING_LEFT_BEHIND, State.HOLDS)));

        assertThat(list.checks()).hasSize(3);
        assertThat(list.title().english()).isEqualTo("Checks passed");
    }

    @Test
    void aFailedCheckOfTheDatasetIsAReason() {
        CheckList list = new CheckList(List.of(new Check(Kind.DATE_AND_SENDER, State.FAILS, Message.text("May"))));

        assertThat(list.checks())
                .extracting(Check::state)
                .containsExactly(State.NOT_CHECKED, State.NOT_CHECKED, State.NOT_CHECKED, State.FAILS);
        assertThat(list.reasons())
                .singleElement()
                .matches(note -> note.english().contains("in doubt: May"));
    }
}
