package io.landfall.deployer.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrokerRetryTest {
    private final ServerSocket port;
    private final String address;
    private int attempts;

    BrokerRetryTest() throws IOException {
        port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        address = "127.0.0.1:" + port.getLocalPort();
    }

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    @Test
    void repeatsACallWhileTheBrokerListens() {
        assertThat(new BrokerRetry(address).call(this::slowCall)).isEqualTo("answer");
    }

    @Test
    void waitsForARequestWhileTheBrokerListens() throws Exception {
        assertThat(new BrokerRetry(address).await(slowRequest())).isEqualTo("answer");
    }

    @Test
    void givesUpAfterOneAttemptIfTheBrokerHasEnded() throws IOException {
        port.close();

        assertThatThrownBy(() -> new BrokerRetry(address).await(slowRequest())).hasMessage("it accepts no connections");
        assertThat(attempts).isOne();
    }

    @Test
    void givesUpWhenTheTimeIsOver() {
        assertThatThrownBy(() -> new BrokerRetry(address, Duration.ZERO).call(this::slowCall))
                .hasMessage("it runs, but sent no answer within 0 s");
    }

    private String slowCall() {
        if (++attempts < 4) {
            throw new TimeoutException();
        }
        return "answer";
    }

    private Future<String> slowRequest() {
        return new CompletableFuture<>() {
            @Override
            public String get(long timeout, TimeUnit unit) throws java.util.concurrent.TimeoutException {
                if (++attempts < 4) {
                    throw new java.util.concurrent.TimeoutException();
                }
                return "answer";
            }
        };
    }
}
