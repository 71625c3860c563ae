package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.BrokerFixture;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.http.ApiSecrets;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Apicurio registry behind Caddy with TLS and a password. The messages have the forms that its serializer writes. */
@Tag("long")
class ApicurioTest extends BrokerFixture {
    private static final Path LIB = Path.of("../../deploy/registry/target/lib").toAbsolutePath();
    private static final String ROW = "{\"level\":7,\"place\":{\"unit\":\"M\"},\"unit\":\"FT\"}";
    private static final String RECORD = "0e0002";

    /** Of the password s3cret. */
    private static final String BCRYPT = "$2a$04$abcdefghijklmnopqrstuuLZYjhNQAOdpbzt4WxWlUHjv1wsyH5DG";

    private static ServerProcess registry;
    private static ServerProcess caddy;

    /** The schema of the readings gets the content id 3 and, as a copy, the global id 4. */
    @BeforeAll
    static void startRegistry(@TempDir Path home) throws Exception {
        assertThat(LIB).as("what Maven lays out with -Pexamples").isDirectory();
        int port = ServerProcess.freePort();
        registry = ServerProcess.start(
                home,
                port,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx200m",
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.http.port=" + port,
                "-cp",
                LIB + "/*:" + LIB + "/lib/*",
                "io.quarkus.runner.GeneratedMain");
        register("Unit", "{'type':'enum','name':'Unit','symbols':['M','FT']}");
        register("Place", "{'type':'record','name':'Place','fields':[{'name':'unit','type':'Unit'}]}", "Unit");
        for (String subject : List.of("Reading", "Copy")) {
            register(
                    subject,
                    "{'type':'record','name':'Reading','fields':[{'name':'level','type':'int'},"
                            + "{'name':'place','type':'Place'},{'name':'unit','type':'Unit'}]}",
                    "Unit",
                    "Place");
        }
        int front = ServerProcess.freePort();
        Files.writeString(home.resolve("Caddyfile"), """
                {
                  admin off
                  auto_https off
                }
                https://127.0.0.1:%1$d {
                  bind 127.0.0.1
                  tls %2$s %2$s
                  basicauth {
                    reader %3$s
                  }
                  reverse_proxy %4$s
                }
                """.formatted(
                        front, shared.certificate().file(), BCRYPT, registry.address()));
        caddy = ServerProcess.start(home, front, "caddy", "run");
    }

    private static void register(String subject, String schema, String... references) throws Exception {
        byte[] body = Json.bytes(Map.of(
                "schema",
                schema.replace('\'', '"'),
                "references",
                Stream.of(references)
                        .map(name -> Map.of("name", name, "subject", name, "version", 1))
                        .toList()));
        HttpRequest request = HttpRequest.newBuilder(URI.create(
                        "http://" + registry.address() + "/apis/ccompat/v7/subjects/" + subject + "/versions"))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body())
                .startsWith("{\"id\"");
    }

    @AfterAll
    static void stopRegistry() {
        Stream.of(caddy, registry).filter(Objects::nonNull).forEach(ServerProcess::close);
    }

    private void logIn(String password) throws IOException {
        client.close();
        client = new ApiClient(
                List.of(),
                ApiSecrets.of(""),
                shared.certificate().login(caddy.address(), "user: reader", "password: " + password, "ca"),
                Optional.empty(),
                Duration.ofMinutes(1));
    }

    private static RecordHeaders headers(String series, long id) {
        RecordHeaders headers = new RecordHeaders();
        if (!series.isEmpty()) {
            headers.add(
                    "apicurio.value." + series,
                    ByteBuffer.allocate(8).putLong(id).array());
            headers.add("apicurio.value.encoding", "BINARY".getBytes(StandardCharsets.UTF_8));
        }
        return headers;
    }

    private void read(String path, String prefix, RecordHeaders headers) throws Exception {
        broker.create(List.of(dataset));
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address()), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(
                            dataset, 0, new byte[0], HexFormat.of().parseHex(prefix + RECORD), headers))
                    .get();
        }
        collect(contract(
                "type: kafka, host: landfall",
                "topic: " + dataset,
                "closes: 1s",
                "registry: 'https://" + caddy.address() + "/apis/" + path + "'"));
    }

    @ParameterizedTest
    @CsvSource({
        "ccompat/v7, 0000000003, '', 0",
        "ccompat/v7, 000000000000000004, '', 0",
        "ccompat/v7, '', globalId, 4",
        "registry/v2, '', contentId, 3",
        "registry/v2/ids/globalIds, 0000000004, '', 0",
        "registry/v2/ids/contentIds, 000000000000000003, '', 0"
    })
    void decodesEachFormOfIdWithNestedReferences(String path, String prefix, String header, long id) throws Exception {
        logIn("s3cret");
        read(path, prefix, headers(header, id));
        assertThat(land(1)).containsExactly("topic:/0/0-0=" + ROW + "\n");
    }

    @Test
    void keepsTheIdOfAHeaderForLaterDecoding() throws Exception {
        logIn("s3cret");
        byte[] kept =
                SchemaRegistry.withoutRegistry(HexFormat.of().parseHex(RECORD), SchemaId.in(headers("globalId", 4)));
        SchemaRegistry schemas = new SchemaRegistry(
                "https://" + caddy.address() + "/apis/ccompat/v7",
                client,
                contract("type: kafka, host: landfall", "topic: a"));
        assertThat(schemas.decodeKept(Objects.requireNonNull(kept))).asString().isEqualTo(ROW + "\n");
    }

    @Test
    void rejectsNoMessageWhileThePasswordIsWrong() throws Exception {
        logIn("expired");
        read("ccompat/v7", "0000000003", headers("", 0));
        assertThat(awaitNote()).contains("status 401", "LANDFALL_TOPIC_LOGINS");
        assertThat(names(Layout.collected(dataset))).isEmpty();
    }
}
