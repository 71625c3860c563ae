package io.landfall.deployer.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.deployer.health.ServiceStates.KnownState;
import io.landfall.deployer.status.ProcessStatus;
import io.landfall.deployer.terminal.Refusal;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SwarmInstallationTest {
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "LANDFALL_CLUSTER_FLINK", "http://jobmanager:8081",
            "LANDFALL_CLUSTER_WEBHDFS", "http://namenode:9870",
            "LANDFALL_HDFS", "hdfs://namenode:8020/landfall",
            "LANDFALL_KAFKA", "kafka:9092",
            "PATH", "/bin");

    @Test
    void connectsToTheAddressesOfTheEnvironment() {
        SwarmInstallation swarm = SwarmInstallation.of(ENVIRONMENT);

        assertThat(swarm.connections().flink().webUi()).hasToString("http://jobmanager:8081");
        assertThat(swarm.connections().webHdfs().address("ledger"))
                .hasToString("http://namenode:9870/webhdfs/v1/landfall/ledger?op=LISTSTATUS");
        assertThat(swarm.connections().kafka()).isEqualTo("kafka:9092");
    }

    @Test
    void refusesAMissingAddressAndAnUnknownSetting() {
        Map<String, String> incomplete = new HashMap<>(ENVIRONMENT);
        incomplete.remove("LANDFALL_CLUSTER_WEBHDFS");
        Map<String, String> mistyped = new HashMap<>(ENVIRONMENT);
        mistyped.put("LANDFALL_NOPE", "1");

        assertThatThrownBy(() -> SwarmInstallation.of(incomplete))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("LANDFALL_CLUSTER_WEBHDFS");
        assertThatThrownBy(() -> SwarmInstallation.of(mistyped))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("LANDFALL_NOPE");
    }

    @Test
    void showsOnlyServicesWithAProblem() {
        Map<String, KnownState> services = Map.of(
                "bot", new KnownState(ServiceState.DOWN, "No one reads events.", Instant.EPOCH),
                "report", new KnownState(ServiceState.RUNNING, "", Instant.EPOCH),
                "job", new KnownState(ServiceState.DOWN, "It is shown as the job.", Instant.EPOCH));

        List<ProcessStatus> shown = SwarmInstallation.of(ENVIRONMENT).processes(services);

        assertThat(shown).hasSize(1);
        assertThat(shown.get(0).name()).isEqualTo("bot");
        assertThat(shown.get(0).state()).isEqualTo(ProcessStatus.State.DIED);
        assertThat(shown.get(0).problem())
                .isEqualTo(Optional.of("No one reads events. (docker service logs landfall_bot)"));
    }
}
