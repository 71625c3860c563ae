package io.landfall.local.system;

import io.landfall.deployer.LegacyMigration;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the migration from Landfall 0.1 during a start. It has no timeout, since it takes as long as there are data. */
final class MigrationWait {
    private static final long POLL_MILLIS = 500;

    private final LandfallSystem system;
    private final Consumer<String> report;
    private boolean seen;

    MigrationWait(LandfallSystem system, Consumer<String> report) {
        this.system = system;
        this.report = report;
    }

    /** Waits while the migration's job runs. Returns whether it ran. */
    boolean await() throws IOException, InterruptedException {
        JobControl jobs = system.job(report);
        String shown = "";
        for (Optional<FlinkRest.Job> job = jobs.migration(); job.isPresent(); job = jobs.migration()) {
            String state = system.flink()
                    .lastFailure(job.get().id())
                    .map(failure -> "trying again after: " + Terminal.plain(failure))
                    .orElse("the data are of Landfall 0.1; its files land again (docs/server/upgrading.md)");
            if (!state.equals(shown)) {
                report.accept(state);
            }
            shown = state;
            seen = true;
            Thread.sleep(POLL_MILLIS);
        }
        return !shown.isEmpty();
    }

    /** Reports the result, if this start has waited for it. */
    void reportSummary() throws IOException, InterruptedException {
        if (seen) {
            new LegacyMigration(system.flink(), system.webHdfs()).summary().forEach(report);
        }
    }
}
