package io.landfall.deployer.probe;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A small file with a little of everything that rows go through, which is put into the queue on HDFS as if it had landed,
 * and must come out as it always does. It, its contract and its manifest are the same in every release and stay where
 * they are, so that any savepoint that knows of it can be restored.
 */
public final class ProbeFile {
    /** {@code manifest.json} names the hash of the contract and of the file, and where they lie. */
    private static final RowCounts ROWS = new RowCounts(6, 3, 2, 1);

    private static final Map<String, Long> REJECTS = Map.of("pressure:maximum", 1L, "time:type", 1L);

    private final WebHdfs hdfs;
    private final byte[] manifest = resource("manifest.json");
    private final Named named = Json.read(manifest, Named.class);

    public ProbeFile(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** What is needed of the manifest. */
    public record Named(UnitRef unit, LocalDate date, String contractSha256) {}

    /** What became of the probe. */
    public sealed interface Outcome {
        /** It is on its way. */
        record Open() implements Outcome {}

        /** It came out as it should. */
        record Right() implements Outcome {}

        /** It came out in another way. */
        record Wrong(Message reason) implements Outcome {}
    }

    /** Puts it into the queue once more; no job must run, so that whatever comes out is the next one's. */
    public void queue() throws IOException, InterruptedException {
        hdfs.write(Layout.contract(Layout.PROBE, named.contractSha256()), resource("contract.odcs.yaml"));
        hdfs.write(RawCopy.single(Layout.raw(named.unit(), named.date())).path(), resource("original.csv"));
        String path = Layout.manifest(named.unit(), named.date());
        hdfs.write(path, manifest);
        hdfs.delete(Layout.ledger(named.unit()));
        hdfs.write(Layout.queue(named.unit()), Json.bytes(Map.of("manifest", path)));
    }

    /** What the ledger says of it. */
    public Outcome look() throws IOException, InterruptedException {
        Optional<List<LedgerEntry>> entries = new Ledger(new WebHdfsFiles(hdfs)).entries(named.unit());
        if (entries.isEmpty()) {
            return new Outcome.Open();
        }
        LedgerEntry entry = entries.get().get(0);
        if (entry.status() == LedgerEntry.Status.SEALED
                && entry.rows().equals(ROWS)
                && entry.rejectsByRule().equals(REJECTS)) {
            return new Outcome.Right();
        }
        return new Outcome.Wrong(Message.of("deploy.probe-wrong")
                .with("expectedRows", ROWS)
                .with("expectedRejects", REJECTS)
                .with("status", entry.status())
                .with("rows", entry.rows())
                .with("rejects", entry.rejectsByRule())
                .with("cause", Phrases.cause(entry.failure().map(LedgerEntry.Failure::coded))));
    }

    public static byte[] resource(String name) {
        return Resources.bytes(ProbeFile.class, name);
    }
}
