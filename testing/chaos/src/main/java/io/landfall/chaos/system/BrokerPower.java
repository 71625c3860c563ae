package io.landfall.chaos.system;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.system.LandfallSystem;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the end of the broker into a power cut: each partition loses the records that Kafka had not synced. That comes from the line
 * that Kafka logs for each sync, and not from its settings. A sync that had begun counts as done. The controller's own log stays whole.
 */
final class BrokerPower {
    static final String BROKER = "kafka";

    private static final Pattern SYNC = Pattern.compile("partition=([^,]+),.* Flushing log up to offset (\\d+) ");
    private static final String METADATA = "__cluster_metadata-0";

    /** A batch of records begins with its first offset and the length of its rest. */
    private static final int BATCH_HEADER = Long.BYTES + Integer.BYTES;

    private final LandfallSystem system;
    private final Path syncs;

    BrokerPower(LandfallSystem system) {
        this.system = system;
        this.syncs = system.table().log("kafka-syncs");
    }

    /** The broker as Landfall declares it, but it also logs its syncs. */
    ProcessSpec observed() throws IOException {
        ProcessSpec broker = system.process(BROKER);
        Path logger = Files.createDirectories(broker.folder()).resolve("syncs.properties");
        String settings = """
                appender.syncs.type = File
                appender.syncs.name = syncs
                appender.syncs.fileName = %s
                appender.syncs.layout.type = PatternLayout
                appender.syncs.layout.pattern = %%d %%m%%n
                logger.syncs.name = org.apache.kafka.storage.internals.log.UnifiedLog
                logger.syncs.level = debug
                logger.syncs.additivity = false
                logger.syncs.appenderRef.syncs.ref = syncs
                """.formatted(syncs);
        Files.writeString(logger, settings);
        String option = "-Dlog4j2.configurationFile=" + system.settings().home().logPattern() + "," + logger;
        return new ProcessSpec(
                broker.name(),
                broker.title(),
                broker.libs(),
                broker.mainClass(),
                Stream.concat(broker.jvm().stream(), Stream.of(option)).toList(),
                broker.arguments(),
                broker.environment(),
                broker.folder(),
                broker.ports(),
                broker.after(),
                broker.preparation(),
                broker.readiness(),
                broker.patience(),
                broker.probe(),
                broker.restarts(),
                broker.program(),
                broker.priority());
    }

    /** Cuts the logs of a broker that has ended, and returns how many bytes they lost. */
    long cut() throws IOException {
        Map<String, Long> synced = synced();
        long lost = 0;
        for (Path partition : FolderTree.children(system.settings().var("kafka/data"))) {
            String name = partition.getFileName().toString();
            if (Files.isDirectory(partition) && !name.equals(METADATA)) {
                for (Path file : FolderTree.children(partition)) {
                    lost += file.toString().endsWith(".log") ? cut(file, synced.getOrDefault(name, 0L)) : 0;
                }
            }
        }
        return lost;
    }

    /** The first offset of each partition that was not synced. */
    private Map<String, Long> synced() throws IOException {
        Map<String, Long> synced = new HashMap<>();
        try (Stream<String> lines = Files.lines(syncs, StandardCharsets.ISO_8859_1)) {
            lines.map(SYNC::matcher)
                    .filter(Matcher::find)
                    .forEach(sync -> synced.put(sync.group(1), Long.valueOf(sync.group(2))));
        }
        return synced;
    }

    private static long cut(Path segment, long firstLost) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            long length = file.length();
            long kept = 0;
            while (kept + BATCH_HEADER <= length && file.readLong() < firstLost) {
                kept += BATCH_HEADER + file.readInt();
                file.seek(kept);
            }
            file.setLength(Math.min(kept, length));
            return length - file.length();
        }
    }
}
