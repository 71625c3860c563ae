package io.landfall.collect;

import io.landfall.contract.event.EventType;
import io.landfall.servers.KafkaBroker;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One Kafka broker for all tests of this module. */
public final class SharedBroker implements AutoCloseable {
    private final Path folder;
    private final KafkaBroker broker;
    private final TestingCertificate certificate;
    private final String withPassword = "127.0.0.1:" + ServerProcess.freePort();
    private final String withCertificate = "127.0.0.1:" + ServerProcess.freePort();

    SharedBroker() throws Exception {
        folder = Files.createTempDirectory("landfall-broker-");
        certificate = TestingCertificate.in(folder);
        broker = KafkaBroker.start(
                folder, List.of("SASL_SSL://" + withPassword, "SSL://" + withCertificate), """
                listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL
                ssl.keystore.type=PEM
                ssl.keystore.location=%1$s
                ssl.truststore.type=PEM
                ssl.truststore.location=%1$s
                listener.name.ssl.ssl.client.auth=required
                sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
                listener.name.sasl_ssl.plain.sasl.jaas.config=%2$s.plain.PlainLoginModule required user_reader="007";
                listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=%2$s.scram.ScramLoginModule required;
                transaction.state.log.min.isr=1
                """.formatted(
                                certificate.file(), "org.apache.kafka.common.security"));
        broker.create(List.of(EventType.COMMAND.topic()));
    }

    public TestingCertificate certificate() {
        return certificate;
    }

    /** The address with SASL_SSL, where {@code reader} has the password {@code 007}. */
    public String withPassword() {
        return withPassword;
    }

    /** The address that requires the certificate from its clients. */
    public String withCertificate() {
        return withCertificate;
    }

    KafkaBroker broker() {
        return broker;
    }

    @Override
    public void close() throws IOException {
        broker.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
