package io.landfall.deployer.flink;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A JobManager that lists the jobs that it was given, takes any jar, and fails the requests that a test names. */
public final class FakeFlink implements AutoCloseable {
    public static final String JOBS = "GET /jobs/overview";
    public static final String UPLOAD = "POST /jars/upload";
    public static final String RUN = "POST /jars/f0_job.jar/run";
    public static final String DELETE = "DELETE /jars/f0_job.jar";

    public static final String ELECTION =
            "Service temporarily unavailable due to an ongoing leader election. Please refresh.";
    public static final String DUPLICATE = failedRun("org.apache.flink.runtime.client."
            + "DuplicateApplicationSubmissionException: Application has already been submitted.");

    /** The ids of all starts, also of those that failed. */
    public final List<String> submitted = new CopyOnWriteArrayList<>();

    public final List<String> cancelled = new CopyOnWriteArrayList<>();

    private final List<Map<String, Object>> jobs = new CopyOnWriteArrayList<>();
    private final Map<String, Reply> failures = new ConcurrentHashMap<>();
    private final HttpServer server;

    private record Reply(int status, Map<String, ?> body) {}

    public FakeFlink() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** The error of a start whose main method threw. */
    public static String failedRun(String cause) {
        return "org.apache.flink.runtime.rest.handler.RestHandlerException: Could not execute application.\n"
                + "\tat a.B.c(B.java:1)\nCaused by: " + cause + "\n\tat a.B.d(B.java:2)\n";
    }

    public FlinkRest client() {
        return new FlinkRest(
                new JsonHttpClient(),
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    }

    public void list(String id, String name, String state, long startTime) {
        jobs.add(Map.of("jid", id, "name", name, "state", state, "start-time", startTime));
    }

    public void fail(String request, int status, String error) {
        failures.put(request, new Reply(status, Map.of("errors", List.of(error))));
    }

    public void recover() {
        failures.clear();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            byte[] sent = exchange.getRequestBody().readAllBytes();
            if (request.equals(RUN)) {
                submitted.add(Json.mapper().readTree(sent).path("jobId").asText());
            } else if (request.startsWith("PATCH /jobs/")) {
                cancelled.add(request.substring("PATCH /jobs/".length()));
            }
            Reply reply =
                    failures.getOrDefault(request, new Reply(200, Map.of("jobs", jobs, "filename", "/f0_job.jar")));
            byte[] body = Json.bytes(reply.body());
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
