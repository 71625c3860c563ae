package io.landfall.system;

import static io.landfall.system.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.ChatServer;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.status.FileStatus;
import io.landfall.deployer.status.ProcessStatus;
import io.landfall.deployer.status.SystemStatus;
import io.landfall.local.process.RunningProcess;
import io.landfall.system.LocalCluster.Said;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class LauncherIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    @Tag("long")
    void bringsEverythingUpAndDownAndKeepsTheDataWhichABackupBringsBack() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of())) {
            Said up = cluster.command("up");
            assertThat(up.exitCode()).as(up.toString()).isZero();
            assertThat(cluster.status().healthy())
                    .as(cluster.status().toString())
                    .isTrue();
            List<RunningProcess> first = cluster.steady();

            assertThat(cluster.command("down", "publish").out())
                    .contains("publish")
                    .contains("ended");
            assertThat(cluster.command("down", "publish").out()).contains("does not run");
            assertThat(cluster.command("down", "publsh").err()).contains("did you mean publish?");
            cluster.kill("supervisor");
            cluster.kill("taskmanager");
            assertThat(stateOf(cluster, "taskmanager")).isEqualTo(ProcessStatus.State.DIED);
            assertThat(cluster.command("status").exitCode()).isEqualTo(1);
            Said mended = cluster.command("up");
            assertThat(mended.exitCode()).as(mended.toString()).isZero();

            assertThat(cluster.steady()).hasSameSizeAs(first);

            RunningProcess bound = cluster.system().table().find("taskmanager").orElseThrow();
            cluster.kill("jobmanager");
            Said replaced = cluster.command("up");
            assertThat(replaced.exitCode()).as(replaced.toString()).isZero();
            assertThat(bound.isAlive())
                    .as("the TaskManager of the lost JobManager")
                    .isFalse();
            Said down = cluster.command("down");
            assertThat(down.exitCode()).as(down.toString()).isZero();
            assertThat(down.out()).contains("its state is in hdfs://");
            assertThat(cluster.running()).isEmpty();
            assertThat(first).noneMatch(RunningProcess::isAlive);
            assertThat(cluster.command("down").out()).contains("nothing was running");

            Said again = cluster.command("up");
            assertThat(again.out()).as(again.toString()).contains("restored from hdfs://");
            FileStatus sealed = seal(cluster, Path.of("../../samples/climate-daily/weather.csv"));
            String backups = folder.resolve("backups").toString();
            Path report = folder.resolve("var/outbox/climate-daily/March.pdf");
            Files.createDirectories(report.getParent());
            Files.writeString(report, "signed");

            Said backup = cluster.command("backup", backups);
            assertThat(backup.exitCode()).as(backup.toString()).isZero();
            assertThat(cluster.command("down", "bot").exitCode()).isZero();
            Said withoutBot = cluster.command("backup", backups);
            assertThat(withoutBot.exitCode()).as(withoutBot.toString()).isZero();

            assertThat(cluster.command("down").exitCode()).isZero();

            Files.createDirectories(folder.resolve("var/cassandra/data"));
            Files.createDirectories(folder.resolve("var/registry"));
            assertThat(cluster.command("clean", "--yes").exitCode()).isZero();
            assertThat(folder.resolve("var")).isEmptyDirectory();

            Said restored = cluster.command("restore", backups);
            assertThat(restored.exitCode()).as(restored.toString()).isZero();
            assertThat(cluster.status().healthy())
                    .as(cluster.status().toString())
                    .isTrue();
            assertThat(cluster.status().files()).containsExactly(sealed);
            assertThat(folder.resolve("var/logs/bot.log")).content().containsPattern("begins with the copy \\w+-final");
            assertThat(report).hasContent("signed");
            assertThat(cluster.system().webHdfs().list("outbox")).isEmpty();
        }
    }

    /** Puts a file into the inbox and waits until its rows count. */
    private static FileStatus seal(LocalCluster cluster, Path file) throws Exception {
        Path inbox = cluster.system().settings().path(Setting.INBOX).resolve(file.getName(file.getNameCount() - 2));
        Files.createDirectories(inbox);
        Files.copy(file, inbox.resolve(file.getFileName()));
        await(
                "its seal",
                () -> cluster.status().files().stream()
                        .anyMatch(one -> one.stage().equals("sealed")));
        return cluster.status().files().get(0);
    }

    /** With a form of one query, since {@code ShippedFormsTest} checks the large ones. */
    @Test
    @Tag("heavy")
    void theScriptChecksAForm() throws Exception {
        Path forms = folder.resolve("forms");
        Path form = Files.createDirectories(forms.resolve("letter"));
        Files.writeString(form.resolve("form.yaml"), "title: A letter\n");
        Files.writeString(form.resolve("answer.sql"), "SELECT count(*) AS number FROM rows");
        try (XWPFDocument template = new XWPFDocument();
                OutputStream target = Files.newOutputStream(form.resolve("template.docx"))) {
            template.createStyles();
            template.createParagraph().createRun().setText("{{answer.number}}");
            template.write(target);
        }
        try (LocalCluster cluster =
                        LocalCluster.in(folder.resolve("var"), Map.of(Setting.REPORTS.variable(), forms.toString()));
                LandfallScript script = new LandfallScript(cluster, folder.resolve("tree"))) {
            Said checked = script.call("report", "check", "letter");

            assertThat(checked.exitCode()).as(checked.toString()).isZero();
            assertThat(checked.out()).isEqualTo("letter: no mistake\n");
        }
    }

    @Test
    void cleanRemovesTheDataOfEveryProcess() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of())) {
            for (String data : List.of("hdfs/name", "kafka/data", "postgres/data", "cassandra/data", "registry")) {
                Files.createDirectories(folder.resolve("var").resolve(data));
            }
            assertThat(cluster.command("clean", "--yes").exitCode()).isZero();
            assertThat(folder.resolve("var")).isEmptyDirectory();
        }
    }

    @Test
    void startsNothingWhenAPortIsInUse() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of());
                ServerSocket squatter = new ServerSocket(
                        Integer.parseInt(cluster.setting(Setting.PORT_FLINK)), 1, InetAddress.getLoopbackAddress())) {
            Said up = cluster.command("up");

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.err())
                    .contains("port " + squatter.getLocalPort())
                    .contains("LANDFALL_PORT_FLINK")
                    .hasLineCount(1);
            assertThat(cluster.running()).isEmpty();
        }
    }

    @Test
    void startsNothingWhenAContractIsWrong() throws Exception {
        Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(folder.resolve("datasets/bad.odcs.yaml"), "kind: DataContract\napiVersion: v3.1.0\n");
        Map<String, String> settings =
                Map.of(Setting.DATASETS.variable(), folder.resolve("datasets").toString());
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), settings)) {
            Said up = cluster.command("up");

            assertThat(up.exitCode()).isEqualTo(2);
            assertThat(up.err()).contains("bad.odcs.yaml:");
            assertThat(cluster.running()).isEmpty();
        }
    }

    @Test
    void startsNothingWhenTheOwnInboxIsMissing() throws Exception {
        Map<String, String> settings =
                Map.of(Setting.INBOX.variable(), folder.resolve("disk/inbox").toString());
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), settings)) {
            Said up = cluster.command("up");

            assertThat(up.exitCode()).isEqualTo(2);
            assertThat(up.err()).contains("LANDFALL_INBOX=" + folder.resolve("disk/inbox"));
            assertThat(cluster.running()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void endsWhatItStartedWhenAProcessCannotStart() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), Map.of())) {
            Files.createDirectories(folder.resolve("var/bot"));
            Files.createDirectories(folder.resolve("var/kafka"));
            Files.writeString(folder.resolve("var/kafka/data"), "a file where the broker wants a folder");

            Said up = cluster.command("up");

            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(up.err()).contains("kafka");
            assertThat(cluster.running()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void endsWhatItStartedWhenTheTokenIsRefused() throws Exception {
        try (ChatServer telegram = ChatServer.start(0, folder.resolve("telegram"), "right")) {
            Map<String, String> settings = Map.of(
                    Setting.TELEGRAM_TOKEN.variable(), "4711:wrong",
                    Setting.TELEGRAM_ALLOW.variable(), "1001",
                    Setting.TELEGRAM_API.variable(), "http://127.0.0.1:" + telegram.port());
            try (LocalCluster cluster = LocalCluster.in(folder.resolve("var"), settings)) {
                Said up = cluster.command("up");

                assertThat(up.exitCode()).as(up.toString()).isNotZero();
                assertThat(up.err()).contains("LANDFALL_TELEGRAM_TOKEN").doesNotContain("4711:wrong");
                assertThat(cluster.running()).isEmpty();
            }
        }
    }

    private static ProcessStatus.State stateOf(LocalCluster cluster, String name)
            throws IOException, InterruptedException {
        SystemStatus status = cluster.status();
        return status.processes().stream()
                .filter(process -> process.name().equals(name))
                .findFirst()
                .orElseThrow()
                .state();
    }
}
