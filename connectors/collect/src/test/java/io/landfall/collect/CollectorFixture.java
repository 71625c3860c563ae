package io.landfall.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.handover.CommandTopic;
import io.landfall.collect.handover.CommandsInMemory;
import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.http.ApiSecrets;
import io.landfall.collect.login.Logins;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.source.CollectedInputs;
import io.landfall.servers.FolderAsHdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What a collector talks to: an API, and a folder behind WebHDFS. The test takes the place of the job. */
public abstract class CollectorFixture {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Also the name of the test's topic. */
    protected final String dataset = "rows-" + UUID.randomUUID();

    @TempDir
    protected Path folder;

    protected FolderAsHdfs files;
    protected WebHdfs hdfs;
    protected TestingApi api;
    protected ApiClient client;
    protected JobCommands job;
    private CommandTopic commands;
    private final List<Thread> threads = new ArrayList<>();
    private final List<String> announced = new ArrayList<>();

    @BeforeEach
    final void startServers() throws IOException {
        files = new FolderAsHdfs(folder);
        hdfs = files.client();
        api = new TestingApi();
        client = new ApiClient(
                List.of(api.host()), ApiSecrets.of("key@127.0.0.1=12ab34"), Logins.of(""), Optional.empty(), TIMEOUT);
        commands = commandTopic();
        job = commands.sender();
    }

    CommandTopic commandTopic() {
        return new CommandsInMemory();
    }

    @AfterEach
    final void stopServers() throws Exception {
        stop();
        commands.close();
        job.close();
        client.close();
        api.close();
        files.close();
    }

    /** A contract with the keys of its server, and with that server's properties as {@code "every: 1h"}. */
    protected final byte[] document(String server, String... properties) {
        String custom = Stream.of(properties)
                .map(property -> "{property: landfall." + property.replaceFirst(":", ", value:") + "}")
                .collect(Collectors.joining(", "));
        return """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                version: 1.0.0
                status: active
                servers: [{server: source, %s, customProperties: [%s]}]
                schema: [{name: rows, properties: [{name: level, logicalType: integer}]}]
                customProperties: [{property: landfall.format, value: %s}]
                """.formatted(dataset, server, custom, server.contains("kafka") ? "json-lines" : "json-array")
                .getBytes(StandardCharsets.UTF_8);
    }

    protected final DatasetContract contract(String server, String... properties) {
        return ContractReader.read(dataset + ContractReader.SUFFIX, document(server, properties));
    }

    protected final String apiAt(String path) {
        return "type: api, location: 'http://" + api.host() + path + "'";
    }

    protected static Clock at(String time) {
        return Clock.fixed(Instant.parse(time + ":00Z"), ZoneOffset.UTC);
    }

    protected final void start(Runnable work) {
        Thread thread = new Thread(work, dataset);
        threads.add(thread);
        thread.start();
    }

    protected final void stop() throws InterruptedException {
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join(TIMEOUT.toMillis());
            assertThat(thread.isAlive()).as("runs after an interrupt").isFalse();
        }
        threads.clear();
    }

    /** Reads commands until a condition holds. */
    protected final void await(Callable<Boolean> condition) throws Exception {
        Instant deadline = SteadyTime.now().plus(TIMEOUT);
        while (!condition.call()) {
            assertThat(SteadyTime.now())
                    .as("the time; the note is '%s'", note())
                    .isBefore(deadline);
            for (byte[] command : commands.poll(dataset, Duration.ofMillis(20))) {
                announced.add(
                        Json.mapper().readTree(command).at("/arguments/list").asText());
            }
        }
    }

    /** Waits for the next command, and returns the id of its list. */
    protected final String nextList() throws Exception {
        await(() -> !announced.isEmpty());
        return announced.remove(0);
    }

    /** Takes at least so many inputs away, as the job does; returns each as {@code name=content}. */
    protected final List<String> land(int count) throws Exception {
        List<String> landed = new ArrayList<>();
        while (landed.size() < count) {
            byte[] list = hdfs.bytes(Layout.collectedList(dataset, nextList())).orElseThrow();
            for (CollectedInput input : Json.read(list, CollectedInputs.class).inputs()) {
                if (input.changed()) {
                    String path = Layout.collected(dataset, FileRef.idOf(dataset, input.name()), input.fetchedAt());
                    assertThat(folder.resolve(path)).hasSize(input.bytes()).hasDigest("SHA-256", input.sha256());
                    landed.add(input.name().replace(dataset, "") + "=" + hdfs.read(path));
                    hdfs.delete(path);
                }
            }
        }
        return landed;
    }

    /** Names of the finished files in a folder. */
    protected final List<String> names(String path) throws Exception {
        return hdfs.list(path).stream()
                .filter(entry -> !entry.folder() && !entry.name().startsWith("."))
                .map(WebHdfs.Entry::name)
                .toList();
    }

    /** What the status shows about the dataset; empty if all is well. */
    protected final String note() throws Exception {
        return hdfs.bytes(Layout.UNCOLLECTED + "/" + dataset + ".json")
                .map(json -> Json.read(json, Message.class).english())
                .orElse("");
    }

    protected final String awaitNote() throws Exception {
        StringBuilder seen = new StringBuilder();
        await(() -> !seen.append(note()).isEmpty());
        return seen.toString();
    }

    /** The texts of all warnings about sources. */
    protected final List<String> warnings() throws Exception {
        List<String> texts = new ArrayList<>();
        for (String name : names(Layout.SOURCE_WARNINGS)) {
            texts.add(Json.read(hdfs.bytes(Layout.SOURCE_WARNINGS + "/" + name).orElseThrow(), Message.class)
                    .english());
        }
        return texts;
    }
}
