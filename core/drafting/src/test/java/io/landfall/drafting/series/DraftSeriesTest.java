package io.landfall.drafting.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.draft.FolderTables;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DraftSeriesTest {
    private static SourceFile days(String name, int first, int last, int base) {
        return Reading.file(
                name,
                Reading.utf8(IntStream.rangeClosed(first, last)
                        .mapToObj(day -> day + ",2025-07-" + day + "," + (base + 7 * day) + "\n")
                        .collect(Collectors.joining("", "Id,Day,Amount\n", ""))));
    }

    private static SourceFile items(String name, String header, String prefix, int first) {
        return Reading.file(
                name,
                Reading.utf8(
                        header + "\n" + prefix + "tea," + first + "\n" + prefix + "rice,340\n" + prefix + "salt,75\n"));
    }

    private static String series(SourceFile... files) throws IOException {
        DatasetContract contract = Reading.draft(files).contract();
        assertThat(contract.fileRules().keys()).isEmpty();
        SeriesRules series = contract.series().orElseThrow();
        return series.kind() + " " + series.date() + (series.complete() ? " complete" : "")
                + series.dateColumn().map(name -> " " + name).orElse("");
    }

    @Test
    void findsFilesThatGrowOrMoveOn() throws IOException {
        assertThat(series(days("to 2025-07-15.csv", 10, 15, 500), days("to 2025-07-18.csv", 10, 18, 502)))
                .isEqualTo("CUMULATIVE ROWS");
        assertThat(series(days("2025-07-21.csv", 13, 21, 500), days("2025-07-15.csv", 10, 15, 500)))
                .isEqualTo("OVERLAPPING ROWS complete");
    }

    @Test
    void findsSnapshotsByTheirRowsOrNames() throws IOException {
        assertThat(series(
                        items("Остатки 14.07.2025.csv", "Товар,Количество", "", 20),
                        items("Остатки 15.07.2025.csv", "Товар,Количество", "", 12)))
                .isEqualTo("SNAPSHOTS FILE file_date");
        assertThat(series(
                        items("2025-07-14/list.csv", "Day,Item,Price", "2025-07-14,", 20),
                        items("2025-07-15/list.csv", "Day,Item,Price", "2025-07-15,", 21)))
                .isEqualTo("SNAPSHOTS ROWS");
    }

    @Test
    void findsSnapshotsBesideAFileWithoutADateAndItsCopy() throws IOException {
        assertThat(series(
                        items("stock 2025-07-14.csv", "Item,Quantity", "", 20),
                        items("stock 2025-07-15.csv", "Item,Quantity", "", 12),
                        items("stock latest.csv", "Item,Quantity", "", 15),
                        items("stock latest v2.csv", "Item,Quantity", "", 16)))
                .isEqualTo("SNAPSHOTS FILE file_date");
    }

    @Test
    void addsUpSteadyAmountsUnderTheDatesOfTheirFolders() throws IOException {
        assertThat(series(
                        items("2025/06/rent.csv", "Stall,Amount", "", 20),
                        items("2025/07/rent.csv", "Stall,Amount", "", 20)))
                .isEqualTo("ADDITIONS FOLDER file_date");
    }

    @Test
    void proposesAdditionsWithoutClearEvidence() throws IOException {
        assertThat(List.of(
                        series(days("2025-07-15.csv", 10, 15, 500)),
                        series(days("2025-07-15.csv", 10, 15, 500), days("2025-07-21.csv", 16, 21, 500)),
                        series(days("north.csv", 10, 15, 500), days("south.csv", 10, 18, 900)),
                        series(days("north.csv", 10, 15, 500), days("south.csv", 10, 18, 500)),
                        series(
                                items("shop 2011.csv", "Item,Price", "", 1),
                                items("shop 2012.csv", "Item,Price", "", 2))))
                .containsOnly("ADDITIONS MODIFIED");
    }

    @Test
    void judgesByAllFilesInTheOrderOfTheirDates() throws IOException {
        List<SourceFile> files = new ArrayList<>();
        for (int last = 12; last < 18; last++) {
            files.add(days("to " + last + " July 2025.csv", 10, last, 500));
        }
        assertThat(series(files.toArray(SourceFile[]::new))).isEqualTo("CUMULATIVE ROWS");

        files.add(days("to 25 July 2025.csv", 10, 25, 900));
        assertThat(series(files.toArray(SourceFile[]::new)))
                .as("all figures are revised")
                .isEqualTo("CUMULATIVE ROWS");
    }

    @Test
    void comparesTheFilesOfEachSenderWithEachOther() throws IOException {
        assertThat(series(
                        days("north/2025-07-15.csv", 10, 15, 500),
                        days("north/2025-07-18.csv", 10, 18, 500),
                        days("south/2025-07-15.csv", 10, 15, 900),
                        days("south/2025-07-18.csv", 10, 18, 900)))
                .isEqualTo("CUMULATIVE ROWS");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stock 2025-07-17 - Copy.csv",
                "backup/stock 2025-07-17.csv",
                "stock latest.csv",
                "stock 2025-07-16 final.csv"
            })
    void oneStrayFileDoesNotHideSnapshots(String stray) throws IOException {
        List<SourceFile> files = new ArrayList<>(List.of(items(stray, "Item,Quantity", "", 17)));
        IntStream.of(14, 15, 17, 18)
                .forEach(day -> files.add(items("stock 2025-07-" + day + ".csv", "Item,Quantity", "", day)));

        FolderTables.Kind kind = FolderTables.read(files).kinds().get(0);
        String yaml = kind.draft("goods", "", Question::recommended).yaml();
        assertThat(ContractDraft.tried(yaml, List.of(kind.lead(), kind.smallest()))
                        .contract()
                        .series()
                        .map(SeriesRules::kind))
                .contains(SeriesRules.Kind.SNAPSHOTS);
        assertThat(Reading.draft(files.toArray(SourceFile[]::new)).trials())
                .as("files that a person names")
                .hasSize(5);
    }

    @Test
    void findsSendersInFoldersBelowThoseOfYears() throws IOException {
        DatasetContract contract = Reading.draft(
                        days("2025/north/2025-07-15.csv", 10, 15, 500),
                        days("2025/north/2025-07-18.csv", 10, 18, 500),
                        days("2025/south/2025-07-15.csv", 10, 15, 900),
                        days("2025/south/2025-07-18.csv", 10, 18, 900))
                .contract();

        assertThat(contract.senders().ofPath("2026/south/2026-01-15.csv")).contains("south");
        assertThat(contract.series().orElseThrow().kind()).isEqualTo(SeriesRules.Kind.CUMULATIVE);
    }

    private static SourceFile text(String name, String content) {
        return Reading.file(name, Reading.utf8(content));
    }

    @Test
    void findsGrowingFilesDespiteNumbersOfLinesAndTimesOfExport() throws IOException {
        assertThat(series(IntStream.of(15, 18)
                        .mapToObj(last -> text(
                                "export (" + last + ").csv",
                                IntStream.range(0, last - 10)
                                        .mapToObj(row -> (row + 1) + ",2025-07-" + (last - row) + "," + 7 * (last - row)
                                                + ",2025-08-" + last + "\n")
                                        .collect(Collectors.joining("", "No,Day,Amount,Exported\n", ""))))
                        .toArray(SourceFile[]::new)))
                .isEqualTo("CUMULATIVE ROWS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Stock", "Issues YTD"})
    void findsLevelsThatChangeMuchByTheirTitles(String title) throws IOException {
        assertThat(series(
                        text("list.csv", title + " as of 2025-06-30\n\nItem,Quantity\ntea,5\nrice,340\n"),
                        text("list (1).csv", title + " as of 2025-07-31\n\nItem,Quantity\ntea,90\nrice,700\n")))
                .isEqualTo("SNAPSHOTS TITLE file_date");
    }

    @Test
    void aNewSenderWithOneFileHidesNoOthers() throws IOException {
        assertThat(series(
                        days("north/2025-07-15.csv", 10, 15, 500),
                        days("north/2025-07-18.csv", 10, 18, 500),
                        days("south/2025-07-15.csv", 10, 15, 900),
                        days("south/2025-07-18.csv", 10, 18, 900),
                        days("west/2025-07-18.csv", 10, 18, 100)))
                .isEqualTo("CUMULATIVE ROWS");
    }

    @Test
    void aFileWithAnotherNameAndOtherRowsReplacesNothing() throws IOException {
        List<SourceFile> files = new ArrayList<>(List.of(days("web 2025-07-28.csv", 10, 28, 900)));
        IntStream.range(13, 26).forEach(last -> files.add(days("shop 2025-07-" + last + ".csv", 10, last, 500)));

        DatasetContract contract =
                Reading.draft(files.toArray(SourceFile[]::new)).contract();
        assertThat(contract.senders().names()).containsExactly("shop", "web");
        assertThat(contract.series().orElseThrow().kind()).isEqualTo(SeriesRules.Kind.CUMULATIVE);
    }

    @Test
    void addsNoAmountsOfFilesInDifferentCurrencies() throws IOException {
        assertThat(Reading.draft(
                                text("a.csv", "Item,Amount\ntea,€5.50\nrice,€3.40\n"),
                                text("b.csv", "Item,Amount\ntea,$6.50\nrice,$4.40\n"))
                        .contract()
                        .overview()
                        .sums())
                .isEmpty();
    }

    @Test
    void takesBareYearsForDatesOnceThereAreThree() throws IOException {
        assertThat(series(
                        items("rent 2021.csv", "Stall,Amount", "", 1),
                        items("rent 2022.csv", "Stall,Amount", "", 2),
                        items("rent 2023.csv", "Stall,Amount", "", 3)))
                .isEqualTo("ADDITIONS FILE file_date");
    }

    @Test
    void datesARegisterByItsNameAndNotByItsEntries() throws IOException {
        String entries = IntStream.rangeClosed(10, 31)
                .mapToObj(day -> "Kiosk " + day + ",2019-05-" + day + "\n")
                .collect(Collectors.joining("", "Holder,Licensed on\n", ""));
        DatasetContract contract = Reading.draft(
                        Reading.file("2025-06.csv", Reading.utf8(entries)),
                        Reading.file("2025-07.csv", Reading.utf8(entries.replace("Kiosk 15", "Stand 15"))))
                .contract();

        assertThat(contract.series().orElseThrow().kind()).isEqualTo(SeriesRules.Kind.SNAPSHOTS);
        assertThat(contract.overview().time()).contains("file_date");
    }

    @Test
    void leavesTheSeriesOutForAnOlderRelease() throws IOException {
        assertThat(Reading.draft(days("a.csv", 10, 15, 500))
                        .withoutNewProperties()
                        .yaml())
                .doesNotContain("series", "additions");
    }

    @Test
    void addsUpMarketValuesWithinASnapshot() throws IOException {
        assertThat(Reading.draft(
                                items("stocks 2025-07-14.csv", "Item,Market value", "", 20),
                                items("stocks 2025-07-15.csv", "Item,Market value", "", 21))
                        .contract()
                        .overview()
                        .sums())
                .containsExactly("market_value");
    }

    @Test
    void addsUpTheStockWithinASnapshot() throws IOException {
        assertThat(Reading.draft(
                                items("2025-07-14.csv", "Товар,Остаток", "", 20),
                                items("2025-07-15.csv", "Товар,Остаток", "", 12))
                        .contract()
                        .overview()
                        .sums())
                .containsExactly("ostatok");
    }

    private static SourceFile list(String name, String header, IntFunction<String> row) {
        return Reading.file(
                name,
                Reading.utf8(IntStream.rangeClosed(1, 30)
                        .mapToObj(row)
                        .collect(Collectors.joining("\n", header + "\n", "\n"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void asksWhetherFiguresThatOnlyGrowAreRunningTotals(boolean onlyGrow) throws IOException {
        List<SourceFile> files = IntStream.rangeClosed(1, 3)
                .mapToObj(month -> list(
                        "2025-0" + month + ".csv",
                        "Hall,Amount",
                        row -> "Hall " + row + "," + (onlyGrow || row % 3 > 0 ? month : 4 - month) * (100 + 7 * row)))
                .toList();
        List<Question> asked = new ArrayList<>();

        FolderTables.read(files).kinds().get(0).draft("halls", "", question -> {
            asked.add(question);
            return question.recommended();
        });

        assertThat(asked).hasSize(onlyGrow ? 1 : 0).allMatch(Question::recommendsNone);
    }

    @Test
    void addsUpFiguresThatRiseSlowly() throws IOException {
        assertThat(series(IntStream.rangeClosed(1, 3)
                        .mapToObj(month -> list(
                                "2025-0" + month + ".csv",
                                "Hall,Amount",
                                row -> "Hall " + row + "," + (400 + 7 * row + 3 * month)))
                        .toArray(SourceFile[]::new)))
                .isEqualTo("ADDITIONS FILE file_date");
    }

    @Test
    void findsARegisterWithOneTextThatAlwaysChanges() throws IOException {
        assertThat(series(
                        list("2025-07-14.csv", "Hall,Seats,Link", row -> "Hall " + row + "," + 9 * row + ",a/" + row),
                        list("2025-07-15.csv", "Hall,Seats,Link", row -> "Hall " + row + "," + 9 * row + ",b/" + row)))
                .isEqualTo("SNAPSHOTS FILE file_date");
    }

    @Test
    void findsSnapshotsWhoseFiguresOftenStay() throws IOException {
        assertThat(series(grades(1, 1, 4, 4, 9))).isEqualTo("SNAPSHOTS FILE file_date");
        assertThat(series(grades(1, 1, 4, 6, 9))).isEqualTo("ADDITIONS FILE file_date");
    }

    private static SourceFile[] grades(int... bases) {
        return IntStream.range(0, bases.length)
                .mapToObj(day ->
                        list("2025-07-2" + day + ".csv", "Beach,Grade", row -> "Bay " + row + "," + (bases[day] + row)))
                .toArray(SourceFile[]::new);
    }
}
