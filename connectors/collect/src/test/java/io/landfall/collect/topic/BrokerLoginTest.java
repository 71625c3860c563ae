package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.collect.BrokerFixture;
import io.landfall.collect.login.Logins;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A real broker with SASL and TLS. */
class BrokerLoginTest extends BrokerFixture {
    private void read(String host, Set<String> listed, Logins logins) {
        collect(
                contract("type: kafka, host: '" + host + "'", "topic: " + dataset, "closes: 1s"),
                new Brokers(broker.address(), listed, logins));
    }

    private void read(String host, String... login) {
        read(host, Set.of(), shared.certificate().login(host, login));
    }

    private void assertReads(String codec, String host, String... login) throws Exception {
        broker.create(List.of(dataset));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address(), "compression.type", codec),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(dataset, "[1]")).get();
        }
        read(host, login);
        assertThat(land(1)).containsExactly("topic:/0/0-0=[1]\n");
    }

    @Test
    void logsInWithAPasswordThatLooksLikeANumber() throws Exception {
        assertReads("snappy", shared.withPassword(), "user: reader", "password: 007", "ca");
    }

    @Test
    void logsInWithScramAndQuotesInThePassword() throws Exception {
        String password = "a\" b\\n; c=\"";
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "scram", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
                    .all()
                    .get();
        }
        assertReads(
                "zstd",
                shared.withPassword(),
                "mechanism: SCRAM-SHA-512",
                "user: scram",
                "password: '" + password + "'",
                "ca");
    }

    @Test
    void logsInWithACertificate() throws Exception {
        assertReads("lz4", shared.withCertificate(), "ca", "certificate", "key");
    }

    @Test
    void reportsAWrongPassword() throws Exception {
        read(shared.withPassword(), "user: reader", "password: s3cret", "ca");
        assertThat(awaitNote())
                .contains("refuses the login", "LANDFALL_TOPIC_LOGINS")
                .doesNotContain("s3cret");
    }

    @Test
    void trustsNoUnknownCertificate() throws Exception {
        read(shared.withPassword(), "user: reader", "password: 007");
        assertThat(awaitNote()).contains("TLS with " + shared.withPassword() + " fails", "checks ca");
    }

    @Test
    void distinguishesABrokerWithTlsFromOneWithout() throws Exception {
        read(shared.withPassword(), Set.of(shared.withPassword()), Logins.of(""));
        assertThat(awaitNote()).contains("requires TLS");
        stop();
        broker.create(List.of(dataset));
        read(broker.address(), Set.of(broker.address()), Logins.of(""));
        await(() -> note().isEmpty());
    }
}
