package io.landfall.job.window;

import com.fasterxml.jackson.core.JsonParser;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * The broker that a window's topic is on. It is in no checkpoint.
 *
 * @param login properties of Kafka's clients, with secrets
 */
record SourceBroker(String address, Map<String, String> login) implements Serializable {
    /** Reads the login as one JSON object, and leaves the stream open. */
    static SourceBroker read(String address, InputStream login) throws IOException {
        // Given bytes, Jackson waits for four of them to detect their encoding, and an empty login has two.
        JsonParser parser = Json.mapper()
                .createParser(new InputStreamReader(login, StandardCharsets.UTF_8))
                .disable(JsonParser.Feature.AUTO_CLOSE_SOURCE);
        try (parser) {
            Map<String, String> properties = new HashMap<>();
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                properties.put(name, parser.nextTextValue());
            }
            return new SourceBroker(address, properties);
        }
    }

    Properties properties() {
        Properties properties = new Properties();
        properties.putAll(login);
        properties.setProperty(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        return properties;
    }

    @Override
    public String toString() {
        return address;
    }
}
