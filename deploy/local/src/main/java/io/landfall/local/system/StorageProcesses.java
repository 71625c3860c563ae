package io.landfall.local.system;

import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Connections;
import io.landfall.deployer.kafka.Topics;
import io.landfall.local.cassandra.CassandraNode;
import io.landfall.local.hdfs.HdfsStorage;
import io.landfall.local.kafka.BrokerStorage;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.PortCheck;
import io.landfall.local.process.Probe;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Declares the servers that keep data. */
final class StorageProcesses {
    private final LocalSettings settings;
    private final ProcessTable table;
    private final Connections connections;
    private final ProcessDefaults defaults;
    private final Metrics metrics;

    StorageProcesses(LocalSettings settings, ProcessTable table, Connections connections) {
        this.settings = settings;
        this.table = table;
        this.connections = connections;
        this.defaults = new ProcessDefaults(settings);
        this.metrics = new Metrics(settings);
    }

    /** Inbox and outbox in the cloud. */
    ProcessSpec.Declaration mount() {
        CloudMount cloud = settings.cloud();
        ProcessSpec.Declaration mount = defaults.process("mount", "Cloud folder (rclone)")
                .program(cloud.command())
                .environment(cloud.environment())
                .probe(cloud.probe())
                .readyWhen(process -> cloud.makeFolders(settings.sentinel(), datasets()), Duration.ofMinutes(1));
        return mount.prepare(() -> cloud.prepare(mount.build()));
    }

    private List<String> datasets() throws IOException {
        try (Stream<Path> files = Files.list(settings.path(Setting.DATASETS))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".odcs.yaml"))
                    .map(name -> name.replace(".odcs.yaml", ""))
                    .toList();
        }
    }

    /** Stage events and commands between the parts. */
    ProcessSpec.Declaration kafka() {
        BrokerStorage storage = new BrokerStorage(
                defaults.folder("kafka"),
                settings.var("kafka/data"),
                settings.brokerPort().port(),
                settings.port(Setting.PORT_KAFKA_CONTROLLER).port());
        ProcessSpec.Declaration kafka = defaults.process("kafka", "Kafka broker")
                .jars(settings.home().lib("kafka"))
                .main("kafka.Kafka", "server.properties")
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmn12m", "-Xmx384m")
                .listens(settings.brokerPort(), settings.port(Setting.PORT_KAFKA_CONTROLLER))
                .probe(Probe.kafka(settings.brokerPort()))
                .readyWhen(process -> createTopics(), ProcessDefaults.START_TIMEOUT);
        ProcessSpec unprepared = kafka.build();
        return metrics.agent(kafka, "kafka", Setting.PORT_KAFKA_METRICS).prepare(() -> {
            storage.writeConfiguration();
            if (!storage.isFormatted()) {
                table.run(
                        unprepared, BrokerStorage.FORMATTER, storage.formatArguments(), ProcessDefaults.START_TIMEOUT);
            }
        });
    }

    private void createTopics() throws IOException, InterruptedException {
        if (PortCheck.isFree(settings.brokerPort().port())) {
            throw new IOException("the broker does not listen yet");
        }
        Topics.create(settings.bootstrapServers());
    }

    /** Names of the files on HDFS; answers WebHDFS. */
    ProcessSpec.Declaration nameNode() {
        HdfsStorage storage = defaults.hdfsStorage();
        ProcessSpec.Declaration nameNode = defaults.process("namenode", "HDFS NameNode")
                .jars(settings.home().lib("hdfs"))
                .main(HdfsStorage.NAME_NODE)
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms32m", "-Xmn12m", "-Xmx256m")
                .probe(Probe.http(settings.port(Setting.PORT_WEBHDFS)))
                .listens(settings.nameNodePort(), settings.port(Setting.PORT_WEBHDFS))
                .readyWhen(process -> connections.webHdfs().checkLive(false), ProcessDefaults.START_TIMEOUT);
        ProcessSpec unprepared = nameNode.build();
        return nameNode.prepare(() -> {
            storage.writeConfiguration(defaults.folder("namenode"));
            if (!storage.isFormatted()) {
                table.run(
                        unprepared,
                        HdfsStorage.NAME_NODE,
                        List.of("-format", "-force", "-nonInteractive"),
                        ProcessDefaults.START_TIMEOUT);
            }
        });
    }

    /** The blocks of the files on HDFS. */
    ProcessSpec.Declaration dataNode() {
        return defaults.process("datanode", "HDFS DataNode")
                .jars(settings.home().lib("hdfs"))
                .main(HdfsStorage.DATA_NODE)
                .jvm(ProcessDefaults.COPIER)
                .jvm(defaults.onlyRowsOptimised())
                .jvm("-Xms32m", "-Xmn12m", "-Xmx256m")
                .listens(
                        settings.port(Setting.PORT_DATANODE),
                        settings.port(Setting.PORT_DATANODE_HTTP),
                        settings.port(Setting.PORT_DATANODE_RPC))
                .prepare(() -> defaults.hdfsStorage().writeConfiguration(defaults.folder("datanode")))
                .probe(Probe.http(settings.port(Setting.PORT_DATANODE_HTTP)))
                .readyWhen(process -> checkDataNode(), ProcessDefaults.START_TIMEOUT);
    }

    private void checkDataNode() throws IOException, InterruptedException {
        connections.webHdfs().checkLive(true);
        // The NameNode counts a dead DataNode as live for minutes. This port opens last.
        new Socket(
                        InetAddress.getLoopbackAddress(),
                        settings.port(Setting.PORT_DATANODE_RPC).port())
                .close();
    }

    /** PostgreSQL, for people and tools that ask for rows, and for what the bot remembers. */
    ProcessSpec.Declaration database() {
        List<String> arguments = new ArrayList<>(List.of(
                settings.var("postgres").toString(),
                Integer.toString(settings.port(Setting.PORT_POSTGRES).port())));
        arguments.addAll(settings.postgresTls());
        return defaults.process("database", "PostgreSQL")
                .jars(settings.home().lib("publish"))
                .main("io.landfall.publish.server.DatabaseMain", arguments.toArray(String[]::new))
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms6m", "-Xmx64m")
                .listens(settings.port(Setting.PORT_POSTGRES))
                .probe(Probe.postgres(settings.port(Setting.PORT_POSTGRES)))
                .readyWhen(ProcessDefaults::checkSaidReady, ProcessDefaults.START_TIMEOUT);
    }

    /** Cassandra, for datasets whose contracts want it. */
    ProcessSpec.Declaration cassandra() {
        ListenPort port = settings.port(Setting.PORT_CASSANDRA);
        CassandraNode node = new CassandraNode(
                settings.home().root().resolve("deploy/cassandra"),
                settings.var("cassandra"),
                port.port(),
                settings.port(Setting.PORT_CASSANDRA_STORAGE).port());
        return defaults.process("cassandra", "Cassandra")
                .jars(node.patch())
                .jars(node.lib())
                .main(CassandraNode.MAIN)
                .jvm(ProcessDefaults.SMALL)
                .jvm("-Xms384m", "-Xmx384m", "-Xss512k", "-XX:MaxDirectMemorySize=96m")
                .jvm(node.jvm(defaults.folder("cassandra")))
                .listens(port, settings.port(Setting.PORT_CASSANDRA_STORAGE))
                .probe(Probe.cassandra(port))
                .prepare(() -> node.writeConfiguration(defaults.folder("cassandra")))
                .readyWhen(
                        process -> new Socket(InetAddress.getLoopbackAddress(), port.port()).close(),
                        ProcessDefaults.START_TIMEOUT);
    }
}
