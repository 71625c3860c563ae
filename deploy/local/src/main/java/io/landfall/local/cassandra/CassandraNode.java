package io.landfall.local.cassandra;

import io.landfall.deployer.terminal.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One small Cassandra node, from jars that are only there if somebody asked for it.
 *
 * @param home folder with the jars and options
 * @param data folder for its data
 * @param port where it answers CQL
 * @param storagePort where it would answer other nodes
 */
public record CassandraNode(Path home, Path data, int port, int storagePort) {
    /** What runs. */
    public static final String MAIN = "org.apache.cassandra.service.CassandraDaemon";

    /** Folder of the jar that lets Cassandra start without a security manager. It precedes {@link #lib} on the class path. */
    public Path patch() {
        return home.resolve("target");
    }

    public Path lib() {
        return home.resolve("target/lib");
    }

    /** Options of its virtual machine, with a configuration in a folder. */
    public List<String> jvm(Path folder) {
        return List.of(
                "-javaagent:" + agent().orElse(lib().resolve("jamm.jar")),
                "@" + home.resolve("jdk-openings"),
                "-Dlogback.configurationFile=" + home.resolve("logback.xml"),
                "-Dcassandra.config=file://" + folder.resolve("cassandra.yaml"),
                "-Dcassandra.storagedir=" + data,
                "-Dcassandra-foreground=yes",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dcassandra.superuser_setup_delay_ms=0",
                "-Dcassandra.ring_delay_ms=100",
                "-Dcassandra.initial_token=0");
    }

    /** Measures objects for it. */
    private Optional<Path> agent() {
        String[] agents = lib().toFile().list((folder, name) -> name.startsWith("jamm-"));
        return agents == null || agents.length == 0 ? Optional.empty() : Optional.of(lib().resolve(agents[0]));
    }

    /**
     * Writes its configuration.
     *
     * @throws Refusal if its jars are not there
     */
    public void writeConfiguration(Path folder) throws IOException {
        if (agent().isEmpty()) {
            throw Refusal.broken(
                    "no jars in " + lib() + "; ./landfall up cassandra, without Landfall running, fetches them");
        }
        Files.createDirectories(folder);
        Files.createDirectories(data);
        Files.writeString(folder.resolve("cassandra.yaml"), """
                cluster_name: landfall
                num_tokens: 1
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                seed_provider:
                  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                    parameters:
                      - seeds: "127.0.0.1:%2$d"
                listen_address: 127.0.0.1
                rpc_address: 127.0.0.1
                storage_port: %2$d
                native_transport_port: %1$d
                commitlog_sync: periodic
                commitlog_sync_period: 10000ms
                data_file_directories: ["%3$s/data"]
                commitlog_directory: "%3$s/commitlog"
                saved_caches_directory: "%3$s/saved_caches"
                hints_directory: "%3$s/hints"
                cdc_raw_directory: "%3$s/cdc_raw"
                file_cache_size: 32MiB
                networking_cache_size: 16MiB
                memtable_heap_space: 48MiB
                memtable_offheap_space: 48MiB
                commitlog_segment_size: 8MiB
                commitlog_total_space: 128MiB
                key_cache_size: 4MiB
                concurrent_reads: 4
                concurrent_writes: 4
                concurrent_counter_writes: 2
                concurrent_compactors: 1
                """.formatted(port, storagePort, data));
    }
}
