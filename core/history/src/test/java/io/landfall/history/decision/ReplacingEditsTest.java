package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Doubt;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit that does not count yet is ordered to replace another file. */
class ReplacingEditsTest {
    private static final String HEADER = "item,day,amount";
    private static final String NAILS = "nails,2026-03-01,10";
    private static final String MORE_NAILS = "nails,2026-03-01,12";
    private static final String BOLTS = "bolts,2026-03-02,20";
    private static final String GLUE = "glue,2026-03-03,30";
    private static final String PAINT = "paint,2026-03-04,40";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"series: additions, false", "series: additions, true", "reading: ask, false", "reading: ask, true"})
    void anEditOfAClosedPeriodEndsTheOneBefore(String property, boolean isLeftOut) throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, property);
        sales.put("a.csv", NAILS, BOLTS);
        String other = sales.put("b.csv", PAINT);
        sales.commit(new Step.ClosePeriod(CalendarPeriod.parse("2026-03").orElseThrow()));
        String edit = sales.put("a.csv", NAILS, BOLTS, GLUE);
        if (isLeftOut) {
            sales.answer(edit, Doubt.Answer.REFUSE);
        }

        long held = sales.commit(new Step.Replace(edit, other)).number();
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, BOLTS, PAINT);
        sales.commit(new Step.Accept(held, List.of()));
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, BOLTS, GLUE);
    }

    @Test
    void anEditWithAQuestionNeverCountsTogetherWithTheOneBefore() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "series: additions");
        String first = sales.put("a.csv", NAILS, BOLTS);
        String other = sales.put("b.csv", GLUE, PAINT);
        String edit = sales.put("a.csv", NAILS, BOLTS, GLUE, PAINT);
        assertThat(sales.doubt(edit).others()).containsExactly(other);

        sales.commit(new Step.Replace(edit, other));
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, BOLTS, GLUE, PAINT);
        sales.commit(new Step.Restore(first));
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, BOLTS);
    }

    @Test
    void theRowsThatAnEditLeavesBehindStayInDoubt() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "series: additions");
        String first = sales.put("a.csv", NAILS, BOLTS, GLUE);
        String other = sales.put("b.csv", "tape,2026-04-01,50");
        String edit = sales.put("a.csv", BOLTS, GLUE, PAINT);

        sales.commit(new Step.Replace(edit, other));
        assertThat(sales.counting()).containsExactlyInAnyOrder(BOLTS, GLUE, PAINT);
        assertThat(sales.doubt(edit).others()).containsExactly(first);
        sales.answer(edit, Doubt.Answer.UPDATE);
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, BOLTS, GLUE, PAINT);
    }

    @Test
    void aWaitingFileEndsTheOneBeforeOfItsDelivery() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "reading: ask", "delivery: [item]");
        sales.put("march.csv", NAILS);
        String other = sales.put("b.csv", PAINT);
        sales.commit(new Step.ClosePeriod(CalendarPeriod.parse("2026-03").orElseThrow()));
        String corrected = sales.put("march-new.csv", MORE_NAILS);

        long held = sales.commit(new Step.Replace(corrected, other)).number();
        sales.commit(new Step.Accept(held, List.of()));

        assertThat(sales.counting()).containsExactly(MORE_NAILS);
    }

    @Test
    void aReplacedFileEndsTheLaterOneOfItsDelivery() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "reading: ask", "delivery: [item]");
        String first = sales.put("march.csv", NAILS);
        String other = sales.put("b.csv", PAINT);
        sales.put("march-new.csv", MORE_NAILS);
        assertThat(sales.counting()).containsExactlyInAnyOrder(MORE_NAILS, PAINT);

        sales.commit(new Step.Replace(first, other));

        assertThat(sales.counting()).containsExactly(NAILS);
    }

    @Test
    void anEditEndsTheOneBeforeAlsoIfTheOrderEndsOtherRowsOfItsName() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "series: additions");
        String other = sales.put("b.csv", "tape,2026-01-05,50");
        sales.commit(new Step.Replace(sales.put("a.csv", "wire,2026-01-06,60"), other));
        sales.answer(sales.put("a.csv", NAILS, BOLTS), Doubt.Answer.ADD);
        sales.commit(new Step.ClosePeriod(CalendarPeriod.parse("2026-03").orElseThrow()));
        String edit = sales.put("a.csv", MORE_NAILS, BOLTS);

        long held = sales.commit(new Step.Replace(edit, other)).number();
        sales.commit(new Step.Accept(held, List.of()));

        assertThat(sales.counting()).containsExactlyInAnyOrder(MORE_NAILS, BOLTS);
    }

    @Test
    void otherRowsOfASeriesUnderTheSameNameStay() throws Exception {
        SmallDataset sales = new SmallDataset(folder, HEADER, "series: additions");
        sales.put("a.csv", NAILS);
        String other = sales.put("b.csv", BOLTS);
        String further = sales.put("a.csv", PAINT);

        sales.commit(new Step.Replace(further, other));
        assertThat(sales.counting()).containsExactlyInAnyOrder(NAILS, PAINT);
    }
}
