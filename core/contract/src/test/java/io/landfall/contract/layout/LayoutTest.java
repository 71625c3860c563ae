package io.landfall.contract.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

class LayoutTest {
    private static final LocalDate DAY = LocalDate.of(2026, 4, 17);
    private static final FileRef FILE = new FileRef("climate-daily", "0123456789abcdef", 3, "2026/апрель/../x.csv");
    private static final UnitRef UNIT = UnitRef.of(FILE);

    @Test
    void makesPathsOfOurIdsOnly() {
        assertThat(Layout.raw(UNIT, DAY)).isEqualTo("raw/climate-daily/2026-04-17/0123456789abcdef-g3");
        assertThat(Layout.queue(UNIT)).isEqualTo("queue/climate-daily/0123456789abcdef-g3.json");
        assertThat(Layout.ledger(UNIT)).isEqualTo("ledger/climate-daily/0123456789abcdef-g3.jsonl");
        assertThat(Layout.curated(UNIT, DAY, 7))
                .isEqualTo("curated/climate-daily/2026-04-17/0123456789abcdef-g3-r00007.parquet");
        assertThat(Layout.quarantine(UNIT, DAY, 7))
                .isEqualTo("quarantine/climate-daily/2026-04-17/0123456789abcdef-g3-r00007.parquet");
        assertThat(Layout.held(UNIT, DAY, 7))
                .isEqualTo("quarantine/climate-daily/2026-04-17/0123456789abcdef-g3-r00007.held.parquet");
        assertThat(Layout.content("climate-daily", "ab")).isEqualTo("content/climate-daily/ab.json");
        assertThat(Layout.pause("climate-daily")).isEqualTo("control/paused/climate-daily.json");
        assertThat(Layout.contract("climate-daily", "ab")).isEqualTo("contracts/climate-daily/ab.odcs.yaml");
    }

    @Test
    void namesEverythingOfAUnitOfManyFilesByItsId() {
        UnitRef many = new UnitRef("climate-daily", "u0123456789abcdef");
        assertThat(Layout.raw(many, DAY)).isEqualTo("raw/climate-daily/2026-04-17/u0123456789abcdef");
        assertThat(Layout.queue(many)).isEqualTo("queue/climate-daily/many/u0123456789abcdef.json");
        assertThat(Layout.claim(many)).isEqualTo("queue/climate-daily/many/u0123456789abcdef.claim");
        assertThat(Layout.ledger(many)).isEqualTo("ledger/climate-daily/many/u0123456789abcdef.jsonl");
        assertThat(Layout.curated(many, DAY, 1))
                .isEqualTo("curated/climate-daily/2026-04-17/u0123456789abcdef-r00001.parquet");
        assertThat(Layout.quarantine(many, DAY, 1))
                .isEqualTo("quarantine/climate-daily/2026-04-17/u0123456789abcdef-r00001.parquet");
        assertThat(Layout.held(many, DAY, 1))
                .isEqualTo("quarantine/climate-daily/2026-04-17/u0123456789abcdef-r00001.held.parquet");
        for (String id : List.of(
                "",
                "0123456789abcdef",
                "u0123456789abcde",
                "../u0123456789abcdef",
                "U0123456789abcdef",
                "0123456789abcdef-g0")) {
            assertThatThrownBy(() -> new UnitRef("climate-daily", id)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void refusesIdsThatCouldLeaveTheirFolder() {
        for (String dataset : List.of("", "..", "a/b", "A", "1a", "-a", "aя", "a".repeat(65), "a\n")) {
            assertThatThrownBy(() -> new FileRef(dataset, "0123456789abcdef", 1, "x"))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        for (String fileId :
                List.of("", "../../../../etc", "0123456789ABCDEF", "0123456789abcde", "0123456789abcdef0")) {
            assertThatThrownBy(() -> new FileRef("a", fileId, 1, "x")).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> new FileRef("a", "0123456789abcdef", 0, "x"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void givesEachNameOfEachDatasetItsOwnId() {
        // printf 'a\0b.csv' | sha256sum | cut -c1-16
        assertThat(FileRef.idOf("a", "b.csv")).isEqualTo("9dde5f29eaa4e807");
        assertThat(FileRef.idOf("a", "b.csv")).isNotEqualTo(FileRef.idOf("ab", ".csv"));
        assertThat(FileRef.idOf("a", "b.csv")).isNotEqualTo(FileRef.idOf("a", "B.csv"));
    }
}
