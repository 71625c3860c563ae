package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.settings.Setting;
import io.landfall.local.process.RunningProcess;
import io.landfall.system.Eventually;
import io.landfall.system.LocalCluster;
import io.landfall.system.LocalCluster.Said;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What an admin does with a running system. */
final class OperationTrial {
    private final LocalCluster cluster;

    OperationTrial(LocalCluster cluster) {
        this.cluster = cluster;
    }

    void askForItsState() throws Exception {
        assertThat(cluster.status().healthy()).as(cluster.status().toString()).isTrue();
        List<RunningProcess> first = cluster.steady();
        assertThat(ask("status")).startsWith("0\nProcesses\n").contains("RUNNING");
        assertThat(ask("rollback")).isEmpty();
        assertThat(cluster.command("logs", "bot").out()).isNotBlank();
        assertThat(cluster.command("up").out()).contains("everything runs already");
        assertThat(cluster.steady()).isEqualTo(first);
        assertThat(cluster.command("clean", "--yes").err()).contains("./landfall down first");
    }

    void askAsAnotherWebPage() throws Exception {
        JsonHttpClient http = new JsonHttpClient();
        assertThat(http.getJson(address(Setting.PORT_FLINK).resolve("/jars")).path("files"))
                .as("jars that anybody could run")
                .isEmpty();
        for (Setting port : List.of(Setting.PORT_FLINK, Setting.PORT_WEBHDFS, Setting.PORT_DATANODE_HTTP)) {
            HttpRequest.Builder request = HttpRequest.newBuilder(address(port)).header("Origin", "http://evil.example");
            assertThat(http.send(request).status())
                    .as("what %s answers to another web page", port)
                    .isEqualTo(403);
        }
    }

    void backUp(Path backups) throws Exception {
        for (String open : List.of("spark-events/events_1", "bot/.copy.tmp")) {
            cluster.system().webHdfs().write(open, new byte[1]);
        }
        Said backup = cluster.command("backup", backups.toString());
        assertThat(backup.exitCode()).as(backup.toString()).isZero();
        try (Stream<Path> copies = Files.walk(backups)) {
            assertThat(copies.map(copy -> String.valueOf(copy.getFileName())))
                    .contains("ledger", "history", "1.json", "history-in-force")
                    .doesNotContain("events_1", ".copy.tmp");
        }
        assertThat(cluster.command("restore", backups.toString()).err()).contains("./landfall down");
    }

    void awaitLog(String process, String text) throws Exception {
        Eventually.await(text + " in the log of " + process, () -> hasLogged(process, text));
    }

    /** Also reads the copy that a rotation has just made. */
    private boolean hasLogged(String process, String text) throws IOException {
        Path log = cluster.system().table().log(process);
        for (Path file : List.of(log, Path.of(log + ".1"))) {
            if (Files.exists(file) && new String(Files.readAllBytes(file), StandardCharsets.UTF_8).contains(text)) {
                return true;
            }
        }
        return false;
    }

    private URI address(Setting port) {
        return URI.create("http://127.0.0.1:" + cluster.setting(port) + "/");
    }

    /** What the running Landfall answers to a command, as ./landfall asks it: the exit code, and what is printed. */
    private String ask(String command) throws IOException {
        int port = Integer.parseInt(cluster.setting(Setting.PORT_COMMANDS));
        String request = "landfall\t" + Path.of("../..").toRealPath() + "\tfalse\t" + command + "\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
