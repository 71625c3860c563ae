package io.landfall.deployer.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.message.Message;
import io.landfall.deployer.kafka.ConsumerGroups.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsumerHealthTest {
    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

    private final ConsumerHealth reader =
            new ConsumerHealth(Message.of("service.report.effect"), Duration.ofMinutes(15));

    @Test
    void isDownWhenNoOneHasReadForTwoMinutes() {
        Progress away = new Progress(false, 5, 0);
        assertThat(after(0, new Progress(true, 5, 0))).contains(ServiceState.RUNNING);
        assertThat(after(10, away)).isEmpty();
        assertThat(after(129, away)).isEmpty();
        assertThat(after(130, away)).contains(ServiceState.DOWN);
        assertThat(after(135, new Progress(true, 5, 0))).contains(ServiceState.RUNNING);
    }

    @Test
    void isNotExpectedWhereItWasNeverStarted() {
        assertThat(reader.judge(Optional.empty(), START)).isEmpty();
        assertThat(reader.judge(Optional.empty(), START.plusSeconds(3600))).isEmpty();
    }

    @Test
    void failsWhenEventsWaitAndItConfirmsNone() {
        assertThat(after(0, new Progress(true, 5, 2))).isEmpty();
        assertThat(after(600, new Progress(true, 6, 9)))
                .as("slow, and it goes on")
                .contains(ServiceState.RUNNING);
        assertThat(after(610, new Progress(true, 6, 9))).isEmpty();
        assertThat(after(1509, new Progress(true, 6, 20))).isEmpty();
        assertThat(after(1510, new Progress(true, 6, 20))).contains(ServiceState.FAILING);
        assertThat(after(1520, new Progress(true, 7, 19))).contains(ServiceState.RUNNING);
    }

    private Optional<ServiceState> after(long seconds, Progress progress) {
        return reader.judge(Optional.of(progress), START.plusSeconds(seconds)).map(ServiceHealth::state);
    }
}
