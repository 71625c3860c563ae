package io.landfall.deployer;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.liveness.Heartbeat;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.health.ServiceMonitor;
import io.landfall.deployer.kafka.TopicPermissions;
import io.landfall.deployer.kafka.Topics;
import io.landfall.deployer.probe.ProbeFile;
import io.landfall.deployer.upgrade.LegacyMigration;
import io.landfall.deployer.upgrade.UpgradeGate;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Keeps the streaming job running on a cluster, and replaces its release on command. All its state is on Kafka, on HDFS
 * and in Flink, so that it can be killed and started at any time and on any host.
 */
@Command(
        name = "deployer",
        mixinStandardHelpOptions = true,
        description = "Creates the topics, starts the streaming job whenever there is none, and carries out redeploy,"
                + " rollback, rescale and savepoint.")
public final class DeployerMain implements Callable<Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(DeployerMain.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration BETWEEN_TOPICS = Duration.ofSeconds(30);

    @Option(names = "--flink", required = true, paramLabel = "url", description = "The JobManager's REST address.")
    private URI flink = URI.create("");

    @Option(names = "--webhdfs", required = true, paramLabel = "url", description = "The NameNode's HTTP address.")
    private URI webHdfs = URI.create("");

    @Option(names = "--hdfs", required = true, paramLabel = "uri", description = "Landfall's root on HDFS.")
    private URI hdfs = URI.create("");

    @Option(names = "--kafka", required = true, paramLabel = "host:port", description = "Kafka's bootstrap servers.")
    private String kafka = "";

    @Option(
            names = "--jar",
            required = true,
            paramLabel = "file",
            description = "The streaming job, or the folder where it was built.")
    private Path jar = Path.of("");

    @Option(
            names = "--parallelism",
            required = true,
            paramLabel = "n",
            description = "Parallel instances of each stage, as the job's settings say.")
    private int parallelism;

    @Option(
            names = "--copies",
            defaultValue = "${sys:java.io.tmpdir}/landfall-releases",
            paramLabel = "folder",
            description = "Keeps jars that were fetched from HDFS (default: ${DEFAULT-VALUE}).")
    private Path copies = Path.of("");

    @Option(
            names = "--certificate-end",
            defaultValue = "${env:LANDFALL_CERTIFICATE_END}",
            paramLabel = "time",
            description = "When the certificate of the web interfaces expires, such as 2027-01-31T12:00:00Z.")
    private @Nullable Instant certificateEnd;

    @Option(
            names = "--kafka-user",
            defaultValue = "${env:LANDFALL_KAFKA_USER}",
            paramLabel = "name",
            description = "An external user of the broker, who may use the topics with data.")
    private @Nullable String kafkaUser;

    @Option(
            names = "--services",
            split = ",",
            defaultValue = "report,publish,collect,bot",
            paramLabel = "name",
            description =
                    "The services that must run this release before an upgrade is finished (default: ${DEFAULT-VALUE}).")
    private List<String> services = new ArrayList<>();

    private String lastProblem = "";

    /** Runs until it is ended. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new DeployerMain()).execute(arguments));
    }

    /** Returns when its thread is interrupted. */
    @Override
    public Integer call() throws IOException, RefusedException {
        Release own = Release.of(Files.isDirectory(jar) ? Release.newestIn(jar) : jar);
        try {
            while (!createTopics()) {
                Thread.sleep(RETRY_DELAY.toMillis());
            }
            try (DeployerKafkaClient client = DeployerKafkaClient.onKafka(kafka)) {
                Connections connections = new Connections(new JsonHttpClient(), flink, webHdfs, hdfs, kafka);
                DeployerService service = service(own, connections, client);
                Thread monitor = startMonitor(connections, service, client);
                try {
                    work(service);
                } finally {
                    monitor.interrupt();
                    monitor.join();
                }
            }
        } catch (InterruptedException | org.apache.kafka.common.errors.InterruptException e) {
            LOG.info("ended");
        }
        return 0;
    }

    private DeployerService service(Release own, Connections connections, DeployerKafkaClient client) {
        FlinkRest rest = connections.flink();
        WebHdfs files = connections.webHdfs();
        JobControl job = connections.job(LOG::info);
        ReleaseStore releases = new ReleaseStore(files, copies);
        Clock clock = Clock.systemUTC();
        AcceptanceChecks acceptance = new AcceptanceChecks(rest, new ProbeFile(files), client::workSince);
        return new DeployerService(
                new DeploymentLog(files),
                releases,
                own,
                new DeploymentSteps(rest, job, releases, acceptance, hdfs, parallelism, clock),
                job,
                new LegacyMigration(rest, files),
                new UpgradeGate(files, releases::keepsHistory, () -> acceptance.hasCheckpoint(job), services),
                new SavepointCleanup(files),
                client,
                parallelism,
                clock);
    }

    /** In a thread of its own: the deployer may wait for minutes, and without HDFS for longer. */
    private Thread startMonitor(Connections connections, DeployerService service, DeployerKafkaClient client) {
        Thread thread = new Thread(
                () -> {
                    try (ServiceMonitor monitor = new ServiceMonitor(
                            connections.flink(),
                            kafka,
                            connections.webHdfs(),
                            Optional.ofNullable(certificateEnd),
                            service::isDeploying,
                            client::publish,
                            Clock.systemUTC())) {
                        monitor.run();
                    }
                },
                "service-monitor");
        thread.start();
        Thread topics = Daemons.start("topics", this::keepTopics);
        Heartbeat.start(List.of(Thread.currentThread(), thread, topics));
        return thread;
    }

    /** Without one of its topics the job can't go on; a broker that lost its data has lost the permissions, too. */
    private void keepTopics() {
        try {
            while (true) {
                try {
                    List<String> made = Topics.create(kafka);
                    if (!made.isEmpty()) {
                        LOG.warn("created deleted topics again: {}", made);
                    }
                    if (kafkaUser != null) {
                        TopicPermissions.grant(kafka, kafkaUser);
                    }
                } catch (IOException e) {
                    LOG.warn("trying again in {} s: {}", BETWEEN_TOPICS.toSeconds(), e.getMessage());
                }
                Thread.sleep(BETWEEN_TOPICS.toMillis());
            }
        } catch (InterruptedException | org.apache.kafka.common.errors.InterruptException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean createTopics() throws InterruptedException {
        try {
            Topics.create(kafka);
            LOG.info("all topics exist");
            return true;
        } catch (IOException e) {
            logOnce(e);
            return false;
        }
    }

    private void work(DeployerService service) throws InterruptedException {
        while (true) {
            try {
                service.runOnce();
                lastProblem = "";
            } catch (IOException | StartException | KafkaException e) {
                if (e instanceof org.apache.kafka.common.errors.InterruptException) {
                    throw new InterruptedException();
                }
                logOnce(e);
                Thread.sleep(RETRY_DELAY.toMillis());
            }
        }
    }

    /** Logs a problem once, however often it repeats. */
    private void logOnce(Exception problem) {
        String message = problem.getMessage() == null ? problem.toString() : problem.getMessage();
        if (!message.equals(lastProblem)) {
            lastProblem = message;
            LOG.warn("waiting: {}", message);
        }
    }
}
