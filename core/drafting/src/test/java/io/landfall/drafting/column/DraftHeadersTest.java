package io.landfall.drafting.column;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.FolderDraft;
import io.landfall.drafting.draft.FolderTables;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftHeadersTest {
    private final List<SourceFile> files = new ArrayList<>();
    private final List<Question> asked = new ArrayList<>();

    /** Adds the next month; its rows lack their dates. */
    private String add(String header, String... rows) {
        String month = "2025-0" + (files.size() + 1);
        StringBuilder text = new StringBuilder("Day," + header + "\n");
        for (int row = 0; row < rows.length; row++) {
            text.append(month + "-2" + row + "," + rows[row] + "\n");
        }
        files.add(Reading.file("hires " + month + ".csv", Reading.utf8(text.toString())));
        return text.toString();
    }

    /** Gives these answers to the questions about columns, and then the recommended ones. */
    private DatasetContract draft(Integer... answers) throws IOException {
        Iterator<Integer> next = List.of(answers).iterator();
        Questions questions = question -> {
            if (question.kind() == Question.Kind.COLUMN) {
                asked.add(question);
                if (next.hasNext()) {
                    return Optional.of(question.choices().get(next.next()));
                }
            }
            return question.recommended();
        };
        return FolderDraft.of("Hires", files, questions)
                .proposals()
                .get(0)
                .draft()
                .contract();
    }

    @Test
    void asksAboutEachRenameAloneOnRequest() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Vessel,Quay,Amount", "Gull,East,430", "Tern,West,560");

        assertThat(draft(2, 0, 1).columns())
                .extracting(Column::source)
                .containsExactly("Day", "Boat", "Pier", "Amount", "Quay");
        assertThat(asked).hasSize(3);
    }

    /** A row for each of twelve boats, with two amounts of one size. */
    private static String[] boats(int rise, boolean areSwapped) {
        return IntStream.range(0, 12)
                .mapToObj(boat -> List.of(1_000 + 700 * boat + rise, 9_000 - 700 * boat + rise))
                .map(both -> "Boat " + (both.get(0) - rise) + "," + both.get(areSwapped ? 1 : 0) + ","
                        + both.get(areSwapped ? 0 : 1))
                .toArray(String[]::new);
    }

    private void addFile(String name, String header, String... rows) {
        files.add(Reading.file(name, Reading.utf8(header + "\n" + String.join("\n", rows) + "\n")));
    }

    @Test
    void recommendsNoJoinWhoseValuesContinueInAnotherColumn() throws IOException {
        addFile("hires 2025-01.csv", "Boat,Revenue,Cost", boats(1, false));
        addFile("hires 2025-02.csv", "Boat,Revenue net,Cost net", boats(38, true));

        assertThat(draft().columns()).extracting(Column::source).contains("Revenue", "Revenue net", "Cost", "Cost net");
        assertThat(asked.get(0).text().english()).contains("(their values do not fit)");
    }

    @Test
    void recommendsTheSameJoinsIfTheValuesStay() throws IOException {
        addFile("hires 2025-01.csv", "Boat,Revenue,Cost", boats(1, false));
        addFile("hires 2025-02.csv", "Boat,Revenue net,Cost net", boats(38, false));

        assertThat(draft().columns()).extracting(Column::source).doesNotContain("Revenue net", "Cost net");
        assertThat(asked).hasSize(1);
    }

    @Test
    void followsHeadersThroughFilesThatAreOnlyNumbered() throws IOException {
        addFile(
                "fleet_1.csv",
                "Port,Boat,Fuel cost,Crew,Repairs paid out,Dues paid out,Wages paid out,Tax paid out",
                numbered(1));
        addFile(
                "fleet_2.csv",
                "Port,Boat,Fuel cost,Crew,Repairs paid out,Dues paid out,Wages paid out,Tax paid out",
                numbered(2));
        addFile("fleet_3.csv", "Port,Boat,Fuel cost,Crew,Repairs,Dues,Wages,Tax", numbered(3));
        addFile("fleet_4.csv", "Port,Boat,Fuel cost,Crew,Repairs,Dues,Wages,Tax", numbered(4));

        assertThat(FolderTables.read(files).kinds()).hasSize(1);
        assertThat(draft().columns()).extracting(Column::source).doesNotContain("Repairs", "Dues", "Wages");
    }

    private static String[] numbered(int file) {
        return Stream.of(boats(file, false))
                .map(row -> "East," + row + "," + file + ",2" + file + ",30" + file + ",7")
                .toArray(String[]::new);
    }

    @Test
    void keepsNumberedExportsOfSalesAndPurchasesApart() throws IOException {
        addFile(
                "export_1.csv",
                "Date,Invoice,Customer,Description,Amount,Region",
                "2026-03-02,S-14,Ames,Hull repair,410.25,East",
                "2026-03-09,S-15,Birch,Mooring,385.50,West",
                "2026-03-16,S-16,Cole,Winter storage,620.75,East");
        addFile(
                "export_2.csv",
                "Date,Bill,Supplier,Description,Amount,Account",
                "2026-03-03,K771,Paintco,Varnish,395.10,Materials",
                "2026-03-11,P208,Gridline,Power,505.90,Utilities",
                "2026-03-19,W35,Timber Ltd,Planks,440.35,Materials");

        assertThat(FolderTables.read(files).kinds()).hasSize(2);
    }

    @Test
    void keepsNumberedViewsOfTheSameAmountsApart() throws IOException {
        addFile("table_1.csv", "Port,Boat,Fuel cost,Crew,Speed,Depth,Length,Beam", numbered(1));
        addFile("table_2.csv", "Port,Boat,Fuel cost,Crew,Guests,Cabins,Engines,Sails", numbered(1));

        assertThat(FolderTables.read(files).kinds()).hasSize(2);
    }

    @Test
    void joinsTheOnlyDatesOfSheetsWhoseHeadersNameTheYearOrHaveATypingError() throws IOException {
        for (int year = 2023; year <= 2024; year++) {
            WrittenBook book = new WrittenBook();
            for (String lake : List.of("Upper", "Lower")) {
                book.sheet(lake)
                        .row(
                                year + " " + lake + " Lake",
                                "Guests",
                                "Boats",
                                "Amount",
                                lake.equals("Upper") ? "Available berths" : "Availabile berths");
                for (int day = 1; day < 9; day++) {
                    book.row(LocalDate.of(year, 6, day), day, 2, year + day * lake.charAt(0), 7);
                }
            }
            files.add(Reading.file(year + ".xlsx", book.as(FileFormat.XLSX)));
        }

        DatasetContract contract = draft();

        assertThat(contract.columns())
                .filteredOn(column -> column.type().hasDate())
                .hasSize(1);
        assertThat(contract.columns().stream().flatMap(column -> contract.reading().aliasesOf(column).stream()))
                .contains("Availabile berths", "{period} Lower Lake");
    }

    @Test
    void showsWhereLongHeadersDiffer() throws IOException {
        String start = "Visitors who came to the harbour office in the ";
        String end = " and were counted at the northern gate";
        add("Boat,Amount," + start + "morning" + end, "Gull,410,31", "Tern,520,32");
        add("Boat,Amount," + start + "early morning" + end, "Gull,430,33", "Tern,560,34");

        draft();

        assertThat(asked.get(0).text().english()).contains("… morning and", "… early morning and");
    }

    @Test
    void followsASumToAnotherNameAndPlace() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Takings,Boat,Pier,Sky", "430,Gull,East,clear", "560,Tern,West,grey");

        assertThat(draft().columns()).extracting(Column::source).doesNotContain("Takings");
        assertThat(asked).hasSize(1);
    }

    @Test
    void recommendsNothingIfTheTotalEndsWhereOtherNumbersBegin() throws IOException {
        add("Boat,Pier,Amount", "Gull,East,410", "Tern,West,520");
        add("Boat,Pier,Takings", "Gull,East,43000", "Tern,West,56000");

        assertThat(draft(1).columns()).extracting(Column::source).contains("Amount", "Takings");
        assertThat(asked).singleElement().matches(Question::recommendsNone);
    }

    @ParameterizedTest
    @CsvSource({"Diesel (l),Fuel (l)", "Trips,Rides", "Importe (€),Cobrado (€)"})
    void asksAsWellIfNoWordForAnAmountNamesTheTotal(String earlier, String later) throws IOException {
        add("Boat,Pier," + earlier, "Gull,East,410", "Tern,West,520", "Swan,East,380");
        add("Boat,Pier," + later, "Gull,East,4300", "Tern,West,5600", "Swan,East,3900");

        assertThat(draft().overview().sums()).hasSize(1);
        assertThat(asked).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "Amount,Net,true",
        "On hand,Held,true",
        "Debit,Credit,true",
        "Revenue,Cost,false",
        "Billed,Net,true",
        "Temperature,Humidity,false"
    })
    void leavesItToAPersonWhetherSendersHaveTwoWordsForTheTotal(String one, String other, boolean isOpen)
            throws IOException {
        for (String header : List.of(one, other)) {
            String rows =
                    "\n2025-01-20,Gull,East,41" + files.size() + "\n2025-01-21,Tern,West,52" + files.size() + "\n";
            files.add(Reading.file(
                    "hires " + "ab".charAt(files.size()) + " 2025-01.csv",
                    Reading.utf8("Day,Boat,Pier," + header + rows)));
        }

        assertThat(draft().columns()).extracting(Column::source).contains(one, other);
        assertThat(asked).extracting(Question::recommendsNone).containsExactly(isOpen);
    }

    @Test
    void followsTheOnlyDecimalsToAnotherUnknownHeader() throws IOException {
        add("Boat,Slip,Billed", "Gull,17,41.50", "Tern,18,52.25");
        add("Boat,Slip,Takings", "Gull,19,230.75", "Tern,20,360.50");

        assertThat(draft().columns()).hasSize(4);
        assertThat(asked).hasSize(1);
    }

    @Test
    void namesAColumnByTheHeaderThatShowsItsSum() throws IOException {
        add("Boat,Pier,Amount,Crew", "Gull,East,410,2", "Tern,West,520,3");
        add("Boat,Pier,Takings,Crew", "Gull,East,430,2", "Tern,West,560,3");
        add("Boat,Pier,Takings,Crew", "Gull,East,450,2", "Tern,West,510,3");

        assertThat(draft().overview().sums()).containsExactly("amount");
    }

    @Test
    void keepsAmountsInTwoCurrenciesApart() throws IOException {
        add("Boat,Pier,Amount EUR", "Gull,East,410", "Tern,West,520");
        add("Boat,Pier,Amount USD", "Gull,East,430", "Tern,West,560");

        assertThat(draft().overview().sums()).containsExactly("amount_eur", "amount_usd");
    }

    @Test
    void keepsTheGroupOfAHeaderWhoseValuesAreElsewhere() throws IOException {
        add("Boat,Amount", "Gull,410", "Tern,520", "Swan,480");
        String stacked = add(
                "Boat,Hires,,Damage,\n,,Net amount,Trips,Amount,Cases",
                "Gull,431,12,7,1",
                "Tern,562,14,9,2",
                "Swan,475,11,8,1");

        assertThat(Reading.of(draft(), stacked).rows().get(0)).startsWith("2025-02-20|Gull|431");
    }

    @Test
    void placesAFieldWithoutANameByTheOtherFiles() throws IOException {
        String wider = add("Boat,Amount", "Gull,431,900", "Tern,562,900", "Swan,475,900");
        add("Boat,Amount", "Gull,410", "Tern,520", "Swan,480");

        assertThat(Reading.of(draft(), wider).rows().get(0)).startsWith("2025-01-20|Gull|431");
    }

    @ParameterizedTest
    @CsvSource({
        "January 2025 Sales, February 2025 Sales, March 2025 Sales, Sales",
        "Остаток на 01.02.2025, Остаток на 01.03.2025, Остаток на 01.04.2025, Остаток",
        "Выручка за январь, Выручка за февраль, Выручка за март, Выручка",
        "Sales (2025-01), Sales (2025-02), Sales (2025-03), Sales"
    })
    void aHeaderWithThePeriodOfItsFileIsOneColumn(String first, String second, String next, String column)
            throws IOException {
        addFile("hires 2025-01.csv", "Boat," + first, "Gull,410", "Tern,520");
        addFile("hires 2025-02.csv", "Boat," + second, "Gull,430", "Tern,560");
        DatasetContract contract = draft();

        assertThat(contract.columns())
                .extracting(Column::source)
                .startsWith("Boat", column)
                .doesNotContain(second);
        assertThat(asked).isEmpty();
        assertThat(new ColumnNames(contract).match(List.of(next, "Boat"))).containsExactly(1, 0);
    }

    @Test
    void thisYearAndLastYearStayApart() throws IOException {
        addFile("hires 2023.csv", "Boat,Sales 2023,Sales 2022", "Gull,410,300", "Tern,520,310");
        addFile("hires 2024.csv", "Boat,Sales 2024,Sales 2023", "Gull,430,410", "Tern,560,520");
        DatasetContract contract = draft();
        ColumnNames names = new ColumnNames(contract);

        assertThat(contract.columns()).extracting(Column::source).startsWith("Boat", "Sales", "Sales earlier");
        assertThat(names.match(List.of("Boat", "Sales 2024", "Sales 2025"))).containsExactly(0, 2, 1);
        assertThat(names.match(List.of("Boat", "Sales 2024"))).containsExactly(0, -1);
    }

    @Test
    void aYearThatIsNotThatOfEachFileStaysInTheHeader() throws IOException {
        addFile("hires 2025-05.csv", "Boat,Target 2025,Built 1990", "Gull,410,3", "Tern,520,4");
        addFile("hires 2025-06.csv", "Boat,Target 2025,Built 2010", "Gull,430,5", "Tern,560,6");

        assertThat(draft().columns())
                .extracting(Column::source)
                .contains("Target 2025")
                .doesNotContain("Built");
    }

    @Test
    void aWordForNoNumberMayFillMostOfAColumnInOneFile() throws IOException {
        addFile("hires 2025-01.csv", "Boat,Sales", "Gull,410", "Tern,520", "Skua,77", "Auk,withheld", "Loon,withheld");
        addFile("hires 2025-02.csv", "Boat,Sales", "Gull,430", "Tern,withheld", "Auk,withheld", "Loon,withheld");

        assertThat(draft().columns().get(1).type().isNumber()).isTrue();
    }
}
