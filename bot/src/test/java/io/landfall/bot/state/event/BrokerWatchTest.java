package io.landfall.bot.state.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerWatchTest {
    private Instant now = Instant.EPOCH;
    private final List<ServiceState> states = new ArrayList<>();
    private final BrokerWatch watch =
            new BrokerWatch(event -> states.add(((ServiceChanged) event.data()).state()), () -> now);

    @Test
    void reportsOnceThatKafkaIsAwayForAMinuteAndOnceThatItIsBack() {
        lookAt(0, true);
        lookAt(59, false);
        assertThat(states).containsExactly(ServiceState.RUNNING);

        lookAt(60, false);
        lookAt(500, false);
        lookAt(501, true);
        lookAt(502, false);
        assertThat(states).containsExactly(ServiceState.RUNNING, ServiceState.DOWN, ServiceState.RUNNING);
    }

    private void lookAt(long second, boolean connected) {
        now = Instant.ofEpochSecond(second);
        watch.look(connected);
    }
}
