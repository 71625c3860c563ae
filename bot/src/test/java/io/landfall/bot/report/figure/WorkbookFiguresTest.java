package io.landfall.bot.report.figure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;

class WorkbookFiguresTest {
    @Test
    void matchesFiguresBySheetGroupAndLabelsWhenRowsAndTablesAreRenumbered() throws IOException {
        Figures before = figures(
                "Table 1 – Sales",
                "No.|Product|Sum",
                "1|2|3",
                "January",
                "1|Tea|10",
                "February",
                "1|Tea|20",
                "2|Jam|5");
        Figures after =
                figures("Table 2 – Sales", "No.|Product|Sum", "1|2|3", "January", "1|Tea|20", "February", "1|Jam|5");

        assertThat(before.movesTo(after))
                .extracting(move -> move.figure().row() + " " + move.figure().column() + " "
                        + move.before().orElseThrow() + " "
                        + move.difference().map(String::valueOf).orElse("gone"))
                .containsExactly("[January, Tea] Sum 10 10", "[February, Tea] Sum 20 gone");
        assertThat(after.all()).extracting(Figures.Figure::table).containsOnly("Amount: Table 2 – Sales");
    }

    @Test
    void saysWhenItHasNotReadAll() throws IOException {
        Figures many = figures(
                Collections.nCopies(WorkbookFigures.MAX_FIGURES + 1, "Tea|7").toArray(String[]::new));

        assertThat(many.all()).hasSize(WorkbookFigures.MAX_FIGURES);
        assertThat(many.isComplete()).isFalse();
    }

    @Test
    void skipsTheHiddenCopiesOfRows() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "test", "1.0")) {
            for (int number = 1; number <= 2; number++) {
                Worksheet sheet = workbook.newWorksheet("Rows_" + number);
                sheet.setVisibilityState(number == 1 ? VisibilityState.VISIBLE : VisibilityState.HIDDEN);
                sheet.value(0, 0, "Tea");
                sheet.value(0, 1, 7);
            }
        }

        assertThat(WorkbookFigures.read(bytes.toByteArray()).all())
                .extracting(Figures.Figure::table)
                .containsExactly("Rows_1");
    }

    private static Figures figures(String... lines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "test", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Amount");
            for (int row = 0; row < lines.length; row++) {
                String[] cells = lines[row].split("[|]", -1);
                for (int column = 0; column < cells.length; column++) {
                    if (cells[column].matches("[0-9]+")) {
                        sheet.value(row, column, Integer.valueOf(cells[column]));
                    } else {
                        sheet.value(row, column, cells[column]);
                    }
                }
            }
        }
        return WorkbookFigures.read(bytes.toByteArray());
    }
}
