package io.landfall.contract.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RejectedLine;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageTest {
    private static Message notInteger(String column, String value) {
        return Message.of("row.integer").with("column", column).with("value", value);
    }

    private static <T> T read(String json, Class<T> type) {
        return Json.read(json.getBytes(UTF_8), type);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"all files are there", "x' is not an integer; 'b': 'y", "{column} {0} $1 \\ %s", "\0\n", "12"})
    void keepsAUsersTextThroughJsonAndInEachLanguage(String text) {
        RejectedLine written = new RejectedLine(2, Message.all(List.of(notInteger("a", text), Message.text(text))));

        RejectedLine row = Json.read(Json.bytes(written), RejectedLine.class);

        assertThat(row).isEqualTo(written);
        assertThat(row.reason()).isEqualTo("'a': '" + text + "' is not an integer; " + text);
        assertThat(row.coded().in("ru")).isEqualTo("«a»: «" + text + "» – не целое число; " + text);
        assertThat(row.coded().in("fr")).isEqualTo(row.reason());
    }

    @ParameterizedTest
    @CsvSource({
        "0,days,дней",
        "1,day,день",
        "4,days,дня",
        "5,days,дней",
        "11,days,дней",
        "21,days,день",
        "112,days,дней",
        "122,days,дня"
    })
    void choosesTheFormOfAWordByItsNumber(int count, String english, String russian) {
        Message days = Message.of("common.days").with("count", count);

        assertThat(days.english()).isEqualTo(count + " " + english);
        assertThat(days.in("ru")).isEqualTo(count + " " + russian);
    }

    @Test
    void putsNoSemicolonBetweenWholeSentences() {
        List<Message> parts = List.of(
                Message.text("It is late."), Message.text("It is short."), Message.text("7 kg."), Message.text("8 m"));

        assertThat(Message.all(parts).in(Language.ENGLISH)).isEqualTo("It is late. It is short.; 7 kg.; 8 m");
    }

    @Test
    void joinsListsAndGroupsDigitsAsTheLanguageDoes() {
        Message files = Message.of("wait.companions").with("files", List.of("a and b", "c"));
        Message rows = Message.of("try.rejected").with("rows", 12_345);

        assertThat(files.in("ru")).endsWith("a and b и c");
        assertThat(rows.english()).contains("12,345");
        assertThat(rows.in("ru")).contains("12\u00a0345");
    }

    @Test
    void translatesARecordWithoutCodeByItsText() {
        Failure failure = read("{\"stage\":\"s\",\"reason\":\"r\",\"message\":\"withdrawn by a: b\"}", Failure.class);
        RejectedLine row = read("{\"line\":2,\"reason\":\"'a': 'x' is not an integer\"}", RejectedLine.class);
        RejectedLine bySql = read("{\"line\":2,\"reason\":\"all files are there\"}", RejectedLine.class);

        assertThat(failure.coded().in("ru")).isEqualTo("отозван, a: b");
        assertThat(row.coded().in("ru")).isEqualTo("«a»: «x» – не целое число");
        assertThat(bySql.coded().in("ru")).isEqualTo("all files are there");
        assertThat(read("\"all files are there\"", Message.class).in("ru")).isEqualTo("все файлы поступили");
    }

    @ParameterizedTest
    @ValueSource(strings = {"row.of-a-later-release", "later.area", "../text/legacy-uncoded_en.x", "row.integer"})
    void showsTheEnglishTextIfACodeIsUnknownOrLacksValues(String code) {
        Message coded = Message.all(List.of(notInteger("a", "x"), Message.of(code)));

        assertThat(new RejectedLine(2, "as written", coded).coded().in("ru")).isEqualTo("as written");
    }

    @Test
    void refusesJsonWithoutACode() {
        assertThatThrownBy(() -> read("{\"values\":{}}", Message.class)).hasMessageContaining("needs a code");
    }

    @Test
    void keepsItsCodesWhenItIsShortened() {
        Message longValue = new RejectedLine(2, notInteger("a", "x".repeat(100_000))).coded();
        Message manyFaults = new RejectedLine(2, Message.all(Collections.nCopies(500, notInteger("a", "x")))).coded();

        assertThat(longValue.in("ru")).hasSizeLessThan(4_000).endsWith("x» – не целое число");
        assertThat(manyFaults.in("ru")).hasSizeLessThan(4_000).endsWith("не целое число; …");
    }

    @Test
    void isErasedWithAWithdrawnFile() {
        FileRef file = new FileRef("visits", "0123456789abcdef", 1, "a.csv");
        Message personal = notInteger("age", "a private value");
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .failed(new Failure("validation", "too-many-rejected", personal))
                .firstRejects(List.of(new RejectedLine(2, personal)))
                .codedNotes(List.of(personal))
                .build();

        assertThat(Json.pretty(entry)).contains("\"value\" : \"a private value\"");
        assertThat(Json.pretty(entry.erased())).doesNotContain("private");
    }
}
