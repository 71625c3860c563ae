package io.landfall.deployer.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProbeFileTest {
    private static final String ENTRY = "ledger/landfall-probe/94fa4b2d4345f5b4-g1.jsonl";
    private static final String SEALED = new String(Ledger.lines(List.of(entry())), StandardCharsets.UTF_8);

    private static LedgerEntry entry() {
        FileRef file = new FileRef("landfall-probe", "94fa4b2d4345f5b4", 1, "probe.csv");
        Map<String, Long> rejects = Map.of("pressure:maximum", 1L, "time:type", 1L);
        return LedgerEntry.of(UnitRef.of(file), file)
                .ranges(List.of(new RangeResult(0, 46, 346, new RowCounts(6, 3, 2, 1), rejects, List.of())))
                .build();
    }

    /** A comment that is changed in the contract makes it another one, which no manifest names. */
    @Test
    void itsManifestNamesTheContractAndTheBytesThatComeWithIt() throws Exception {
        JsonNode manifest = Json.mapper().readTree(ProbeFile.resource("manifest.json"));
        byte[] original = ProbeFile.resource("original.csv");
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(original);

        assertThat(manifest.path("contractSha256").asText())
                .isEqualTo(ContractReader.read("probe", ProbeFile.resource("contract.odcs.yaml"))
                        .sha256());
        JsonNode file = manifest.path("files").path(0);
        assertThat(file.path("sha256").asText()).isEqualTo(HexFormat.of().formatHex(digest));
        assertThat(file.path("ranges").path(0).path("end").asInt()).isEqualTo(original.length);
    }

    @Test
    void comesThroughWhenTheLedgerSaysWhatItAlwaysDoes() throws Exception {
        try (FakeWebHdfs hdfs = new FakeWebHdfs()) {
            ProbeFile probe = new ProbeFile(hdfs.client());
            assertThat(probe.look()).isInstanceOf(ProbeFile.Outcome.Open.class);

            hdfs.put(ENTRY, SEALED);
            assertThat(probe.look()).isInstanceOf(ProbeFile.Outcome.Right.class);

            hdfs.put(ENTRY, SEALED.replace("\"stored\":3", "\"stored\":4").replace("tined\":2", "tined\":1"));
            assertThat(probe.look()).isInstanceOf(ProbeFile.Outcome.Wrong.class);

            hdfs.put(ENTRY, SEALED.replace("time:type", "time:required"));
            assertThat(probe.look()).isInstanceOf(ProbeFile.Outcome.Wrong.class);

            hdfs.put(ENTRY, SEALED.replace("SEALED", "FAILED"));
            assertThat(probe.look())
                    .isInstanceOfSatisfying(
                            ProbeFile.Outcome.Wrong.class,
                            wrong -> assertThat(wrong.reason().english()).contains("came out FAILED"));
        }
    }
}
