package io.landfall.audit.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SumFilesTest {
    /** A file is "name day amount". */
    private static Set<String> sums(boolean areSnapshots, String... files) {
        return SumFiles.find(
                        Stream.of(files)
                                .map(file -> file.split(" ", -1))
                                .map(cells -> new SumFiles.Total(
                                        cells[0], "", Optional.of(LocalDate.parse(cells[1])), new BigDecimal(cells[2])))
                                .toList(),
                        areSnapshots)
                .keySet();
    }

    @Test
    void findsAQuarterAndAYearBesideTheirMonthsAndAnotherYear() {
        assertThat(sums(
                        false,
                        "december 2024-12-31 977",
                        "january 2025-01-31 101.10",
                        "march 2025-03-31 202.20",
                        "quarter 2025-03-31 303.3",
                        "july 2025-07-31 411",
                        "year 2025-12-31 714.30"))
                .containsExactlyInAnyOrder("quarter", "year");
    }

    @Test
    void roundAmountsEqualMonthsAndSomeOfTheFilesAreChance() {
        assertThat(sums(false, "a 2025-01-31 1200", "b 2025-02-28 1300", "c 2025-03-31 2500"))
                .isEmpty();
        assertThat(sums(false, "a 2025-01-31 1234", "b 2025-02-28 1234", "c 2025-03-31 0"))
                .isEmpty();
        assertThat(sums(false, "a 2025-01-31 111", "b 2025-02-28 222", "c 2025-03-30 333", "d 2025-03-31 7"))
                .isEmpty();
    }

    @Test
    void snapshotsAreAddedOnlyWithinADay() {
        assertThat(sums(true, "a 2025-01-01 111", "b 2025-01-02 222", "c 2025-01-03 333"))
                .isEmpty();
        assertThat(sums(true, "a 2025-01-03 111", "b 2025-01-03 222", "c 2025-01-03 333"))
                .containsExactly("c");
    }
}
