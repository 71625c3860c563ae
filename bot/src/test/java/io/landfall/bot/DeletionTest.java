package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.api.Tokens;
import io.landfall.bot.page.deletion.FollowDeletions;
import io.landfall.chat.Browser;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletionTest {
    @TempDir
    private Path folder;

    private Offices offices;
    private FileRef file;
    private String link;
    private String token;
    private int sets = 1;

    @BeforeEach
    void hasFilesALinkATokenAndPeople() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        file = offices.store("january.csv", "North", "2026-01-10", 12, 1);
        offices.lone.take(List.of(TestEvents.asks(TestEvents.file("asking.csv"))));
        offices.look();
        link = new LinkedOffices(offices).link("North");
        Tokens tokens = new Tokens(offices.lone.bot.parts.persons, false, offices.lone.clock);
        token = offices.lone
                .database
                .inTransaction(transaction -> tokens.make(transaction, Offices.DATASET, Role.VIEWER, "Excel", 0))
                .orElseThrow()
                .text();
        offices.sql(
                "insert into person values (7, 'Olga', 'SENDER', 'climate-daily'), (8, 'Boris', 'VIEWER', 'lakes,climate-daily')");
    }

    @AfterEach
    void ends() {
        offices.close();
    }

    @Test
    @Tag("heavy")
    void saysWhatGoesAndOffersToUndoIt() throws Exception {
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            browser.driver().get(offices.address(Offices.PAGE + "/settings"));
            browser.click("a.button", "Delete the dataset");
            assertThat(browser.await("#goes").getText()).contains("files: 2", "Rows: 12", "senders: 1", "scripts: 1");
            assertThat(browser.await("main").getText()).contains("Olga").doesNotContain("Boris");
            assertThat(PageFit.problems(browser, "delete")).isEmpty();
            browser.click("#delete", "Delete");
            browser.await("#start");
            delete(false);
            browser.await("#deleted-climate-daily", "is deleted");
            assertThat(PageFit.problems(browser, "deleted")).isEmpty();
        }
        assertThat(offices.ask("POST", Offices.PAGE + "/delete", "undo=true").statusCode())
                .isEqualTo(200);
        assertThat(offices.commands())
                .filteredOn(command -> command.verb().equals("delete"))
                .extracting(Command::arguments)
                .containsExactly(
                        Map.of("dataset", Offices.DATASET), Map.of("dataset", Offices.DATASET, "undo", "true"));
    }

    @Test
    void noRouteShowsItUntilItIsBack() throws Exception {
        delete(false);

        for (String route : offices.routes()) {
            String[] words = route.split(" ", 2);
            String path = words[1].replace("/send/{code}", link)
                    .replace("{dataset}", Offices.DATASET)
                    .replace("{key}", file.key())
                    .replaceAll("[{<]\\w+[}>]|\\*", "csv");
            if (route.matches(".*(\\{dataset}|/files/\\{key}|/send/).*")
                    && !route.equals("POST /datasets/{dataset}/delete")) {
                assertThat(offices.ask(words[0], path, "", "Authorization", "Bearer " + token)
                                .statusCode())
                        .as(route)
                        .isIn(403, 404, 410);
            }
        }
        for (String path : List.of("/", "/files", "/questions", "/reports")) {
            assertThat(get(path).body())
                    .as(path)
                    .doesNotContain("january.csv", "asking.csv", "North", "Daily climate", "href=\"/questions\"");
        }

        mark(new ContractStore(offices.lone.bot.parts.hdfs).set(1).contracts(), Map.of());
        assertThat(get("/").body()).contains("asking.csv").doesNotContain("is deleted");
        for (String path : List.of(link, "/files/" + file.key(), "/api" + Offices.PAGE + "/rows.csv?partial=true")) {
            assertThat(get(path).statusCode()).as(path).isEqualTo(200);
        }
    }

    @Test
    void forgetsAnErasedOneAndOpensNoOtherToItsPeople() throws Exception {
        delete(true);

        assertThat(
                        texts(
                                "select table_name from information_schema.columns where table_schema = 'public' and column_name = 'dataset'"))
                .containsExactlyInAnyOrderElementsOf(FollowDeletions.TABLES)
                .allSatisfy(table ->
                        assertThat(texts("select dataset from " + table)).doesNotContain(Offices.DATASET));
        assertThat(texts("select file_key from asking_file")).isEmpty();
        assertThat(texts("select datasets from person order by user_id")).containsExactly(Offices.DATASET, "lakes");
        assertThat(get("/").body()).doesNotContain("Sales", "is deleted");
    }

    private void delete(boolean isErased) throws Exception {
        Instant until = Instant.parse("2100-01-01T00:00:00Z");
        mark(
                Map.of(),
                Map.of(Offices.DATASET, new Deletion("Sales", Offices.DATASET, "", 1, Instant.EPOCH, until, isErased)));
    }

    private void mark(Map<String, String> contracts, Map<String, Deletion> deleted) throws Exception {
        sets++;
        offices.hdfs.write(
                Layout.contractSet(sets),
                new ContractSet(sets, Instant.EPOCH, "", List.of(), contracts, Optional.empty(), Map.of(), deleted));
        offices.lone.bot.parts.deletions.look();
        offices.look();
    }

    private HttpResponse<String> get(String path) throws Exception {
        return offices.ask("GET", path, "", "Authorization", "Bearer " + token);
    }

    private List<String> texts(String sql) {
        return offices.lone.database.inTransaction(transaction -> transaction.query(sql, row -> row.getString(1)));
    }
}
