package io.landfall.collect.topic;

import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.login.Login;
import io.landfall.collect.login.Logins;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.source.TopicSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/**
 * The brokers that contracts may name.
 *
 * @param own the address of Landfall's own
 * @param listed other addresses that the admin allows; one with a login is allowed, too
 */
public record Brokers(String own, Set<String> listed, Logins logins) {
    private static final int TIMEOUT_MILLIS = 10_000;

    /** Kafka's request ApiVersions in version 0, which brokers answer before any login. */
    private static final String GREETING = "0000000a0012000000000001ffff";

    /**
     * The broker of a topic.
     *
     * @throws ObstacleException if it is not allowed, or can't be used as the settings say
     */
    public Broker of(TopicSource source) throws ObstacleException {
        String address = source.broker();
        if (address.equals(TopicSource.OWN)) {
            return new Broker(own, Optional.empty());
        }
        Optional<Login> login = logins.at(address);
        if (login.isEmpty() && !listed.contains(address)) {
            throw new ObstacleException(Message.of("collect.broker-not-allowed")
                    .with("broker", address)
                    .with("setting", Setting.API_HOSTS.variable()));
        }
        if (login.filter(Login::isEncrypted).isEmpty()) {
            checkPlainText(address);
        }
        return new Broker(address, login);
    }

    /** Kafka's client reads a TLS alert as the length of a reply of 336 MB, and the process would run out of memory. */
    private static void checkPlainText(String address) throws ObstacleException {
        int colon = address.lastIndexOf(':');
        int first;
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(HexFormat.of().parseHex(GREETING));
            first = socket.getInputStream().read();
        } catch (IOException e) {
            throw new ObstacleException(Message.of("collect.kafka-down").with("broker", address), e);
        }
        if (first != 0) {
            throw new ObstacleException(Message.of("collect.broker-needs-tls")
                    .with("broker", address)
                    .with("setting", Setting.TOPIC_LOGINS.variable()));
        }
    }
}
