package io.landfall.local.supervision;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.local.mount.UploadGuard;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.system.LandfallSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Ends the mount when its {@link UploadGuard} finds a danger. {@link KeepRunning} starts it again. */
final class GuardUploads {
    /** Most uploads are over within one interval, and cost no further request. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final ProcessTable table;
    private final IoSupplier<UploadGuard> guards;
    private final Consumer<String> log;

    GuardUploads(ProcessTable table, IoSupplier<UploadGuard> guards, Consumer<String> log) {
        this.table = table;
        this.guards = guards;
        this.log = log;
    }

    /** Follows one life of the mount, or waits a while if it does not run. */
    void step() throws IOException, InterruptedException {
        Optional<RunningProcess> mount = table.find(LandfallSystem.MOUNT);
        if (mount.isEmpty()) {
            Thread.sleep((table.isExpected(LandfallSystem.MOUNT) ? INTERVAL : Duties.INTERVAL).toMillis());
            return;
        }
        UploadGuard guard = guards.get();
        while (mount.get().isAlive()) {
            Optional<String> danger = guard.check();
            if (danger.isPresent()) {
                table.killForRestart(mount.get());
                log.accept("mount was ended so that it overwrites nothing: " + danger.get());
                return;
            }
            Thread.sleep(INTERVAL.toMillis());
        }
    }
}
