package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edits;
import io.landfall.drafting.total.TitleEdits;
import io.landfall.drafting.total.TitleEdits.Role;
import io.landfall.format.record.Row;
import io.landfall.format.source.BytesOriginal;
import io.landfall.rows.inspection.SenderInRows;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TitleCellsTest {
    private static final String TABLE = "item;pieces;kind\nfig;4;dry\nplum;7;fresh\n";

    /** A slash ends a line of the title. */
    private static String text(String title) {
        return (title.isEmpty() ? "" : title.replace('/', '\n') + "\n\n") + TABLE;
    }

    private static DatasetContract marked(String title, int line, int field, Role role) throws IOException {
        byte[] document = Reading.utf8(
                Reading.draft(Reading.file("a.csv", Reading.utf8(TABLE))).yaml());
        List<Row> rows = new ArrayList<>();
        title.replace('/', '\n')
                .lines()
                .forEach(each -> rows.add(new Row(rows.size() + 1L, List.of(each.split(";", -1)))));
        ContractEditor editor = new ContractEditor(document);
        for (int time = 0; time < 2; time++) {
            Edits.apply(TitleEdits.of(editor.document(), rows, line, field, role), editor);
        }
        return editor.contract();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Depot: East                    | 1 | 0 | SENDER | Depot manager: Lee/DEPOT : West  | West
            Stock/Depot;East               | 2 | 1 | COLUMN | Depot;;West/Stock                | West
            Stock in May 2025/Hill Farm    | 2 | 0 | SENDER | Stock in June 2025/Lake Farm     | Lake Farm
            Stock of East for May 2025     | 1 | 0 | DATE   | Stock of West for June 2025      | 2025-06-30
            Период: май 2025               | 1 | 0 | DATE   | От 03.07.2025/Период;июнь;2025   | 2025-06-30
            Stock/May 2025                 | 2 | 0 | DATE   | Q3 2025                          | 2025-09-30
            Period: May 2025               | 1 | 0 | DATE   | Period: first quarter of 2025    | 2025-03-31
            Период: май 2025               | 1 | 0 | DATE   | Период: третий квартал 2025      | 2025-09-30
            Период: май 2025               | 1 | 0 | DATE   | Период: первое полугодие 2025    | 2025-06-30
            С 01.05.2025 по 31.05.2025     | 1 | 0 | DATE   | С 01.06.2025 по 30.06.2025       | 2025-06-30
            """)
    void findsTheCellInAnotherFile(String title, int line, int field, Role role, String next, String value)
            throws IOException {
        assertThat(Reading.of(marked(title, line, field, role), text(next)).rows())
                .containsExactly("fig|4|dry|" + value, "plum|7|fresh|" + value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Depot: East      | SENDER | ''                              | has no value for 'Depot'
            Depot: East      | SENDER | Depot: ____;Month: May          | has no value for 'Depot'
            Depot: East      | SENDER | Depot manager: Lee              | has no value for 'Depot'
            Depot: East      | SENDER | Depot: East/Depot: West         | several values
            Month: May 2025  | DATE   | Month: June/Signed: 03.07.2025  | no valid date in the title
            """)
    void refusesAFileWithoutItsDateOrSender(String title, Role role, String next, String cause) throws IOException {
        DatasetContract contract = marked(title, 1, 0, role);

        assertThatThrownBy(() -> Reading.of(contract, text(next))).hasMessageContaining(cause);
    }

    @Test
    void anotherColumnStaysEmptyWithANote() throws IOException {
        Reading read = Reading.of(marked("Depot: East", 1, 0, Role.COLUMN), TABLE);

        assertThat(read.rows()).containsExactly("fig|4|dry|", "plum|7|fresh|");
        assertThat(read.notes()).containsExactly("'Depot' stays empty: the title has no 'Depot …'");
    }

    @Test
    void aMonthAboveColumnsIsNoPartOfTheirNames() throws IOException {
        Function<String, WrittenBook> book = month -> new WrittenBook()
                .sheet("a")
                .row("Item", month)
                .row("", "Pieces", "Weight")
                .merge("A1:A2")
                .merge("B1:C1")
                .row("fig", 4, 9)
                .row("plum", 7, 2)
                .row("tea", 1, 3);
        DatasetContract contract = Reading.draft(
                        Reading.file("a.xlsx", book.apply("May 2025").xlsx()))
                .contract();

        assertThat(contract.columns()).extracting(Column::source).containsExactly("Item", "Pieces", "Weight");
        assertThat(Reading.of(contract, book.apply("June 2025")).notes())
                .contains("the header names the period 'June 2025'");
    }

    @Test
    void eachSheetHasItsOwnTitle() throws IOException {
        WrittenBook book = new WrittenBook();
        book.sheet("a")
                .row("Month:", "May 2025")
                .row()
                .row("item", "pieces", "kind")
                .row("fig", 4, "dry");
        book.sheet("b")
                .row("Month:", LocalDate.of(2025, 6, 2))
                .row()
                .row("item", "pieces", "kind")
                .row("fig", 5, "dry");

        assertThat(Reading.of(marked("Month: May 2025", 1, 0, Role.DATE), book).rows())
                .containsExactly("fig|4|dry|2025-05-31", "fig|5|dry|2025-06-02");
    }

    @ParameterizedTest
    @CsvSource({"«EAST»,East", "West,West"})
    void theTitleNamesTheSender(String written, String sender) throws IOException {
        DatasetContract contract = marked("Depot: East", 1, 0, Role.SENDER);

        assertThat(SenderInRows.assumed(contract, new BytesOriginal(Reading.utf8(text("Depot: " + written))), Map.of()))
                .contains(sender);
    }
}
