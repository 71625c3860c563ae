package io.landfall.system.demo;

import static io.landfall.system.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ReportDelivered;
import io.landfall.contract.event.StageEvent;
import io.landfall.system.LocalCluster.Said;
import io.landfall.system.SharedSystem;
import java.net.URI;
import java.util.List;

/** Tries what the demo suggests. It must answer its question before a browser looks for those of other files. */
record DemoTrial(SharedSystem shared, PublishedRows published) {
    static boolean deliversTheForm(StageEvent event) {
        return event.data() instanceof ReportDelivered delivered
                && delivered.dataset().equals("demo-costs");
    }

    /** The corrected copy has four more desks at 249.50. */
    void run() throws Exception {
        for (String path : List.of("/datasets/demo-sales", "/questions", "/datasets/demo-costs/reports")) {
            URI address = shared.cluster().system().pageAddress().resolve(path);
            assertThat(shared.demo().out()).contains(address + "\n");
            assertThat(Orders.ask("GET", address, "").statusCode()).isEqualTo(200);
        }
        assertThat(shared.folder().resolve("var/outbox/demo-costs")).isDirectoryContaining("glob:**.xlsx");
        String total = "SELECT concat_ws(' ', count(*), sum(revenue)) FROM demo_sales";
        await("the sales as first sent", () -> published.ask(total).endsWith("\n108 108925.20\n"));

        Said answered = shared.cluster().command("answer", "demo-sales", "1");

        assertThat(answered.exitCode()).as(answered.toString()).isZero();
        await("the corrected sales", () -> published.ask(total).endsWith("\n108 109923.20\n"));
    }
}
