package io.landfall.collect.topic;

import io.landfall.collect.handover.HandOver;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.CollectedInput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decodes the kept messages of ranges that were reprocessed. The job orders it, because only the collector may ask a
 * registry. A range that reads differently now is handed over as its next generation.
 */
final class DecodeOrders {
    private static final Logger LOG = LoggerFactory.getLogger(DecodeOrders.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** For one scan, so that new messages don't wait. */
    private static final int MAX_ORDERS = 50;

    private final WebHdfs hdfs;
    private final Ledger ledger;
    private final String dataset;
    private final SchemaRegistry registry;
    private final HandOver handOver;
    private Instant nextScan = Instant.MIN;

    DecodeOrders(WebHdfs hdfs, String dataset, SchemaRegistry registry, HandOver handOver) {
        this.hdfs = hdfs;
        this.ledger = new Ledger(new WebHdfsFiles(hdfs));
        this.dataset = dataset;
        this.registry = registry;
        this.handOver = handOver;
    }

    /** Carries out the orders whose generations are closed. */
    void carryOutIfDue() throws IOException, InterruptedException {
        if (SteadyTime.now().isBefore(nextScan)) {
            return;
        }
        List<String> orders = hdfs.list(Layout.decodeOrders(dataset)).stream()
                .map(WebHdfs.Entry::name)
                .filter(UnitRef::isId)
                .limit(MAX_ORDERS)
                .toList();
        for (String order : orders) {
            for (LedgerEntry entry : ledger.entries(new UnitRef(dataset, order)).orElse(List.of())) {
                if ((entry.rows().quarantined() > 0 || entry.failure().isPresent()) && isNewest(entry.file())) {
                    decode(entry);
                }
                hdfs.delete(Layout.decodeOrders(dataset) + "/" + order);
            }
        }
        nextScan = SteadyTime.now().plus(INTERVAL);
    }

    /** A range that was withdrawn or corrected since the order stays as it is. */
    private boolean isNewest(FileRef file) throws IOException, InterruptedException {
        UnitRef next = UnitRef.of(new FileRef(dataset, file.fileId(), file.generation() + 1, file.name()));
        return hdfs.modified(Layout.claim(next)).isEmpty()
                && ledger.entries(next).isEmpty();
    }

    private void decode(LedgerEntry entry) throws IOException, InterruptedException {
        byte[] lines = rawCopy(entry);
        byte[] decoded = registry.decodeKept(lines);
        if (Arrays.equals(lines, decoded)) {
            return;
        }
        if (entry.corrections().isPresent()) {
            LOG.warn(
                    "{}: decoding would undo its corrections; reprocess it with --without-corrections",
                    entry.file().name());
            return;
        }
        // A new version that keeps its place in time, which decides between rows with the same key.
        Instant time = entry.modified().plusMillis(1);
        CollectedInput input = MessageRange.input(entry.file().name(), decoded, time);
        handOver.store(input, decoded);
        handOver.add(input);
        handOver.close();
    }

    /** Empty if the copy is no longer kept. */
    private byte[] rawCopy(LedgerEntry entry) throws IOException, InterruptedException {
        if (entry.raw().isEmpty()) {
            return new byte[0];
        }
        RawCopy raw = entry.raw().get();
        return hdfs.bytes(raw.path())
                .map(all -> Arrays.copyOfRange(
                        all, Math.toIntExact(raw.offset()), Math.toIntExact(raw.offset() + entry.bytes())))
                .orElse(new byte[0]);
    }
}
