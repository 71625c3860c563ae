package io.landfall.collect.login;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** User, password and certificates for one broker or registry. */
public final class Login {
    private static final List<String> KEYS =
            List.of("protocol", "mechanism", "user", "password", "ca", "certificate", "key");

    private final Map<String, String> values;
    private final String protocol;
    private final String mechanism;
    private final SSLContext tls;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException with what would be right, and without any value
     */
    Login(Map<String, String> given) {
        require(KEYS.containsAll(given.keySet()), "its keys must be among " + String.join(", ", KEYS));
        given.forEach((key, value) -> require(value != null && !value.isEmpty(), key + " has no value"));
        this.values = Map.copyOf(given);
        boolean hasUser = given.containsKey("user");
        require(hasUser == given.containsKey("password"), "user and password belong together");
        require(given.containsKey("certificate") == given.containsKey("key"), "certificate and key belong together");
        this.protocol =
                given.getOrDefault("protocol", hasUser ? "SASL_SSL" : "SSL").toUpperCase(Locale.ROOT);
        require(
                protocol.matches(hasUser ? "SASL_(SSL|PLAINTEXT)" : "SSL"),
                "protocol must be SASL_SSL or SASL_PLAINTEXT with a user, and SSL without");
        this.mechanism = given.getOrDefault("mechanism", "PLAIN").toUpperCase(Locale.ROOT);
        require(
                mechanism.matches("PLAIN|SCRAM-SHA-(256|512)"),
                "mechanism must be PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
        this.tls = context(certificates(given));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static Map<String, String> certificates(Map<String, String> values) {
        Map<String, String> properties = new HashMap<>();
        if (values.containsKey("ca")) {
            properties.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
            properties.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, values.get("ca"));
        }
        if (values.containsKey("key")) {
            properties.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, "PEM");
            properties.put(SslConfigs.SSL_KEYSTORE_KEY_CONFIG, values.get("key"));
            properties.put(SslConfigs.SSL_KEYSTORE_CERTIFICATE_CHAIN_CONFIG, values.getOrDefault("certificate", ""));
        }
        return properties;
    }

    /** Kafka's reader of PEM, so that brokers and registries accept the same texts. */
    private static SSLContext context(Map<String, String> certificates) {
        try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
            factory.configure(new ConfigDef().withClientSslSupport().parse(certificates));
            return factory.sslContext();
        } catch (KafkaException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "ca, certificate and key must be the texts of PEM files, not their names;"
                            + " the key begins with BEGIN PRIVATE KEY, as openssl pkey prints it",
                    e);
        }
    }

    /** Properties for Kafka's clients, with the secrets. */
    public Map<String, String> forKafka() {
        Map<String, String> properties = certificates(values);
        properties.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol);
        if (values.containsKey("user")) {
            Class<?> module = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
            properties.put(SaslConfigs.SASL_MECHANISM, mechanism);
            properties.put(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    module.getName() + " required username=" + quoted("user") + " password=" + quoted("password")
                            + ";");
        }
        return properties;
    }

    private String quoted(String key) {
        return '"'
                + values.getOrDefault(key, "")
                        .replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }

    /** Whether connections to the broker use TLS. */
    public boolean isEncrypted() {
        return protocol.endsWith("SSL");
    }

    public SSLContext tls() {
        return tls;
    }

    /** The value of the HTTP header {@code Authorization}, if there is a user. */
    public Optional<String> authorization() {
        return Optional.ofNullable(values.get("user"))
                .map(user -> (user + ":" + values.get("password")).getBytes(StandardCharsets.UTF_8))
                .map(login -> "Basic " + Base64.getEncoder().encodeToString(login));
    }
}
