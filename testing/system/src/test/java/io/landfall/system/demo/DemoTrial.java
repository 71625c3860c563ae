package io.landfall.system.demo;

import static io.landfall.system.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData.ReportDelivered;
import io.landfall.contract.event.StageEvent;
import io.landfall.servers.OfficeSchemas;
import io.landfall.system.LocalCluster.Said;
import io.landfall.system.SharedSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tries what the demo suggests. It must answer its question before a browser looks for those of other files. */
record DemoTrial(SharedSystem shared, PublishedRows published) {
    static boolean deliversTheForm(StageEvent event) {
        return event.data() instanceof ReportDelivered delivered
                && delivered.dataset().equals("demo-costs");
    }

    /** The corrected copy has four more desks at 249.50. */
    void run() throws Exception {
        for (String path : List.of(
                "/datasets/demo-sales",
                "/questions",
                "/datasets/demo-costs/reports",
                "/datasets/demo-flights/reports")) {
            URI address = shared.cluster().system().pageAddress().resolve(path);
            assertThat(shared.demo().out()).contains(address + "\n");
            assertThat(Orders.ask("GET", address, "").statusCode()).isEqualTo(200);
        }
        assertThat(shared.folder().resolve("var/outbox/demo-costs")).isDirectoryContaining("glob:**.xlsx");
        readTheProtocol();
        readHome();
        String total = "SELECT concat_ws(' ', count(*), sum(revenue)) FROM demo_sales";
        await("the sales as first sent", () -> published.ask(total).endsWith("\n108 108925.20\n"));

        Said answered = shared.cluster().command("answer", "demo-sales", "1");

        assertThat(answered.exitCode()).as(answered.toString()).isZero();
        await("the corrected sales", () -> published.ask(total).endsWith("\n108 109923.20\n"));
    }

    /** The highest load factor in the flight's file is 2.26, in its row of 260.2 s. */
    private void readTheProtocol() throws IOException {
        Path protocol = shared.folder().resolve("var/outbox/demo-flights/Flight 14, Flight protocol.docx");
        try (FileSystem parts = OfficeSchemas.validParts(protocol)) {
            String document = Files.readString(parts.getPath("word/document.xml"));
            assertThat(document).contains("<w:drawing");
            assertThat(document.replace("</w:tc>", "|").replaceAll("<[^>]*>", ""))
                    .contains("Flight test protocol No. 14", "|1040 kg|", "Verdict: pass", "|2.26|260.2 s|")
                    .containsSubsequence("|taxi|", "|take-off|", "|flight|", "|turn|", "|landing|")
                    .doesNotContain("{{");
        }
    }

    private void readHome() throws Exception {
        URI home = shared.cluster().system().pageAddress().resolve("/");
        await(
                "the totals of the costs",
                () -> Orders.ask("GET", home, "").body().contains("delivered-demo-costs"));
        assertThat(Orders.ask("GET", home, "").body())
                .containsSubsequence("card demo-sales", "card demo-costs", "card demo-flights", "card climate-daily")
                .doesNotContain("late demo-");
    }
}
