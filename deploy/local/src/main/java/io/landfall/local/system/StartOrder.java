package io.landfall.local.system;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.deployer.Connections;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which process starts first. A process starts as soon as those that it comes after are ready, so that many start at the same
 * time. They end in the opposite order of the list.
 */
final class StartOrder {
    private static final Set<String> ON_DEMAND = Set.of("cassandra", "registry", "sample-apis", "supervisor");

    private final LocalSettings settings;
    private final StorageProcesses storage;
    private final JobProcesses job;
    private final ServiceProcesses services;

    StartOrder(LocalSettings settings, ProcessTable table, Connections connections, JsonHttpClient http) {
        this.settings = settings;
        this.storage = new StorageProcesses(settings, table, connections);
        this.job = new JobProcesses(settings, table, connections);
        this.services = new ServiceProcesses(settings, http);
    }

    /** Every process that there can be. None waits for a process that the settings leave out. */
    List<ProcessSpec> all() {
        return Stream.of(
                        storage.mount(),
                        storage.kafka(),
                        storage.nameNode(),
                        storage.dataNode(),
                        storage.database(),
                        // A TaskManager waits half a minute for its lost JobManager before it accepts a new one.
                        job.jobManager().restarts("taskmanager"),
                        job.taskManager().after("jobmanager"),
                        job.deployer().after("kafka", "namenode", "datanode", "jobmanager", "mount"),
                        // Spark starts as slowly as all others together, and only sealed files need it.
                        services.report().after("deployer"),
                        services.publish().after("datanode", "database", "mount"),
                        services.collect().after("kafka", "datanode"),
                        services.chat().after("mount"),
                        // A new database of the bot is filled from its copy on HDFS.
                        services.bot().after("kafka", "datanode", "database", "chat", "mount"),
                        storage.cassandra(),
                        services.registry(),
                        services.sampleApis(),
                        // Starts when all others are ready, and ends last. ./landfall serve takes its place.
                        services.supervisor())
                .map(ProcessSpec.Declaration::build)
                .toList();
    }

    /** Those that start without being named. */
    List<ProcessSpec> wanted() {
        return all().stream()
                .filter(spec -> isUsed(spec.name()) && !ON_DEMAND.contains(spec.name()))
                .toList();
    }

    List<ProcessSpec> leftOut() {
        return all().stream().filter(spec -> !isUsed(spec.name())).toList();
    }

    private boolean isUsed(String name) {
        return switch (name) {
            case "mount" -> !settings.cloud().remote().isEmpty();
            case "chat" -> settings.usesLocalChat();
            case "database" -> settings.usesOwnDatabase();

            default -> true;
        };
    }
}
