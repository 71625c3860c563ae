package io.landfall.deployer.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.hdfs.JsonHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlinkRestTest {
    @TempDir
    Path folder;

    @Test
    void leavesNoJarAtTheJobManagerWhetherItIsTakenOrNot() throws Exception {
        Path jar = Files.writeString(folder.resolve("job.jar"), "a jar");
        List<String> asked = new ArrayList<>();
        HttpServer jobManager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        jobManager.createContext("/", exchange -> {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            asked.add(request);
            switch (request) {
                case "POST /jars/upload" -> answer(exchange, 200, "{\"filename\": \"/tmp/upload/f0_job.jar\"}");
                case "POST /jars/f0_job.jar/run" -> answer(exchange, 200, "{\"jobid\": \"4711\"}");
                case "POST /jars/f0_job.jar/plan" -> answer(exchange, 400, "{\"errors\": [\"no main method\"]}");
                default -> answer(exchange, 200, "{}");
            }
        });
        jobManager.start();
        try {
            FlinkRest flink = new FlinkRest(
                    new JsonHttpClient(),
                    URI.create("http://127.0.0.1:" + jobManager.getAddress().getPort()));
            FlinkRest.Start start =
                    new FlinkRest.Start(jar, List.of(), FlinkRest.freshId(), Optional.empty(), false, false);

            flink.run(start);
            assertThatThrownBy(() -> flink.plan(jar, List.of())).hasMessage("no main method");
        } finally {
            jobManager.stop(0);
        }
        assertThat(asked)
                .containsExactly(
                        "GET /jars",
                        "POST /jars/upload",
                        "POST /jars/f0_job.jar/run",
                        "DELETE /jars/f0_job.jar",
                        "POST /jars/upload",
                        "POST /jars/f0_job.jar/plan",
                        "DELETE /jars/f0_job.jar");
    }

    @Test
    void runsOrDiscardsOnlyTheJarThatWasPreloadedUnderItsName() throws Exception {
        Path jar = folder.resolve("job.jar");
        List<String> asked = new ArrayList<>();
        HttpServer jobManager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        jobManager.createContext("/", exchange -> {
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            answer(exchange, 200, """
                    {"files": [{"id": "e0_old.jar", "name": "old.jar"}, {"id": "f0_job.jar", "name": "job.jar"}]}""");
        });
        jobManager.start();
        try {
            FlinkRest flink = new FlinkRest(
                    new JsonHttpClient(),
                    URI.create("http://127.0.0.1:" + jobManager.getAddress().getPort()));
            flink.run(new FlinkRest.Start(jar, List.of(), FlinkRest.freshId(), Optional.empty(), false, false));
            flink.discard(jar);
        } finally {
            jobManager.stop(0);
        }

        assertThat(asked)
                .containsExactly(
                        "GET /jars",
                        "POST /jars/f0_job.jar/run",
                        "DELETE /jars/f0_job.jar",
                        "GET /jars",
                        "DELETE /jars/f0_job.jar");
    }

    @Test
    void asksAgainForAJobOnlyIfFlinkHasCancelledItsAnswer() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        HttpServer jobManager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        jobManager.createContext("/jobs/4711", exchange -> {
            switch (asked.incrementAndGet()) {
                case 1, 2 -> answer(exchange, 500, "{\"errors\": [\"java.util.concurrent.CancellationException\"]}");
                case 3 -> answer(exchange, 200, "{\"state\": \"RUNNING\"}");
                default -> answer(exchange, 500, "{\"errors\": [\"Internal server error.\"]}");
            }
        });
        jobManager.start();
        try {
            FlinkRest flink = new FlinkRest(
                    new JsonHttpClient(),
                    URI.create("http://127.0.0.1:" + jobManager.getAddress().getPort()));

            assertThat(flink.job("4711").path("state").asText()).isEqualTo("RUNNING");
            assertThatThrownBy(() -> flink.job("4711")).hasMessageEndingWith("answers with status 500");
        } finally {
            jobManager.stop(0);
        }
        assertThat(asked).hasValue(4);
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, body.length());
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    @Test
    void reportsTheInnermostCauseWithAllItsLines() {
        String trace = """
                org.apache.flink.runtime.rest.handler.RestHandlerException: Could not execute application.
                \tat a.B.c(B.java:1)
                Caused by: java.util.concurrent.CompletionException: wrapped
                \tat a.B.d(B.java:2)
                Caused by: io.landfall.contract.settings.InvalidSettingsException: LANDFALL_A=1: wrong
                LANDFALL_B=2: wrong
                \tat a.B.e(B.java:3)
                """;

        assertThat(FlinkRest.rootCause(trace)).isEqualTo("LANDFALL_A=1: wrong\nLANDFALL_B=2: wrong");
    }

    @Test
    void reportsAPlainErrorAsItIs() {
        assertThat(FlinkRest.rootCause("File landfall.jar does not exist in /upload.\n"))
                .isEqualTo("File landfall.jar does not exist in /upload.");
    }
}
