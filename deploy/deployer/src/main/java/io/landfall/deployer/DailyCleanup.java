package io.landfall.deployer;

import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;

/**
 * Asks the streaming job once a day to remove unused files from HDFS. The command's id contains the day, so a restarted
 * deployer may send it again: the job executes it once.
 */
final class DailyCleanup {
    private final DeployerKafkaClient client;
    private LocalDate requested = LocalDate.MIN;

    DailyCleanup(DeployerKafkaClient client) {
        this.client = client;
    }

    /** Sends today's command unless this process has sent it. */
    void requestIfDue(Instant now) throws IOException, InterruptedException {
        LocalDate today = now.atZone(ZoneOffset.UTC).toLocalDate();
        if (today.equals(requested)) {
            return;
        }
        String id = "janitor-" + today;
        client.publish(
                StageEvent.of(id, id, StageEvent.DEPLOYER, now, new Command("janitor", Map.of(), Deployment.DEPLOYER)));
        requested = today;
    }
}
