package io.landfall.publish.cassandra;

import io.landfall.servers.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A Cassandra node on loopback, from the jars that the profile {@code examples} lays out. */
final class CassandraServer implements AutoCloseable {
    private static final Path HOME = Path.of("../../deploy/cassandra");
    private static final Path LIB = HOME.resolve("target/lib");

    private final Process process;
    private final int port;

    /** Starts the process; see {@link #awaitStart}. */
    CassandraServer(Path folder) throws IOException {
        Path settings = folder.resolve("cassandra.yaml");
        port = ServerProcess.freePort();
        Files.writeString(settings, """
                partitioner: org.apache.cassandra.dht.Murmur3Partitioner
                endpoint_snitch: SimpleSnitch
                seed_provider:
                  - {class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "127.0.0.1:%2$d"}]}
                listen_address: 127.0.0.1
                rpc_address: 127.0.0.1
                native_transport_port: %1$d
                storage_port: %2$d
                commitlog_sync: periodic
                commitlog_sync_period: 10000ms
                write_request_timeout: 20s
                """.formatted(port, ServerProcess.freePort()));
        process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-Xmx512m",
                        "-XX:TieredStopAtLevel=1",
                        "-javaagent:" + agent(),
                        "@" + HOME.resolve("jdk-openings"),
                        "-Dlogback.configurationFile=" + HOME.resolve("logback.xml"),
                        "-Dcassandra.config=" + settings.toUri(),
                        "-Dcassandra.storagedir=" + folder,
                        "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                        "-Dcassandra.ring_delay_ms=100",
                        "-Dcassandra-foreground=yes",
                        "-cp",
                        HOME + "/target/*:" + LIB + "/*",
                        "org.apache.cassandra.service.CassandraDaemon")
                .redirectErrorStream(true)
                .start();
    }

    private static Path agent() throws IOException {
        if (!Files.isDirectory(LIB)) {
            throw new IOException(LIB + " is missing; run Maven with -Pexamples");
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(LIB, "jamm-*.jar")) {
            return jars.iterator().next();
        }
    }

    /** Waits until it accepts clients. */
    void awaitStart() throws IOException {
        StringBuilder log = new StringBuilder();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.contains("Startup complete")) {
                    return;
                }
                log.append(line).append('\n');
            }
        }
        throw new IOException("Cassandra has ended:\n" + log);
    }

    CassandraAddress address(String keyspace) {
        return CassandraAddress.of("cassandra://127.0.0.1:" + port + "/" + keyspace, "");
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
