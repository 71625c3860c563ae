package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.drafting.sample.FileKind;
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
        "Продажи 2026 прогноз.xlsx,Продажи прогноз",
        "Форма 2 Север январь.xlsx,Форма 2 Север",
        "Форма 101 май 2026 г..xlsx,Форма 101",
        "export_17.csv,export",
        "export_20260316_48213 (2).csv,export",
        "Тверь/a.csv,Тверь",
        "2026-05.csv,''",
        "май.csv,''"
    })
    void isTheNameWithoutItsPeriod(String path, String family) {
        assertThat(FileKind.family(path)).isEqualTo(family);
    }
}
