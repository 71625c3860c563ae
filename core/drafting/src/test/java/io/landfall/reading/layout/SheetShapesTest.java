package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SheetShapesTest {
    private static DatasetContract draft(byte[] file) throws IOException {
        return Reading.draft(Reading.file("a.xlsx", file)).contract();
    }

    private static byte[] twoSheets(String names, String titles, String header, double factor) throws IOException {
        WrittenBook book = new WrittenBook();
        for (int sheet = 0; sheet < 2; sheet++) {
            double scale = sheet == 0 ? 1 : factor;
            book.sheet(names.split("/", -1)[sheet])
                    .row(titles.split("/", -1)[sheet])
                    .row((Object[]) header.split("/", -1))
                    .row("Ely", 41 * scale, 17 * scale + sheet)
                    .row("Rye", 12 * scale, 29 * scale)
                    .row("Ayr", 77 * scale + sheet, 35 * scale);
        }
        return book.xlsx();
    }

    @ParameterizedTest
    @CsvSource({
        "T1/T2, Pupils who passed/Pupils who failed, Town/Boys/Girls, 2",
        "A/B, Sown area by town/Average yield by town, Town/Wheat/Rye, 2",
        "Plan/Actual, /, Town/Pieces/Amount, 2",
        "Uczniowie/Wydatki, /, Gmina/Miasto/Wieś, 300",
    })
    void recommendsLeavingOutASheetOfAnotherMeasure(String names, String titles, String header, double factor)
            throws IOException {
        byte[] file = twoSheets(names, titles, header, factor);

        assertThat(Reading.answered(draft(file), file, 0).rows()).hasSize(3);
        assertThat(Reading.answered(draft(file), file, 1).rows()).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({
        "Kent/Fife, Kent/Fife, Town/Boys/Girls, 2",
        "1/2, Sales of the upper shops/Sales of the lower shops, Town/Pieces/Amount, 2",
        "A/B, Costs of Sales department/Costs of Production department, Town/Fuel/Rent, 30",
        "March/April, Pupils in March/Pupils in April (provisional), Town/Boys/Girls, 2",
    })
    void addsBranchesAndMonthsUnasked(String names, String titles, String header, double factor) throws IOException {
        byte[] file = twoSheets(names, titles, header, factor);

        assertThat(Reading.of(draft(file), file, Map.of()).rows()).hasSize(6);
    }

    @Test
    void emptyColumnsBetweenAllColumnsAreNoBorder() throws IOException {
        byte[] file = new WrittenBook()
                .sheet("A")
                .row("Item", "", "Kind", "", "Pieces", "", "Hint", "", "By")
                .row("tea", "", "dry", "", 41, "", "late", "", "Kim")
                .row("fig", "", "dry", "", 17)
                .row("rye", "", "raw", "", 23)
                .xlsx();

        assertThat(Reading.of(draft(file), file, Map.of()).rows()).hasSize(3).startsWith("tea|dry|41|late|Kim");
    }

    @Test
    void norIsOneBehindTheNamesOfGroups() throws IOException {
        byte[] file = new WrittenBook()
                .sheet("A")
                .row("Farm", "Shed", "", "Item", "Pieces")
                .row("Ash", "east", "", "tea", 41)
                .row("", "", "", "fig", 17)
                .row("Elm", "west", "", "rye", 23)
                .row("", "", "", "oat", 9)
                .xlsx();

        assertThat(Reading.answered(draft(file), file, 0).rows()).hasSize(4).endsWith("Elm|west|oat|9");
    }
}
