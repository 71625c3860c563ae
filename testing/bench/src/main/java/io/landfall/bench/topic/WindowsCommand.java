package io.landfall.bench.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.bench.system.LandfallContestant;
import io.landfall.bench.system.MeasuredSystem;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.json.Json;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.deployer.kafka.Topics;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench windows}. */
@Command(
        name = "windows",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how soon figures over 10 seconds are there while messages come at a steady rate. Their rows are not stored"
                    + " meanwhile.",
            "Ctrl-C ends all processes."
        })
public final class WindowsCommand implements Callable<Integer> {
    private static final String TOPIC = "readings";
    private static final String RESULTS = "means";
    private static final int STATIONS = 500;
    private static final Duration LENGTH = Duration.ofSeconds(10);
    private static final Duration LATENESS = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int PER_MILLE = 1_000;
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: readings
            version: 1.0.0
            status: active
            servers:
              - server: stream
                type: kafka
                host: landfall
                customProperties:
                  - {property: landfall.topic, value: readings}
                  - property: landfall.window
                    value:
                      length: 10s
                      time: time
                      lateness: 1s
                      by: [station]
                      figures: {temperature: [mean, min, max], humidity: [mean]}
                      topic: means
            schema:
              - name: rows
                properties:
                  - {name: station, logicalType: string, required: true}
                  - {name: time, logicalType: timestamp, required: true, logicalTypeOptions: {format: epoch-millis}}
                  - {name: temperature, logicalType: number, logicalTypeOptions: {minimum: -90, maximum: 60}}
                  - {name: humidity, logicalType: number, logicalTypeOptions: {minimum: 0, maximum: 100}}
            customProperties:
              - {property: landfall.format, value: json-lines}
            """;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--rate",
            paramLabel = "count",
            defaultValue = "100000",
            description = "Messages a second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--seconds",
            paramLabel = "count",
            defaultValue = "60",
            description = "How long they come, after 40 seconds that warm up (default: ${DEFAULT-VALUE}).")
    private int seconds;

    public WindowsCommand(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (rate < 1 || seconds < LENGTH.toSeconds()) {
            throw Refusal.wrongInput("--rate must be at least 1, and --seconds at least " + LENGTH.toSeconds());
        }
        return MeasuredSystem.run(home, terminal, MeasuredSystem.contract(TOPIC, CONTRACT), this::measure);
    }

    private void measure(LandfallContestant landfall) throws Exception {
        String broker = landfall.startCollector();
        Topics.create(broker, TOPIC, 1);
        Topics.create(broker, RESULTS, 1);
        Results results = new Results(broker);
        Daemons.start("results", results);
        send(broker, WARM_UP.toSeconds() * rate);
        results.await(System.currentTimeMillis() / LENGTH.toMillis() * LENGTH.toMillis());
        landfall.pause("collect", true); // the process for windows is another one
        long begin = System.currentTimeMillis();
        long late = send(broker, (long) seconds * rate);
        long end = System.currentTimeMillis();
        results.await((end - 2 * LATENESS.toMillis()) / LENGTH.toMillis() * LENGTH.toMillis());
        List<Long> delays = results.between(begin + LENGTH.toMillis(), end);
        Collections.sort(delays);
        terminal.say(String.format(
                Locale.ROOT,
                "%,d messages a second for %d s, of %d stations; the sender was at most %d ms behind",
                rate,
                seconds,
                STATIONS,
                late));
        terminal.say(String.format(
                Locale.ROOT,
                "results behind the watermark          %.2f s in the middle, %.2f s at most, of %,d",
                delays.get(delays.size() / 2) / 1e3,
                delays.get(delays.size() - 1) / 1e3,
                delays.size()));
        landfall.pause("collect", false);
    }

    /** Sends messages at the rate; returns how many milliseconds it was behind at most. */
    private long send(String broker, long messages) throws IOException, InterruptedException {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        long late = 0;
        try (Producer<byte[], byte[]> producer = KafkaClients.messages(broker)) {
            long begin = System.currentTimeMillis();
            for (long sent = 0; sent < messages; sent++) {
                long time = begin + sent * PER_MILLE / rate;
                if (sent % 100 == 0) {
                    long early = time - System.currentTimeMillis();
                    late = Math.max(late, -early);
                    if (early > 0) {
                        TimeUnit.MILLISECONDS.sleep(early);
                    }
                }
                send(producer, sent, time, failure);
            }
        }
        Exception problem = failure.get();
        if (problem != null) {
            throw new IOException("the broker does not take all messages", problem);
        }
        return late;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback has what went wrong
    private static void send(
            Producer<byte[], byte[]> producer, long number, long time, AtomicReference<@Nullable Exception> failure) {
        String message = "{\"station\":\"s" + number % STATIONS + "\",\"time\":" + time + ",\"temperature\":"
                + number % 40 + "." + number % 10 + ",\"humidity\":" + number % 100 + "}";
        producer.send(
                new ProducerRecord<>(TOPIC, message.getBytes(StandardCharsets.US_ASCII)),
                (taken, problem) -> failure.compareAndSet(null, problem));
    }

    /** Reads results as they become valid, and notes when. */
    private static final class Results implements Runnable {
        private final String broker;
        private final List<long[]> seen = new ArrayList<>();

        Results(String broker) {
            this.broker = broker;
        }

        @Override
        public void run() {
            try (KafkaConsumer<String, byte[]> consumer = KafkaClients.consumer(
                    broker,
                    Map.of(
                            ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                            "read_committed",
                            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                            "earliest"))) {
                consumer.assign(List.of(new TopicPartition(RESULTS, 0)));
                while (true) {
                    for (ConsumerRecord<String, byte[]> message : consumer.poll(Duration.ofMillis(100))) {
                        JsonNode result = Json.mapper().readTree(message.value());
                        long over = Instant.parse(result.path("window_end").asText())
                                .toEpochMilli();
                        add(over, System.currentTimeMillis() - over - LATENESS.toMillis());
                    }
                }
            } catch (IOException e) {
                throw new IllegalStateException("a result that is not JSON", e);
            }
        }

        private synchronized void add(long over, long delay) {
            seen.add(new long[] {over, delay});
            notifyAll();
        }

        /** Waits for the results of a stretch that ends at a time or later. */
        synchronized void await(long end) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (seen.stream().filter(result -> result[0] >= end).count() < STATIONS) {
                if (System.nanoTime() > deadline) {
                    throw new IOException("no results after " + PATIENCE.toSeconds() + " s");
                }
                wait(PER_MILLE);
            }
        }

        /** Milliseconds that each result came behind the watermark, of stretches that ended between two times. */
        synchronized List<Long> between(long from, long to) {
            return new ArrayList<>(seen.stream()
                    .filter(result -> result[0] >= from && result[0] + LATENESS.toMillis() < to)
                    .map(result -> result[1])
                    .toList());
        }
    }
}
