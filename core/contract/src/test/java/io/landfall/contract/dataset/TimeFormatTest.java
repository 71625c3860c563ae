package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeFormatTest {
    private static final Map<DateLanguage, Locale> LOCALES =
            Map.of(DateLanguage.EN, Locale.ENGLISH, DateLanguage.RU, Locale.forLanguageTag("ru"));
    private static final List<TextStyle> STYLES =
            List.of(TextStyle.FULL, TextStyle.FULL_STANDALONE, TextStyle.SHORT, TextStyle.SHORT_STANDALONE);

    /** The spellings of all JDK versions, which all occur in files. */
    @Test
    void readsTheNamesThatThisJdkWrites() {
        LOCALES.forEach((language, locale) -> {
            for (TextStyle style : STYLES) {
                for (Month month : Month.values()) {
                    String name = month.getDisplayName(style, locale);
                    assertThat(day("d MMM yyyy", language, "7 " + name.toUpperCase(locale) + " 2024"))
                            .as(name)
                            .isEqualTo(LocalDate.of(2024, month, 7));
                }
                for (DayOfWeek day : DayOfWeek.values()) {
                    String name = day.getDisplayName(style, locale);
                    assertThat(day("EEE d.M.yyyy", language, name + " " + day.getValue() + ".1.2024"))
                            .as(name)
                            .isEqualTo(LocalDate.of(2024, 1, day.getValue()));
                }
            }
        });
    }

    private static LocalDate day(String pattern, DateLanguage language, String text) {
        return LocalDate.ofEpochDay(TimeFormat.of(new ColumnType.Date(pattern, language, ColumnType.BY_ARRIVAL))
                .day(text));
    }

    @Test
    void readsBackWhatItWrites() {
        for (String pattern : List.of("d MMMM yyyy", "EEEE, dd-MMM-yy", "yyMMdd", "'o''clock' dd.MM.yy")) {
            for (int year : new int[] {1890, 1930, 2029, 2030}) {
                TimeFormat format = TimeFormat.of(new ColumnType.Date(pattern, DateLanguage.RU, 1930));
                LocalDate day = LocalDate.of(year, 5, 31);
                assertThat(format.day(format.format(day))).as(pattern).isEqualTo(day.toEpochDay());
            }
        }
    }
}
