package io.landfall.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.chaos.load.ReportsLoad;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.status.FileStatus;
import io.landfall.deployer.status.StatusReader;
import io.landfall.deployer.status.SystemStatus;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.Probe;
import io.landfall.local.process.Program;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.Shutdown;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A real FUSE mount of rclone over a WebDAV server on loopback. */
class CloudFolderIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String OUTAGE = "Input/output error";
    private static final List<String> MOUNT = List.of(LandfallSystem.MOUNT);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Terminal terminal = new Terminal(System.out, System.out, false, false);
    private ChaosSystem run;
    private LandfallSystem system;

    @BeforeEach
    void describe() throws IOException {
        run = ChaosSystem.served(folder.resolve("the data"), new Home(Path.of("../..")), terminal);
        system = run.system();
        if (CloudMount.missingPart().isPresent() && !"true".equals(System.getenv("CI"))) {
            System.out.println("SKIPPED: the cloud folder needs /dev/fuse and the packages rclone and fuse3");
            Assumptions.abort();
        }
    }

    @AfterEach
    void end() throws Exception {
        run.end();
    }

    @Test
    void uploadsWhatAKilledMountHadTakenAndTakesNothingWithoutAMount() throws Exception {
        CloudMount cloud = system.settings().cloud();
        Path outbox = system.settings().path(Setting.OUTBOX);
        Files.createDirectories(system.settings().path(Setting.DATASETS));
        run.cloud().start(system.table());
        new Launcher(system, terminal).up(MOUNT);
        try (OutputStream report = Files.newOutputStream(outbox.resolve("отчёт.txt"))) {
            report.write('x');
            run.cloud().stop(system.table());
        }
        await("the note in the cache", () -> cloud.uploads().list().contains("cloud/landfall/outbox/отчёт.txt"));
        assertThat(cloud.probe().answers()).as("without the cloud").isTrue();
        killMount();
        await("the failure of the probe", () -> !cloud.probe().answers());
        leaveWithEmptyNote("written.txt", "whole", 5);
        leaveWithEmptyNote("downloaded.txt", "a".repeat(8_192), 100_000);
        Files.writeString(run.outbox().resolve("downloaded.txt"), "a".repeat(100_000));
        run.cloud().start(system.table());
        new Launcher(system, terminal).up(MOUNT);
        new Shutdown(system, terminal).down(MOUNT);

        assertThatThrownBy(() -> Files.createDirectories(outbox.resolve("sales")))
                .isInstanceOf(IOException.class);
        cloud.removeLocalFiles();
        assertThat(run.outbox().resolve("отчёт.txt")).hasContent("x");
        assertThat(run.outbox().resolve("written.txt")).hasContent("whole");
        assertThat(run.outbox().resolve("downloaded.txt")).hasContent("a".repeat(100_000));
        assertThat(run.inbox().resolve(".landfall-inbox")).exists();
    }

    @Test
    @Tag("long")
    void worksThroughASlowUploadAnOutageAndAKilledMount() throws Exception {
        ReportsLoad reports = new ReportsLoad(run, 2, TIMEOUT);
        run.contract("slow", """
        apiVersion: v3.1.0
        kind: DataContract
        id: slow
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties: [{name: id, logicalType: integer}]
        """);
        run.up();
        await("the start", () -> system.table().isReady("bot") && status().healthy());
        uploadSlowly();

        run.cloud().stop(system.table());
        await("the outage in the status", () -> status().problems().toString().contains("the job can't use the inbox"));
        assertThat(status().problems())
                .anyMatch(problem -> problem.contains("outbox in cloud:landfall can't be reached"));
        await("the outage on the page and in the chat", () -> page().contains(OUTAGE) && chat().contains(OUTAGE));
        run.cloud().start(system.table());
        reports.feed(0, 2);
        await("the end of the outage", () -> status().healthy() && !page().contains(OUTAGE));

        killMount();
        reports.feed(1, 2);

        assertThat(reports.wrong()).isEmpty();
        assertThat(status().files()).extracting(FileStatus::stage).containsExactly("sealed", "sealed", "sealed");
        assertThat(system.table().log(LandfallSystem.SUPERVISOR)).content().doesNotContain("no longer answers");
        probeProcessesThatHang();

        assertThat(system.table().stop(LandfallSystem.SUPERVISOR, TIMEOUT)).isTrue();
        assertThat(system.table().log(LandfallSystem.SUPERVISOR))
                .content()
                .contains("its state is in hdfs://", "everything has ended");
        assertThat(system.settings().cloud().isMounted()).isFalse();
    }

    /** The probes themselves notice it; the supervisor also reads the state of a process. */
    private void probeProcessesThatHang() throws Exception {
        for (String name : List.of("taskmanager", "deployer", "report", "publish", LandfallSystem.MOUNT)) {
            Probe probe = system.process(name).probe();
            long pid = system.table().find(name).orElseThrow().pid();
            Program shell = Program.find("sh").orElseThrow();
            shell.run("-c", "kill -STOP " + pid);
            await("the silence of " + name, () -> !probe.answers());
            shell.run("-c", "kill -CONT " + pid + " || test ! -e /proc/" + pid);
            await("an answer of " + name, probe::answers);
        }
        await("the job", () -> status().healthy());
    }

    /** The file grows under its final name for several settle times. */
    private void uploadSlowly() throws Exception {
        Path file = Files.write(
                folder.resolve("slow.csv"),
                Stream.concat(Stream.of("id"), IntStream.range(0, 500_000).mapToObj("%07d"::formatted))
                        .toList());
        Program.find("rclone")
                .orElseThrow()
                .run(
                        "copy",
                        file.toString(),
                        "cloud:landfall/inbox/slow",
                        "--bwlimit=256k",
                        "--config=" + system.settings().var("webdav/rclone.conf"));
        Ledger ledger = new Ledger(new WebHdfsFiles(system.webHdfs()));
        await("its seal", () -> !ledger.newest("slow").isEmpty());
        assertThat(ledger.newest("slow")).singleElement().satisfies(entry -> {
            assertThat(entry.file().generation()).isEqualTo(1);
            assertThat(entry.rows().stored()).isEqualTo(500_000);
        });
    }

    /** rclone empties a note before it writes it again, and may be killed in between. */
    private void leaveWithEmptyNote(String name, String content, long size) throws IOException {
        Path cache = system.settings().cloud().uploads().cache();
        Path file = Files.writeString(cache.resolve("vfs/cloud/landfall/outbox").resolve(name), content);
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(size);
        }
        Files.createFile(cache.resolve("vfsMeta/cloud/landfall/outbox").resolve(name));
    }

    private void killMount() throws Exception {
        system.table().find(LandfallSystem.MOUNT).orElseThrow().end(true, TIMEOUT);
    }

    private SystemStatus status() throws Exception {
        return new StatusReader(new LocalInstallation(system)).read();
    }

    private String page() throws Exception {
        JsonHttpClient.Answer page =
                JsonHttpClient.forCommands().get(system.pageAddress().resolve("/system"));
        assertThat(page.status()).isEqualTo(200);
        return page.body();
    }

    private String chat() throws IOException {
        return new String(Files.readAllBytes(system.settings().var("chat/journal.jsonl")), StandardCharsets.UTF_8);
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            assertThat(deadline - System.nanoTime())
                    .as("time left for %s", what)
                    .isPositive();
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
    }
}
