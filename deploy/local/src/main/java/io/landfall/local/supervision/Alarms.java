package io.landfall.local.supervision;

import io.cloudevents.CloudEvent;
import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.FileErrors;
import io.landfall.deployer.health.ServiceMonitor;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.local.system.AlarmFiles;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;

/** Each change of an alarm is logged, written down for {@code status}, and published for the bot as soon as Kafka takes it. */
final class Alarms {
    private final AlarmFiles files;
    private final Consumer<String> log;
    private final Set<String> raised = new HashSet<>();

    /** Raised by an earlier supervisor, which may not have published them. */
    private final Set<String> inherited;

    private final Deque<StageEvent> unpublished = new ArrayDeque<>();

    Alarms(AlarmFiles files, Consumer<String> log) throws IOException {
        this.files = files;
        this.log = log;
        this.inherited = new HashSet<>(files.read().keySet());
    }

    /** The name of a host as a part of the name of a service. */
    static String idOf(String host) {
        return host.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
    }

    synchronized void raise(String service, Message detail) {
        inherited.remove(service);
        if (raised.add(service)) {
            log.accept("alarm: " + detail.english());
            change(new ServiceChanged(service, ServiceState.FAILING, detail), detail.english());
        }
    }

    /** Raises an alarm even if it is already raised. */
    synchronized void renew(String service, Message detail) {
        raised.remove(service);
        raise(service, detail);
    }

    synchronized void end(String service) {
        if (raised.remove(service) || inherited.remove(service)) {
            log.accept("end of the alarm for " + service);
            change(new ServiceChanged(service, ServiceState.RUNNING, Message.of("service.running")), "");
        }
    }

    private void change(ServiceChanged changed, String text) {
        Instant now = Instant.now();
        String id = changed.service().replace(':', '-') + "-"
                + changed.state().name().toLowerCase(Locale.ROOT) + "-" + now.toEpochMilli();
        unpublished.add(StageEvent.of(id, changed.service(), "/landfall/supervisor", now, changed));
        notifyAll();
        try {
            files.write(changed.service(), text);
        } catch (IOException e) {
            log.accept("./landfall status will not show this: " + FileErrors.describe(e));
        }
    }

    /** Waits for a change and publishes it. After a failure, the next call repeats it. */
    void publishNext(ServiceMonitor.Publisher publisher) throws IOException, InterruptedException {
        publisher.publish(next());
        published();
    }

    /** Alarms are rare, so no connection is kept. */
    static void send(String kafka, StageEvent event) throws IOException, InterruptedException {
        try (KafkaProducer<String, CloudEvent> producer = KafkaClients.producer(kafka)) {
            KafkaClients.publish(producer, event);
        } catch (ExecutionException e) {
            throw new IOException("Kafka does not take the alarm", e);
        }
    }

    private synchronized StageEvent next() throws InterruptedException {
        while (unpublished.isEmpty()) {
            wait();
        }
        return unpublished.getFirst();
    }

    private synchronized void published() throws IOException {
        if (unpublished.remove().data() instanceof ServiceChanged changed
                && changed.state() == ServiceState.RUNNING
                && !raised.contains(changed.service())) {
            files.remove(changed.service());
        }
    }
}
