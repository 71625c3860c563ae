package io.landfall.history.unusual;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.reading.Check;
import io.landfall.reading.layout.Reading;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnsContinueTest {
    private static final String COLUMNS = "{name: day, logicalType: date}, {name: boat, logicalType: string},"
            + " {name: pier, logicalType: string}, {name: amount, logicalType: integer}, {name: takings, logicalType: integer}";
    private static final String USUAL = "Gull,East,410,|Tern,West,520,";

    private SentFiles hires = hires(COLUMNS);
    private int month;

    private static SentFiles hires(String columns) {
        return new SentFiles(Reading.contract(
                columns, "reading: ask", "series: additions", "overview: {time: day, sums: [amount]}"));
    }

    private Optional<Check> send(int count, String values) {
        String name = "2025-0" + ++month;
        List<String> rows = IntStream.range(0, count)
                .mapToObj(row -> name + "-1" + row % 10 + "," + values.split("\\|", -1)[row % 2])
                .toList();
        Comparison.Result result = List.copyOf(hires.sendTogether(List.of(new SentFiles.Sent(name + ".csv", rows)))
                        .values())
                .get(0);
        return ComparisonChecks.of(result.notes(), result.hasEnoughPeers(), count < 256).stream()
                .filter(check -> check.kind() == Check.Kind.COLUMNS_CONTINUE)
                .findFirst();
    }

    @Test
    void holdsOnlyBesideThreeFiles() {
        for (int n = 0; n < 3; n++) {
            assertThat(send(20, USUAL)).isEmpty();
        }
        assertThat(send(20, USUAL)).map(Check::state).contains(Check.State.HOLDS);
    }

    @Test
    void claimsNothingOfASample() {
        for (int n = 0; n < 4; n++) {
            assertThat(send(2_000, USUAL)).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
        Gull,East,,430|Tern,West,,560     ; 'takings' has the values that 'amount' had in 2025-01.csv
        East,Gull,410,|West,Tern,520,     ; 'pier' has the values that 'boat' had in 2025-01.csv
        Gull,East,41000,|Tern,West,52000, ; 'amount' is about 100 ×
        """)
    void failsIfValuesMoveOrDiffer(String values, String detail) {
        send(20, USUAL);

        Check check = send(20, values).orElseThrow();

        assertThat(check.state()).isEqualTo(Check.State.FAILS);
        assertThat(check.detail().english()).contains(detail);
    }

    @Test
    void distinguishesColumnsWithOneTitleByTheirNames() {
        hires = hires(COLUMNS.replace("string}", "string, businessName: Place}"));
        send(20, USUAL);

        assertThat(send(20, "East,Gull,410,|West,Tern,520,")
                        .orElseThrow()
                        .detail()
                        .english())
                .contains("'pier' has the values that 'boat' had");
    }

    @Test
    void nothingMovesBetweenColumnsThatAFileHasFilledBoth() {
        send(20, "Gull,East,410,|Tern,West,,520");
        send(20, USUAL);

        assertThat(send(20, "Gull,East,,430|Tern,West,,560")).isEmpty();
    }

    @Test
    void letsOtherValuesComeAndGo() {
        send(20, USUAL);

        assertThat(send(20, "Swan,,410,7|Lark,,520,9")).isEmpty();
    }
}
