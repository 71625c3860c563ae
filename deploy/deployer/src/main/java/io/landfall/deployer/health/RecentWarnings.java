package io.landfall.deployer.health;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.deployer.health.ServiceStates.KnownState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports the collector's warnings of the last day. They are a service of their own, so that they hide no failure of the collector. */
public final class RecentWarnings implements HealthCheck {
    static final String SERVICE = "sources";

    private static final Duration SHOWN = Duration.ofDays(1);
    private static final int MAX_SHOWN = 5;

    private final WebHdfs hdfs;

    RecentWarnings(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public Optional<ServiceHealth> judge(Instant now) throws IOException, InterruptedException {
        // By name, so that a renewed warning is no news.
        List<String> names = hdfs.list(Layout.SOURCE_WARNINGS).stream()
                .filter(file -> !file.name().startsWith(".")
                        && file.modified().plus(SHOWN).isAfter(now))
                .map(WebHdfs.Entry::name)
                .sorted()
                .toList();
        List<Message> warnings = new ArrayList<>();
        for (String name : names.subList(0, Math.min(MAX_SHOWN, names.size()))) {
            hdfs.bytes(Layout.SOURCE_WARNINGS + "/" + name)
                    .ifPresent(json -> warnings.add(Json.read(json, Message.class)));
        }
        if (names.size() > MAX_SHOWN) {
            warnings.add(
                    0,
                    Message.of("collect.many-warnings")
                            .with("count", names.size())
                            .with("folder", Layout.SOURCE_WARNINGS));
        }
        return Optional.of(
                warnings.isEmpty()
                        ? new ServiceHealth(ServiceState.RUNNING, Message.of("collect.no-warnings"))
                        : new ServiceHealth(
                                ServiceState.FAILING,
                                Message.of("publish.notes").with("notes", warnings)));
    }

    /** The states by process: the warnings are added to the collector's. */
    public static Map<String, KnownState> withCollector(Map<String, KnownState> services) {
        Map<String, KnownState> processes = new HashMap<>(services);
        KnownState warned = processes.remove(SERVICE);
        if (warned != null && warned.state() != ServiceState.RUNNING) {
            processes.merge(
                    "collect",
                    warned,
                    (own, added) -> own.state() == ServiceState.RUNNING
                            ? added
                            : new KnownState(own.state(), own.detail() + " " + added.detail(), own.since()));
        }
        return processes;
    }
}
