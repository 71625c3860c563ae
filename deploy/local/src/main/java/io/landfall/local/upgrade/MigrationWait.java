package io.landfall.local.upgrade;

import io.landfall.deployer.Connections;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.deployer.upgrade.LegacyMigration;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the migration from Landfall 0.1 during a start. It has no timeout, since it takes as long as there are data. */
public final class MigrationWait {
    private static final long POLL_MILLIS = 500;

    private final Connections connections;
    private final Consumer<String> report;
    private boolean seen;

    public MigrationWait(Connections connections, Consumer<String> report) {
        this.connections = connections;
        this.report = report;
    }

    /** Waits while the migration's job runs. Returns whether it ran. */
    public boolean await() throws IOException, InterruptedException {
        JobControl jobs = connections.job(report);
        String shown = "";
        for (Optional<FlinkRest.Job> job = jobs.migration(); job.isPresent(); job = jobs.migration()) {
            String state = connections
                    .flink()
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
    public void reportSummary() throws IOException, InterruptedException {
        if (seen) {
            new LegacyMigration(connections.flink(), connections.webHdfs())
                    .summary()
                    .forEach(report);
        }
    }
}
