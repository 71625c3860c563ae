package io.landfall.system.deployment;

import static io.landfall.system.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Release;
import io.landfall.deployer.flink.FlinkRest;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.status.FileStatus;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.system.LocalCluster;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.flink.runtime.checkpoint.Checkpoints;
import org.apache.flink.runtime.checkpoint.metadata.CheckpointMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Savepoints of earlier releases, each with the HDFS that belonged to it, taken with files on their way:
 * {@code src/test/resources/savepoints/<release>.zip}. The job of now goes on from each. From 1.0 on, the
 * fixture of each release contains a savepoint, which {@code ReleaseTrial} starts.
 */
class OldSavepointIT {
    private static final Path SAVEPOINTS = Path.of("src/test/resources/savepoints");
    private static final int FILES = 3;
    private static final int ROWS = 12_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    static List<Path> savepoints() throws IOException {
        try (Stream<Path> files = Files.list(SAVEPOINTS)) {
            return files.filter(file -> file.toString().endsWith(".zip"))
                    .sorted()
                    .toList();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("savepoints")
    void theJobOfNowGoesOnFrom(Path savepoint) throws Exception {
        try (LocalCluster cluster = cluster()) {
            LandfallSystem system = up(cluster);
            String state = unpack(savepoint, system.webHdfs(), system.settings().hdfs());
            int sealedBefore = sealed(cluster).size();
            assertThat(sealedBefore).as("files on their way").isLessThan(FILES);

            JobControl job = system.job(System.out::println);
            FlinkRest flink = system.flink();
            Path jar = system.settings().home().jobJar();
            flink.run(new FlinkRest.Start(jar, List.of(), FlinkRest.freshId(), Optional.of(state), false, false));
            await("the job", job::runs);
            await("all files to be sealed", () -> sealed(cluster).size() == FILES);

            assertThat(sealed(cluster))
                    .allSatisfy(file -> assertThat(file.rows()).contains(new RowCounts(ROWS, ROWS, 0, 0)));
            assertThat(flink.restarts(job.current().orElseThrow().id())).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("savepoints")
    void theJobOfNowNamesEveryOperatorThatHasStateInIt(Path savepoint) throws Exception {
        byte[] metadata = new byte[0];
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(savepoint))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                metadata = entry.getName().endsWith("/_metadata") ? zip.readAllBytes() : metadata;
            }
        }
        CheckpointMetadata read;
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(metadata))) {
            read = Checkpoints.loadCheckpointMetadata(in, getClass().getClassLoader(), "savepoint");
        }
        List<String> withState = read.getOperatorStates().stream()
                .filter(state -> state.getStateSize() > 0)
                .map(state -> state.getOperatorUid().orElseThrow().replace("Sink Committer: ", ""))
                .toList();
        try (LocalCluster cluster = cluster()) {
            Release now = Release.of(cluster.system().settings().home().jobJar());
            assertThat(withState).hasSizeGreaterThan(3).isSubsetOf(now.stateful());
        }
    }

    private LocalCluster cluster() throws IOException {
        return LocalCluster.in(
                folder.resolve("var"),
                Map.of(
                        Setting.RANGE_SIZE.variable(), "16KB",
                        Setting.SETTLE.variable(), "500ms",
                        Setting.PARALLELISM.variable(), "2"));
    }

    private static LandfallSystem up(LocalCluster cluster) throws Exception {
        LandfallSystem system = cluster.system();
        Files.createDirectories(system.settings().path(Setting.INBOX));
        new Launcher(system, new Terminal(System.out, System.out, false, false))
                .up(List.of("kafka", "namenode", "datanode", "jobmanager", "taskmanager"));
        return system;
    }

    private static List<FileStatus> sealed(LocalCluster cluster) throws IOException, InterruptedException {
        return cluster.status().files().stream()
                .filter(file -> file.stage().equals("sealed"))
                .toList();
    }

    /** Puts everything back on HDFS; returns where the savepoint is. */
    private static String unpack(Path savepoint, WebHdfs hdfs, URI root) throws IOException, InterruptedException {
        String state = "";
        try (InputStream in = Files.newInputStream(savepoint);
                ZipInputStream zip = new ZipInputStream(in, StandardCharsets.UTF_8)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                hdfs.write(entry.getName(), zip.readAllBytes());
                if (entry.getName().endsWith("/_metadata")) {
                    state = entry.getName().replace("/_metadata", "");
                }
            }
        }
        assertThat(state).startsWith(JobControl.SAVEPOINTS);
        return root + "/" + state;
    }
}
