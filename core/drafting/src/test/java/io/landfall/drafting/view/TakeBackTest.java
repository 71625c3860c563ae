package io.landfall.drafting.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.sheet.ListedLines;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.reading.Statement;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TakeBackTest {
    private static final String ROWS = """
            Day,Item,Amount
            2026-03-01,Tea,11.50
            2026-03-02,Figs,20.25
            2026-03-03,Rye,47.00
            2026-03-04,Oats,3.10
            """;

    /** Marks leave lines out whatever the reader makes of them. */
    private static byte[] contract(String marks) {
        return Reading.utf8("""
                apiVersion: v3.1.0
                kind: DataContract
                id: any
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: day, physicalName: Day, logicalType: string}
                      - {name: item, physicalName: Item, logicalType: string}
                      - {name: amount, physicalName: Amount, logicalType: number, physicalType: "decimal(18,2)"}
                customProperties:
                  - {property: landfall.reading, value: ask}
                  - {property: landfall.marks, value: [""" + marks + "]}\n");
    }

    private static List<Statement.Place> at(String lines) {
        return List.of(new Statement.Place(0, "", lines));
    }

    private static Optional<List<Edit>> edits(byte[] contract, String text, String lines) throws IOException {
        return TakeBack.edits(Reading.file("any.csv", Reading.utf8(text)), contract, Map.of(), at(lines));
    }

    private static DatasetContract takenBack(byte[] contract, String text, String lines) throws IOException {
        ContractEditor editor = new ContractEditor(contract);
        Edits.apply(edits(contract, text, lines).orElseThrow(), editor);
        return ContractReader.read("any", editor.document());
    }

    @Test
    void makesALineARowAndLeavesTheTotalThatLooksTheSame() throws IOException {
        String text = ROWS + "Total,,81.85\nDeposit,,500.00\n";
        byte[] before = contract("{mark: no-data, like: {text: Deposit}}");

        DatasetContract after = takenBack(before, text, "7");

        assertThat(Reading.of(ContractReader.read("any", before), text).rows()).hasSize(4);
        assertThat(Reading.of(after, text).rows()).hasSize(5).last().asString().contains("Deposit", "500");
        assertThat(Reading.of(after, ROWS + "Total,,81.85\n").rows()).hasSize(4);
    }

    @Test
    void sparesTheTotalThatTheLinesProve() throws IOException {
        String text = ROWS + "2026-03-05,Deposit,500.00\n2026-03-06,Deposit,70.00\nTotal,,651.85\n";

        DatasetContract after = takenBack(contract("{mark: no-data, like: {in: Item, text: Deposit}}"), text, "6-8");

        assertThat(Reading.of(after, text).rows()).hasSize(6).noneMatch(row -> row.contains("Total"));
    }

    @Test
    void takesBackTheLastLineTooIfItIsNoSum() throws IOException {
        String text = ROWS + "Deposit,,500.00\nRent,,70.00\n";

        DatasetContract after = takenBack(
                contract("{mark: no-data, like: {text: Deposit}}, {mark: no-data, like: {text: Rent}}"), text, "6-7");

        assertThat(Reading.of(after, text).rows()).hasSize(6);
    }

    @Test
    void refusesALineThatNoMarkSeparatesFromASum() throws IOException {
        String text = ROWS + "Total,,81.85\nTotal,,500.00\n";

        assertThat(edits(contract("{mark: no-data, like: {text: Total}}"), text, "7"))
                .isEmpty();
    }

    @Test
    void refusesMarksThatMakeASumOfAnotherTableARow() throws IOException {
        byte[] zip = Reading.zip(new TreeMap<>(Map.of(
                "a.csv", Reading.utf8(ROWS + "Total,,500.00\n"),
                "b.csv", Reading.utf8(ROWS.replace("-03-", "-04-") + "Total,,81.85\n"))));
        byte[] contract = contract("{mark: no-data, like: {text: Total}}");

        assertThat(Reading.of(ContractReader.read("any", contract), zip, Map.of())
                        .rows())
                .hasSize(8);
        assertThat(TakeBack.edits(Reading.file("any.zip", zip), contract, Map.of(), at("6")))
                .isEmpty();
    }

    @Test
    void refusesLinesOutsideOfTheMarkedTableAndLinesThatTheFileLacks() throws IOException {
        String text = ROWS + "Plan,,\nDeposit,,500.00\n";
        byte[] contract = contract("{mark: rows-before, like: {text: Plan}, names: [Deposit]}");

        assertThat(edits(contract, text, "7")).isEmpty();
        assertThat(edits(contract, text, "70")).isEmpty();
    }

    @Test
    void needsNoMarkForLinesThatTheContractInForceReads() throws IOException {
        assertThat(edits(contract("{mark: no-data, like: {text: Deposit}}"), ROWS, "3-4"))
                .contains(List.of());
    }

    @Test
    void takesBackLinesWithMoreLabelsThanMarksCanName() throws IOException {
        String text = "Day,Item,Amount\n"
                + IntStream.range(0, 26)
                        .mapToObj(n -> String.valueOf((char) ('a' + n)).repeat(4) + ",Tea," + (n + 1) + ".25\n")
                        .collect(Collectors.joining())
                + "zulu,Figs,1.50\nTotal,,359.00\n";

        DatasetContract after = takenBack(
                contract("{mark: no-data, like: {traits: [numbers]}}, {mark: data, like: {text: zulu}}"), text, "2-27");

        assertThat(Reading.of(after, text).rows()).hasSize(27).noneMatch(row -> row.contains("Total"));
    }

    @Test
    void listsTheLinesUnderTheirHeaders() throws IOException {
        String text = ROWS + "Deposit,,500.00\n\nDeposit,late,70.00\n";

        ListedLines listed = LeftOutLines.of(
                new BytesOriginal(Reading.utf8(text)),
                ContractReader.read("any", contract("{mark: no-data, like: {text: Deposit}}")),
                Map.of(),
                new Statement.Item(Statement.Kind.MARKED, 2, List.of(), at("6-8"), List.of()));

        assertThat(listed.omitted()).isZero();
        assertThat(listed.parts()).singleElement().satisfies(part -> {
            assertThat(part.header()).containsExactly("Day", "Item", "Amount");
            assertThat(part.lines())
                    .extracting(SheetView.Line::cells)
                    .containsExactly(List.of("Deposit", "", "500.00"), List.of("Deposit", "late", "70.00"));
        });
    }
}
