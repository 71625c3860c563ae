package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceChanged;
import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.kafka.EventReader;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The newest published state of each service, read from its topic. */
public final class ServiceStates implements AutoCloseable {
    private final EventReader events;
    private final Map<String, KnownState> newest = new ConcurrentHashMap<>();

    public ServiceStates(String bootstrapServers) {
        this.events = new EventReader(bootstrapServers, List.of(EventType.SERVICE));
    }

    /** A state and since when it is so. */
    public record KnownState(ServiceState state, String detail, Instant since) {
        /** What is wrong, and the command that shows more. */
        public String problem(String logCommand) {
            return detail + " (" + logCommand + ")";
        }
    }

    /**
     * All services that were ever other than running, by name.
     *
     * @throws IOException if the broker does not answer
     */
    public Map<String, KnownState> read() throws IOException {
        events.rest(this::keep);
        return Map.copyOf(newest);
    }

    private void keep(StageEvent event) {
        if (event.data() instanceof ServiceChanged changed) {
            KnownState known = new KnownState(changed.state(), changed.detail(), event.time());
            newest.merge(
                    changed.service(),
                    known,
                    (old, next) -> changed.differsFrom(old.state(), old.detail()) ? next : old);
        }
    }

    /** Whether a finding differs from what was read last. */
    boolean isNews(ServiceChanged finding) {
        KnownState known = newest.get(finding.service());
        return finding.differsFrom(state(finding.service()), known == null ? "" : known.detail());
    }

    /** Whether no service had a problem, by what was read last. */
    boolean allRun() {
        return newest.values().stream().allMatch(known -> known.state() == ServiceState.RUNNING);
    }

    /** The state of one, by what was read last; running if nothing was ever published. */
    ServiceState state(String service) {
        return Optional.ofNullable(newest.get(service)).map(KnownState::state).orElse(ServiceState.RUNNING);
    }

    @Override
    public void close() {
        events.close();
    }
}
