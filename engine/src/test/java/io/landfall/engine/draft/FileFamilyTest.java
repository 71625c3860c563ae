package io.landfall.engine.draft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileFamilyTest {
    @ParameterizedTest
    @CsvSource({
        "North May 2026.xlsx,North",
        "north_202605.csv.gz,north",
        "north202605.csv,north",
        "2026-05 Тверь.xls,Тверь",
        "Отчёт Омск июнь (копия).xlsx,Отчёт Омск",
        "line2_2026.csv,line2",
        "Тверь/a.csv,Тверь",
        "2026-05.csv,''",
        "май.csv,''"
    })
    void isTheNameWithoutItsPeriod(String path, String family) {
        assertThat(FileKind.family(path)).isEqualTo(family);
    }
}
