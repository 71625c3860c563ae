package io.landfall.job.window;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.TopicSource;
import io.landfall.job.config.FlinkOptions;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.PrimitiveArrayTypeInfo;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.api.java.tuple.Tuple3;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.ExecutionOptions;
import org.apache.flink.configuration.MemorySize;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.core.execution.RecoveryClaimMode;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.util.OutputTag;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The job of one dataset, in a process of its own: rows of a topic, grouped and summed up by time, become messages of another
 * one. It ends with the process that started it.
 */
public final class WindowJob {
    private static final Logger LOG = LoggerFactory.getLogger(WindowJob.class);

    /** Results have checkpoints of their own; these are for the progress between them. */
    private static final Duration CHECKPOINTS = Duration.ofSeconds(30);

    /** Results that are written but not yet valid are kept so long while Landfall does not run. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofDays(1);

    private static final MemorySize BUFFERS = MemorySize.ofMebiBytes(32);
    private static final String STATE = "flink/windows/";
    private static final TypeInformation<double[]> SUMS = PrimitiveArrayTypeInfo.DOUBLE_PRIMITIVE_ARRAY_TYPE_INFO;
    private static final TypeInformation<Tuple3<String, Long, double[]>> ROWS =
            Types.TUPLE(Types.STRING, Types.LONG, SUMS);
    private static final TypeInformation<Tuple2<String, String>> MESSAGES = Types.TUPLE(Types.STRING, Types.STRING);

    private final AppliedContract applied;
    private final DatasetContract contract;
    private final TopicSource source;
    private final StreamWindow window;
    private final SourceBroker broker;
    private final String ownBroker;

    WindowJob(AppliedContract applied, DatasetContract contract, SourceBroker broker, String ownBroker) {
        this.applied = applied;
        this.contract = contract;
        this.source = AppliedContract.topic(contract);
        this.window = AppliedContract.window(contract);
        this.broker = broker;
        this.ownBroker = ownBroker;
    }

    /**
     * Runs until its standard input ends.
     *
     * @param arguments dataset, SHA-256 of its contract, and the address of the broker that its topic is on; then
     *     {@code --login-on-stdin} if the standard input begins with the login at that broker
     */
    public static void main(String[] arguments) throws Exception {
        SourceBroker broker = List.of(arguments).contains("--login-on-stdin")
                ? SourceBroker.read(arguments[2], System.in)
                : new SourceBroker(arguments[2], Map.of());
        endWithParent();
        Settings settings = Settings.of(System.getenv());
        AppliedContract applied = new AppliedContract(
                settings.uri(Setting.HDFS).toString().replaceAll("/+$", ""), arguments[0], arguments[1]);
        new WindowJob(applied, applied.read(), broker, settings.text(Setting.KAFKA)).run();
    }

    private static void endWithParent() {
        Daemons.start("parent", () -> {
            try {
                while (System.in.read() >= 0) {
                    LOG.debug("nothing is said here");
                }
            } catch (IOException e) {
                LOG.debug("the other end is gone", e);
            }
            Runtime.getRuntime().halt(0); // whatever is under way is done again from the last checkpoint
        });
    }

    private void run() throws Exception {
        makeTopics();
        Configuration configuration = configuration();
        LOG.info("{}: figures of each {} go to {}", contract.dataset(), window.length(), window.topic());
        run(graph(configuration), configuration);
    }

    /** The whole graph. Checkpoints are found by the job's id and their state by the uids, so neither ever changes. */
    StreamGraph graph(Configuration configuration) {
        StreamExecutionEnvironment env = StreamExecutionEnvironment.createLocalEnvironment(1, configuration);
        SingleOutputStreamOperator<Tuple3<String, Long, double[]>> rows = env.fromSource(
                        topic(), WatermarkStrategy.noWatermarks(), "Read " + source.topic())
                .uid("read-topic")
                .transform("Check rows", ROWS, new ReadRows(applied, broker))
                .uid("check-rows");
        OutputTag<Tuple3<String, Long, double[]>> late = new OutputTag<>("late", ROWS);
        SingleOutputStreamOperator<Tuple2<String, String>> results = rows.keyBy(row -> row.f0, Types.STRING)
                .window(TumblingEventTimeWindows.of(window.length()))
                .sideOutputLateData(late)
                .aggregate(new SumUp(), new WindowResult(applied), SUMS, SUMS, MESSAGES)
                .uid(WindowUid.of(contract.dataset(), window))
                .name("Sum up " + window.length());
        results.sinkTo(sink(window.topic())).uid("results").name("Write " + window.topic());
        results.getSideOutput(late)
                .map(new LateRows(applied))
                .returns(MESSAGES)
                .uid("late-rows")
                .name("Late rows")
                .sinkTo(sink(window.topic() + StreamWindow.LATE))
                .uid("late-results")
                .name("Write late rows");
        StreamGraph graph = env.getStreamGraph();
        graph.setJobId(JobID.fromHexString(jobId()));
        return graph;
    }

    @SuppressWarnings("try") // an interruption ends the process anyway
    private static void run(StreamGraph graph, Configuration configuration) throws Exception {
        MiniClusterConfiguration one = new MiniClusterConfiguration.Builder()
                .setConfiguration(configuration)
                .setNumTaskManagers(1)
                .setNumSlotsPerTaskManager(1)
                .build();
        try (MiniCluster cluster = new MiniCluster(one)) {
            cluster.start();
            NewResults.publish(cluster, cluster.submitJob(graph).get().getJobID());
        }
    }

    private String jobId() {
        return FileRef.idOf(contract.dataset(), STATE) + FileRef.idOf(contract.dataset(), "job");
    }

    private Source<TopicMessage, ?, ?> topic() {
        return KafkaSource.<TopicMessage>builder()
                .setProperties(broker.properties())
                .setTopics(source.topic())
                .setStartingOffsets(source.fromStart() ? OffsetsInitializer.earliest() : OffsetsInitializer.latest())
                .setProperty("isolation.level", "read_committed")
                .setProperty("partition.discovery.interval.ms", "30000")
                .setProperty("commit.offsets.on.checkpoint", "false")
                .setDeserializer(new TopicMessage.Format())
                .build();
    }

    private Sink<Tuple2<String, String>> sink(String topic) {
        return KafkaSink.<Tuple2<String, String>>builder()
                .setBootstrapServers(ownBroker)
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix("landfall-window-" + topic)
                .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING)
                .setProperty("transaction.timeout.ms", Long.toString(LONGEST_TRANSACTION.toMillis()))
                .setRecordSerializer(new ResultFormat(topic))
                .build();
    }

    private Configuration configuration() throws IOException {
        String folder = STATE + contract.dataset();
        Configuration configuration = FlinkOptions.of(contract.dataset(), applied.hdfs() + "/" + folder, CHECKPOINTS);
        configuration.set(ExecutionOptions.BUFFER_TIMEOUT, Duration.ofMillis(20));
        configuration.set(TaskManagerOptions.NETWORK_MEMORY_MIN, BUFFERS);
        configuration.set(TaskManagerOptions.NETWORK_MEMORY_MAX, BUFFERS);
        configuration.set(TaskManagerOptions.MANAGED_MEMORY_SIZE, MemorySize.ZERO);
        configuration.set(RestOptions.BIND_PORT, "0");
        newestCheckpoint(folder + "/" + jobId()).ifPresent(checkpoint -> {
            LOG.info("{}: goes on from {}", contract.dataset(), checkpoint);
            configuration.set(StateRecoveryOptions.SAVEPOINT_PATH, applied.hdfs() + "/" + checkpoint);
            configuration.set(StateRecoveryOptions.SAVEPOINT_IGNORE_UNCLAIMED_STATE, true);
            configuration.set(StateRecoveryOptions.RESTORE_MODE, RecoveryClaimMode.CLAIM);
        });
        return configuration;
    }

    /** The newest one that is complete: Flink writes its metadata last. */
    private Optional<String> newestCheckpoint(String folder) throws IOException {
        Hdfs hdfs = Hdfs.connect(applied.hdfs());
        List<String> checkpoints = hdfs.names(folder).stream()
                .filter(name -> name.matches("chk-\\d+"))
                .sorted(Comparator.comparingLong((String name) -> Long.parseLong(name.substring(4)))
                        .reversed())
                .toList();
        Optional<String> newest = Optional.empty();
        for (String checkpoint : checkpoints) {
            if (newest.isEmpty() && hdfs.exists(folder + "/" + checkpoint + "/_metadata")) {
                newest = Optional.of(folder + "/" + checkpoint);
            } else {
                hdfs.deleteFolder(folder + "/" + checkpoint); // not complete, or of no use any more
            }
        }
        return newest;
    }

    private void makeTopics() throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, ownBroker))) {
            for (String topic : List.of(window.topic(), window.topic() + StreamWindow.LATE)) {
                try {
                    admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())))
                            .all()
                            .get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
        }
    }
}
