package io.landfall.local.system;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.kafka.ConsumerGroups;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.Priority;
import io.landfall.local.process.Probe;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Declares the services beside the streaming job. */
final class ServiceProcesses {
    /** The consumer group that the bot reads events as. */
    private static final String BOT_GROUP = "landfall-bot";

    /** Planning calls thousands of Spark's methods too rarely to repay their compilation. The rows of a large report pass these counts at once. */
    private static final List<String> FEWER_COMPILATIONS = List.of(
            "-XX:Tier3InvocationThreshold=2000",
            "-XX:Tier3MinInvocationThreshold=1000",
            "-XX:Tier3CompileThreshold=10000",
            "-XX:Tier4InvocationThreshold=150000",
            "-XX:Tier4CompileThreshold=300000",
            "-XX:Tier4BackEdgeThreshold=300000");

    private final LocalSettings settings;
    private final JsonHttpClient http;
    private final ProcessDefaults defaults;
    private final Metrics metrics;

    ServiceProcesses(LocalSettings settings, JsonHttpClient http) {
        this.settings = settings;
        this.http = http;
        this.defaults = new ProcessDefaults(settings);
        this.metrics = new Metrics(settings);
    }

    /** Makes a report when a file is sealed, or on command; Spark runs inside it. */
    ProcessSpec.Declaration report() {
        return metrics.agent(defaults.process("report", "Report service"), "report", Setting.PORT_REPORT_METRICS)
                .jars(settings.home().lib("report"))
                .main("io.landfall.report.ReportService")
                // Unlike the parallel collector, the serial one returns memory after a report.
                .jvm(ProcessDefaults.COPIER)
                .jvm(FEWER_COMPILATIONS)
                .jvm(defaults.onlyRowsOptimised())
                .jvm("@" + settings.home().jdkOpenings("report"))
                .jvm("@" + settings.home().sparkMetrics())
                .jvm("-Xms48m", "-Xmx1g")
                .environment(settings.forParts())
                .heartbeat()
                .mayRest()
                .prepare(() -> defaults.hdfsStorage().writeClientConfiguration(defaults.folder("report")))
                .listens(settings.port(Setting.SPARK_UI_PORT));
    }

    /** Keeps the tables in PostgreSQL equal to the rows that count. */
    ProcessSpec.Declaration publish() {
        ProcessSpec.Declaration publish = defaults.process("publish", "Publisher of rows")
                .jars(settings.home().lib("publish"))
                .main("io.landfall.publish.PublishMain")
                .jvm(ProcessDefaults.COPIER)
                .jvm("-Xms16m", "-Xmx128m", defaults.onlyRowsOptimised())
                // What a person waits for, such as a report or a receipt, goes before copies of rows.
                .priority(Priority.LOW)
                .environment(settings.forPublisher())
                .heartbeat()
                .prepare(settings::writeSecrets);
        return settings.hasOwnRows()
                ? publish.readyWhen(ProcessDefaults::checkSaidReady, ProcessDefaults.START_TIMEOUT)
                : publish;
    }

    /** Fetches rows from the APIs that contracts name. */
    ProcessSpec.Declaration collect() {
        return defaults.process("collect", "Collector of rows")
                .jars(settings.home().lib("collect"))
                .main("io.landfall.collect.CollectMain")
                .jvm(ProcessDefaults.COPIER)
                .jvm("-Xms16m", "-Xmx512m", defaults.onlyRowsOptimised())
                .environment(settings.forCollector())
                .heartbeat()
                .mayRest()
                .jvm("-Dlandfall.windowJob=" + windowJob())
                .prepare(() -> {
                    settings.writeSecrets();
                    writeWindowJob();
                })
                .readyWhen(ProcessDefaults::checkSaidReady, ProcessDefaults.START_TIMEOUT);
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

    /** Keeps schemas of messages in Avro; runs only if it is asked for. */
    ProcessSpec.Declaration registry() {
        ListenPort port = settings.port(Setting.PORT_REGISTRY);
        Path lib = settings.home().root().resolve("deploy/registry/target/lib");
        return defaults.process("registry", "Schema registry")
                .jars(lib)
                .jars(lib.resolve("lib"))
                .main("io.quarkus.runner.GeneratedMain")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmx160m", "-Dquarkus.http.host=127.0.0.1", "-Dquarkus.http.port=" + port.port())
                .environment(Map.of("REGISTRY_DATASOURCE_URL", "jdbc:h2:file:" + settings.var("registry/schemas")))
                .listens(port)
                .probe(Probe.http(port))
                .prepare(() -> {
                    if (!Files.isDirectory(lib)) {
                        throw Refusal.broken("no jars in " + lib + "; ./landfall up registry fetches them");
                    }
                })
                .readyWhen(
                        process -> http.getJson(port.http().resolve("/apis/ccompat/v7/subjects")),
                        ProcessDefaults.START_TIMEOUT);
    }

    /** Answers like the APIs of the examples; runs only if it is asked for. */
    ProcessSpec.Declaration sampleApis() {
        ListenPort port = settings.port(Setting.PORT_SAMPLE_APIS);
        return defaults.process("sample-apis", "Stand-ins for APIs")
                .jars(settings.home().launcher().resolve("lib"))
                .main("io.landfall.samples.SampleApis", Integer.toString(port.port()), "1")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms16m", "-Xmx64m")
                .listens(port)
                .probe(Probe.http(port))
                .readyWhen(process -> http.get(port.http()), ProcessDefaults.START_TIMEOUT);
    }

    /** Restarts the others, rotates their logs, and makes the daily backup. */
    ProcessSpec.Declaration supervisor() {
        return defaults.process("supervisor", "Supervisor")
                .jars(settings.home().launcher())
                .jars(settings.home().launcher().resolve("lib"))
                .main(
                        "io.landfall.local.supervision.Supervisor",
                        settings.home().root().toString(),
                        settings.var().toString())
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Dlandfall.log.level=error") // of its libraries
                .jvm("-Xms8m", "-Xmx256m", "-Dlandfall.process.options=" + String.join(" ", ProcessDefaults.EXTRA));
    }

    /** The chat for those who have no Telegram bot yet. */
    ProcessSpec.Declaration chat() {
        return defaults.process("chat", "Local chat")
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
                .jvm("-Xms6m", "-Xmx96m")
                .listens(settings.port(Setting.PORT_CHAT))
                .probe(Probe.http(settings.port(Setting.PORT_CHAT)))
                .readyWhen(process -> http.get(settings.port(Setting.PORT_CHAT).http()), ProcessDefaults.START_TIMEOUT);
    }

    /** Reports to people in Telegram, and accepts their commands. */
    ProcessSpec.Declaration bot() {
        return metrics.agent(defaults.process("bot", "Telegram bot"), "bot", Setting.PORT_BOT_METRICS)
                .jars(settings.home().lib("bot"))
                .main("io.landfall.bot.BotMain")
                .jvm("-Dlandfall.worker.classpath=" + settings.home().lib("bot") + "/worker/*")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms24m", "-Xmx192m")
                .environment(settings.forBot())
                .prepare(settings::writeSecrets)
                .listens(settings.port(Setting.PORT_WEB))
                .probe(Probe.http(
                        settings.web().listen().replaceFirst("^(0\\.0\\.0\\.0|::)$", "127.0.0.1"),
                        settings.port(Setting.PORT_WEB)))
                .readyWhen(this::checkBot, ProcessDefaults.START_TIMEOUT);
    }

    private void checkBot(RunningProcess process) throws IOException, InterruptedException {
        if (!new BotLog(process.output()).hasStarted()) {
            throw new IOException("Telegram has not said which bot it is");
        }
        ConsumerGroups.checkReading(settings.bootstrapServers(), BOT_GROUP);
    }
}
