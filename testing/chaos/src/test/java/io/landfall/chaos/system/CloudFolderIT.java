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
import io.landfall.local.system.AlarmFiles;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.local.system.LocalInstallation;
import io.landfall.local.system.Shutdown;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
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
    @Tag("heavy")
    void uploadsWhatAKilledMountHadTakenAndTakesNothingWithoutAMount() throws Exception {
        CloudMount cloud = mount();
        Path outbox = system.settings().path(Setting.OUTBOX);
        Files.writeString(run.outbox().resolve("replaced.txt"), "earlier");
        Files.setLastModifiedTime(run.outbox().resolve("replaced.txt"), FileTime.fromMillis(1_000_000_000_000L));
        writeAsTheCloudGoesAway("outbox/отчёт.txt", "outbox/replaced.txt", "inbox/taken.csv");
        assertThat(cloud.probe().answers()).as("without the cloud").isTrue();
        killMount();
        await("the failure of the probe", () -> !cloud.probe().answers());
        Files.writeString(run.inbox().resolve("taken.csv"), "theirs");
        run.cloud().start(system.table());
        new Launcher(system, terminal).up(MOUNT);
        new Shutdown(system, terminal).down(MOUNT);

        assertThatThrownBy(() -> Files.createDirectories(outbox.resolve("sales")))
                .isInstanceOf(IOException.class);
        cloud.removeLocalFiles();
        assertThat(run.outbox().resolve("отчёт.txt")).hasContent("ours");
        assertThat(run.outbox().resolve("replaced.txt")).hasContent("ours");
        assertThat(run.inbox().resolve("taken.csv")).hasContent("theirs");
        assertThat(run.inbox().resolve(".landfall-inbox")).exists();
        assertThat(kept())
                .containsExactlyInAnyOrder("not-uploaded inbox/taken.csv=ours", "replaced outbox/replaced.txt=earlier");
    }

    @Test
    @Tag("heavy")
    void aPowerFailureChangesNothingInTheCloud() throws Exception {
        CloudMount cloud = mount();
        Path inbox = system.settings().path(Setting.INBOX);
        List<String> names = List.of("emptied.csv", "changed.csv", "intact.csv");
        for (String name : names) {
            Files.writeString(inbox.resolve(name), "whole");
        }
        assertThat(cloud.uploads().await(TIMEOUT)).isZero();
        OutputStream unfinished = Files.newOutputStream(inbox.resolve("cut.csv"));
        unfinished.write('w');
        killMount();
        assertThatThrownBy(unfinished::close).isInstanceOf(IOException.class);
        for (String name : names) {
            Files.writeString(cached("vfsMeta", "inbox/" + name), "");
        }
        Files.writeString(cached("vfs", "inbox/emptied.csv"), "");
        Files.writeString(run.inbox().resolve("changed.csv"), "corrected");

        new Launcher(system, terminal).up(MOUNT);
        assertThat(cloud.uploads().await(TIMEOUT)).isZero();

        for (Path view : List.of(run.inbox(), inbox)) {
            assertThat(view.resolve("emptied.csv")).hasContent("whole");
            assertThat(view.resolve("changed.csv")).hasContent("corrected");
            assertThat(view.resolve("intact.csv")).hasContent("whole");
            assertThat(view.resolve("cut.csv")).doesNotExist();
        }
        assertThat(kept())
                .containsExactlyInAnyOrder(
                        "maybe-damaged inbox/emptied.csv=",
                        "maybe-damaged inbox/changed.csv=whole",
                        "maybe-damaged inbox/cut.csv=w");
    }

    @Test
    @Tag("heavy")
    void theSupervisorKeepsARunningMountFromOverwritingAfterAnOutage() throws Exception {
        CloudMount cloud = mount();
        writeAsTheCloudGoesAway("inbox/taken.csv", "inbox/free.csv");
        new Launcher(system, terminal).up(List.of(LandfallSystem.SUPERVISOR));
        Files.writeString(run.inbox().resolve("taken.csv"), "theirs");
        Path log = system.table().log(LandfallSystem.SUPERVISOR);
        await("the wait for the cloud", () -> Files.readString(log).contains("until the cloud answers"));

        run.cloud().start(system.table());
        assertThat(cloud.uploads().await(TIMEOUT)).isZero();

        assertThat(run.inbox().resolve("taken.csv")).hasContent("theirs");
        assertThat(run.inbox().resolve("free.csv")).hasContent("ours");
        assertThat(kept()).containsExactly("not-uploaded inbox/taken.csv=ours");
        AlarmFiles alarms = AlarmFiles.of(system.settings());
        String place = "1 file in " + system.settings().var("kept");
        await("the alarm", () -> alarms.read().getOrDefault("kept", "").contains(place));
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
        assertThat(system.settings().cloud().uploads().await(TIMEOUT)).isZero();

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

    private CloudMount mount() throws Exception {
        Files.createDirectories(system.settings().path(Setting.DATASETS));
        run.cloud().start(system.table());
        new Launcher(system, terminal).up(MOUNT);
        return system.settings().cloud();
    }

    /** Leaves pending uploads with the text {@code ours}. */
    private void writeAsTheCloudGoesAway(String... paths) throws Exception {
        List<OutputStream> files = new ArrayList<>();
        for (String path : paths) {
            files.add(
                    Files.newOutputStream(system.settings().var(CloudMount.LINK).resolve(path)));
        }
        run.cloud().stop(system.table());
        for (OutputStream file : files) {
            file.write("ours".getBytes(StandardCharsets.UTF_8));
            file.close();
        }
        for (String path : paths) { // the kernel passes a close on later
            Path note = cached("vfsMeta", path);
            await("the note of " + path, () -> Files.readString(note).contains("\"Size\": 4,"));
        }
    }

    private Path cached(String tree, String path) {
        return system.settings().var("rclone/cache/" + tree + "/cloud/landfall/" + path);
    }

    /** The kept copies, as {@code reason path=text}. */
    private List<String> kept() throws IOException {
        List<String> copies = new ArrayList<>();
        for (Path copy : system.settings().cloud().kept().list()) {
            String text = Files.readString(system.settings().var("kept").resolve(copy));
            copies.add(copy.toString().replaceFirst("/[^/]+/", " ") + "=" + text);
        }
        return copies;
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
        for (long pause = 20; !condition.call(); pause = Math.min(1_000, 2 * pause)) {
            assertThat(deadline - System.nanoTime())
                    .as("time left for %s", what)
                    .isPositive();
            LockSupport.parkNanos(Duration.ofMillis(pause).toNanos());
        }
    }
}
