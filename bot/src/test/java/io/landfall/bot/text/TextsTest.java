package io.landfall.bot.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.sheet.ShownSheet;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.internal.sheet.SheetView.Style;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TextsTest {
    private static final Texts ENGLISH = Texts.in("en-GB");
    private static final Texts RUSSIAN = Texts.in("ru");
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)");

    static List<String> bundles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/resources/io/landfall/bot/text"))) {
            return files.map(file -> file.getFileName().toString().split("_", 2)[0])
                    .distinct()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void hasEachTextOnceInEachLanguageWithTheSameValues(String bundle) throws IOException {
        Properties english = load(bundle, "en");
        Properties russian = load(bundle, "ru");
        assertThat(russian.stringPropertyNames()).isEqualTo(english.stringPropertyNames());
        for (String key : english.stringPropertyNames()) {
            assertThat(RUSSIAN.get(key))
                    .as("%s is found, and in no other bundle", key)
                    .isEqualTo(russian.getProperty(key));
            assertThat(places(russian.getProperty(key))).as(key).isEqualTo(places(english.getProperty(key)));
        }
    }

    private static Properties load(String bundle, String language) throws IOException {
        Properties texts = new Properties() {
            @Override
            public synchronized Object put(Object key, Object text) {
                assertThat(get(key))
                        .as("an earlier text for %s in %s", key, language)
                        .isNull();
                return super.put(key, text);
            }
        };
        try (Reader reader = new InputStreamReader(
                Objects.requireNonNull(Texts.class.getResourceAsStream(bundle + "_" + language + ".properties")),
                StandardCharsets.UTF_8)) {
            texts.load(reader);
        }
        return texts;
    }

    private static Set<String> places(String text) {
        return PLACE.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    @Test
    void roundsLongDecimalsInAPreview() {
        assertThat(Texts.in("ru").rounded("12.29999999999998", false)).isEqualTo("12,3");
        assertThat(Texts.in("en").rounded("123456789.1234567", false)).isEqualTo("123,456,789.123");
    }

    @Test
    void putsARuleInWordsAndKeepsItsName() {
        assertThat(RUSSIAN.rule("NOT(ISBLANK([Сумма]))")).isEqualTo("столбец «Сумма» заполнен");
        assertThat(RUSSIAN.rule("[Скидка] <= 12.5")).isEqualTo("[Скидка] <= 12,5");
        for (String name : List.of("Date, not time", "Масса [кг], пункт 4.2", "4.2", "")) {
            assertThat(RUSSIAN.rule(name)).isEqualTo(name);
            assertThat(RUSSIAN.formula(name)).isEqualTo(name);
        }
    }

    @Test
    void showsTheNumbersOfAWorkbookInTheReadersNotationAndKeepsItsTexts() {
        SheetView.Line line = new SheetView.Line(
                1,
                SheetView.Role.DATA,
                List.of("10.01", "2119.82", "2026-03-04", "1.02450460829493"),
                List.of(Style.TEXT, Style.VALUE, Style.VALUE, Style.PERCENT),
                0,
                false);

        assertThat(ShownSheet.cells(line, RUSSIAN))
                .containsExactly("10.01", "2\u00A0119,82", "04.03.2026", "102,5\u00A0%");
    }

    @Test
    void usesThePluralsOfTheLanguage() {
        assertThat(ENGLISH.get("digest", 1)).isEqualTo("1 file");
        assertThat(ENGLISH.get("digest", 1_234)).isEqualTo("1,234 files");
        assertThat(RUSSIAN.get("digest", 1)).isEqualTo("1 файл");
        assertThat(RUSSIAN.get("digest", 3)).isEqualTo("3 файла");
        assertThat(RUSSIAN.get("digest", 11)).isEqualTo("11 файлов");
    }

    @Test
    void writesLengthsAndTimes() {
        assertThat(ENGLISH.number(1_234_567)).isEqualTo("1,234,567");
        assertThat(ENGLISH.bytes(512)).isEqualTo("512 B");
        assertThat(ENGLISH.bytes(48_977)).isEqualTo("47.8 KB");
        assertThat(ENGLISH.bytes(5L * 1024 * 1024 * 1024 * 1024)).isEqualTo("5.0 TB");
        assertThat(RUSSIAN.bytes(48_977)).isEqualTo("47,8 КБ");
        assertThat(ENGLISH.duration(Duration.ofMillis(2449))).isEqualTo("2.4 s");
        assertThat(ENGLISH.duration(Duration.ofSeconds(125))).isEqualTo("2 min 5 s");
        assertThat(ENGLISH.duration(Duration.ofMinutes(192))).isEqualTo("3 h 12 min");
        assertThat(RUSSIAN.duration(Duration.ofHours(52))).isEqualTo("2 д 4 ч");
        assertThat(ENGLISH.duration(Duration.ofSeconds(-3))).isEqualTo("0.0 s");
        assertThat(Texts.in("en").moment(Instant.parse("2026-01-31T23:59:58.9Z")))
                .isEqualTo("2026-01-31 23:59:58 UTC");
    }
}
