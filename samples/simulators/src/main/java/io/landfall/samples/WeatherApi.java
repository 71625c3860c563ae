package io.landfall.samples;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Answers like the weather archive of open-meteo.com, with weather that follows from a seed, a place and an hour alone. Some
 * answers can be made to fail as those of real APIs do.
 */
public final class WeatherApi implements AutoCloseable {
    private static final int HOURS = 24;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(4, WeatherApi::thread);
    private final long seed;
    private final int faults;
    private final ConcurrentLinkedQueue<String> answered = new ConcurrentLinkedQueue<>();

    /**
     * Starts to answer on loopback.
     *
     * @param port 0 for any free one
     * @param seed of weather and faults
     * @param faults of a thousand requests so many fail
     */
    public WeatherApi(int port, long seed, int faults) throws IOException {
        this.seed = seed;
        this.faults = faults;
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/v1/", this::answer);
        server.setExecutor(threads);
        server.start();
    }

    private static Thread thread(Runnable work) {
        Thread thread = new Thread(work, "weather");
        thread.setDaemon(true);
        return thread;
    }

    /** Has others answer requests to a path, too. */
    void add(String path, HttpHandler others) {
        server.createContext(path, others);
    }

    /** The queries that had a whole answer, in their order. */
    public List<String> answered() {
        return List.copyOf(answered);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
            int fault = faults == 0 ? 1_000 : (int) Math.floorMod(mixed(query.hashCode() + System.nanoTime()), 1_000L);
            if (fault < faults / 3) {
                exchange.getResponseHeaders().set("Retry-After", "1");
                send(exchange, 429, error("Minutely API request limit exceeded. Please try again in one minute."), 0);
            } else if (fault < 2 * faults / 3) {
                send(exchange, 503, "<html><body>Service unavailable</body></html>", 0);
            } else {
                Map<String, String> parameters = parameters(query);
                Optional<String> problem = problem(parameters);
                String text = problem.map(WeatherApi::error).orElseGet(() -> weather(parameters));
                int cut = fault < faults ? text.length() / 2 : 0;
                send(exchange, problem.isPresent() ? 400 : 200, text, cut);
                if (cut == 0 && problem.isEmpty()) {
                    answered.add(query);
                }
            }
        }
    }

    /**
     * Sends a text.
     *
     * @param cut how much of it never comes
     */
    static void send(HttpExchange exchange, int status, String text, int cut) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes, 0, bytes.length - cut);
        exchange.close(); // and with it the connection, if something is missing
    }

    private static String error(String reason) {
        return "{\"error\":true,\"reason\":\"" + reason + "\"}";
    }

    /** The options of a request; a query may be missing. */
    static Map<String, String> parameters(@Nullable String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String part : Objects.requireNonNullElse(query, "").split("&", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                parameters.put(
                        part.substring(0, equals),
                        URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
        return parameters;
    }

    private static Optional<String> problem(Map<String, String> parameters) {
        for (String name : List.of("latitude", "longitude", "start_date", "end_date")) {
            if (!parameters.containsKey(name)) {
                return Optional.of("Parameter '" + name + "' is missing.");
            }
        }
        try {
            LocalDate from = LocalDate.parse(parameters.getOrDefault("start_date", ""));
            LocalDate to = LocalDate.parse(parameters.getOrDefault("end_date", ""));
            LocalDate today = LocalDate.now(ZoneOffset.UTC);
            if (to.isAfter(today) || to.isBefore(from)) {
                return Optional.of("Parameter 'end_date' is out of allowed range from 1940-01-01 to " + today + ".");
            }
            return Optional.empty();
        } catch (DateTimeException e) {
            return Optional.of("Invalid date format. Make sure to use 'YYYY-MM-DD'.");
        }
    }

    private String weather(Map<String, String> parameters) {
        double latitude = Double.parseDouble(parameters.getOrDefault("latitude", "0"));
        double longitude = Double.parseDouble(parameters.getOrDefault("longitude", "0"));
        long from = LocalDate.parse(parameters.getOrDefault("start_date", "")).toEpochDay();
        long to = LocalDate.parse(parameters.getOrDefault("end_date", "")).toEpochDay();
        List<String> blocks = new ArrayList<>(List.of(
                "\"latitude\":" + latitude,
                "\"longitude\":" + longitude,
                "\"utc_offset_seconds\":0",
                "\"timezone\":\"GMT\""));
        List<String> hourly = names(parameters, "hourly");
        if (!hourly.isEmpty()) {
            blocks.add(block(
                    "hourly",
                    from * HOURS,
                    (to + 1) * HOURS,
                    hour -> "\"%sT%02d:00\"".formatted(LocalDate.ofEpochDay(hour / HOURS), hour % HOURS),
                    hourly,
                    (name, hour) -> value(name, latitude, longitude, hour)));
        }
        List<String> daily = names(parameters, "daily");
        if (!daily.isEmpty()) {
            blocks.add(block(
                    "daily",
                    from,
                    to + 1,
                    day -> "\"" + LocalDate.ofEpochDay(day) + "\"",
                    daily,
                    (name, day) -> ofDay(name, latitude, longitude, day)));
        }
        return "{" + String.join(",", blocks) + "}";
    }

    private static List<String> names(Map<String, String> parameters, String name) {
        String text = parameters.getOrDefault(name, "");
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    private interface ValueAt {
        double of(String name, long time);
    }

    private static String block(
            String name, long from, long to, LongFunction<String> time, List<String> names, ValueAt values) {
        StringBuilder block = new StringBuilder("\"" + name + "\":{\"time\":")
                .append(LongStream.range(from, to).mapToObj(time).collect(Collectors.joining(",", "[", "]")));
        for (String each : names) {
            block.append(",\"")
                    .append(each.replaceAll("[^a-z0-9_]", ""))
                    .append("\":")
                    .append(LongStream.range(from, to)
                            .mapToObj(at -> String.format(Locale.ROOT, "%.1f", values.of(each, at)))
                            .collect(Collectors.joining(",", "[", "]")));
        }
        return block.append('}').toString();
    }

    private double ofDay(String name, double latitude, double longitude, long day) {
        String hourly = name.replaceFirst("_(max|min|mean|sum)$", "");
        double[] values = LongStream.range(day * HOURS, (day + 1) * HOURS)
                .mapToDouble(hour -> value(hourly, latitude, longitude, hour))
                .toArray();
        double most = values[0];
        double least = values[0];
        double sum = 0;
        for (double value : values) {
            most = Math.max(most, value);
            least = Math.min(least, value);
            sum += value;
        }
        return name.endsWith("_max") ? most : name.endsWith("_min") ? least : name.endsWith("_sum") ? sum : sum / HOURS;
    }

    /**
     * The weather at a place, rounded to a tenth.
     *
     * @param hour since 1970
     */
    public double value(String name, double latitude, double longitude, long hour) {
        double season = Math.cos(2 * Math.PI * (hour / 24.0 - 200) / 365.25) * Math.signum(latitude);
        double time = Math.cos(2 * Math.PI * (hour % HOURS + longitude / 15 - 15) / HOURS);
        long place = Math.round(latitude * 100) * 100_003 + Math.round(longitude * 100);
        double chance = Math.floorMod(mixed(seed + place * 31 + name.hashCode() + hour * 1_000_003), 1_000L) / 1_000.0;
        double value = switch (name) {
            case "temperature_2m" -> 28 - Math.abs(latitude) * 0.45 + 12 * season + 4 * time + 2 * chance;
            case "relative_humidity_2m" -> Math.min(100, 70 - 15 * time + 20 * chance);
            case "surface_pressure" -> 1_013 + 12 * (chance - 0.5);
            case "precipitation" -> Math.max(0, 12 * (chance - 0.85));
            case "wind_speed_10m" -> 20 * chance;
            default -> chance;
        };
        return Math.round(value * 10) / 10.0;
    }

    private static long mixed(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
