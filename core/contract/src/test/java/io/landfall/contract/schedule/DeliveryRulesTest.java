package io.landfall.contract.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryRulesTest {
    private static final Instant NOON = Instant.parse("2026-12-22T12:00:00Z");

    @Test
    void deliveriesAreDueAfterTheirLastDay() {
        DeliveryRules monthly = rules(ChronoUnit.MONTHS, 5, "09:00 Europe/Moscow");

        assertThat(monthly.on(LocalDate.parse("2026-02-10")))
                .isEqualTo(new Delivery(
                        LocalDate.parse("2026-02-01"),
                        LocalDate.parse("2026-02-28"),
                        Instant.parse("2026-03-05T06:00:00Z"),
                        Instant.parse("2026-02-05T06:00:00Z")));
        assertThat(rules(ChronoUnit.WEEKS, 0, "18:00").on(LocalDate.parse("2026-12-22")))
                .extracting(Delivery::from, Delivery::due)
                .containsExactly(LocalDate.parse("2026-12-21"), Instant.parse("2026-12-27T18:00:00Z"));
    }

    @Test
    void findsTheDeliveriesThatWereNotLookedAtYet() {
        DeliveryRules daily = rules(ChronoUnit.DAYS, 1, "09:00");

        assertThat(daily.since(Instant.parse("2026-12-20T10:00:00Z"), NOON))
                .extracting(Delivery::from)
                .containsExactly(
                        LocalDate.parse("2026-12-22"), LocalDate.parse("2026-12-21"), LocalDate.parse("2026-12-20"));
        assertThat(daily.since(NOON, NOON)).extracting(Delivery::from).containsExactly(LocalDate.parse("2026-12-22"));
    }

    @Test
    void aDateInTheNameDecidesWhereAFileBelongs() {
        DeliveryRules rules = rules(
                ChronoUnit.DAYS,
                1,
                "09:00",
                new ExpectedFiles("north/{yyyyMMdd}_*.csv", 2, "North"),
                new ExpectedFiles("south_{dd.MM.yyyy}.csv", 1, ""));
        Delivery monday = rules.on(LocalDate.parse("2026-12-21"));
        List<ArrivedFile> files = List.of(file("north/20261221_a.csv"), file("north/20261220_b.csv"));

        assertThat(rules.missing(monday, files))
                .containsExactly("north/20261221_*.csv (1/2) – North", "south_21.12.2026.csv");
        assertThat(rules.missing(
                        monday,
                        List.of(
                                file("north/20261221_a.csv"),
                                file("north/20261221_b.csv"),
                                file("south_21.12.2026.csv"))))
                .isEmpty();
    }

    @Test
    void withoutADateAFileBelongsToTheDeliveryDuringWhichItCame() {
        DeliveryRules rules = rules(ChronoUnit.DAYS, 1, "09:00", new ExpectedFiles("*.csv", 1, ""));
        List<ArrivedFile> files = List.of(new ArrivedFile("run.csv", Instant.parse("2026-12-22T08:59:00Z")));

        assertThat(rules.missing(rules.on(LocalDate.parse("2026-12-21")), files))
                .isEmpty();
        assertThat(rules.missing(rules.on(LocalDate.parse("2026-12-22")), files))
                .containsExactly("*.csv");
    }

    private static ArrivedFile file(String name) {
        return new ArrivedFile(name, NOON);
    }

    private static DeliveryRules rules(ChronoUnit every, int latency, String time, ExpectedFiles... files) {
        return DeliveryRules.of(every, latency, time, List.of(files));
    }
}
