package io.landfall.deployer.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import io.landfall.deployer.probe.ProbeFile;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test takes away one condition. The files of the fake were all written at the epoch. */
class UpgradeGateTest {
    private static final UnitRef PROBE = Json.read(ProbeFile.resource("manifest.json"), ProbeFile.Named.class)
            .unit();

    private FakeWebHdfs hdfs;
    private UpgradeGate gate;
    private boolean hasCheckpoint = true;

    @BeforeEach
    void allIsReady() throws IOException {
        hdfs = new FakeWebHdfs();
        gate = new UpgradeGate(hdfs.client(), "new"::equals, () -> hasCheckpoint, List.of("bot", "publish"));
        hdfs.put(UpgradeNotes.FOLDER + "/bot", " ");
        hdfs.put(UpgradeNotes.FOLDER + "/publish", " ");
        LedgerEntry probe = LedgerEntry.of(PROBE, PROBE.file())
                .version(3, Instant.EPOCH)
                .ranges(List.of(new RangeResult(
                        0,
                        0,
                        3,
                        new RowCounts(6, 3, 2, 1),
                        Map.of("pressure:maximum", 1L, "time:type", 1L),
                        List.of())))
                .build();
        hdfs.put(Layout.ledger(PROBE), Json.text(probe));
    }

    @AfterEach
    void endsTheServer() {
        hdfs.close();
    }

    private String reason(String release, int second) throws Exception {
        gate.advance(release, Instant.ofEpochSecond(second));
        return UpgradeGate.unfinished(hdfs.client()).orElse("");
    }

    @Test
    void allowsAnEarlierReleaseUntilItHasFinished() throws Exception {
        assertThat(gate.refusal("old")).isEmpty();

        assertThat(reason("new", 1)).isEmpty();

        assertThat(hdfs.client().find(Upgrade.marker())).contains("new");
        assertThat(gate.refusal("new")).isEmpty();
        assertThat(gate.refusal("old").orElseThrow().english()).contains("old is older than 1.2");
    }

    @Test
    void waitsForTheNewJob() throws Exception {
        assertThat(reason("old", 1)).isEqualTo(UpgradeGate.OLD_JOB);
    }

    @Test
    void waitsForServicesWithoutARecentNote() throws Exception {
        assertThat(reason("new", 60)).endsWith(": bot, publish");
        hdfs.client().delete(UpgradeNotes.FOLDER + "/publish");
        assertThat(reason("new", 1)).endsWith(": publish");
    }

    @Test
    void waitsUntilEachDatasetHasAHistory() throws Exception {
        hdfs.put(Layout.ledger(new UnitRef("sales", PROBE.id())), " ");
        assertThat(reason("new", 1)).contains("has not taken over sales");
        hdfs.put(HistoryLayout.change("sales", 1), " ");
        assertThat(reason("new", 1)).isEmpty();
    }

    @Test
    void waitsForACheckpoint() throws Exception {
        hasCheckpoint = false;
        assertThat(reason("new", 1)).contains("checkpoint");
    }

    @Test
    void theProbeOfAnEarlierJobProvesNothing() throws Exception {
        gate.beforeStart();
        assertThat(reason("new", 1)).contains("probe");
    }
}
