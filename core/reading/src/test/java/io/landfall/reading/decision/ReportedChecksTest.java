package io.landfall.reading.decision;

import static io.landfall.contract.reading.Check.Kind.NOTHING_LEFT_BEHIND;
import static io.landfall.contract.reading.Check.Kind.OWN_TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportedChecksTest {
    private final Decisions decisions = new Decisions(Map.of(), Decisions.Asker.WAIT);

    @Test
    void theWorstReportOfEachKindWins() {
        decisions.check(new Check(NOTHING_LEFT_BEHIND, State.NOT_CHECKED));
        decisions.check(new Check(NOTHING_LEFT_BEHIND, State.HOLDS));
        decisions.check(new Check(OWN_TOTAL, State.HOLDS));
        decisions.check(new Check(OWN_TOTAL, State.NOT_APPLICABLE));

        assertThat(decisions.checks())
                .containsExactly(new Check(OWN_TOTAL, State.HOLDS), new Check(NOTHING_LEFT_BEHIND, State.NOT_CHECKED));
    }

    @Test
    void failuresKeepTheirDetailsAndNameTheirSheets() throws IOException {
        report("North", State.FAILS, "line 9 differs");
        report("East", State.HOLDS, "line 4 agrees");
        report("South", State.FAILS, "line 7 differs");

        assertThat(decisions.checks()).singleElement().satisfies(check -> {
            assertThat(check.state()).isEqualTo(State.FAILS);
            assertThat(check.detail().english())
                    .containsSubsequence("North", "line 9 differs", "South", "line 7 differs")
                    .doesNotContain("East");
        });
    }

    private void report(String sheet, State state, String detail) throws IOException {
        decisions.onSheet(sheet, () -> {
            decisions.check(new Check(OWN_TOTAL, state, Message.text(detail)));
            return List.of();
        });
    }
}
