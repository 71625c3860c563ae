package io.landfall.system.demo;

import static io.landfall.system.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.system.LocalCluster;
import io.landfall.system.LocalCluster.Said;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;

/** Rejected rows and first rows of a file, as the bot's worker reads them. */
final class PreviewsTrial {
    private final LocalCluster cluster;

    PreviewsTrial(LocalCluster cluster) {
        this.cluster = cluster;
    }

    void runWithoutTheJob(FileRef file) throws Exception {
        Said down = cluster.command("down", "taskmanager"); // the supervisor would restart it
        assertThat(down.exitCode()).as(down.toString()).isZero();
        String path = "climate-daily/" + file.fileId();
        await("the rejected rows", () -> page("/rejects/" + path).contains("value=\"Atlantis;\""));
        await(
                "the first rows",
                () -> page("/rows/" + path + "/" + file.generation()).contains("Seattle"));
        assertThat(page("/rejects/" + path + "/workbook")).startsWith("PK").contains("xl/workbook.xml");
        assertThat(cluster.system().table().find("taskmanager")).isEmpty();
    }

    String page(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(cluster.system().pageAddress().resolve(path))
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }
}
