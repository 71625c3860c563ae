package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrintedTablesTest {
    private static final List<String> PAYEES = List.of("Bakery", "City water", "Book shop", "Garage", "Dentist");

    /** Three pages of five payments. Payment n is 100 n + 0.25, on the day 10 + n. */
    private static List<List<String>> statement(String page, String carried, String brought) {
        List<List<String>> lines = new ArrayList<>();
        double sum = 0;
        for (int number = 1; number <= 3; number++) {
            lines.add(List.of("Harbour Savings and Loans", "", "", page.replace("#", "" + number)));
            lines.add(List.of("Account: 55-1020", "", "", ""));
            lines.add(List.of("", "", "", ""));
            lines.add(List.of("Date", "Payee", "Kind", "Amount"));
            if (number > 1) {
                lines.add(List.of("", brought, "", "" + sum));
            }
            for (int n = 5 * number - 4; n <= 5 * number; n++) {
                lines.add(List.of("2025-05-" + (10 + n), PAYEES.get(n % 5), "card", n + "00.25"));
                sum += 100 * n + 0.25;
            }
            lines.add(List.of("", number < 3 ? carried : "Total", "", "" + sum));
            lines.add(List.of("", "", "", ""));
            lines.add(List.of("Please report mistakes within 30 days", "", "", ""));
        }
        return lines;
    }

    private static byte[] written(List<List<String>> lines, String form) throws IOException {
        if (form.equals("sheet")) {
            WrittenBook book = new WrittenBook().sheet("A");
            lines.forEach(line -> book.row(line.stream()
                    .map(cell -> cell.matches("[\\d.]+") ? (Object) Double.valueOf(cell) : cell)
                    .toArray()));
            return book.xlsx();
        }
        return Reading.utf8(lines.stream()
                .map(line -> form.equals("aligned")
                        ? "%-12s%-30s%-6s%14s".formatted(line.toArray()).stripTrailing()
                        : String.join(";", line))
                .collect(Collectors.joining("\n", "", "\n")));
    }

    static DatasetContract draft(byte[] file) throws IOException {
        return Reading.draft(Reading.file("a", file)).contract();
    }

    static Reading drafted(byte[] file) throws IOException {
        return Reading.of(draft(file), file, Map.of());
    }

    @ParameterizedTest
    @CsvSource({
        "sheet,Page # of 3,Carried forward,Brought forward",
        "aligned,Page #,Balance c/f,Balance b/f",
        "delimited,Лист #,Итого к переносу,Перенос с предыдущего листа",
        "sheet,Seite #/3,Übertrag,Übertrag"
    })
    void leavesOutWhatStandsBetweenPages(String form, String page, String carried, String brought) throws IOException {
        Reading read = drafted(written(statement(page, carried, brought), form));

        assertThat(read.rows())
                .hasSize(15)
                .startsWith("2025-05-11|City water|card|100.25")
                .endsWith("2025-05-25|Bakery|card|1500.25");
        assertThat(read.rejected()).isZero();
        assertThat(read.trial().checks().checks().get(0).state()).isEqualTo(Check.State.HOLDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Перенос розетки,1,500\nПеренос лампы,1,500\n", "Sheet 3,1,ask\nSheet 4,,ask\n"})
    void itemsWithTheWordsOfAPageBreakAreRows(String items) throws IOException {
        Reading read = Reading.of(
                SecondLookTest.SERIES, "name,pieces,amount\na,2,31\n" + items + "b,7,12\n\nSource: our list\n");

        assertThat(read.trial().rows()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"sheet,Status", "delimited,Status", "delimited,seen"})
    void findsPagesBesideAColumnThatIsFilledDown(String form, String laterHeader) throws IOException {
        List<List<String>> lines = statement("Page #", "Carried forward", "Brought forward");
        for (int at = 3; at < lines.size(); at++) {
            List<String> line = new ArrayList<>(lines.get(at));
            String header = at == 3 ? "Status" : laterHeader;
            line.add(line.contains("Date") ? header : "seen");
            lines.set(at, line);
        }

        assertThat(drafted(written(lines, form)).rows()).hasSize(15).endsWith("2025-05-25|Bakery|card|1500.25|seen");
    }

    @Test
    void findsAPageBreakAmongQuotedFieldsWithTheAmountFirst() throws IOException {
        String text = """
                amount,text,day
                41,tea,2025-05-11
                17,rye,2025-05-12
                58,Carried over,""
                "","",Page 1
                58,Carried over,""
                23,oil,2025-05-13
                """;

        assertThat(drafted(Reading.utf8(text)).trial().rows()).isEqualTo(3);
    }

    @Test
    void aTransferAtTheEndOfAPageIsARow() throws IOException {
        List<List<String>> lines = statement("Seite #", "Übertrag", "Übertrag");
        lines.set(8, List.of("2025-05-15", "Übertrag", "", "500.25"));

        assertThat(drafted(written(lines, "delimited")).rows()).hasSize(15).contains("2025-05-15|Übertrag||500.25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sheet", "aligned", "delimited"})
    void addsFurtherLinesToTheTextOfTheirRow(String form) throws IOException {
        List<List<String>> lines = statement("Page #", "Carried forward", "Brought forward");
        lines.add(17, List.of("", "on the quay", "", ""));
        lines.addAll(5, List.of(List.of("", "für Mai", "", ""), List.of("", "Ref 77", "", "")));
        byte[] file = written(lines, form);

        assertThat(Reading.answered(draft(file), file, 0).rows())
                .hasSize(15)
                .contains(
                        "2025-05-11|City water für Mai Ref 77|card|100.25",
                        "2025-05-15|Bakery on the quay|card|500.25");
    }

    @Test
    void joinsLinesAcrossRangesAndOnlyWarnsUnderAnOlderContract() throws IOException {
        String text = Sales.HEADER + "2025-03-01,North,3,10.50\n,gate,,\n,two,,\n".repeat(7);

        assertThat(Reading.answered(draft(Reading.utf8(text)), text, 0).rows())
                .hasSize(7)
                .containsOnly("2025-03-01|North gate two|3|10.50");
        assertThat(Reading.of(Sales.ASK, text).notes()).anyMatch(note -> note.contains("continue the row above"));
    }

    private static byte[] sideBySide(String third, String fourth) throws IOException {
        return new WrittenBook()
                .sheet("A")
                .row("Seed", "Grams", "", "Seed", "Grams")
                .row("dill", 20, "", third, 7.5)
                .row("kale", 35, "", fourth, 12)
                .row("leek", 8)
                .xlsx();
    }

    @Test
    void readsBlocksFromLeftToRightUnlessTheyAreAboutTheSameItems() throws IOException {
        byte[] file = sideBySide("mint", "okra");

        assertThat(SecondLookTest.names(drafted(file))).isEqualTo("dill kale leek mint okra");
        assertThat(Reading.question(draft(file), sideBySide("dill", "kale")).subject())
                .isEqualTo("beside");
    }
}
