package io.landfall.bot.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReportArgumentsTest {
    private static final List<String> DATASETS = List.of("climate-daily", "climate-hourly");

    @Test
    void offersAChoiceWhenNothingIsNamed() {
        assertThat(ask()).isEqualTo(new ReportArguments.None());
    }

    @Test
    void takesADatasetAloneAsAllDays() {
        assertThat(ask("climate-daily"))
                .isEqualTo(new ReportArguments.Report("climate-daily", Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run_*.csv", "{a,b}", "запись.csv"})
    void takesNamesOfFilesBesideDays(String names) {
        assertThat(ask("climate-daily", names, "2012"))
                .isEqualTo(new ReportArguments.Report(
                        "climate-daily",
                        Optional.of(new ReportArguments.Period(LocalDate.of(2012, 1, 1), LocalDate.of(2012, 12, 31))),
                        Optional.of(names)));
    }

    @Test
    void takesAListOfNamesAndPatterns() {
        assertThat(ask("climate-daily", "a.csv,", "b[1].csv", "may/*", "{c,d}"))
                .isEqualTo(new ReportArguments.Report(
                        "climate-daily", Optional.empty(), Optional.of("{a.csv,b\\[1\\].csv,may/*,c,d}")));
    }

    @Test
    void takesTwoDays() {
        assertThat(ask("climate-daily", "2012-01-01", "2012-12-31"))
                .isEqualTo(new ReportArguments.Report(
                        "climate-daily",
                        Optional.of(new ReportArguments.Period(LocalDate.of(2012, 1, 1), LocalDate.of(2012, 12, 31))),
                        Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "2012, 2012-01-01, 2012-12-31",
        "2012-02, 2012-02-01, 2012-02-29",
        "2012-02-03, 2012-02-03, 2012-02-03",
        "today, 2026-03-04, 2026-03-04",
        "вчера, 2026-03-03, 2026-03-03",
        "this week, 2026-03-02, 2026-03-08",
        "прошлая неделя, 2026-02-23, 2026-03-01",
        "last month, 2026-02-01, 2026-02-28",
        "прошлый год, 2025-01-01, 2025-12-31",
        "March, 2026-03-01, 2026-03-31",
        "апрель, 2025-04-01, 2025-04-30",
        "апреля 2012, 2012-04-01, 2012-04-30",
        "dec 2012, 2012-12-01, 2012-12-31",
        "май, 2025-05-01, 2025-05-31",
    })
    void takesDaysInWords(String words, LocalDate from, LocalDate to) {
        List<String> asked = new ArrayList<>(List.of("climate-daily"));
        asked.addAll(List.of(words.split(" ", -1)));

        assertThat(ask(asked.toArray(String[]::new)))
                .isEqualTo(new ReportArguments.Report(
                        "climate-daily", Optional.of(new ReportArguments.Period(from, to)), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"last", "last moon", "ma", "april next", "0000-00", "99999"})
    void refusesWordsThatNameNoDays(String words) {
        assertThat(misunderstood(("climate-daily " + words).split(" ", -1))).contains("don't understand");
    }

    @Test
    void explainsHowToWriteDays() {
        assertThat(misunderstood("climate-daily", "2012-13-01", "2012-12-31")).contains("year-month-day");
        assertThat(misunderstood("climate-daily", "2012-01-01", "2012-12-31", "now"))
                .contains("don't understand");
        assertThat(misunderstood("climate-daily", "2012-12-31", "2012-01-01")).contains("swapped");
    }

    @Test
    void quotesAnUnknownDatasetAsText() {
        assertThat(misunderstood("<weather>")).contains("<code>&lt;weather&gt;</code>");
    }

    private static ReportArguments ask(String... words) {
        return ReportArguments.of(List.of(words), DATASETS, LocalDate.of(2026, 3, 4), Texts.in("en"));
    }

    private static String misunderstood(String... words) {
        return ((ReportArguments.Invalid) ask(words)).html();
    }
}
