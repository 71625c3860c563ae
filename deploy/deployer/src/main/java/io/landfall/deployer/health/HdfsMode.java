package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notices that nothing can be written to HDFS. */
final class HdfsMode implements HealthCheck {
    /** HDFS starts in safe mode. */
    private static final Duration USUAL = Duration.ofSeconds(30);

    /** A DataNode leaves a gigabyte to other programs, and a block needs 128 MB more. */
    private static final long LEAST_BYTES = 1152L << 20;

    private final WebHdfs hdfs;
    private @Nullable Instant fullSince;

    HdfsMode(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public Optional<ServiceHealth> judge(Instant now) throws IOException, InterruptedException {
        WebHdfs.State state = hdfs.state();
        boolean full = state.dataNodes() > 0 && state.freeBytes() / state.dataNodes() < LEAST_BYTES;
        if (state.takesFiles() && !full) {
            fullSince = null;
            return Optional.of(new ServiceHealth(ServiceState.RUNNING, Message.of("service.hdfs.running")));
        }
        if (fullSince == null) {
            fullSince = now;
        }
        if (Duration.between(fullSince, now).compareTo(USUAL) < 0) {
            return Optional.empty();
        }
        return Optional.of(new ServiceHealth(
                ServiceState.DOWN, full ? Message.of("service.hdfs.full") : Message.of("service.hdfs.safe-mode")));
    }
}
