package io.landfall.bench.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.ContractFiles;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.FreePorts;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A local system for the benchmark: only what the job needs, on free ports, with its data in one folder. */
final class BenchSystem {
    private static final List<String> PROCESSES = List.of("kafka", "namenode", "datanode", "jobmanager", "taskmanager");
    private static final List<String> REPORTS = List.of("report");
    private static final List<String> COLLECTOR = List.of("collect");
    private static final List<String> PUBLISHER = List.of("database", "publish");
    private static final String NUMBER_OF_CALLS = "NumOps";
    private static final Set<String> DATA_NODE_CALLS = Set.of(
            "SendHeartbeat",
            "BlockReport",
            "BlockReceivedAndDeleted",
            "RegisterDatanode",
            "VersionRequest",
            "SendLifeline",
            "CommitBlockSynchronization");

    /** The NameNode counts calls anew each second; older counts would miss the last ones. */
    private static final Duration METRICS_AGE = Duration.ofMillis(2_500);

    private final LandfallSystem system;

    private BenchSystem(LandfallSystem system) {
        this.system = system;
    }

    /** Folder of the system's data below the contestant's. */
    static Path var(Path folder) {
        return folder.resolve("system");
    }

    /** Starts every process and the job. */
    static BenchSystem up(ContestantOptions options) throws IOException, InterruptedException {
        Path var = var(options.folder());
        Map<String, String> environment = FreePorts.forSystem();
        environment.put(Setting.CHECKPOINT_INTERVAL.variable(), "10s");
        environment.put(Setting.PARALLELISM.variable(), Integer.toString(options.threads()));
        environment.put(Setting.SENTINEL.variable(), "none");
        environment.put(Setting.VAR.variable(), var.toString());
        environment.put(Setting.DATASETS.variable(), options.datasets().toString());
        Path forms = options.datasets().resolveSibling("reports");
        if (Files.isDirectory(forms)) {
            environment.put(Setting.REPORTS.variable(), forms.toString());
        }

        LandfallSystem system = new LandfallSystem(LocalSettings.of(new Home(options.home()), environment));
        system.settings().home().checkBuilt();
        Files.createDirectories(system.settings().path(Setting.INBOX));
        Files.createDirectories(system.settings().path(Setting.OUTBOX));
        BenchSystem started = new BenchSystem(system);
        Terminal log = new Terminal(System.err, System.err, false, false);
        try {
            new Launcher(system, log).up(PROCESSES);
            system.job(log::say).start(system.settings().home().jobJar());
        } catch (StartException e) {
            started.end();
            throw new IOException(e);
        }
        return started;
    }

    /** Starts what reads topics. */
    void startCollector() throws IOException, InterruptedException {
        new Launcher(system, new Terminal(System.err, System.err, false, false)).up(COLLECTOR);
    }

    /** Starts the report service; returns its outbox. */
    Path startReports() throws IOException, InterruptedException {
        new Launcher(system, new Terminal(System.err, System.err, false, false)).up(REPORTS);
        return system.settings().path(Setting.OUTBOX);
    }

    /** Starts PostgreSQL and the publisher; returns a connection as the owner. */
    Connection publish() throws IOException, InterruptedException, SQLException {
        new Launcher(system, new Terminal(System.err, System.err, false, false)).up(PUBLISHER);
        LocalSettings settings = system.settings();
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:"
                        + settings.port(Setting.PORT_POSTGRES).port() + "/landfall",
                "landfall",
                Files.readString(settings.var("postgres/landfall-password")));
    }

    String bootstrapServers() {
        return system.settings().bootstrapServers();
    }

    ContractFiles files() {
        return new WebHdfsFiles(system.webHdfs());
    }

    WebHdfs hdfs() {
        return system.webHdfs();
    }

    Path inbox() {
        return system.settings().path(Setting.INBOX);
    }

    Duration settle() {
        String text = Setting.SETTLE.defaultValue();
        return Duration.parse("PT" + text);
    }

    /** Ids of processes that run. */
    List<Long> pids(String... names) throws IOException {
        List<Long> pids = new ArrayList<>();
        for (String name : names) {
            system.table().find(name).map(RunningProcess::pid).ifPresent(pids::add);
        }
        return pids;
    }

    /** How often the job was started again because something failed. */
    Optional<String> lastFailure() throws IOException, InterruptedException {
        var job = system.job(line -> {}).current();
        return job.isEmpty()
                ? Optional.of("the job is gone")
                : system.flink().lastFailure(job.get().id());
    }

    /** Bytes of the job's newest checkpoint; 0 if there is none. */
    long checkpointBytes() throws IOException, InterruptedException {
        Optional<FlinkRest.Job> job = system.job(line -> {}).current();
        return job.isEmpty() ? 0 : system.flink().lastCheckpointBytes(job.get().id());
    }

    /** Calls that clients made of the NameNode since it started; those of DataNodes are not counted. */
    long nameNodeCalls() throws IOException, InterruptedException {
        Thread.sleep(METRICS_AGE.toMillis());
        URI listing = system.webHdfs().address("");
        URI address = URI.create("http://%s:%d/jmx?qry=Hadoop:service=NameNode,name=RpcDetailedActivityForPort*"
                .formatted(listing.getHost(), listing.getPort()));
        long calls = 0;
        for (JsonNode bean : new JsonHttpClient().getJson(address).path("beans")) {
            for (Map.Entry<String, JsonNode> metric : bean.properties()) {
                String name = metric.getKey();
                boolean ofClient = name.endsWith(NUMBER_OF_CALLS)
                        && !DATA_NODE_CALLS.contains(name.substring(0, name.length() - NUMBER_OF_CALLS.length()));
                calls += ofClient ? metric.getValue().asLong() : 0;
            }
        }
        return calls;
    }

    /** Ends what an earlier benchmark left in the folder of its system, such as one that was killed. */
    static void endLeftovers(Path home, Path var) throws IOException, InterruptedException {
        Map<String, String> environment = Map.of(Setting.VAR.variable(), var.toString());
        new BenchSystem(new LandfallSystem(LocalSettings.of(new Home(home), environment))).end();
    }

    /** Kills every process; the data are not needed any more. */
    void end() throws IOException, InterruptedException {
        for (String name : Stream.of(PROCESSES, PUBLISHER, REPORTS, COLLECTOR)
                .flatMap(List::stream)
                .toList()) {
            system.table().discard(name);
        }
    }
}
