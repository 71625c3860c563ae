package io.landfall.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.FreePorts;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.Program;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.local.system.LocalSettings;
import io.landfall.local.system.Shutdown;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Landfall's mount over S3Proxy on loopback. As in Yandex Object Storage, its bucket has objects and no folders. */
@Tag("heavy")
@Timeout(300)
class ObjectStorageIT {
    private static final Path SERVER = Path.of(System.getenv().getOrDefault("HOME", ""))
            .resolve(".cache/landfall/s3proxy-2.6.0-jar-with-dependencies.jar");
    private static final List<String> MOUNT = List.of(LandfallSystem.MOUNT);
    private static final String REMOTE = "storage:bucket/landfall";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Terminal terminal = new Terminal(System.out, System.out, false, false);
    private LandfallSystem system;

    @BeforeEach
    void describe() {
        system = new LandfallSystem(LocalSettings.of(
                new Home(Path.of("../..")),
                Map.of(
                        "LANDFALL_VAR",
                        folder.toString(),
                        "LANDFALL_SETTLE",
                        "1s",
                        "LANDFALL_REMOTE",
                        REMOTE,
                        "LANDFALL_REMOTE_OPTIONS",
                        "--config=../../rclone.conf -vv --dump=headers --umask 022")));
        if ((CloudMount.missingPart().isPresent() || !Files.exists(SERVER)) && !"true".equals(System.getenv("CI"))) {
            System.out.println("SKIPPED: object storage needs build/s3-server to be run once, /dev/fuse,"
                    + " and the packages rclone and fuse3");
            Assumptions.abort();
        }
    }

    @AfterEach
    void end() throws Exception {
        system.table().discard(LandfallSystem.MOUNT);
        system.settings().cloud().unmount();
        system.table().discard("storage");
    }

    @Test
    void keepsItsFoldersListsWithoutARequestForEachFileAndUploadsReports() throws Exception {
        startServer();
        assertThat(remoteExists()).as("without its bucket").isFalse();
        rclone("mkdir", "storage:bucket");
        assertThat(remoteExists()).isTrue();
        new Launcher(system, terminal).up(MOUNT);
        Path inbox = system.settings().path(Setting.INBOX);
        assertThat(new CloudFolder(inbox).isCloud()).isTrue();

        Path sent = Files.createDirectory(folder.resolve("sent"));
        for (int day = 1; day <= 20; day++) {
            Files.writeString(sent.resolve(day + ".csv"), "day " + day);
        }
        rclone("copy", sent.toString(), REMOTE + "/inbox/days");
        Path days = inbox.resolve("days");
        while (!Files.exists(days.resolve("20.csv"))) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        Map<Path, FileTime> times = times(days);
        assertThat(times).hasSize(20);
        assertThat(requests("HEAD /bucket/landfall/inbox/days/")).isZero();

        // Landing compares the time before and after it reads; a download gives it less exactly than a listing.
        assertThat(days.resolve("7.csv")).hasContent("day 7");
        long listings = requests("inbox%2Fdays%2F");
        while (requests("inbox%2Fdays%2F") < listings + 3) {
            assertThat(times(days)).isEqualTo(times);
            TimeUnit.MILLISECONDS.sleep(50);
        }
        assertThat(requests("GET /bucket/landfall/inbox/days/")).isPositive();

        Path reports =
                Files.createDirectory(system.settings().path(Setting.OUTBOX).resolve("days"));
        Path part = Files.writeString(reports.resolve(".part"), "total");
        Files.move(part, reports.resolve("отчёт.pdf"), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(days.resolve("7.csv"));
        new Shutdown(system, terminal).down(MOUNT);

        assertThat(rclone("lsf", "--recursive", "--files-only", REMOTE))
                .contains(
                        "inbox/.landfall-inbox",
                        "inbox/climate-daily/.landfall-folder",
                        "outbox/.landfall-folder",
                        "outbox/days/отчёт.pdf")
                .doesNotContain("inbox/days/7.csv", "outbox/days/.part");
        recoverWithLostNotes();
    }

    /** The comparison runs without {@code --umask}, which only a mount takes, and finds the report in the bucket. */
    private void recoverWithLostNotes() throws Exception {
        CloudMount cloud = system.settings().cloud();
        Path cache = cloud.uploads().cache();
        Files.delete(cache.resolve("vfsMeta/storage/bucket/landfall/outbox/days/отчёт.pdf"));
        Files.writeString(cache.resolve("vfs/storage/bucket/landfall/outbox/days/cut.pdf"), "tot");

        cloud.prepare(system.process(LandfallSystem.MOUNT));

        assertThat(cloud.kept().list())
                .map(Path::toString)
                .singleElement()
                .asString()
                .matches("maybe-damaged/[^/]+/outbox/days/cut.pdf");
    }

    private static Map<Path, FileTime> times(Path folder) throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    private long requests(String text) throws IOException {
        return Files.readAllLines(system.table().log(LandfallSystem.MOUNT), StandardCharsets.ISO_8859_1).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    private List<String> rclone(String... arguments) throws Exception {
        return Program.run(
                Stream.concat(Stream.of("rclone", "--config=" + folder.resolve("rclone.conf")), Stream.of(arguments))
                        .toList(),
                Map.of(),
                Duration.ofMinutes(1));
    }

    /** Asks as {@code doctor} does, with an option that only a mount takes. */
    private boolean remoteExists() throws IOException, InterruptedException {
        String options = "--config=" + folder.resolve("rclone.conf") + " --umask 022";
        LocalSettings settings = LocalSettings.of(
                new Home(Path.of("../..")),
                Map.of(
                        "LANDFALL_VAR",
                        folder.toString(),
                        "LANDFALL_REMOTE",
                        REMOTE,
                        "LANDFALL_REMOTE_OPTIONS",
                        options));
        return settings.cloud().checkRemote(Map.of());
    }

    private void startServer() throws Exception {
        int port;
        try (FreePorts ports = new FreePorts()) {
            port = ports.next();
        }
        Files.writeString(folder.resolve("rclone.conf"), """
                [storage]
                type = s3
                provider = Other
                access_key_id = test
                secret_access_key = test
                endpoint = http://127.0.0.1:%d
                """.formatted(port));
        Files.writeString(folder.resolve("s3.properties"), """
                s3proxy.endpoint=http://127.0.0.1:%d
                s3proxy.authorization=aws-v4
                s3proxy.identity=test
                s3proxy.credential=test
                jclouds.provider=transient
                jclouds.identity=test
                jclouds.credential=test
                """.formatted(port));
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        ProcessSpec server = ProcessSpec.named("storage", "S3 server")
                .folder(folder)
                .program(List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-jar",
                        SERVER.toString(),
                        "--properties",
                        "s3.properties"))
                .readyWhen(process -> new Socket(InetAddress.getLoopbackAddress(), port).close(), Duration.ofMinutes(2))
                .build();
        system.table().awaitReady(server, system.table().start(server));
    }
}
