package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.servers.ServerProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bot with a Bot API server that others wrote: the npm package telegram-test-api. */
@Tag("heavy")
class SecondBotApiTest {
    private static final Path SOURCE = Path.of("src/test/telegram-test-api");
    private static final Path INSTALLED = Path.of("target/telegram-test-api");

    @TempDir
    private static Path folder;

    private static URI address = URI.create("http://127.0.0.1");
    private static Process server;

    @BeforeAll
    static void startsTheOtherServer() throws Exception {
        Files.createDirectories(INSTALLED);
        for (String file : List.of("package.json", "package-lock.json", "server.js")) {
            Files.write(INSTALLED.resolve(file), Files.readAllBytes(SOURCE.resolve(file)));
        }
        run("npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error");
        address = URI.create("http://127.0.0.1:" + ServerProcess.freePort() + "/");
        server = new ProcessBuilder("node", "server.js", Integer.toString(address.getPort()))
                .directory(INSTALLED.toFile())
                .redirectErrorStream(true)
                .start();
        BufferedReader output = server.inputReader();
        assertThat(output.readLine()).isEqualTo("ready");
    }

    private static void run(String... command) throws InterruptedException {
        File output = INSTALLED.resolve("npm.log").toFile();
        String missing = "npm is missing, or can't install telegram-test-api; see " + output;
        try {
            Process process = new ProcessBuilder(command)
                    .directory(INSTALLED.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output)
                    .start();
            if (process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0) {
                return;
            }
            process.destroyForcibly();
        } catch (IOException e) {
            missing = e.toString();
        }
        if ("true".equals(System.getenv("CI"))) {
            fail(missing);
        }
        System.out.println("SKIPPED: the bot was not tried with another Bot API server: "
                + missing.lines().findFirst().orElse("") + "; it needs the packages nodejs and npm");
        abort(missing);
    }

    @AfterAll
    static void endsTheOtherServer() throws Exception {
        if (server != null) {
            server.destroy();
            server.waitFor();
        }
    }

    private static JsonNode post(String path, Map<String, Object> body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(address.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)))
                .build();
        return Json.mapper()
                .readTree(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body());
    }

    /** What the bot's messages say now. */
    private static List<String> texts() throws IOException, InterruptedException {
        List<String> texts = new ArrayList<>();
        for (JsonNode update :
                post("getUpdatesHistory", Map.of("token", "local")).path("result")) {
            if (update.path("message").has("chat_id")) {
                texts.add(update.path("message").path("text").asText());
            }
        }
        return texts;
    }

    @Test
    void answersAPersonAndKeepsTheMessageOfAFileUpToDate() throws Exception {
        try (RunningBot bot = RunningBot.start(address, folder)) {
            post(
                    "sendMessage",
                    Map.of(
                            "botToken",
                            "local",
                            "date",
                            1,
                            "text",
                            "/help",
                            "from",
                            Map.of("id", 1001, "is_bot", false, "first_name", "Anna"),
                            "chat",
                            Map.of("id", 1001, "type", "private")));
            Eventually.holds(() -> texts().stream().anyMatch(text -> text.contains("What I can do")));

            FileRef file = TestEvents.file("weather.csv");
            bot.take(TestEvents.wholeWay(file).toArray(StageEvent[]::new));
            Eventually.holds(() -> texts().stream().anyMatch(text -> text.contains("rows count")));
            assertThat(texts()).filteredOn(text -> text.contains("rows count")).hasSize(1);
        }
    }
}
