package io.landfall.reading.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.reading.check.YearToDateItems.Item;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class YearToDateItemsTest {
    /** Each row has its labels and then its value, with commas between them. */
    private static List<Item> month(String month, String... rows) {
        return Stream.of(rows)
                .map(row -> List.of(row.split(",")))
                .map(cells -> new Item(
                        YearMonth.parse(month).atDay(1).atStartOfDay(),
                        "",
                        cells.subList(0, cells.size() - 1),
                        new BigDecimal(cells.get(cells.size() - 1))))
                .toList();
    }

    private static Check check(List<Item> own, List<List<Item>> others) {
        return YearToDateItems.check(
                "Gross", own, others.stream().flatMap(List::stream).toList());
    }

    @Test
    void namesALeaverWithTheLastValueAlthoughAnotherHasJoined() {
        Check check = check(
                month("2026-04", "Adams,400", "Davis,70"),
                List.of(
                        month("2026-01", "Adams,100", "Baker,15"),
                        month("2026-02", "Adams,200", "Baker,31"),
                        month("2026-03", "Adams,300", "Davis,35")));

        assertThat(check.state()).isEqualTo(State.FAILS);
        assertThat(check.detail().english()).contains("is 31 too low", "Baker").doesNotContain("Davis");
    }

    @Test
    void runningNumbersDoNotHideALeaver() {
        Check check = check(
                month("2026-02", "1,Adams,200", "2,Davis,9"), List.of(month("2026-01", "1,Adams,100", "2,Baker,15")));

        assertThat(check.detail().english()).contains("is 15 too low", "Baker");
    }

    @Test
    void anItemWithANewNameIsKnownByItsCode() {
        List<Item> january = month("2026-01", "Adams,E7,100", "Baker,E9,15");
        List<Item> february = month("2026-02", "Adams,E7,200", "Baker-Lee,E9,30");
        List<Item> march = month("2026-03", "Adams,E7,300", "Baker-Lee,E9,45");

        assertThat(check(february, List.of(january)).state()).isEqualTo(State.HOLDS);
        assertThat(check(march, List.of(january, february)).state()).isEqualTo(State.HOLDS);
    }

    @Test
    void aCodeOrARowNumberThatPassesToANewcomerDoesNotHideALeaver() {
        Check desk = check(
                month("2026-02", "D1,Adams,200", "D2,Davis,9"),
                List.of(month("2026-01", "D1,Adams,100", "D2,Baker,15")));
        Check row = check(
                month("2026-02", "1,Adams,200", "2,Davis,90"), List.of(month("2026-01", "1,Adams,100", "2,Baker,15")));

        assertThat(List.of(desk, row))
                .allSatisfy(check -> assertThat(check.detail().english()).contains("is 15 too low", "Baker"));
    }

    @Test
    void anItemKeepsItsIdentityWithAnotherDepartmentMonthAndPayslip() {
        Check check = check(
                month(
                        "2026-02",
                        "February,P4,Adams,Sales,200",
                        "February,P5,Baker,Stock,30",
                        "February,P6,Clark,Stock,8"),
                List.of(month(
                        "2026-01",
                        "January,P1,Adams,Sales,100",
                        "January,P2,Baker,Sales,15",
                        "January,P3,Clark,Stock,4")));

        assertThat(check.state()).isEqualTo(State.HOLDS);
    }

    @Test
    void severalLabelsTogetherMayIdentifyAnItem() {
        Check check = check(
                month("2026-02", "North,rent,20", "North,power,6", "South,power,8"),
                List.of(month("2026-01", "North,rent,10", "North,power,3", "South,rent,12")));

        assertThat(check.detail().english()).contains("is 12 too low", "South, rent");
    }

    @Test
    void anotherFileOfTheSameTimeMayHaveTheItem() {
        Check check = check(
                month("2026-02", "Adams,200"),
                List.of(month("2026-01", "Adams,100", "Baker,15"), month("2026-02", "Baker,30")));

        assertThat(check.state()).isEqualTo(State.HOLDS);
    }

    @Test
    void aNewYearBeginsWithItsOwnItems() {
        Check check = check(month("2026-01", "Adams,100"), List.of(month("2025-12", "Adams,1200", "Baker,180")));

        assertThat(check.state()).isEqualTo(State.NOT_APPLICABLE);
    }

    @Test
    void rowsWithoutLabelsAreCounted() {
        Check check = check(month("2026-02", "200"), List.of(month("2026-01", "100", "15")));

        assertThat(check.detail().english()).contains("1 row fewer");
    }
}
