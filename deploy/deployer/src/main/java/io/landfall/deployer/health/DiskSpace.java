package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Warns of a filling disk, and makes new files wait in the inbox while there is still room to finish those on their way. */
public final class DiskSpace implements HealthCheck {
    /** With less free space there is an alarm. */
    public static final long LOW_BYTES = 5L << 30;

    /** With less free space new files wait. */
    public static final long MIN_BYTES = 2L << 30;

    /** An alarm ends only with this much more, since each open file takes a whole block for a while. */
    private static final long MARGIN_BYTES = 1L << 29;

    private final WebHdfs hdfs;
    private @Nullable ServiceState last;

    DiskSpace(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** What is reported while files wait. */
    public static Message full(long free) {
        return Message.of("service.disk.full")
                .with("free", free >> 20)
                .with("needed", (MIN_BYTES + MARGIN_BYTES) >> 20);
    }

    /** What is reported before that. */
    public static Message low(long free) {
        return Message.of("service.disk.low").with("free", free >> 20).with("limit", MIN_BYTES >> 20);
    }

    @Override
    public Optional<ServiceHealth> judge(Instant now) throws IOException, InterruptedException {
        WebHdfs.State state = hdfs.state();
        // A DataNode has 0 until its first heartbeat. HdfsMode reports it if that lasts.
        return state.dataNodes() == 0 || state.freeBytes() == 0 || !state.takesFiles()
                ? Optional.empty()
                : Optional.of(judge(state.freeBytes() / state.dataNodes()));
    }

    ServiceHealth judge(long free) throws IOException, InterruptedException {
        ServiceHealth health = health(free);
        if (health.state() != last) {
            if (health.state() == ServiceState.DOWN) {
                hdfs.write(Layout.FULL + "/" + Layout.FULL_DISK, new byte[0]); // needs no block
            } else {
                hdfs.delete(Layout.FULL + "/" + Layout.FULL_DISK);
            }
            last = health.state();
        }
        return health;
    }

    private ServiceHealth health(long free) {
        if (free < MIN_BYTES + (last == ServiceState.DOWN ? MARGIN_BYTES : 0)) {
            return new ServiceHealth(ServiceState.DOWN, full(free));
        }
        return free < LOW_BYTES + (last == ServiceState.FAILING ? MARGIN_BYTES : 0)
                ? new ServiceHealth(ServiceState.FAILING, low(free))
                : new ServiceHealth(ServiceState.RUNNING, Message.of("service.running"));
    }
}
