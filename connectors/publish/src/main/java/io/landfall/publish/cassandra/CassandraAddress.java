package io.landfall.publish.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where Cassandra is: {@code cassandra://user@host:port/keyspace?datacenter=name}. User, keyspace and data centre may be left
 * out.
 */
public record CassandraAddress(
        String host, int port, String keyspace, String datacenter, String user, String password) {
    private static final Pattern FORM = Pattern.compile(
            "cassandra://(?:([^@/]+)@)?([^@/:]+|\\[[^]]+]):(\\d{1,5})(?:/([a-z][a-z0-9_]{0,47}))?(?:\\?datacenter=([^&]+))?");
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /**
     * Reads the setting.
     *
     * @throws InvalidSettingsException if it has another form
     */
    public static CassandraAddress of(String text, String password) {
        Matcher address = FORM.matcher(text);
        if (!address.matches()) {
            throw new InvalidSettingsException(List.of(Setting.CASSANDRA.variable() + "=" + text
                    + ": must be cassandra://user@host:port/keyspace?datacenter=name; user, keyspace and data centre may be"
                    + " left out"));
        }
        return new CassandraAddress(
                address.group(2),
                Integer.parseInt(address.group(3)),
                address.group(4) == null ? "landfall" : address.group(4),
                address.group(5) == null ? "datacenter1" : address.group(5),
                address.group(1) == null ? "" : address.group(1),
                password);
    }

    /** Connects, and makes the keyspace if there is none. */
    public CqlSession connect() {
        try (CqlSession session = builder().build()) {
            if (session.getMetadata().getKeyspace(keyspace).isEmpty()) {
                session.execute("CREATE KEYSPACE IF NOT EXISTS " + keyspace
                        + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            }
        }
        return builder().withKeyspace(keyspace).build();
    }

    private CqlSessionBuilder builder() {
        CqlSessionBuilder builder = CqlSession.builder()
                .addContactPoint(new InetSocketAddress(host, port))
                .withLocalDatacenter(datacenter)
                .withConfigLoader(DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, PATIENCE)
                        .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, PATIENCE)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, PATIENCE)
                        .build());
        return user.isEmpty() ? builder : builder.withAuthCredentials(user, password);
    }
}
