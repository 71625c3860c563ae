package io.landfall.reading.date;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FileDatesTest {
    private static final String ROWS = "item,pieces\nbolt,4\n";
    private static final DatasetContract BY_NAME = contract("snapshots", "file");

    private static DatasetContract contract(String kind, String source) {
        return Reading.contract(
                "{name: item, logicalType: string}, {name: pieces, logicalType: integer},"
                        + " {name: as_of, logicalType: date, required: true, logicalTypeOptions: {format: dd.MM.yyyy}}",
                "reading: ask",
                "series: {kind: " + kind + ", date: " + source + ", dateColumn: as_of}");
    }

    private static List<String> column(
            DatasetContract contract, String name, byte[] content, Map<String, String> answers) throws IOException {
        ContractTrial.SourceFile file = Reading.file(name, content);
        Inspection found =
                file.dated(contract, new InspectContent(contract, Long.MAX_VALUE).inspect(file.original()), answers);
        return ContractTrial.of(contract, file, found, 10).stored().kept().stream()
                .map(row -> row.get(2).orElseThrow())
                .toList();
    }

    private static Question question(DatasetContract contract, String name, byte[] content) {
        return catchThrowableOfType(UnreadableFileException.class, () -> column(contract, name, content, Map.of()))
                .question()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stock-2026-03-16",
                "stock_2026_03_16_v2",
                "16.03.2026",
                "остатки 16.03.26",
                "stock20260316",
                "16032026",
                "03-16-2026",
                "2026.3.16",
                "на 16 марта 2026 г.",
                "на «16» МАРТА 2026г",
                "March 16th, 2026",
                "16-Mar-2026",
                "16Mar26",
                "2026-Mar-16",
                "16th of March 2026",
                "01.03.2026-16.03.2026",
                "01.03.26-16.03.26",
                "2026-03-01_2026-03-16",
                "20260301-20260316",
                "с 01.03.2026 г. по 16.03.2026 г.",
                "01.03-16.03.2026",
                "1-16 марта 2026",
                "March 1-16, 2026",
                "2026-03-01 to 2026-03-16",
                "2026/03/16",
                "2026-03/16",
                "2025/stock 2026-03-16",
                "shop 12 2026-03-16 (2)",
                "март 2026 на 16.03.2026",
                "shop-12-2026-03-16",
                "order 12345678 2026-03-16",
                "order 20190137 2026-03-16",
                "1.2.2026 - 16.3.2026"
            })
    void readsADayInItsUsualSpellings(String name) {
        assertThat(FileDates.ofPath(BY_NAME, name + ".csv")).contains(LocalDateTime.of(2026, 3, 16, 0, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "март 2026",
                "Форма 2 март 2026",
                "sales_Mar2026",
                "2026-03",
                "03.2026",
                "202603",
                "shop_12_2026-03",
                "Q1 2026",
                "2026Q1",
                "1 кв. 2026",
                "I квартал 2026 года",
                "январь-март 2026",
                "2026 Jan-Mar",
                "01.2026-03.2026",
                "2026-01_2026-03",
                "за 3 месяца 2026",
                "2026/март",
                "Dec 2025 - Mar 2026"
            })
    void takesTheLastDayOfAPeriod(String name) {
        assertThat(FileDates.ofPath(BY_NAME, name + ".xlsx")).contains(LocalDateTime.of(2026, 3, 31, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({
        "file,a_2026-03-16T14-05-30.csv,2026-03-16T14:05:30",
        "file,a20260316140530.csv,2026-03-16T14:05:30",
        "file,20260316_0905.csv,2026-03-16T09:05",
        "file,16.03.2026 2:05 PM.csv,2026-03-16T14:05",
        "file,2026-W12.csv,2026-03-22T00:00",
        "file,1 полугодие 2026.csv,2026-06-30T00:00",
        "file,plan 2026.csv,2026-12-31T00:00",
        "folder,2026/03/a 2020-01-01.csv,2026-03-31T00:00",
        "folder,2026/03 Март/a.csv,2026-03-31T00:00",
        "folder,2026/03 March/a.csv,2026-03-31T00:00",
        "folder,2026/16.03.2026/a.csv,2026-03-16T00:00",
        "folder,2026-03/2026-03-16/a.csv,2026-03-16T00:00",
        "folder,2026/03/16.03.2026/a.csv,2026-03-16T00:00"
    })
    void readsTimesAndFolders(String source, String path, LocalDateTime date) {
        assertThat(FileDates.ofPath(contract("additions", source), path)).contains(date);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stock",
                "март",
                "31.02.2026",
                "2026-13-01",
                "week 12 2026",
                "заказ № 2019",
                "2026-03/stock",
                "invoice № 20260316",
                "market 120260316"
            })
    void asksAboutANameWithoutADate(String name) {
        Question asked = question(BY_NAME, name + ".csv", Reading.utf8(ROWS));

        assertThat(asked.text().english()).contains("no valid date in the file name", "such as 2026-03-16");
        assertThat(asked.recommended()).isEmpty();
    }

    @Test
    void asksForTheOrderOnceForAllSuchNames() throws IOException {
        assertThat(FileDates.ofPath(BY_NAME, "03-04-2026.csv")).isEmpty();
        Question asked = question(BY_NAME, "03-04-2026.csv", Reading.utf8(ROWS));
        assertThat(asked.choices())
                .extracting(choice -> choice.label().in("ru"))
                .containsExactly("03.04.2026", "04.03.2026");
        assertThat(column(BY_NAME, "05-06-2026.csv", Reading.utf8(ROWS), Map.of(asked.id(), "mdy")))
                .containsExactly("2026-05-06");
    }

    @Test
    void readsTheTitleAndAsksWhichOfItsDatesIsMeant() throws IOException {
        DatasetContract contract = contract("snapshots", "title");
        assertThat(column(
                        contract, "a.csv", Reading.utf8("Склад № 2\nОстатки на 16 марта 2026 г.\n\n" + ROWS), Map.of()))
                .containsExactly("2026-03-16");
        Question asked =
                question(contract, "a.csv", Reading.utf8("Период: март 2026\nСрок сдачи: 02.04.2026\n\n" + ROWS));
        assertThat(column(
                        contract,
                        "b.csv",
                        Reading.utf8("Период: май 2026\nСрок сдачи: 03.06.2026\n\n" + ROWS),
                        Map.of(asked.id(), "1")))
                .containsExactly("2026-05-31");
        assertThatThrownBy(() -> column(contract, "a.csv", Reading.utf8(ROWS), Map.of()))
                .hasMessageContaining("no valid date in the title");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Printed 05.04.2026",
                "Stock list generated by admin on 2026-04-05",
                "Run date: 5 April 2026",
                "Сформирован 05.04.2026 14:05",
                "Дата печати: 05.04.2026",
                "Дата и время формирования отчёта: 05.04.2026",
                "Ведомость на складе выгружена 5 апреля 2026 г."
            })
    void takesTheDayOfPrintingOnlyIfAPersonSaysSo(String line) throws IOException {
        DatasetContract contract = contract("snapshots", "title");
        byte[] alone = Reading.utf8("Stock\n" + line + "\n\n" + ROWS);

        Question asked = question(contract, "a.csv", alone);
        assertThat(asked.text().english()).contains("2026-04-05", "printed or exported");
        assertThat(column(contract, "a.csv", alone, Map.of(asked.id(), "printed")))
                .containsExactly("2026-04-05");
        assertThatThrownBy(() -> column(contract, "a.csv", alone, Map.of(asked.id(), Question.REFUSE)))
                .isInstanceOf(UnreadableFileException.class);
        assertThat(FileDates.offered(DateSource.TITLE, "a.csv", Optional.empty(), List.of(), Map.of("title.1", line))
                        .flatMap(FileDates.Offered::value))
                .isEmpty();
        assertThat(column(contract, "a.csv", Reading.utf8("Stock in March 2026\n" + line + "\n\n" + ROWS), Map.of()))
                .containsExactly("2026-03-31");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Generated for March 2026",
                "Orders created 01.03.2026 - 31.03.2026",
                "Сформирован по состоянию на 31.03.2026",
                "Сформирован 05.04.2026 за период с 01.03.2026 по 31.03.2026",
                "Отчёт за 2026 год по 31.03.2026 (дата печати 05.04.2026)"
            })
    void findsThePeriodInALineAboutPrinting(String line) throws IOException {
        assertThat(column(contract("snapshots", "title"), "a.csv", Reading.utf8(line + "\n\n" + ROWS), Map.of()))
                .containsExactly("2026-03-31");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Lease of 21.02.2020",
                "Licence of 21.03.2026",
                "Lease for February 2020",
                "Договор от 15.01.2026"
            })
    void asksIfTheDateBesideTheDayOfPrintingMayBeAboutSomethingElse(String line) throws IOException {
        byte[] file = Reading.utf8("Stock, generated 25.04.2026\n" + line + "\n\n" + ROWS);
        DatasetContract contract = contract("snapshots", "title");

        Question asked = question(contract, "a.csv", file);

        assertThat(column(contract, "a.csv", file, Map.of(asked.id(), "1"))).containsExactly("2026-04-25");
    }

    @Test
    void neverGivesSheetsOfSeveralDaysOneDateUnasked() throws IOException {
        WrittenBook book = new WrittenBook();
        for (int day : List.of(16, 17)) {
            book.sheet(day + ".03.2026")
                    .row("Stock on 2026-03-" + day)
                    .row()
                    .row("item", "pieces")
                    .row("bolt", day);
        }
        byte[] bytes = book.as(FileFormat.XLSX);
        assertThat(column(contract("additions", "sheet"), "a.xlsx", bytes, Map.of()))
                .containsExactly("2026-03-16", "2026-03-17");
        assertThatThrownBy(() -> column(contract("snapshots", "sheet"), "a.xlsx", bytes, Map.of()))
                .hasMessageContaining("Send a file for each date");
        assertThat(question(contract("additions", "title"), "a.xlsx", bytes).choices())
                .hasSize(2);
    }

    @Test
    void storesTheDayOfModification() throws IOException {
        assertThat(column(contract("snapshots", "modified"), "a.csv", Reading.utf8(ROWS), Map.of()))
                .containsExactly("2026-01-02");
    }
}
