package io.landfall.chaos.load;

import io.landfall.chaos.oracle.PublishedRows;
import io.landfall.chaos.oracle.WindowResults;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.FetchOrder;
import io.landfall.contract.source.StreamWindow;
import io.landfall.deployer.kafka.Topics;
import io.landfall.local.system.LocalSettings;
import io.landfall.samples.WeatherApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Messages of three topics and answers of an API that fails now and then. The rows in PostgreSQL must be those that were sent and
 * answered, and the figures that come out of a topic those of its messages.
 */
public final class StreamsLoad implements Load {
    private static final List<String> DATASETS = List.of("messages-a", "messages-b", "messages-c");
    private static final int PARTITIONS = 2;
    private static final Duration GLANCE = Duration.ofMillis(500);

    /** Counting millions of rows takes the processors from the system that stores them. */
    private static final Duration BETWEEN_COUNTS = Duration.ofSeconds(10);

    /** One message of so many has no number. */
    private static final int ONE_BAD = 1_000;

    private static final String FIGURES = "figures";
    private static final String WINDOW = "- {property: landfall.window, value: {length: 10s, time: time, lateness: 30s,"
            + " by: [kind], figures: {id: [sum]}, topic: figures}}";
    private static final long WINDOW_MILLIS = 10_000;
    private static final long BEGIN = Instant.parse("2026-01-05T00:00:00Z").toEpochMilli();
    private static final int MILLIS_PER_MESSAGE = 10;
    private static final int KINDS = 5;

    private static final int PLACES = 20;
    private static final LocalDate FIRST = LocalDate.of(2010, 1, 1);
    private static final int FAULTS = 50;

    private final ChaosSystem system;
    private final int messages;
    private final int months;
    private final Duration patience;
    private final WeatherApi api;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private @Nullable Producer<byte[], byte[]> producer;
    private int sent;
    private int ordered;

    /**
     * Writes the contracts, and opens the API.
     *
     * @param messages in all topics together
     * @param answers of the API
     * @param closes how long messages are collected until they are stored together
     * @param patience how long it may take until more rows are there
     */
    public StreamsLoad(ChaosSystem system, int messages, int answers, Duration closes, long seed, Duration patience)
            throws IOException {
        this.system = system;
        this.messages = messages / DATASETS.size();
        this.months = Math.max(1, answers / PLACES);
        this.patience = patience;
        int port = settings().port(Setting.PORT_SAMPLE_APIS).port();
        for (String dataset : DATASETS) {
            String messagesYaml =
                    """
                    apiVersion: v3.1.0
                    kind: DataContract
                    id: %1$s
                    version: 1.0.0
                    status: active
                    servers:
                      - server: stream
                        type: kafka
                        host: landfall
                        customProperties:
                          - {property: landfall.topic, value: %1$s}
                          - {property: landfall.closes, value: %3$ds}
                          %2$s
                    schema:
                      - name: rows
                        properties:
                          - {name: id, logicalType: integer, required: true}
                          - {name: text, logicalType: string}
                          - {name: kind, logicalType: integer}
                          - {name: time, logicalType: timestamp, required: true, logicalTypeOptions: {format: epoch-millis}}
                    customProperties:
                      - {property: landfall.format, value: json-lines}
                    """.formatted(dataset, dataset.equals(DATASETS.get(0)) ? WINDOW : "", closes.toSeconds());
            system.contract(dataset, messagesYaml);
        }
        List<String> places = new ArrayList<>();
        for (int place = 0; place < PLACES; place++) {
            places.add("{name: p%d, lat: %s}".formatted(place, latitude(place)));
        }
        String weatherYaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: weather
                version: 1.0.0
                status: active
                servers:
                  - server: archive
                    type: api
                    location: http://127.0.0.1:%d/v1/archive?latitude={place.lat}&longitude={place.lat}&start_date={from}&end_date={to}&hourly=temperature_2m
                    customProperties:
                      - {property: landfall.every, value: 1d}
                      - {property: landfall.period, value: month}
                      - property: landfall.values
                        value:
                          place: [%s]
                schema:
                  - name: hours
                    properties:
                      - name: place
                        logicalType: string
                        customProperties: [{property: landfall.fromName, value: 'api:(.*)/.*'}]
                      - {name: time, logicalType: timestamp, logicalTypeOptions: {format: "yyyy-MM-dd'T'HH:mm"}}
                      - {name: temperature, physicalName: temperature_2m, logicalType: number, physicalType: 'decimal(5,1)'}
                customProperties:
                  - {property: landfall.format, value: json-array}
                  - {property: landfall.rows, value: 'hourly.*[*]'}
                """.formatted(port, String.join(", ", places));
        system.contract("weather", weatherYaml);
        api = new WeatherApi(port, seed, FAULTS);
    }

    private LocalSettings settings() {
        return system.system().settings();
    }

    private static double latitude(int place) {
        return 80 - 8 * place;
    }

    @Override
    public void feed(int part, int parts) throws IOException, InterruptedException {
        if (producer == null) {
            producer = open(settings().bootstrapServers(), patience);
        }
        order((int) ((long) months * (part + 1) / parts));
        int until = (int) ((long) messages * (part + 1) / parts);
        for (; sent < until; sent++) {
            send(producer, sent);
        }
    }

    private static Producer<byte[], byte[]> open(String bootstrapServers, Duration patience)
            throws IOException, InterruptedException {
        for (String topic : DATASETS) {
            Topics.create(bootstrapServers, topic, PARTITIONS);
        }
        for (String topic : List.of(FIGURES, FIGURES + StreamWindow.LATE)) {
            Topics.create(bootstrapServers, topic, 1);
        }
        Map<String, Object> patient = Map.of(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                ProducerConfig.LINGER_MS_CONFIG,
                50,
                ProducerConfig.MAX_BLOCK_MS_CONFIG,
                patience.toMillis(),
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                (int) patience.toMillis());
        return new KafkaProducer<>(patient, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Asks for the answers until a month, with the patience that a person has when HDFS was just killed. */
    private void order(int until) throws IOException, InterruptedException {
        if (until == ordered) {
            return;
        }
        FetchOrder order = new FetchOrder(
                FIRST.plusMonths(ordered), FIRST.plusMonths(until).minusDays(1), "chaos", Instant.now());
        String path = Layout.fetchOrders("weather") + "/" + FileRef.idOf("weather", "order-" + until) + ".json";
        WebHdfs hdfs = system.system().webHdfs();
        new Retry(patience, GLANCE).await("HDFS", () -> Optional.of(hdfs.writeNew(path, Json.bytes(order))));
        ordered = until;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback has what went wrong
    private void send(Producer<byte[], byte[]> producer, int number) {
        String id = number % ONE_BAD == 7 ? "\"none\"" : Integer.toString(number);
        byte[] message = "{\"id\":%s,\"text\":\"%s\",\"kind\":%d,\"time\":%d}"
                .formatted(id, "x".repeat(number % 50), number % KINDS, BEGIN + (long) number * MILLIS_PER_MESSAGE)
                .getBytes(StandardCharsets.UTF_8);
        for (String topic : DATASETS) {
            producer.send(
                    new ProducerRecord<>(topic, message), (taken, problem) -> failure.compareAndSet(null, problem));
        }
    }

    @Override
    public List<String> wrong() throws IOException, InterruptedException {
        if (producer == null) {
            throw new IllegalStateException("nothing was sent");
        }
        producer.flush();
        Exception problem = failure.get();
        if (problem != null) {
            throw new IOException("the broker did not take a message", problem);
        }
        Map<String, String> expected = expected();
        Map<String, String> stored;
        try (WindowResults figures = new WindowResults(settings().bootstrapServers(), FIGURES)) {
            stored = await(expected, figures);
        }
        List<String> wrong = new ArrayList<>();
        expected.forEach((name, must) -> {
            String there = stored.getOrDefault(name, "nothing");
            if (!there.equals(must)) {
                wrong.add(name + " must be " + must + ", and is " + there);
            }
        });
        return wrong;
    }

    @Override
    public String amount() {
        List<String> answered = api.answered();
        return "messages=%d answers=%d repeated=%d"
                .formatted(
                        messages * DATASETS.size(), months * PLACES, answered.size() - new HashSet<>(answered).size());
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
        api.close();
    }

    private Map<String, String> expected() {
        Map<String, String> expected = new TreeMap<>();
        long good = 0;
        long sum = 0;
        Map<List<Long>, long[]> figures = new HashMap<>();
        for (long number = 0; number < messages; number++) {
            if (number % ONE_BAD != 7) {
                good++;
                sum += number;
                long start = BEGIN + number * MILLIS_PER_MESSAGE / WINDOW_MILLIS * WINDOW_MILLIS;
                long[] figure = figures.computeIfAbsent(List.of(start, number % KINDS), group -> new long[2]);
                figure[0]++;
                figure[1] += number;
            }
        }
        expected.put(
                FIGURES,
                WindowResults.summary(
                        figures.entrySet().stream()
                                .map(each -> WindowResults.line(
                                        each.getKey().get(0),
                                        each.getKey().get(1),
                                        each.getValue()[0],
                                        each.getValue()[1])),
                        0,
                        0));
        for (String dataset : DATASETS) {
            expected.put(
                    dataset,
                    "%d rows, %d of them different, sum %d, %d rejected".formatted(good, good, sum, messages - good));
        }
        long from = FIRST.toEpochDay() * 24;
        long to = FIRST.plusMonths(months).toEpochDay() * 24;
        long tenths = 0;
        for (int place = 0; place < PLACES; place++) {
            for (long hour = from; hour < to; hour++) {
                tenths += Math.round(10 * api.value("temperature_2m", latitude(place), latitude(place), hour));
            }
        }
        long hours = (to - from) * PLACES;
        expected.put("weather", "%d rows, %d of them different, sum %d, 0 rejected".formatted(hours, hours, tenths));
        return expected;
    }

    private Map<String, String> await(Map<String, String> expected, WindowResults figures) throws InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        Map<String, String> stored = new TreeMap<>();
        Map<String, String> before = Map.of();
        while (!stored.equals(expected) && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(BETWEEN_COUNTS.toMillis());
            if (!stored.equals(before)) { // something still comes
                before = Map.copyOf(stored);
                deadline = System.nanoTime() + patience.toNanos();
            }
            try (PublishedRows rows = PublishedRows.of(settings())) {
                stored.put(FIGURES, figures.look());
                for (String dataset : DATASETS) {
                    look(rows, stored, dataset, "id", "sum(id)", "");
                }
                look(
                        rows,
                        stored,
                        "weather",
                        "(place, time)",
                        "(sum(temperature) * 10)::bigint",
                        " WHERE time < '" + FIRST.plusMonths(months) + "'");
            } catch (SQLException | IOException e) {
                stored.put("PostgreSQL", String.valueOf(e.getMessage())); // killed, or without these tables yet
                continue;
            }
            stored.remove("PostgreSQL");
        }
        return stored;
    }

    private static void look(
            PublishedRows rows, Map<String, String> stored, String dataset, String key, String sum, String where)
            throws SQLException {
        String question = String.format(
                Locale.ROOT,
                "SELECT count(*) || ' rows, ' || count(DISTINCT %s) || ' of them different, sum ' || %s || ', '"
                        + " || (SELECT count(*) FROM landfall.rejects WHERE dataset = '%s') || ' rejected' FROM landfall.%s%s",
                key,
                sum,
                dataset,
                dataset.replace('-', '_'),
                where);
        stored.put(dataset, String.valueOf(rows.texts(question).get(0)));
    }
}
