package io.landfall.reading.header;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.HeaderHistory.File;
import io.landfall.reading.header.HeaderHistory.Spelling;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeaderHistoryTest {
    private static File file(int month, String header, String... rows) {
        String[] names = header.split(";", -1);
        return new File(
                month + ".csv",
                Optional.of(LocalDate.of(2025, month, 1)),
                IntStream.range(0, names.length)
                        .mapToObj(field -> new Field(
                                names[field],
                                Stream.of(rows)
                                        .map(row -> row.split(";", -1)[field])
                                        .toList()))
                        .toList());
    }

    private static List<String> renames(File... files) {
        return HeaderHistory.of(List.of(files)).matches().stream()
                .map(match -> match.earlier().header() + " > " + match.later().header())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "Supplier name,Suplier name",
        "Box,Boxs",
        "Invoice address,Invoice addresses",
        "Quantity,Qty",
        "Lat,Latitude",
        "Supplier,Supplier name",
        "Date of payment,PaymentDate",
        "Weight,Weight (kg)",
        "Поставщик,Поставщики",
        "Количество,Количесво"
    })
    void proposesASimilarName(String before, String after) {
        assertThat(renames(file(1, "Id;" + before, "a;1"), file(2, after + ";Id", "2;b")))
                .containsExactly(before + " > " + after);
    }

    @ParameterizedTest
    @CsvSource({
        "Imports,Exports",
        "Increase,Decrease",
        "Min level,Max level",
        "Minimum,Maximum",
        "Приход,Расход",
        "Zone AB,Zone AC",
        "Ropes,Helmets"
    })
    void keepsOtherWordsApart(String before, String after) {
        assertThat(renames(file(1, "Id;" + before, "a;1", "b;2"), file(2, "Id;" + after, "a;1", "b;2")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Sales 2023,Sales 2024",
        "Weight (kg),Weight (t)",
        "Price EUR,Price USD",
        "Июнь,Июль",
        "Plan May,Plan June"
    })
    void keepsOtherPeriodsAndUnitsApartWhateverTheirValues(String before, String after) {
        assertThat(renames(file(1, "Id;" + before, "a;150", "b;250"), file(2, "Id;" + after, "a;150", "b;250")))
                .isEmpty();
    }

    @Test
    void neverJoinsHeadersThatOneFileHasBoth() {
        assertThat(renames(file(1, "Id;Item", "a;x"), file(2, "Id;Items", "a;x"), file(3, "Item;Items", "x;x")))
                .isEmpty();
    }

    @Test
    void proposesAnotherNameWithTheSameTextsAnywhere() {
        assertThat(renames(
                        file(1, "Shop;Id;Note", "North;a;late", "South;b;torn"),
                        file(2, "Id;Driver;Branch", "c;Kim;South", "d;Lee;North")))
                .containsExactly("Shop > Branch");
    }

    @Test
    void proposesNumbersOfTheSameSizeInTheSamePlace() {
        assertThat(renames(
                        file(1, "Day;Price;Amount", "2025-01-02;1.25;480.50"),
                        file(2, "Tag;Kosten;Betrag", "2025-02-03;1.75;512.00")))
                .containsExactlyInAnyOrder("Day > Tag", "Price > Kosten", "Amount > Betrag");
    }

    @Test
    void placesDoNotCountForTheOnlyDatesOrInAReorderedTable() {
        File before = file(1, "Day;Shop;Item;Amount", "2025-01-02;a;x;480.50");
        assertThat(renames(before, file(2, "Shop;Item;Posted;Amount", "a;x;2025-02-03;512.00")))
                .containsExactly("Day > Posted");
        assertThat(renames(before, file(2, "Total;Item;Shop;Day", "512.00;x;a;2025-02-03")))
                .containsExactly("Amount > Total");
        assertThat(renames(before, file(2, "Day;Weight;Shop;Item", "2025-02-03;512.00;a;x")))
                .isEmpty();
    }

    @Test
    void proposesNothingAmongManyColumnsWithLikeValues() {
        assertThat(renames(file(1, "Id;Rye;Oats", "a;410;420"), file(2, "Id;Peas;Beans;Corn", "a;410;420;430")))
                .isEmpty();
    }

    @Test
    void aSimilarNameNeedsValuesOfTheSameKind() {
        assertThat(renames(file(1, "Id;Count", "a;4"), file(2, "Id;Count of origin", "a;Peru")))
                .isEmpty();
    }

    @Test
    void namesTheRivalsOfAHeaderThatGotASecondLevel() {
        assertThat(HeaderHistory.of(List.of(file(1, "Id;Bolts", "a;4"), file(2, "Id;Bolts In;Bolts Out", "a;5;6")))
                        .matches())
                .singleElement()
                .satisfies(match -> {
                    assertThat(match.later().header()).isEqualTo("Bolts In");
                    assertThat(match.rivals()).extracting(Spelling::header).containsExactly("Bolts Out");
                });
    }

    @Test
    void valuesDecideBetweenSimilarNames() {
        assertThat(HeaderHistory.of(List.of(
                                file(1, "Id;Rent", "a;640", "b;720"),
                                file(2, "Id;Rent rebate;Agreed net rent", "a;4;655", "b;6;731")))
                        .matches())
                .singleElement()
                .satisfies(match -> {
                    assertThat(match.later().header()).isEqualTo("Agreed net rent");
                    assertThat(match.rivals()).isEmpty();
                });
    }

    @Test
    void theSameValuesOutweighASimilarName() {
        assertThat(renames(
                        file(1, "Id;Port", "a;Riga", "b;Oslo"),
                        file(2, "Id;Port agent;Harbour", "a;Kim;Oslo", "b;Lee;Riga")))
                .containsExactly("Port > Harbour");
    }

    @Test
    void comparesAColumnByItsLastFiles() {
        File[] files = IntStream.rangeClosed(1, 9)
                .mapToObj(month -> file(month, month < 9 ? "Id;Rent" : "Id;Lease", "a;" + (100 << month)))
                .toArray(File[]::new);
        files[6] = file(7, "Id;Rent", "a;25000");

        assertThat(renames(files)).containsExactly("Rent > Lease");
    }

    @Test
    void ordersSpellingsByDate() {
        assertThat(renames(
                        file(3, "Carriers;ID;Note", "Rail;c;x"),
                        file(1, "Id;Carrier", "a;Rail"),
                        file(2, "Id;Carier", "b;Air")))
                .containsExactly("Carrier > Carriers", "Carrier > Carier");
    }

    @Test
    void findsTheEarlierFieldThatEachLaterOneContinues() {
        assertThat(HeaderHistory.continued(
                        file(1, "Id;Carrier", "a;Rail").fields(),
                        file(3, "Carriers;ID;Note", "Rail;c;x").fields()))
                .containsExactly(1, 0, -1);
    }
}
