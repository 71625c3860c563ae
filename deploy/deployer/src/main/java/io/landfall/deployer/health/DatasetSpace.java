package io.landfall.deployer.health;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Compares once a minute the space that datasets take with what their contracts allow. The files of a dataset that is full
 * wait in the inbox, as long as its mark stands on HDFS.
 */
final class DatasetSpace implements HealthCheck {
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);
    private static final List<String> FOLDERS = List.of(Layout.RAW, "curated", "quarantine");
    private static final int PERCENT = 100;
    private static final int NEARLY_FULL = 90;

    private final WebHdfs hdfs;
    private final ContractStore contracts;
    private Instant lastLook = Instant.EPOCH;

    DatasetSpace(WebHdfs hdfs) {
        this.hdfs = hdfs;
        this.contracts = new ContractStore(new WebHdfsFiles(hdfs));
    }

    /** Judges all datasets together. */
    @Override
    public Optional<ServiceHealth> judge(Instant now) throws IOException, InterruptedException {
        if (Duration.between(lastLook, now).compareTo(BETWEEN_LOOKS) < 0) {
            return Optional.empty();
        }
        lastLook = now;
        Set<String> marked = new HashSet<>();
        hdfs.list(Layout.FULL).forEach(mark -> marked.add(mark.name()));
        List<Message> findings = new ArrayList<>();
        boolean isFull = false;
        for (Map.Entry<String, String> each : contracts.inForce().entrySet()) {
            String dataset = each.getKey();
            long percent = percent(dataset, each.getValue());
            boolean full = percent >= PERCENT;
            isFull |= full;
            if (percent >= NEARLY_FULL) {
                findings.add(Message.of("service.space.used")
                        .with("dataset", dataset)
                        .with("percent", percent)
                        .with("effect", full ? Message.of("service.space.files-wait") : Message.NONE));
            }
            if (full != marked.contains(dataset)) {
                mark(dataset, full);
            }
        }
        if (findings.isEmpty()) {
            return Optional.of(new ServiceHealth(ServiceState.RUNNING, Message.of("service.space.enough")));
        }
        return Optional.of(new ServiceHealth(
                isFull ? ServiceState.DOWN : ServiceState.FAILING,
                Message.of("service.space.short").with("datasets", findings)));
    }

    private void mark(String dataset, boolean full) throws IOException, InterruptedException {
        if (full) {
            hdfs.write(Layout.full(dataset), "full\n".getBytes(StandardCharsets.UTF_8));
        } else {
            hdfs.delete(Layout.full(dataset));
        }
    }

    /** How much of its space a dataset takes; 0 if it has no limit. */
    private long percent(String dataset, String sha256) throws IOException, InterruptedException {
        Optional<Long> most;
        try {
            DatasetContract contract = contracts.contract(dataset, sha256);
            most = contract.arrival().keep().bytes();
        } catch (InvalidContractException e) {
            return 0; // the job reports it
        }
        if (most.isEmpty()) {
            return 0;
        }
        long used = 0;
        for (String folder : FOLDERS) {
            used += hdfs.length(folder + "/" + dataset);
        }
        return Math.round((double) used * PERCENT / most.get());
    }
}
