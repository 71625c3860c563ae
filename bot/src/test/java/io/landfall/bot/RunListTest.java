package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.message.Message;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunListTest {
    @TempDir
    Path folder;

    @Test
    void namesMissingParametersBesideTheVerdict() throws Exception {
        RowsDatabase rows = new RowsDatabase(TestDatabase.url(folder), TestDatabase.password());
        try (NameNodeStub hdfs = new NameNodeStub();
                LoneBot lone = new LoneBot(folder, hdfs.address(), Optional.empty(), rows, LoneBot.CHAT);
                WebServer server = lone.bot.pages(0)) {
            RigRuns rig = new RigRuns(hdfs, lone);
            rig.declare("Rig", "t", 6, "kN");
            rig.add("whole.csv", 5);
            rig.haveNotes(Message.of("unusual.parameter")
                    .with("problem", Message.of("parameter.missing").with("names", List.of("Mass"))));
            rig.add("bare.csv", 5);

            URI runs = URI.create("http://127.0.0.1:" + server.port() + "/datasets/rig/runs");
            String page = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(runs).build(), HttpResponse.BodyHandlers.ofString())
                    .body();

            assertThat(page.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " "))
                    .contains("bare.csv pass Missing parameters: Mass.", "whole.csv pass none yet");
        }
    }
}
