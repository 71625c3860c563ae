package io.landfall.reading.check;

import static io.landfall.contract.reading.Check.State.FAILS;
import static io.landfall.contract.reading.Check.State.HOLDS;
import static io.landfall.contract.reading.Check.State.NOT_APPLICABLE;
import static io.landfall.contract.reading.Check.State.NOT_CHECKED;
import static io.landfall.reading.layout.Sales.ASK;
import static io.landfall.reading.layout.Sales.BODY;
import static io.landfall.reading.layout.Sales.COLUMNS;
import static io.landfall.reading.layout.Sales.HEADER;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.layout.Reading;
import io.landfall.reading.layout.WrittenBook;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FileChecksTest {
    private static final String TOTAL = "Total,,12,1230.75\n";
    private static final String WRONG_DAY = HEADER + BODY.replace("2025-03-02", "2025-03-32") + TOTAL;

    private static List<Check.State> states(Reading reading) {
        return reading.trial().checks().checks().stream().map(Check::state).toList();
    }

    private static Check ownTotal(Reading reading) {
        return reading.trial().checks().checks().get(0);
    }

    @Test
    void theTotalHoldsIfAllRowsAreStored() throws IOException {
        Reading reading = Reading.of(ASK, HEADER + BODY + TOTAL);

        assertThat(ownTotal(reading).state()).isEqualTo(HOLDS);
        assertThat(reading.trial().notes()).noneMatch(Unusual::isReason);
    }

    @Test
    void theTotalFailsByWhatRejectedRowsHold() throws IOException {
        Reading reading = Reading.of(ASK, WRONG_DAY);

        assertThat(ownTotal(reading).state()).isEqualTo(FAILS);
        assertThat(ownTotal(reading).detail().english()).endsWith("hold 4 of 'Pieces', 20.25 of 'Amount'");
        assertThat(reading.trial().notes()).filteredOn(Unusual::isReason).hasSize(1);
        assertThat(reading.notes()).noneMatch(note -> note.contains("agrees"));
    }

    @Test
    void readsTheAmountOfARejectedRowAsItsFileSpellsIt() throws IOException {
        Reading reading = Reading.of(ASK, """
                Day;Shop;Pieces;Amount
                2025-03-01;North;3;10,50
                2025-03-32;South;4;1.200
                2025-03-03;North;5;2.000,25
                Total;;;3.210,75
                """);

        assertThat(ownTotal(reading).detail().english()).matches(".* hold 1,?200(.00)? of 'Amount'");
    }

    @Test
    void aRejectedRowWithoutAmountsLeavesTheTotalTrue() throws IOException {
        Reading reading = Reading.of(ASK, HEADER + "2025-02-30,West,0,0.00\n" + BODY + TOTAL);

        assertThat(reading.rejected()).isEqualTo(1);
        assertThat(ownTotal(reading).state()).isEqualTo(HOLDS);
    }

    @Test
    void findsTheColumnsOfATableThatBeginsInsideItsSheet() throws IOException {
        byte[] book = new WrittenBook()
                .sheet("March")
                .row("", "", "Day", "Shop", "Pieces", "Amount")
                .row("", "", "2025-03-01", "North", 3, 10.5)
                .row("", "", "2025-03-32", "South", 4, 20.25)
                .row("", "", "2025-03-03", "North", 5, 1200)
                .row("", "", "Total", "", "", 1230.75)
                .as(FileFormat.XLSX);

        assertThat(ownTotal(Reading.of(ASK, book, Map.of())).detail().english()).endsWith("hold 20.25 of 'Amount'");
    }

    @Test
    void doesNotClaimTheTotalIfARuleSkipsRows() throws IOException {
        DatasetContract skipping = Reading.contract(
                COLUMNS, "reading: ask", "preprocess: [{step: skipRows, column: shop, equalTo: South}]");

        assertThat(ownTotal(Reading.of(skipping, HEADER + BODY + TOTAL)).state())
                .isEqualTo(NOT_CHECKED);
    }

    @Test
    void aFileThatIsWrittenAsDeclaredPassesByItsProof() throws IOException {
        DatasetContract texts =
                Reading.contract("{name: day, logicalType: date}, {name: shop, logicalType: string}", "reading: ask");

        assertThat(states(Reading.of(ASK, HEADER + BODY))).containsExactly(NOT_APPLICABLE, HOLDS, HOLDS);
        assertThat(states(Reading.of(texts, "day,shop\n2025-03-01,North\n2025-03-02,South\n")))
                .containsExactly(NOT_APPLICABLE, NOT_APPLICABLE, HOLDS);
    }

    @Test
    void recordsAreAuditedWhileTheyAreProcessed() throws IOException {
        Reading reading =
                Reading.of(ASK, "[{\"Day\": \"2025-03-01\", \"Shop\": \"North\", \"Pieces\": 3, \"Amount\": 10.5}]");

        assertThat(states(reading)).containsExactly(NOT_APPLICABLE, HOLDS, HOLDS);
    }

    @Test
    void aStrictContractChecksNothing() throws IOException {
        assertThat(states(Reading.of(Reading.contract(COLUMNS, "reading: strict"), WRONG_DAY)))
                .containsOnly(NOT_CHECKED);
    }

    @Test
    void aPinnedLayoutKeepsItsChecksAndOneOfAnEarlierReleaseGetsNone() throws IOException {
        TableLayout layout = Reading.of(ASK, WRONG_DAY).trial().layout().orElseThrow();

        assertThat(ownTotal(again(layout)).state()).isEqualTo(FAILS);
        assertThat(states(again(layout.withoutChecks()))).containsOnly(NOT_CHECKED);
    }

    private static Reading again(TableLayout layout) throws IOException {
        byte[] content = Reading.utf8(WRONG_DAY);
        return Reading.of(
                ASK,
                content,
                Long.MAX_VALUE,
                new InspectContent(ASK, Long.MAX_VALUE).again(new BytesOriginal(content), Optional.of(layout)));
    }
}
