package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.internal.history.Version;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the pages of runs show the values that came with a run. */
class RunParametersPageTest {
    @TempDir
    private Path folder;

    @Test
    void showsAListWholeAndATitleLineWithoutItsNumber() throws Exception {
        RowsDatabase rows = new RowsDatabase(TestDatabase.url(folder), TestDatabase.password());
        try (NameNodeStub hdfs = new NameNodeStub();
                LoneBot lone = new LoneBot(folder, hdfs.address(), Optional.empty(), rows, LoneBot.CHAT);
                WebServer server = lone.bot.pages(0)) {
            RigRuns rig = new RigRuns(hdfs, lone);
            rig.declare("Rig", "t", 6, "kN");
            rig.comeWith(Map.of(
                    "title.2", "Night shift",
                    "plan.notes.0", "Done.",
                    "plan.notes.1", "Dry.",
                    "plan.notes.2", "A bolt broke.",
                    "plan.tool.mass", "7"));
            Version run = rig.add("noted.csv", 5);
            String runs = "http://127.0.0.1:" + server.port() + "/datasets/rig/runs";

            assertThat(text(runs)).contains("none yet Night shift notes Done. Dry. A bolt broke. specimen");
            assertThat(text(runs + "/" + run.id()))
                    .contains("Night shift notes Done. Dry. A bolt broke. specimen", "tool.mass 7")
                    .doesNotContain("2 Night shift");
        }
    }

    private static String text(String address) throws Exception {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString())
                .body()
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }
}
