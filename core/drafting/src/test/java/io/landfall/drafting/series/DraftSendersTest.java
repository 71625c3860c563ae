package io.landfall.drafting.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The senders and dates that a draft finds in paths and values. */
class DraftSendersTest {
    private final List<SourceFile> files = new ArrayList<>();

    /** Each file has other customers and amounts. */
    private void add(String path, String month) {
        int number = files.size() + 1;
        files.add(Reading.file(
                path,
                Reading.utf8(IntStream.range(10, 14 + number % 3)
                        .mapToObj(day ->
                                month + "-" + day + ",Guest " + number + "/" + day + "," + (97 * number + day) + "\n")
                        .collect(Collectors.joining("", "Day,Guest,Amount\n", "")))));
    }

    private DatasetContract draft() throws IOException {
        return Reading.draft(files.toArray(SourceFile[]::new)).contract();
    }

    @ParameterizedTest
    @CsvSource({
        "2025/Hill 2025/Lake, Hill Lake",
        "Hill/2025 Lake/2025, Hill Lake",
        "Hill 2025/hill 2025/Lake, Hill Lake",
        "all/2025/101 all/2025/102, 101 102",
        "East/Hill East/Lake West/Moor, Hill Lake Moor",
        "Hill/food Hill/wine Lake/food, Hill Lake",
        "v1 v2 final, ''"
    })
    void findsFoldersAtAnyDepthAlsoWithOneFileEach(String folders, String senders) throws IOException {
        for (String folder : folders.split(" ", -1)) {
            add(folder + "/sales.csv", "2025-05");
        }

        assertThat(String.join(" ", draft().senders().names())).isEqualTo(senders);
    }

    @ParameterizedTest
    @CsvSource({
        "Hill/%d-0%d.csv Lake/%d-0%d.csv, Amount, 1, 2",
        "Hill/%d-0%d.csv Lake/%d-0%d.csv, Amount, 0, 0",
        "Hill/%d-0%d.csv Lake/%d-0%d.csv, Price, 0, 2",
        "%d/Hill-no-7%d.csv %d/Lake-no-7%d.csv, Amount, 1, 2"
    })
    void findsShopsWithTheSameGoods(String names, String figure, int difference, int senders) throws IOException {
        List<String> shops = List.of(names.split(" ", -1));
        for (int shop = 0; shop < 2; shop++) {
            for (int month : List.of(5, 6)) {
                int value = 10 * month + shop * difference;
                String rows = "Item," + figure + "\ntea," + value + "\nrice," + 3 * value + "\n";
                files.add(Reading.file(
                        shops.get(shop).formatted(2025, month),
                        Reading.utf8("Goods for 2025-0" + month + "\n\n" + rows)));
            }
        }

        assertThat(draft().senders().names()).hasSize(senders);
    }

    @Test
    void aNameWithoutADateHidesNoSender() throws IOException {
        for (String name : List.of("Hill 2025-05", "Hill newest", "Lake 2025-05", "Lake 2025-06")) {
            files.add(Reading.file(
                    name + ".csv", Reading.utf8("Item,Amount\ntea," + files.size() + "\nfig,7" + files.size() + "\n")));
        }

        assertThat(draft().senders().names()).containsExactly("Hill", "Lake");
    }

    @Test
    void findsThirtyFoldersDespiteALatecomerAndAStrayFile() throws IOException {
        IntStream.range(0, 30).forEach(inn -> add("Inn " + inn + "/sales.csv", inn == 7 ? "2025-08" : "2025-05"));
        add("sales.csv", "2025-05");

        assertThat(draft().senders().names()).hasSize(30);
    }

    @ParameterizedTest
    @CsvSource({"%d-P0%d.csv", "%d term %d.csv", "%d/T%d/sales.csv"})
    void takesNoPeriodsForSenders(String name) throws IOException {
        for (int year : List.of(2021, 2022)) {
            IntStream.of(1, 2, 3).forEach(period -> add(name.formatted(year, period), year + "-0" + 3 * period));
        }

        assertThat(draft().senders().names()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2020 2021 2022 newest, FILE",
        "2025-01 2025-02 newest, FILE",
        "20190126 20190127 20190128 20190129 20190130 20190131 20190132 20190133, MODIFIED"
    })
    void oneOddNameLeavesTheOthersTheirDates(String names, DateSource place) throws IOException {
        for (String name : names.split(" ", -1)) {
            files.add(Reading.file(
                    "fees " + name + ".csv", Reading.utf8("Stall,Amount\nA" + name + ",5\nB" + name + ",8\n")));
        }

        assertThat(draft().series().orElseThrow().date()).isEqualTo(place);
    }

    @ParameterizedTest
    @CsvSource({
        "Gebucht, 20190130 20190131 20190201, true",
        "Gebucht, 20190107 20190107 20190109, true",
        "Gebucht, 20190101 20190102 20190103, false",
        "Gebucht, 20190130 20190201 20190230, false",
        "Account, 20190130 20190131 20190201, false",
        "Revenue, 20190130 20190131 20190201, false"
    })
    void eightDigitsAreDatesWhereTheirValuesShowIt(String header, String values, boolean areDates) throws IOException {
        files.add(Reading.file("a.csv", Reading.utf8(header + ",Guest\n" + values.replace(" ", ",Lee\n") + ",Kim\n")));

        assertThat(draft().columns().get(0).type() instanceof ColumnType.Date).isEqualTo(areDates);
    }

    @Test
    void suchNumbersInAWorkbookAreStoredAsDays() throws IOException {
        WrittenBook book = new WrittenBook();
        book.sheet("Stays")
                .row("Gebucht", "Guest", "Amount")
                .row(20190130, "Lee", 41)
                .row(20190131, "Kim", 17)
                .row(20190201, "Roy", 93);

        ContractDraft draft = Reading.draft(Reading.file("a.xlsx", book.as(FileFormat.XLSX)));

        assertThat(draft.trial().stored().result().rows())
                .extracting(row -> row.get(0))
                .containsExactly("2019-01-30", "2019-01-31", "2019-02-01");
    }
}
