package io.landfall.job.upgrade.migration;

import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.LegacyLayout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonTypeInformation;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.Hdfs.Child;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * The bounded job that the deployer runs before the streaming job if there are data of 0.1. It has no state in Flink:
 * after an interruption it starts again, and finds on HDFS what is done.
 */
public final class Migration {
    private Migration() {}

    /** Adds its only task to the environment. */
    public static void define(StreamExecutionEnvironment env, JobSettings settings, Sink<StageEvent> events) {
        env.getCheckpointConfig().disableCheckpointing();
        env.setParallelism(1);
        env.fromSequence(1, 1)
                .uid("start-migration")
                .name("Start once")
                .<StageEvent>flatMap((once, out) -> run(settings, out::collect))
                .returns(JsonTypeInformation.of(StageEvent.class))
                .uid("migrate-files")
                .name("Migrate the files of 0.1")
                .sinkTo(events)
                .uid("publish-migrated")
                .name("Publish events");
    }

    /** Migrates all datasets, and writes {@link LegacyLayout#SUMMARY}. The streaming job must not run meanwhile. */
    public static void run(JobSettings settings, Consumer<StageEvent> events) throws IOException {
        Hdfs hdfs = Hdfs.connect(settings.hdfs());
        LegacyArchive archive = new LegacyArchive(hdfs);
        archive.fill();
        Set<String> inForce = new ContractStore(hdfs).inForce().keySet();
        List<String> summary = new ArrayList<>();
        for (String dataset : archive.datasets()) {
            summary.addAll(new MigrateDataset(settings, hdfs, dataset, events).run());
            if (!inForce.contains(dataset)) {
                summary.add(dataset + " has no contract in force; apply one to use its rows");
            }
        }
        for (Child marker : hdfs.list(Layout.PAUSED)) {
            if (marker.name().endsWith(".json")) {
                String dataset = marker.name().replace(".json", "");
                Message paused = Message.of("migration.paused").with("dataset", dataset);
                events.accept(pauseEvent(dataset, marker.modified(), paused));
                summary.add(paused.english());
            }
        }
        summary.add("what 0.1 stored stays in " + LegacyLayout.ARCHIVE + " on HDFS");
        hdfs.write(LegacyLayout.SUMMARY, String.join("\n", summary).getBytes(StandardCharsets.UTF_8));
    }

    /** The bot's database is new, and knows of a pause only by its event. */
    private static StageEvent pauseEvent(String dataset, Instant since, Message message) {
        String id = "migration-pause-" + dataset;
        return StageEvent.of(
                id + "-result",
                dataset,
                StageEvent.FLINK_JOB,
                since,
                new CommandResult(id, Outcome.DONE, message, Optional.of("pause"), Optional.of(dataset)));
    }
}
