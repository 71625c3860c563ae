package io.landfall.deployer.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.deployer.hdfs.FakeWebHdfs;
import io.landfall.deployer.health.ServiceStates.KnownState;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentWarningsTest {
    @Test
    void showsAWarningForADay() throws Exception {
        try (FakeWebHdfs hdfs = new FakeWebHdfs()) {
            hdfs.put(Layout.SOURCE_WARNINGS + "/a.json", Json.pretty(Message.text("a gap")));
            RecentWarnings warnings = new RecentWarnings(hdfs.client());

            assertThat(warnings.judge(Instant.parse("1970-01-01T23:59:00Z"))
                            .orElseThrow()
                            .detail()
                            .english())
                    .isEqualTo("a gap");
            assertThat(warnings.judge(Instant.parse("1970-01-02T00:01:00Z"))
                            .orElseThrow()
                            .state())
                    .isEqualTo(ServiceState.RUNNING);
        }
    }

    @Test
    void hidesNoFailureOfTheCollector() {
        Map<String, KnownState> services = Map.of(
                "collect",
                new KnownState(ServiceState.FAILING, "No login.", Instant.EPOCH),
                "sources",
                new KnownState(ServiceState.FAILING, "A gap.", Instant.EPOCH));
        assertThat(RecentWarnings.withCollector(services).values())
                .extracting(KnownState::detail)
                .containsExactly("No login. A gap.");
    }
}
