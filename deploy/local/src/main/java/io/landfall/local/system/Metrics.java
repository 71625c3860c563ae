package io.landfall.local.system;

import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.ProcessSpec.Declaration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Exposes the metrics of processes to Prometheus, if the settings ask for it: Flink's by its reporter, others by the JMX
 * exporter, an agent in their virtual machine. HDFS and Spark expose theirs on their web ports.
 */
final class Metrics {
    private static final String AGENT = "jmx_prometheus_javaagent-*.jar";

    private final LocalSettings settings;

    Metrics(LocalSettings settings) {
        this.settings = settings;
    }

    Declaration flink(Declaration process, Setting port) {
        if (!settings.exposesMetrics()) {
            return process;
        }
        ListenPort listens = settings.port(port);
        List<String> properties = List.of(
                "factory.class=org.apache.flink.metrics.prometheus.LoopbackReporter$Factory",
                "port=" + listens.port(),
                "filter.excludes=*KafkaProducer*;*split*",
                "scope.variables.excludes=job_id;task_attempt_id;task_attempt_num",
                "filterLabelValueCharacters=false");
        return process.arguments(properties.stream()
                        .flatMap(property -> Stream.of("-D", "metrics.reporter.prom." + property))
                        .toList())
                .listens(listens);
    }

    /** A process with the agent, whose jar lies with those of its role. */
    Declaration agent(Declaration process, String role, Setting port) {
        if (!settings.exposesMetrics()) {
            return process;
        }
        ListenPort listens = settings.port(port);
        return process.jvm("-javaagent:%s=127.0.0.1:%d:%s"
                        .formatted(
                                agentJar(settings.home().lib(role)),
                                listens.port(),
                                settings.home().jmxExporter()))
                .listens(listens);
    }

    private static Path agentJar(Path lib) {
        if (Files.isDirectory(lib)) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, AGENT)) {
                for (Path jar : jars) {
                    return jar;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("can't list " + lib, e);
            }
        }
        throw Refusal.broken("no " + AGENT + " in " + lib + "; run ./landfall build");
    }
}
