package io.landfall.system.release;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Release;
import io.landfall.deployer.ReleaseStore;
import io.landfall.deployer.backup.Restore;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.ProcessSpec;
import io.landfall.system.LandfallScript;
import io.landfall.system.LocalCluster;
import io.landfall.system.LocalCluster.Said;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Today's Landfall on the data of a release, and the ways in which users reach it. */
final class RestoredSystem implements AutoCloseable {
    static final String SAVEPOINT = JobControl.SAVEPOINTS + "/savepoint-of-release";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager())
            .build();
    private final Path folder;
    private final LocalCluster cluster;
    private final LandfallScript script;

    RestoredSystem(Path folder) throws IOException {
        this.folder = folder;
        this.cluster = LocalCluster.in(
                folder.resolve("var"),
                Map.of(
                        Setting.INBOX.variable(),
                        folder.resolve("inbox").toString(),
                        Setting.OUTBOX.variable(),
                        Files.createDirectories(folder.resolve("outbox")).toString(),
                        Setting.DATASETS.variable(),
                        folder.resolve("datasets").toString(),
                        Setting.SETTLE.variable(),
                        "500ms",
                        // Every fixture is older than this, so that its age makes no difference.
                        Setting.ERASE_AFTER.variable(),
                        "10m",
                        Setting.JANITOR_AGE.variable(),
                        "10m",
                        Setting.WAIT_LIMIT.variable(),
                        "10m",
                        Setting.METRICS.variable(),
                        "on"));
        this.script = new LandfallScript(cluster, folder.resolve("tree"));
    }

    /** Starts everything but the collector, whose API and topic are not part of a backup. */
    void start(ReleaseFixture release, boolean withSavepoint) throws Exception {
        release.unpack(folder);
        succeed("up", "namenode", "datanode", "kafka", "jobmanager", "database");
        WebHdfs hdfs = cluster.system().webHdfs();
        new Restore(hdfs, new Terminal(System.out, System.err, false, false))
                .read(Restore.find(folder.resolve("backup")), Optional.of(outbox()));
        // A fixture lacks its jar, which the deployer looks for as long as today's is the same.
        Release today = Release.of(cluster.system().settings().home().jobJar());
        new ReleaseStore(hdfs, folder.resolve("releases")).keep(today);
        if (withSavepoint) {
            try (Stream<Path> files = Files.list(folder.resolve("savepoint"))) {
                for (Path file : files.toList()) {
                    hdfs.write(SAVEPOINT + "/" + file.getFileName(), file);
                }
            }
        }
        Stream<String> processes =
                cluster.system().processes().stream().map(ProcessSpec::name).filter(name -> !name.equals("collect"));
        succeed(Stream.concat(Stream.of("up"), processes).toArray(String[]::new));
    }

    void turnOnLogins() throws IOException, InterruptedException {
        succeed("down", "bot");
        cluster.set(Setting.WEB_ADDRESS, cluster.system().pageAddress().toString());
        cluster.set(Setting.WEB_LISTEN, "127.0.0.1");
        succeed("up", "bot");
    }

    Path inbox() {
        return folder.resolve("inbox");
    }

    LocalCluster cluster() {
        return cluster;
    }

    LandfallScript script() {
        return script;
    }

    Path outbox() {
        return folder.resolve("outbox");
    }

    /** A document of a dataset's only report, once its JSON is there, which is written last. */
    Path awaitReport(String dataset, String ending) throws Exception {
        eventually(() -> assertThat(outbox().resolve(dataset)).isDirectoryContaining("glob:**/" + dataset + "_*.json"));
        try (DirectoryStream<Path> documents = Files.newDirectoryStream(outbox().resolve(dataset), "*." + ending)) {
            return documents.iterator().next();
        }
    }

    /** The output of a command that must succeed. */
    String succeed(String... arguments) throws IOException, InterruptedException {
        Said said = script.call(arguments);
        assertThat(said.exitCode()).as(said.toString()).isZero();
        return said.out();
    }

    void awaitValue(String query, String expected) throws Exception {
        eventually(() -> assertThat(value(query)).as(query).isEqualTo(expected));
    }

    /** A single value from PostgreSQL; empty while the query fails, as it does before its table exists. */
    private String value(String query) throws IOException, InterruptedException {
        HttpResponse<String> answer =
                page("GET", "/tables/csv?question=" + URLEncoder.encode(query, StandardCharsets.UTF_8), "");
        return answer.statusCode() == 200
                ? answer.body().lines().skip(1).findFirst().orElse("")
                : "";
    }

    HttpResponse<String> page(String method, String path, String body) throws IOException, InterruptedException {
        return send(request(method, cluster.system().pageAddress().resolve(path), body));
    }

    HttpResponse<String> api(String token, String method, String path, String body)
            throws IOException, InterruptedException {
        return send(request(method, cluster.system().pageAddress().resolve(path), body)
                .header("Authorization", "Bearer " + token));
    }

    void writeToBot(long user, String text) throws IOException, InterruptedException {
        String form = "user=" + user + "&text=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
        HttpResponse<String> answer =
                send(request("POST", cluster.system().chatAddress().resolve("/local/send"), form)
                        .header("X-Landfall-Chat", "1"));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    /** All messages of a user's chat, with their buttons. */
    JsonNode chat(long user) throws IOException, InterruptedException {
        return Json.mapper()
                .readTree(get(cluster.system().chatAddress().resolve("/local/messages?user=" + user)))
                .path("messages");
    }

    String get(URI address) throws IOException, InterruptedException {
        return send(request("GET", address, "")).body();
    }

    private static HttpRequest.Builder request(String method, URI address, String body) {
        return HttpRequest.newBuilder(address)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .method(method, BodyPublishers.ofString(body));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        script.close();
    }
}
