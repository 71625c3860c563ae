package io.landfall.local.system;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Connections;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.kafka.ConsumerGroups;
import io.landfall.deployer.kafka.Topics;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.cassandra.CassandraNode;
import io.landfall.local.flink.FlinkCluster;
import io.landfall.local.hdfs.HdfsStorage;
import io.landfall.local.kafka.BrokerStorage;
import io.landfall.local.process.FreePorts;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.PortCheck;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.RunningProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Landfall on one machine: every process, what it needs, and how to know that it works. {@link #processes()} is the map
 * of the system; all of it listens on loopback only.
 */
public final class LandfallSystem {
    /** Name of the local chat's process, which only runs without a token of a real bot. */
    public static final String CHAT = "chat";

    /** Name of the deployer's process, which starts the job whenever there is none. */
    public static final String DEPLOYER = "deployer";

    /** Name of the process with PostgreSQL, unless there is another one or none. */
    public static final String DATABASE = "database";

    private static final String SAMPLE_APIS = "sample-apis";
    private static final String CASSANDRA = "cassandra";
    private static final String REGISTRY = "registry";

    /** Processes that only run if somebody names them. */
    private static final Set<String> ON_DEMAND = Set.of(SAMPLE_APIS, CASSANDRA, REGISTRY);

    private static final String PUBLISH = "publish";

    /** The consumer group that the bot reads events as. */
    private static final String BOT_GROUP = "landfall-bot";

    /** Enough on a busy machine; a process that ends meanwhile is noticed at once. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Pattern READY = Pattern.compile(" - (\\w+: )?ready\\b");

    private final LocalSettings settings;
    private final ProcessTable table;
    private final JsonHttpClient http = JsonHttpClient.forCommands();
    private final ProcessDefaults defaults;
    private final Metrics metrics;
    private final Connections connections;

    /** Describes the system of these settings. */
    public LandfallSystem(LocalSettings settings) {
        this.settings = settings;
        this.table = new ProcessTable(settings.var("run"), settings.var("logs"), ProcessDefaults.javaCommand());
        this.defaults = new ProcessDefaults(settings);
        this.metrics = new Metrics(settings);
        this.connections = new Connections(
                http,
                loopback(settings.port(Setting.PORT_FLINK)),
                loopback(settings.port(Setting.PORT_WEBHDFS)),
                settings.hdfs(),
                settings.bootstrapServers());
    }

    /** Every process that these settings ask for, in the order of the data; they end in the opposite order. */
    public List<ProcessSpec> processes() {
        return everyProcess().stream()
                .filter(spec -> settings.usesLocalChat() || !spec.name().equals(CHAT))
                .filter(spec -> settings.usesOwnDatabase() || !spec.name().equals(DATABASE))
                .filter(spec -> !ON_DEMAND.contains(spec.name()))
                .toList();
    }

    /** Every process that there can be. */
    public List<ProcessSpec> everyProcess() {
        return List.of(
                kafka(),
                nameNode(),
                dataNode(),
                database(),
                jobManager(),
                taskManager(),
                deployer(),
                report(),
                publish(),
                collect(),
                chat(),
                bot(),
                cassandra(),
                registry(),
                sampleApis());
    }

    /** Stage events and commands between the parts. */
    private ProcessSpec kafka() {
        BrokerStorage storage = new BrokerStorage(
                defaults.folder("kafka"),
                settings.var("kafka/data"),
                settings.brokerPort().port(),
                settings.port(Setting.PORT_KAFKA_CONTROLLER).port());
        ProcessSpec.Declaration kafka = defaults.process("kafka", "Kafka broker")
                .jars(settings.home().lib("kafka"))
                .main("kafka.Kafka", "server.properties")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms64m", "-Xmx384m")
                .listens(settings.brokerPort(), settings.port(Setting.PORT_KAFKA_CONTROLLER))
                .readyWhen(process -> createTopics(), START);
        ProcessSpec unprepared = kafka.build();
        return metrics.agent(kafka, "kafka", Setting.PORT_KAFKA_METRICS)
                .prepare(() -> {
                    storage.writeConfiguration();
                    if (!storage.isFormatted()) {
                        table.run(unprepared, BrokerStorage.FORMATTER, storage.formatArguments(), START);
                    }
                })
                .build();
    }

    /** Names of the files on HDFS; answers WebHDFS. */
    private ProcessSpec nameNode() {
        HdfsStorage storage = hdfsStorage();
        ProcessSpec.Declaration nameNode = defaults.process("namenode", "HDFS NameNode")
                .jars(settings.home().lib("hdfs"))
                .main(HdfsStorage.NAME_NODE)
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms64m", "-Xmx256m")
                .listens(settings.nameNodePort(), settings.port(Setting.PORT_WEBHDFS))
                .readyWhen(process -> webHdfs().checkLive(false), START);
        ProcessSpec unprepared = nameNode.build();
        return nameNode.prepare(() -> {
                    storage.writeConfiguration(defaults.folder("namenode"));
                    if (!storage.isFormatted()) {
                        table.run(
                                unprepared,
                                HdfsStorage.NAME_NODE,
                                List.of("-format", "-force", "-nonInteractive"),
                                START);
                    }
                })
                .build();
    }

    /** The blocks of the files on HDFS. */
    private ProcessSpec dataNode() {
        return defaults.process("datanode", "HDFS DataNode")
                .jars(settings.home().lib("hdfs"))
                .main(HdfsStorage.DATA_NODE)
                .jvm(ProcessDefaults.COPIER)
                .jvm("-Xms64m", "-Xmx256m")
                .listens(
                        settings.port(Setting.PORT_DATANODE),
                        settings.port(Setting.PORT_DATANODE_HTTP),
                        settings.port(Setting.PORT_DATANODE_RPC))
                .prepare(() -> hdfsStorage().writeConfiguration(defaults.folder("datanode")))
                .readyWhen(process -> webHdfs().checkLive(true), START)
                .build();
    }

    /** Plans and watches the streaming job; web UI and REST. */
    private ProcessSpec jobManager() {
        FlinkCluster cluster = flinkCluster();
        return metrics.flink(defaults.process("jobmanager", "Flink JobManager"), Setting.PORT_JOBMANAGER_METRICS)
                .jars(settings.home().lib("flink"))
                .main(FlinkCluster.JOB_MANAGER, "--configDir", ".")
                .jvm(ProcessDefaults.SMALL)
                .jvm("@" + settings.home().jdkOpenings("flink"))
                .jvm(cluster.jobManagerJvm())
                .jvm("-Dlog.file=" + table.log("jobmanager"))
                .environment(settings.forParts())
                .listens(
                        settings.port(Setting.PORT_FLINK),
                        settings.port(Setting.PORT_JOBMANAGER_RPC),
                        settings.port(Setting.PORT_JOBMANAGER_BLOB))
                .prepare(() -> {
                    cluster.writeConfiguration(defaults.folder("jobmanager"));
                    hdfsStorage().writeClientConfiguration(defaults.folder("jobmanager"));
                })
                .readyWhen(process -> flink().jobs(), START)
                .build();
    }

    /** Does the streaming job's work. */
    private ProcessSpec taskManager() {
        FlinkCluster cluster = flinkCluster();
        String resourceId = "taskmanager-" + UUID.randomUUID();
        return metrics.flink(defaults.process("taskmanager", "Flink TaskManager"), Setting.PORT_TASKMANAGER_METRICS)
                .jars(settings.home().lib("flink"))
                .main(FlinkCluster.TASK_MANAGER, "--configDir", ".")
                .arguments(cluster.taskManagerArguments(resourceId))
                .jvm(ProcessDefaults.WORKER)
                .jvm("@" + settings.home().jdkOpenings("flink"))
                .jvm(cluster.taskManagerJvm())
                .jvm("-Dlog.file=" + table.log("taskmanager"))
                .environment(settings.forParts())
                .listens(settings.port(Setting.PORT_TASKMANAGER_RPC), settings.port(Setting.PORT_TASKMANAGER_DATA))
                .prepare(() -> {
                    afterAnAccident(cluster).writeConfiguration(defaults.folder("taskmanager"));
                    hdfsStorage().writeClientConfiguration(defaults.folder("taskmanager"));
                })
                .after("jobmanager")
                .readyWhen(process -> flink().checkTaskManager(resourceId), START)
                .build();
    }

    /**
     * A TaskManager that was killed is followed by one at another port: the JobManager still tries the old one, and two
     * that connect to each other at the same time can end up each reading from the connection that the other closed, until the TaskManager ends itself after five minutes.
     */
    private FlinkCluster afterAnAccident(FlinkCluster cluster) throws IOException {
        if (!table.died("taskmanager")) {
            return cluster;
        }
        try (FreePorts ports = new FreePorts()) {
            return cluster.withTaskManagerAt(ports.next());
        }
    }

    /** Starts the job whenever there is none, and other releases of it on command. */
    private ProcessSpec deployer() {
        return metrics.agent(defaults.process(DEPLOYER, "Deployer"), "deployer", Setting.PORT_DEPLOYER_METRICS)
                .jars(settings.home().root().resolve("cli/target"))
                .jars(settings.home().launcher())
                .jars(settings.home().launcher().resolve("lib"))
                .environment(settings.forCommands())
                .main(
                        "io.landfall.local.command.CommandServer",
                        "--jar=" + settings.home().jobTarget(),
                        "--flink=" + loopback(settings.port(Setting.PORT_FLINK)),
                        "--webhdfs=" + loopback(settings.port(Setting.PORT_WEBHDFS)),
                        "--hdfs=" + settings.hdfs(),
                        "--kafka=" + settings.bootstrapServers(),
                        "--parallelism=" + settings.parallelism(),
                        "--copies=" + settings.var("releases"))
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmx256m", "-Dlandfall.home=" + settings.home().root())
                .listens(settings.commandPort())
                .prepare(() -> {
                    Files.createDirectories(settings.var("releases"));
                    settings.writeSecrets();
                })
                .after("kafka", "namenode", "datanode", "jobmanager")
                .readyWhen(process -> checkJob(), START)
                .build();
    }

    private void checkJob() throws IOException, InterruptedException {
        JobControl control = job(line -> {});
        if (!control.runs() && control.migration().isEmpty()) {
            throw new IOException("the job does not run"
                    + flink().jobs().stream()
                            .filter(job -> !job.hasEnded())
                            .findFirst()
                            .map(job -> ", it is " + job.state())
                            .orElse(""));
        }
    }

    /** Makes a report when a file is sealed, or on command; Spark runs inside it. */
    private ProcessSpec report() {
        return metrics.agent(defaults.process("report", "Report service"), "report", Setting.PORT_REPORT_METRICS)
                .jars(settings.home().lib("report"))
                .main("io.landfall.report.ReportService")
                // Halves what Spark's start costs; reports of many million rows take longer.
                .jvm(ProcessDefaults.WORKER)
                .jvm("@" + settings.home().jdkOpenings("report"))
                .jvm("@" + settings.home().sparkMetrics())
                .jvm("-Xms128m", "-Xmx1g")
                .environment(settings.forParts())
                .prepare(() -> hdfsStorage().writeClientConfiguration(defaults.folder("report")))
                .listens(settings.port(Setting.SPARK_UI_PORT))
                // Spark takes as much time to start as all others together, and no file needs it before it is sealed.
                .after(DEPLOYER)
                .build();
    }

    /** PostgreSQL, for people and tools that ask for rows, and for what the bot remembers. */
    private ProcessSpec database() {
        return defaults.process(DATABASE, "PostgreSQL")
                .jars(settings.home().lib("publish"))
                .main(
                        "io.landfall.publish.server.DatabaseMain",
                        settings.var("postgres").toString(),
                        Integer.toString(settings.port(Setting.PORT_POSTGRES).port()))
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms16m", "-Xmx64m")
                .listens(settings.port(Setting.PORT_POSTGRES))
                .readyWhen(LandfallSystem::checkSaidReady, START)
                .build();
    }

    /** Keeps the tables in PostgreSQL equal to the rows that count. */
    private ProcessSpec publish() {
        ProcessSpec.Declaration publish = defaults.process(PUBLISH, "Publisher of rows")
                .jars(settings.home().lib("publish"))
                .main("io.landfall.publish.PublishMain")
                .jvm(ProcessDefaults.COPIER)
                .jvm("-Xms16m", "-Xmx128m")
                .environment(settings.forPublisher())
                .prepare(settings::writeSecrets)
                .after("datanode");
        return (settings.hasOwnRows()
                        ? publish.after(DATABASE).readyWhen(LandfallSystem::checkSaidReady, START)
                        : publish)
                .build();
    }

    /** Fetches rows from the APIs that contracts name. */
    private ProcessSpec collect() {
        return defaults.process("collect", "Collector of rows")
                .jars(settings.home().lib("collect"))
                .main("io.landfall.collect.CollectMain")
                .jvm(ProcessDefaults.COPIER)
                .jvm("-Xms16m", "-Xmx512m")
                .environment(settings.forCollector())
                .jvm("-Dlandfall.windowJob=" + windowJob())
                .prepare(() -> {
                    settings.writeSecrets();
                    writeWindowJob();
                })
                .after("kafka", "datanode")
                .readyWhen(LandfallSystem::checkSaidReady, START)
                .build();
    }

    private Path windowJob() {
        return defaults.folder("collect").resolve("window-job");
    }

    /** How the collector starts the process that makes figures of a topic's rows as they come. */
    private void writeWindowJob() throws IOException {
        Home home = settings.home();
        List<String> options = new ArrayList<>(List.of(
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Xms32m",
                "-Xmx384m",
                "-Dfile.encoding=UTF-8",
                quoted("-Djava.io.tmpdir=" + ProcessSpec.temporary(defaults.folder("collect"))),
                quoted("-Dlog4j2.configurationFile=" + home.logPattern()),
                "-Dlandfall.log.level=warn"));
        options.addAll(ProcessDefaults.EXTRA);
        options.addAll(Files.readAllLines(home.jdkOpenings("flink")));
        options.add("-cp " + quoted(home.lib("flink") + "/*:" + home.jobJar()));
        Files.createDirectories(windowJob().getParent());
        Files.write(windowJob(), options);
    }

    /** A word of a file with options of {@code java}. */
    private static String quoted(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Cassandra, for datasets whose contracts want it. */
    private ProcessSpec cassandra() {
        ListenPort port = settings.port(Setting.PORT_CASSANDRA);
        CassandraNode node = new CassandraNode(
                settings.home().root().resolve("deploy/cassandra"),
                settings.var("cassandra"),
                port.port(),
                settings.port(Setting.PORT_CASSANDRA_STORAGE).port());
        return defaults.process(CASSANDRA, "Cassandra")
                .jars(node.lib())
                .main(CassandraNode.MAIN)
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms384m", "-Xmx384m", "-Xss512k", "-XX:MaxDirectMemorySize=96m")
                .jvm(node.jvm(defaults.folder(CASSANDRA)))
                .listens(port, settings.port(Setting.PORT_CASSANDRA_STORAGE))
                .prepare(() -> node.writeConfiguration(defaults.folder(CASSANDRA)))
                .readyWhen(process -> new Socket(InetAddress.getLoopbackAddress(), port.port()).close(), START)
                .build();
    }

    /** Keeps schemas of messages in Avro; runs only if it is asked for. */
    private ProcessSpec registry() {
        ListenPort port = settings.port(Setting.PORT_REGISTRY);
        Path lib = settings.home().root().resolve("deploy/registry/target/lib");
        return defaults.process(REGISTRY, "Schema registry")
                .jars(lib)
                .jars(lib.resolve("lib"))
                .main("io.quarkus.runner.GeneratedMain")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmx160m", "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=" + port.port())
                .environment(Map.of("REGISTRY_DATASOURCE_URL", "jdbc:h2:file:" + settings.var("registry/schemas")))
                .listens(port)
                .prepare(() -> {
                    if (!Files.isDirectory(lib)) {
                        throw Refusal.broken("no jars in " + lib + "; ./landfall up registry fetches them");
                    }
                })
                .readyWhen(process -> http.getJson(loopback(port).resolve("/apis/ccompat/v7/subjects")), START)
                .build();
    }

    /** Answers like the APIs of the examples; runs only if it is asked for. */
    private ProcessSpec sampleApis() {
        ListenPort port = settings.port(Setting.PORT_SAMPLE_APIS);
        return defaults.process(SAMPLE_APIS, "Stand-ins for APIs")
                .jars(settings.home().launcher().resolve("lib"))
                .main("io.landfall.samples.SampleApis", Integer.toString(port.port()), "1")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms16m", "-Xmx64m")
                .listens(port)
                .readyWhen(process -> http.get(loopback(port)), START)
                .build();
    }

    /** The chat for those who have no Telegram bot yet. */
    private ProcessSpec chat() {
        return defaults.process(CHAT, "Local chat")
                .jars(settings.home().lib("chat"))
                .main(
                        "io.landfall.chat.ChatServer",
                        "--port",
                        Integer.toString(settings.port(Setting.PORT_CHAT).port()),
                        "--data",
                        settings.var("chat").toString(),
                        "--token",
                        LocalSettings.CHAT_TOKEN,
                        "--inbox",
                        settings.path(Setting.INBOX).toString())
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms16m", "-Xmx96m")
                .listens(settings.port(Setting.PORT_CHAT))
                .readyWhen(process -> http.get(chatAddress()), START)
                .build();
    }

    /** Reports to people in Telegram, and accepts their commands. */
    private ProcessSpec bot() {
        ProcessSpec.Declaration bot = metrics.agent(
                        defaults.process("bot", "Telegram bot"), "bot", Setting.PORT_BOT_METRICS)
                .jars(settings.home().lib("bot"))
                .main("io.landfall.bot.BotMain")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmx192m")
                .environment(settings.forBot())
                .prepare(settings::writeSecrets)
                .listens(settings.port(Setting.PORT_WEB))
                .after("kafka", "datanode") // where a new database finds a copy of the last one
                .readyWhen(this::checkBot, START);
        if (settings.usesLocalChat()) {
            bot.after(CHAT);
        }
        if (settings.usesOwnDatabase()) {
            bot.after(DATABASE);
        }
        return bot.build();
    }

    /** The processes that run. */
    public ProcessTable table() {
        return table;
    }

    /** The settings that all this follows. */
    public LocalSettings settings() {
        return settings;
    }

    /** The clients of its Flink, HDFS and Kafka. */
    public Connections connections() {
        return connections;
    }

    /** Flink's REST API. */
    public FlinkRest flink() {
        return connections.flink();
    }

    /** Landfall's root on HDFS. */
    public WebHdfs webHdfs() {
        return connections.webHdfs();
    }

    private static URI loopback(ListenPort port) {
        return URI.create("http://127.0.0.1:" + port.port());
    }

    /** The streaming job. */
    public JobControl job(Consumer<String> say) {
        return connections.job(say);
    }

    /** The web page. */
    public URI pageAddress() {
        return URI.create("http://127.0.0.1:" + settings.port(Setting.PORT_WEB).port() + "/");
    }

    /** The page of the local chat. */
    public URI chatAddress() {
        return URI.create("http://127.0.0.1:" + settings.port(Setting.PORT_CHAT).port() + "/");
    }

    private HdfsStorage hdfsStorage() {
        return new HdfsStorage(
                settings.var("hdfs"),
                new HdfsStorage.Ports(
                        settings.nameNodePort().port(),
                        settings.port(Setting.PORT_WEBHDFS).port(),
                        settings.port(Setting.PORT_DATANODE).port(),
                        settings.port(Setting.PORT_DATANODE_HTTP).port(),
                        settings.port(Setting.PORT_DATANODE_RPC).port()));
    }

    private FlinkCluster flinkCluster() {
        return new FlinkCluster(
                settings.hdfs(),
                settings.parallelism(),
                new FlinkCluster.Ports(
                        settings.port(Setting.PORT_FLINK).port(),
                        settings.port(Setting.PORT_JOBMANAGER_RPC).port(),
                        settings.port(Setting.PORT_JOBMANAGER_BLOB).port(),
                        settings.port(Setting.PORT_TASKMANAGER_RPC).port(),
                        settings.port(Setting.PORT_TASKMANAGER_DATA).port()));
    }

    private void createTopics() throws IOException, InterruptedException {
        if (PortCheck.isFree(settings.brokerPort().port())) {
            throw new IOException("the broker does not listen yet");
        }
        Topics.create(settings.bootstrapServers());
    }

    /** The bot knows who it is, and reads events; its first answer from Telegram may take as long as a poll. */
    private void checkBot(RunningProcess process) throws IOException, InterruptedException {
        if (process.output().stream().noneMatch(line -> line.contains(" - bot: @"))) {
            throw new IOException("Telegram has not said which bot it is");
        }
        ConsumerGroups.checkReading(settings.bootstrapServers(), BOT_GROUP);
    }

    /** A process without a port says in its log that it is ready. */
    private static void checkSaidReady(RunningProcess process) throws IOException {
        if (process.output().stream().noneMatch(line -> READY.matcher(line).find())) {
            throw new IOException("it has not said that it is ready");
        }
    }
}
