package io.landfall.contract.sender;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.OverviewColumns;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendersTest {

    private static final String CONTRACT = """
        apiVersion: v3.1.0
        kind: DataContract
        id: sales
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties:
              - {name: invoice, logicalType: string}
              - {name: day, logicalType: date}
              - {name: pieces, physicalName: Количество, logicalType: integer}
              - {name: tax, physicalName: Сумма налога, logicalType: number}
              - {name: paid, physicalName: Сумма, logicalType: number}
        customProperties:
        """;

    private static final Senders SENDERS = senders(
            "{name: North, column: invoice, startsWith: N}, {name: North/East, column: invoice, startsWith: NE},"
                    + " {name: Алтай, files: '*алтай*'}, {name: Web, folder: shop, files: ['web_*'], column: invoice, equalTo: W, expected: false}");

    private static DatasetContract read(String property, String value) {
        return ContractReader.read(
                "sales.odcs.yaml",
                (CONTRACT + "  - {property: landfall." + property + ", value: " + value + "}\n")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static Senders senders(String list) {
        return read("senders", "[" + list + "]").senders();
    }

    @ParameterizedTest
    @CsvSource({
        "north/a.csv,North",
        "North_East/2026/a.csv,North/East",
        "North/web_1.csv,North",
        "shop/a.csv,Web",
        "2026/WEB_1.csv,Web",
        "Отчёт АЛТАЙ.xlsx,Алтай",
        "Алтаи\u0306/a.csv,Алтай",
        "web_алтай.csv,",
        "North,",
        "2026/North/a.csv,North",
        "2026/North/shop/web_1.csv,North"
    })
    void goesByTheFolderAndThenByTheName(String path, String sender) {
        assertThat(SENDERS.ofPath(path)).isEqualTo(Optional.ofNullable(sender));
    }

    @ParameterizedTest
    @CsvSource({
        "N1 n2 typo,North",
        "NE1 NE2,North/East",
        "W w,Web",
        "W1 W2,",
        "N1 N2 NE3,",
        "N1 x y,",
        "N N N N N N N N N W,North"
    })
    void goesByNearlyAllMarkedRows(String values, String sender) {
        assertThat(SENDERS.ofRows(
                        List.of("invoice"),
                        Stream.of(values.split(" "))
                                .map(value -> List.of(Optional.of(value)))
                                .toList()))
                .isEqualTo(Optional.ofNullable(sender));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{name: A}, {name: a}|another sender's name",
                "{name: A}, {name: B, folder: a}|another sender's folder",
                "{name: A, folder: ../b}|name of one folder",
                "{name: A, column: invoice}|either startsWith or equalTo",
                "{name: A, column: invoce, equalTo: x}|did you mean invoice",
                "{name: A, files: \"[a\"}|is not a glob",
                "{folder: a}|name",
                "{name: A, files: a*}, {name: B, files: A*}|another sender's pattern"
            })
    void namesAMistake(String list, String message) {
        assertThatThrownBy(() -> senders(list))
                .isInstanceOf(InvalidContractException.class)
                .hasMessageContaining(message);
    }

    @Test
    void guessesTheColumnsOfTheOverviewUnlessTheyAreDeclared() {
        assertThat(read("senders", "[]").overview())
                .isEqualTo(new OverviewColumns(Optional.of("day"), List.of("paid", "tax", "pieces"), Optional.empty()));
        assertThat(read("overview", "{total: tax}").overview().total()).contains("tax");
        assertThatThrownBy(() -> read("overview", "{total: day}")).hasMessageContaining("not a column with numbers");
    }

    @ParameterizedTest
    @CsvSource({
        "Север май.csv,Север",
        "Северо-Запад май.csv,Северо-Запад",
        "2026/severo_zapad.csv,Северо-Запад",
        "Запад.csv,Запад",
        "Север и Северо-Запад.csv,",
        "Север Запад.csv,",
        "Office 1.csv,Office 1",
        "Office 10.csv,Office 10",
        "Office 10-2026-03.csv,Office 10",
        "Office 100.csv,",
        "Office 1.03.2026.csv,",
        "Office 1 and Office 10.csv,"
    })
    void aNameThatIsOnlyAPartOfAnotherGivesWay(String path, String sender) {
        Senders nested = senders("""
    {name: Север, files: ['*север*', '*sever*']}, {name: Запад, files: '{,*[!а-я]}запад[!а-я]*'},\
    {name: Северо-Запад, files: ['{,*[!а-я]}северо?запад[!а-я]*', '*severo?zapad*']},\
    {name: Office, files: 'office*'}, {name: Office 1, files: '*office 1*'}, {name: Office 10, files: '*office 10*'}""");

        assertThat(nested.ofPath(path)).isEqualTo(Optional.ofNullable(sender));
    }
}
