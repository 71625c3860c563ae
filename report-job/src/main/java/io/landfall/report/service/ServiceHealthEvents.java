package io.landfall.report.service;

import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes an event when the report service starts to fail repeatedly, and when it works again. */
final class ServiceHealthEvents {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceHealthEvents.class);
    private static final String SERVICE = "report";

    private final EventPublisher events;
    private final Clock clock;
    private boolean failing;

    ServiceHealthEvents(EventPublisher events, Clock clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Restores the state that an earlier process published. */
    void resume(boolean wasFailing) {
        failing |= wasFailing;
    }

    boolean isFailing() {
        return failing;
    }

    /** Reports that the service is failing. */
    void fails(Message detail) throws InterruptedException {
        if (!failing) {
            failing = publish(ServiceState.FAILING, detail);
        }
    }

    /** Reports that the service works. */
    void works(Message detail) throws InterruptedException {
        if (failing) {
            failing = !publish(ServiceState.RUNNING, detail);
        }
    }

    /** Publishes a state. Returns false if that failed; the next call tries again. */
    private boolean publish(ServiceState state, Message detail) throws InterruptedException {
        Instant now = clock.instant();
        try {
            events.send(List.of(StageEvent.of(
                    "service-" + SERVICE + "-" + state + "-" + now.toEpochMilli(),
                    SERVICE,
                    StageEvent.REPORT_JOB,
                    now,
                    new ServiceChanged(SERVICE, state, detail))));
            return true;
        } catch (KafkaException e) {
            LOG.warn("can't publish that the service is {}: {}", state, detail, e);
            return false;
        }
    }
}
