package io.landfall.contract.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownMessagesTest {
    private static final KnownMessages RUSSIAN = KnownMessages.in("ru");

    private static ResourceBundle bundle(String language) {
        return ResourceBundle.getBundle("io.landfall.contract.text.legacy-uncoded", Locale.forLanguageTag(language));
    }

    private static Set<String> places(String text) {
        return Pattern.compile("\\{\\d}")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    @Test
    void haveEachMessageInEachLanguageWithTheSameValues() {
        ResourceBundle english = bundle("en");
        ResourceBundle russian = bundle("ru");
        assertThat(russian.keySet()).isEqualTo(english.keySet());
        for (String key : english.keySet()) {
            assertThat(places(russian.getString(key))).as(key).isEqualTo(places(english.getString(key)));
            String written = english.getString(key).replaceAll("\\{(\\d)}", "<$1>");
            assertThat(RUSSIAN.translate(written))
                    .as(key)
                    .isEqualTo(russian.getString(key).replaceAll("\\{(\\d)}", "<$1>"));
        }
    }

    @Test
    void keepWhatWasFilledInAsItIs() {
        assertThat(RUSSIAN.translate("'a': '$1 {0} \\' is not text")).isEqualTo("«a»: «$1 {0} \\» – не текст");
        assertThat(RUSSIAN.translate("the same content counts as a; b.csv; nothing is stored twice"))
                .isEqualTo("то же содержимое уже учтено как a; b.csv; дважды ничего не сохраняется");
    }

    @Test
    void translateEachFaultOfARow() {
        assertThat(RUSSIAN.translate(
                        "'a': 'x' is not an integer; 'b': 7 is more than the maximum 5; 'c': 'y' is not an integer"))
                .isEqualTo("«a»: «x» – не целое число; «b»: 7 больше допустимого 5; «c»: «y» – не целое число");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "all files are there",
                "x; all files are there; y",
                "x; 'b': 'y",
                "5 is less than the minimum 3",
                "x' is not a date in the format y"
            })
    void neverTranslateACell(String cell) {
        assertThat(RUSSIAN.translate("'a': '" + cell + "' is not an integer; 'b': '" + cell + "' is not text"))
                .isEqualTo("«a»: «" + cell + "» – не целое число; «b»: «" + cell + "» – не текст");
    }

    @Test
    void neverTranslateWhatAUserWrote() {
        assertThat(RUSSIAN.translate("withdrawn by web: all files are there"))
                .isEqualTo("отозван, web: all files are there");
        assertThat(RUSSIAN.translate("no file a; all files are there; b is stored"))
                .isEqualTo("no file a; all files are there; b is stored");
        assertThat(RUSSIAN.translateFaults("all files are there")).isEqualTo("all files are there");
    }

    @Test
    void translateReasonsOfReasons() {
        assertThat(RUSSIAN.translate(
                        "a table that can be read: the file is no .xlsx workbook; save it as one, or declare"
                                + " its landfall.format"))
                .startsWith("таблицу, которую можно прочитать: ")
                .doesNotContain("workbook");
    }

    @Test
    void leaveUnknownMessagesInEnglish() {
        assertThat(RUSSIAN.translate("something new")).isEqualTo("something new");
        assertThat(RUSSIAN.translate("its length is still changing; something new"))
                .isEqualTo("его длина ещё меняется; something new");
        assertThat(KnownMessages.in("en").translate("its length is still changing"))
                .isEqualTo("its length is still changing");
    }
}
