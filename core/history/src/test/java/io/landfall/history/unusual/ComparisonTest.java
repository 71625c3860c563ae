package io.landfall.history.unusual;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import java.time.YearMonth;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonTest {
    private final SentFiles sales = new SentFiles("day:date price:money unit:text");

    private static List<String> rows(String month, int days, int perDay, String rest) {
        return IntStream.range(0, days * perDay)
                .mapToObj(row -> YearMonth.parse(month).atDay(1 + row / perDay) + "," + rest)
                .toList();
    }

    private void sendMonths(String sender, int count, int perDay, String rest) {
        for (int month = 1; month <= count; month++) {
            assertThat(sales.send(sender, rows("2025-0" + month, 28, perDay, rest)))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        2025-09 | 28 | 2 | 1250,kg   | true  | 'price' is about 100 × what it was in the last 8 files
        2025-09 | 28 | 2 | 125,kg    | true  | 'price' is about 10 × what it was
        2025-09 | 28 | 2 | 0.0125,kg | true  | 'price' is about 1/1,000 of what it was
        2025-09 | 28 | 2 | 0,kg      | true  | 'price' has only zeros
        2025-09 | 28 | 2 | 12.5,     | true  | 'unit' is empty in 100 % of the rows, against at most 0 %
        2025-09 | 28 | 1 | 12.5,kg   | true  | only 28 rows; the numbers in the last 8 files suggest about 56
        2025-09 | 28 | 9 | 12.5,kg   | true  | 252 rows, against at most 56
        2025-09 | 14 | 4 | 12.5,kg   | true  | 'day' covers 14 days
        2024-09 | 28 | 2 | 12.5,kg   | true  | but the file before covered
        2026-09 | 28 | 2 | 12.5,kg   | true  | but the file before covered
        2025-09 | 28 | 2 | 12.5,box  | false | 'unit' has values that were not seen in the last 8 files: box
        """)
    void saysWhatDiffers(String month, int days, int perDay, String rest, boolean isAmber, String sentence) {
        sendMonths("", 8, 2, "12.5,kg");

        List<Message> notes = sales.send("", rows(month, days, perDay, rest));

        assertThat(Message.inEnglish(notes)).singleElement().asString().contains(sentence);
        assertThat(Unusual.isReason(notes.get(0))).isEqualTo(isAmber);
    }

    @Test
    void comparesNoSizesOfCodes() {
        SentFiles orders = new SentFiles("day:date order_id:integer");
        for (int month = 1; month <= 5; month++) {
            assertThat(orders.send("", rows("2025-0" + month, 28, 1, month < 5 ? "12" : "90012")))
                    .isEmpty();
        }
    }

    @Test
    void noticesALastingDropOfDailyFilesOnce() {
        List<Integer> amber = IntStream.rangeClosed(10, 31)
                .filter(day ->
                        sales
                                .send("", Collections.nCopies(day < 26 ? 200 : 110, "2025-03-" + day + ",12.5,kg"))
                                .stream()
                                .anyMatch(Unusual::isReason))
                .boxed()
                .toList();

        assertThat(amber).containsExactly(26);
    }

    @Test
    void acceptsALateFileAndMissingMonths() {
        sendMonths("", 8, 2, "12.5,kg");

        assertThat(sales.send("", rows("2025-05", 28, 2, "12.5,kg"))).isEmpty();
        assertThat(sales.send("", rows("2026-01", 28, 2, "20,kg"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 2})
    void acceptsARarelyUsedColumnThatIsLeftEmpty(int everyNth) {
        for (String month : List.of("2025-01", "2025-02", "2025-03")) {
            List<String> rows = rows(month, 28, 2, "12.5,");
            sales.send(
                    "north",
                    IntStream.range(0, rows.size())
                            .mapToObj(row -> rows.get(row) + (row % everyNth == 0 ? "by phone" : ""))
                            .toList());
        }

        assertThat(sales.send("north", rows("2025-04", 28, 2, "12.5,"))).isEmpty();
    }

    @Test
    void judgesASenderByItsOwnHabits() {
        sendMonths("south", 3, 2, "12.5,kg");
        sendMonths("north", 3, 4, "12.5,");

        assertThat(sales.attempt("south", rows("2025-04", 28, 2, "12.5,kg"))).isEmpty();
        assertThat(sales.attempt("north", rows("2025-04", 28, 2, "12.5,")))
                .singleElement()
                .asString()
                .contains("only 56 rows", "3 files from north");
        assertThat(sales.attempt("south", rows("2025-04", 28, 2, "12.5,")))
                .extracting(Message::code)
                .containsExactly("unusual.empty");
        assertThat(sales.attempt("west", rows("2025-04", 28, 2, "1250,kg")))
                .singleElement()
                .asString()
                .endsWith("in the last 6 files");
    }

    @Test
    void samplesAllOfTheSensorsThatTakeTurnsInALongFile() {
        for (int rows : new int[] {2_600, 2_900, 2_600, 2_900, 2_600}) {
            assertThat(sales.send(
                            "",
                            IntStream.range(0, rows)
                                    .mapToObj(row -> row % 2 == 0 ? "2025-01-01,0.01,mm" : "2025-01-01,1000,hPa")
                                    .toList()))
                    .isEmpty();
        }
    }
}
