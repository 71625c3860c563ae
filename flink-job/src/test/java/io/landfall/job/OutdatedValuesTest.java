package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of a contract outdate the computed columns of a stored run. */
class OutdatedValuesTest {
    private static final String CONTRACT = """
            {apiVersion: v3.1.0, kind: DataContract, id: rig, version: 1.0.0, status: active, name: Rig,
             schema: [{name: rows, properties: [
               {name: t, logicalType: number, customProperties: [{property: landfall.unit, value: ms}, {property: landfall.formula, value: ROW() / 10}]},
               {name: clock, logicalType: number},
               {name: way, logicalType: number, transformLogic: way + 0},
               {name: half, logicalType: number, customProperties: [{property: landfall.formula, value: '[way] / 2'}]},
               {name: pace, logicalType: number, customProperties: [{property: landfall.formula, value: 'derivative([way])'}]},
               {name: mode, logicalType: string, customProperties: [{property: landfall.phases, value: {seconds: 1, list: [{name: a, when: '[clock] > 0'}]}}]}]}],
             customProperties: [{property: landfall.report, value: {form: recording-summary, columns: {time: t}}}]}
            """;

    @ParameterizedTest
    @CsvSource(textBlock = """
            name: Rig, name: Stand, ''
            time: t,   time: clock, pace mode
            value: ms, value: us,   t pace mode
            / 10,      / 20,        t pace mode
            way + 0,   way + 1,     way half pace
            """)
    void followsTheTimeAndTheInputsOfFormulas(String from, String to, String outdated, @TempDir Path folder)
            throws IOException {
        DatasetContract before = read(CONTRACT);
        DatasetContract today = read(CONTRACT.replace(from, to));
        Hdfs hdfs = Hdfs.connect(Hdfs.scratchRoot(folder));
        hdfs.write(Layout.contract("rig", before.sha256()), CONTRACT.getBytes(StandardCharsets.UTF_8));
        FileRef file = new FileRef("rig", FileRef.idOf("rig", "a.csv"), 1, "a.csv");
        Version run = Version.of(
                LedgerEntry.of(UnitRef.of(file), file)
                        .contract("1.0.0", before.sha256())
                        .time(LedgerEntry.SEALED, Instant.EPOCH)
                        .build(),
                Version.Facts.ofSender(""));
        OlderContracts older = new OlderContracts();

        older.readWithLookups(hdfs, today, List.of(run));

        assertThat(today.columns().stream()
                        .map(Column::name)
                        .filter(column -> older.differs(before.sha256(), today, column))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(outdated);
        assertThat(older.isOutdated(run.stored(), today)).isEqualTo(!outdated.isEmpty());
    }

    private static DatasetContract read(String yaml) {
        return ContractReader.read("rig.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
