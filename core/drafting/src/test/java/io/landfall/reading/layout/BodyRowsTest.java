package io.landfall.reading.layout;

import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.HEADER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BodyRowsTest {
    @Test
    void accountsForEveryLineAndKeepsTheTitlesAsParameters() throws IOException {
        Reading reading = Reading.of(
                ASK,
                "Sales\nStation: 27612\n\n" + HEADER + ",,pcs,EUR\nCoast\n" + BODY + ",Subtotal,12,1230.75\n-----\n"
                        + HEADER + "Hills\n" + BODY + ",Total,24,2461.50\n\n* net\n");
        assertThat(reading.rows()).hasSize(6);
        assertThat(reading.rejected()).isZero();
        assertThat(reading.lines().leftOut())
                .extracting(lines -> lines.kind() + " " + lines.first())
                .containsExactly(
                        "TITLE [1, 2]",
                        "BLANK [3, 18]",
                        "SEPARATOR [11]",
                        "REPEATED_HEADER [12]",
                        "UNITS [5]",
                        "GROUP_HEADING [6, 13]",
                        "SUBTOTAL [10]",
                        "TOTAL [17]",
                        "FOOTER [19]");
        assertThat(reading.trial().parameters()).isEqualTo(Map.of("title.1", "Sales", "title.Station", "27612"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '#bench, rig="B, 4", mode=FAST, ' | 1=bench/mode=FAST/rig=B, 4
            rig="B 4" crew="" oil="5W"        | oil=5W/rig=B 4
            Feed rate=5 mm,Arm length=2 m     | Arm length=2 m/Feed rate=5 mm
            mass = 2.5 kg; crew = Li, Bo      | crew=Li, Bo/mass=2.5 kg
            Note: a=1, b=2                    | Note=a=1, b=2
            gain=1, gain=2                    | gain=1, gain=2
            """)
    void splitsATitleThatIsAListOfNamedValues(String title, String expected) throws IOException {
        assertThat(Reading.of(ASK, title + "\n\n" + HEADER + BODY)
                        .trial()
                        .parameters()
                        .entrySet())
                .map(item -> item.getKey().substring("title.".length()) + "=" + item.getValue())
                .containsExactlyInAnyOrder(expected.split("/"));
    }

    @Test
    void namesANumberThatHasItsUnitInACellOfItsOwn() throws IOException {
        String title = "Bore,mm,\"12,125\"\nLoad,\"0,5\",kN\nRig,North,4\n\n";

        assertThat(Reading.of(ASK, title + HEADER + BODY).trial().parameters())
                .containsOnlyKeys("title.1", "title.2", "title.3", "title.Bore", "title.Load")
                .containsEntry("title.Bore", "12.125 mm")
                .containsEntry("title.Load", "0.5 kN");
        assertThat(Reading.of(ASK, "Bore,mm,\"12,125\"\n\n" + HEADER + BODY)
                        .trial()
                        .parameters())
                .containsEntry("title.Bore", "12,125 mm");
    }

    @Test
    void takesNoColonBetweenBarsForTheEndOfAName() throws IOException {
        assertThat(Reading.of(ASK, "LOG|v2|:|x\n\n" + HEADER + BODY).trial().parameters())
                .isEqualTo(Map.of("title.1", "LOG|v2|:|x"));
    }

    @Test
    void keepsThePunctuationOfTitles() throws IOException {
        Reading reading = Reading.of(ASK, "Rig 4, run 17\nStation:, 27612\nSite,Coast\n\n" + HEADER + BODY);
        assertThat(reading.trial().parameters())
                .isEqualTo(Map.of("title.1", "Rig 4, run 17", "title.Station", "27612", "title.Site", "Coast"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timeout\n" + BODY,
                "2025-03-04,We",
                "2025-03-04,West,1\n" + BODY,
                "2025-03-04,West,1,2,50\n",
                "soon,West,many,much\n"
            })
    void rejectsADoubtfulLineSoThatSomeoneSeesIt(String rest) throws IOException {
        assertThat(Reading.of(ASK, HEADER + BODY + rest).rejected()).isOne();
    }

    @Test
    void completesShortLinesButNotACutOne() throws IOException {
        Reading reading = Reading.of(ASK, HEADER + "2025-02-01,West,1\n".repeat(2) + BODY + "2025-03-04,West,1");
        assertThat(reading.rows()).hasSize(5).startsWith("2025-02-01|West|1|");
        assertThat(reading.rejected()).isOne();
    }

    @Test
    void skipsMoreLinesThanABatchHolds() throws IOException {
        assertThat(Reading.of(ASK, HEADER + BODY + ",,,\n".repeat(2_000) + BODY).rows())
                .hasSize(6);
    }

    @Test
    void refusesColumnsThatChangeTheirOrder() {
        assertThatThrownBy(() -> Reading.of(ASK, HEADER + BODY + "Day,Shop,Amount,Pieces\n2025-03-04,West,7,1\n"))
                .hasMessageContaining("line 5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",Coast,12,1230.75\n" + BODY,
                ",Opening balance,,5.00\n" + BODY + ",Closing balance,,1235.75\n",
                BODY + ",Subtotal,,1230.75\n,Tax,,100.00\n,Total,,1330.75\n"
            })
    void leavesOutTheOtherSumsOfAStatement(String body) throws IOException {
        assertThat(Reading.of(ASK, HEADER + body).rows()).isEqualTo(Sales.ROWS);
    }

    @Test
    void asksAboutASecondTable() throws IOException {
        assertThat(Reading.answered(ASK, HEADER + BODY + "\nRefunds\nDue,Firm,Days,Fee\n2025-04-01,Elm,30,5.00\n", 0)
                        .rows())
                .isEqualTo(Sales.ROWS);
    }
}
