package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClosedPeriodsTest {
    @TempDir
    private Path folder;

    private static CalendarPeriod period(String id) {
        return CalendarPeriod.parse(id).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "2026-W01, 2025-12-29, 2026-01-04",
        "2026-W53, 2026-12-28, 2027-01-03",
        "2024-02, 2024-02-01, 2024-02-29",
        "2026-Q4, 2026-10-01, 2026-12-31"
    })
    void knowsTheDaysOfAPeriod(String id, LocalDate first, LocalDate last) {
        assertThat(period(id))
                .extracting(CalendarPeriod::id, CalendarPeriod::first, CalendarPeriod::last)
                .containsExactly(id, first, last);
    }

    @Test
    void refusesPeriodsThatDoNotExistOrAreWithinAClosedOne() throws Exception {
        assertThat(Stream.of("2025-W53", "2026-13", "2026-02-30", "2026-Q5", "March", "")
                        .map(CalendarPeriod::parse))
                .containsOnly(Optional.empty());
        SmallDataset sales = new SmallDataset(folder, "id,day,amount", "series: additions");
        sales.commit(new Step.ClosePeriod(period("2026-03")));
        sales.commit(new Step.ClosePeriod(period("2026-Q1")));
        assertThatThrownBy(() -> sales.commit(new Step.ReopenPeriod(period("2026-03"))))
                .hasMessageContaining("part of Q1 2026");
        assertThatThrownBy(() -> sales.commit(new Step.ClosePeriod(period("2026-02"))))
                .hasMessageContaining("closed already");
    }

    @Test
    void aClosedDayHoldsOnlyItsOwnRowsInTheZoneOfTheContract() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,time,amount", "series: additions");
        sales.commit(new Step.ClosePeriod(period("2026-03-10")));
        String around = sales.put("a.csv", "1,2026-03-09 23:59,1", "2,2026-03-11 00:00,2", "3,,4");
        String within = sales.put("b.csv", "4,2026-03-10 00:00,8", "5,2026-03-12 00:00,16");

        assertThat(sales.status(around)).isEqualTo(FileStatus.COUNTS);
        assertThat(sales.doubt(within).text().english()).contains("1 row added", "+8");
        sales.commit(new Step.ReopenPeriod(period("2026-03-10")));
        assertThat(sales.counting()).hasSize(5);
    }

    @Test
    void anExportThatRepeatsAClosedMonthCountsAndOneThatRevisesItWaits() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,day,amount", "series: cumulative");
        sales.put("a.csv", "1,2026-03-01,10", "2,2026-03-02,20");
        sales.commit(new Step.ClosePeriod(period("2026-03")));
        String same = sales.put("b.csv", "1,2026-03-01,10", "2,2026-03-02,20", "3,2026-04-01,30");
        String revised = sales.put("c.csv", "1,2026-03-01,10", "2,2026-03-02,27", "3,2026-04-01,30", "4,2026-05-01,40");

        assertThat(sales.status(same)).isEqualTo(FileStatus.COUNTS);
        assertThat(sales.doubt(revised).text().english()).contains("March 2026: 1 row changed", "+7");
        sales.answer(revised, Doubt.Answer.STORE);
        Change withdrawal = sales.withdraw("c.csv");
        assertThat(Closing.Move.inWords(withdrawal.held().orElseThrow().moves()).english())
                .contains("1 row changed", "−7");
        assertThat(sales.counting()).contains("2,2026-03-02,27");
    }

    @Test
    void anEditThatMovesARowToAnotherGroupWaits() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,day,heading,amount", "series: additions", "reading: ask");
        sales.put("a.csv", "1,2026-03-01,Tools,10", "2,2026-03-02,Tools,20");
        sales.commit(new Step.ClosePeriod(period("2026-03")));

        String moved = sales.put("a.csv", "1,2026-03-01,Tools,10", "2,2026-03-02,Paint,20");
        assertThat(sales.doubt(moved).text().english()).contains("March 2026: 1 row changed");
    }

    @Test
    void aLateSnapshotShowsItsEffectOnTheLastDayOfTheQuarter() throws Exception {
        SmallDataset stock = new SmallDataset(folder, "item,day,amount", "series: {kind: snapshots, date: rows}");
        stock.put("a.csv", "nails,2026-02-10,100");
        stock.commit(new Step.ClosePeriod(period("2026-Q1")));

        assertThat(stock.status(stock.put("c.csv", "nails,2026-04-01,90"))).isEqualTo(FileStatus.COUNTS);
        assertThat(stock.doubt(stock.put("b.csv", "nails,2026-03-10,70")).text().english())
                .contains("−30");
    }

    @Test
    void neitherAnAnswerToTheQuestionBeforeClosingNorALastingOneAccepts() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,day,amount", "series: additions");
        sales.put("a.csv", "1,2026-03-01,10", "2,2026-03-02,20", "3,2026-03-03,30");
        String early = sales.put("b.csv", "1,2026-03-01,11");
        String question = sales.doubt(early).question().id();
        sales.commit(new Step.ClosePeriod(period("2026-03")));
        sales.commit(new Step.Reply(early, question, Doubt.Answer.UPDATE));
        sales.lasting.put(Doubt.Topic.REPEATS, Doubt.Answer.UPDATE);
        String late = sales.put("c.csv", "2,2026-03-02,22");

        assertThat(sales.counting()).containsExactly("1,2026-03-01,10", "2,2026-03-02,20", "3,2026-03-03,30");
        assertThat(sales.doubt(early).foreign()).as("only for the owner").isTrue();
        sales.answer(late, Doubt.Answer.UPDATE);
        assertThat(sales.counting()).containsExactly("1,2026-03-01,10", "2,2026-03-02,22", "3,2026-03-03,30");
    }

    @Test
    void aHeldChangeWithAnotherEffectIsHeldAnew() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,day,amount", "series: additions");
        sales.put("a.csv", "1,2026-03-01,10", "2,2026-04-02,20");
        sales.commit(new Step.ClosePeriod(period("2026-03")));
        long first = sales.withdraw("a.csv").number();
        sales.commit(new Step.ClosePeriod(period("2026-04")));
        long second = sales.commit(new Step.Accept(first, List.of())).number();

        assertThat(sales.counting()).hasSize(2);
        assertThat(sales.state.held()).extracting(HeldChange::number).containsExactly(second);
        sales.commit(new Step.Accept(second, List.of()));
        assertThat(sales.counting()).isEmpty();
    }

    @Test
    void topicsAndExpiryPassWithARemark() throws Exception {
        SmallDataset sales = new SmallDataset(folder, "id,day,amount", "series: additions");
        sales.commit(new Step.ClosePeriod(period("2026-03")));
        sales.put(FileRef.TOPIC + "0/0-1.jsonl", "1,2026-03-01,10");
        assertThat(sales.counting()).hasSize(1);
        assertThat(sales.state.closed()).extracting(ClosedPeriod::passed).containsExactly(2L);

        sales.expire();
        assertThat(sales.counting()).isEmpty();
        assertThat(sales.state.closed()).extracting(ClosedPeriod::passed).containsExactly(3L);
    }
}
