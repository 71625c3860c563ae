package io.landfall.bench.topic;

import io.landfall.bench.measure.Stopwatch;
import io.landfall.bench.result.Spread;
import io.landfall.bench.system.LandfallContestant;
import io.landfall.bench.system.MeasuredSystem;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.deployer.kafka.Topics;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench topic}. */
@Command(
        name = "topic",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long messages take from a topic into PostgreSQL, beside a plain consumer that takes their fields and"
                    + " copies them with COPY.",
            "Ctrl-C ends all processes."
        })
public final class TopicCommand implements Callable<Integer> {
    private static final String TOPIC = "readings";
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
                  - {property: landfall.closes, value: 1s}
            schema:
              - name: rows
                properties:
                  - {name: station, logicalType: string, required: true%1$s}
                  - {name: time, logicalType: timestamp, required: true%1$s, logicalTypeOptions: {format: epoch-millis}}
                  - {name: temperature, logicalType: number, logicalTypeOptions: {minimum: -90, maximum: 60}}
                  - {name: humidity, logicalType: number, logicalTypeOptions: {minimum: 0, maximum: 100}}
            customProperties:
              - {property: landfall.format, value: json-lines}
            """;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "3",
            description = "Runs after one that warms up (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--messages",
            paramLabel = "count",
            defaultValue = "2000000",
            description = "Messages of each run (default: ${DEFAULT-VALUE}).")
    private int messages;

    @Option(names = "--key", description = "Station and time are a key, of which the last row counts.")
    private boolean hasKey;

    public TopicCommand(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || messages < 1) {
            throw Refusal.wrongInput("--runs and --messages must be at least 1");
        }
        String contract = hasKey
                ? CONTRACT.formatted(", primaryKey: true")
                        + "  - {property: landfall.publish, value: {sameKey: last}}\n"
                : CONTRACT.formatted("");
        return MeasuredSystem.run(home, terminal, MeasuredSystem.contract(TOPIC, contract), this::measure);
    }

    private void measure(LandfallContestant landfall) throws Exception {
        List<Double> ours = new ArrayList<>();
        List<Double> plain = new ArrayList<>();
        String broker = landfall.startCollector();
        try (Connection postgres = landfall.publish();
                Statement statement = postgres.createStatement()) {
            Topics.create(broker, TOPIC, 1);
            statement.execute("CREATE TABLE copied (station text, time bigint, temperature float8, humidity float8)");
            long sent = 0;
            for (int run = 0; run <= runs; run++) {
                landfall.pause("collect", true);
                send(broker, sent);
                sent += messages;
                long from = sent - messages;
                long to = sent;
                double other =
                        Stopwatch.seconds(() -> new PlainConsumer(postgres, "copied").copy(broker, TOPIC, from, to));
                statement.execute("TRUNCATE copied");
                landfall.pause("collect", false);
                double own =
                        Stopwatch.untilPublished(postgres, "SELECT coalesce(sum(rows), 0) FROM landfall.files", to);
                if (run > 0) {
                    ours.add(own);
                    plain.add(other);
                }
            }
        }
        double ratio = Spread.of(plain).times(Spread.of(ours));
        terminal.say("topic → PostgreSQL, checked and kept   " + Spread.of(ours).seconds()
                + String.format(Locale.ROOT, "  = %.2f × the throughput", ratio));
        terminal.say(
                "a plain consumer with COPY             " + Spread.of(plain).seconds());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback has what went wrong
    private void send(String broker, long first) {
        try (Producer<byte[], byte[]> producer = KafkaClients.messages(broker)) {
            for (long number = first; number < first + messages; number++) {
                String message = "{\"station\":\"s%d\",\"time\":%d,\"temperature\":%d.%d,\"humidity\":%d}"
                        .formatted(number % 500, 1_767_225_600_000L + number, number % 40, number % 10, number % 100);
                producer.send(
                        new ProducerRecord<>(TOPIC, message.getBytes(StandardCharsets.UTF_8)), (taken, problem) -> {
                            if (problem != null) {
                                terminal.complain(problem.toString());
                            }
                        });
            }
        }
    }
}
