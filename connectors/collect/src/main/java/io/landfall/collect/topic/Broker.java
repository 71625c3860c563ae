package io.landfall.collect.topic;

import io.landfall.collect.login.Login;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;

/** The broker that a topic is on. */
public record Broker(String address, Optional<Login> login) {
    /** What each client of it needs, in a new map. */
    Map<String, Object> properties() {
        Map<String, Object> properties = new HashMap<>();
        properties.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, address);
        login.map(Login::forKafka).ifPresent(properties::putAll);
        return properties;
    }
}
