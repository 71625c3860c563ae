package io.landfall.deployer.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;

/**
 * Waits for a slow broker, but not for one that has ended. Kafka's clients report both as a timeout; the difference is
 * that the port of a slow broker still accepts connections.
 */
public final class BrokerRetry {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    private final String bootstrapServers;
    private final Duration timeout;

    /** Waits up to {@link KafkaClients#TIMEOUT} for each answer. */
    public BrokerRetry(String bootstrapServers) {
        this(bootstrapServers, KafkaClients.TIMEOUT);
    }

    BrokerRetry(String bootstrapServers, Duration timeout) {
        this.bootstrapServers = bootstrapServers;
        this.timeout = timeout;
    }

    /**
     * Repeats a blocking call of a consumer that times out.
     *
     * @throws TimeoutException if the broker has ended, or the time is over
     */
    public <T> T call(Supplier<T> call) {
        long start = System.nanoTime();
        while (true) {
            try {
                return call.get();
            } catch (TimeoutException e) {
                checkWorthWaiting(start, e);
            }
        }
    }

    /**
     * Waits for a request of an admin client or a producer, which repeat it by themselves.
     *
     * @throws TimeoutException if the broker has ended, or the time is over
     */
    public <T> T await(Future<T> request) throws ExecutionException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                return request.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (java.util.concurrent.TimeoutException e) {
                checkWorthWaiting(start, e);
            }
        }
    }

    private void checkWorthWaiting(long start, Exception cause) {
        if (Arrays.stream(bootstrapServers.split(",", -1)).map(String::strip).noneMatch(BrokerRetry::listens)) {
            throw new TimeoutException("it accepts no connections", cause);
        }
        if (System.nanoTime() - start > timeout.toNanos()) {
            throw new TimeoutException("it runs, but sent no answer within " + timeout.toSeconds() + " s", cause);
        }
    }

    private static boolean listens(String server) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(Utils.getHost(server), Utils.getPort(server)), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
