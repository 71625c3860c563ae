package io.landfall.bot;

import static io.landfall.bot.PublicPages.PASSWORD;
import static io.landfall.bot.PublicPages.find;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.PublicPages.Visitor;
import io.landfall.bot.text.Texts;
import io.landfall.chat.Browser;
import io.landfall.contract.event.EventData;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.EditRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People who log in with a password. */
class AccountsTest {
    private static final String OTHER = "another long phrase";

    @TempDir
    private Path folder;

    private PublicPages pages;

    @BeforeEach
    void start() throws IOException {
        pages = new PublicPages(folder);
    }

    @AfterEach
    void stop() {
        pages.close();
    }

    private Visitor admin() throws Exception {
        return pages.visitor().join(pages.link(Map.of()), "Анна");
    }

    @Test
    void makesTheFirstAdminOnceAndKeepsOnlyAHash() throws Exception {
        String earlier = pages.link(Map.of("first", "true"));
        String link = pages.link(Map.of("first", "true"));
        Visitor anna = pages.visitor();
        assertThat(anna.choose(link, "Анна", "short").body()).contains("needs 10 to 200");
        assertThat(anna.choose(link, "Анна", "1234567890").body()).contains("easy to guess");
        assertThat(anna.choose(link, "<b>", PASSWORD).body())
                .contains("A name has")
                .doesNotContain("\"<b>", PASSWORD);
        assertThat(anna.post(link, "name", "Анна", "password", PASSWORD, "again", OTHER)
                        .body())
                .contains("differ");
        assertThat(anna.join(link, "Анна").get("/system").body()).contains("web:Анна");

        for (String used : List.of(link, earlier)) {
            assertThat(pages.visitor().choose(used, "Boris", PASSWORD).statusCode())
                    .isEqualTo(401);
        }
        assertThat(pages.link(Map.of("first", "true"))).contains("already");
        assertThat(pages.link(Map.of("until", "1000"))).contains("expired");
        assertThat(pages.link(Map.of("person", "Boris"))).contains("no one logs in as 'Boris'");
        assertThat(TestDatabase.number(
                        pages.lone.database,
                        "select count(*) from account where password_hash like '$argon2id$v=19$m=19456,t=2,p=1$%'"))
                .isOne();
        assertThat(pages.visitor().logIn(" аННа ", Normalizer.normalize(PASSWORD, Normalizer.Form.NFD)))
                .isEqualTo(303);
        for (String next : List.of("/reports?from=1", "//other.example", "/\\other.example")) {
            assertThat(anna.post("/login", "name", "Анна", "password", PASSWORD, "next", next)
                            .headers()
                            .firstValue("Location"))
                    .contains(next.contains("other") ? "/" : next);
        }
    }

    @Test
    void limitsTriesAlikeForAllNamesUntilTimePassesOrALinkIsUsed() throws Exception {
        Visitor before = admin();
        Visitor anna = pages.visitor();
        for (String name : List.of("Анна", "unknown")) {
            for (int i = 0; i < 5; i++) {
                assertThat(anna.logIn(name, OTHER)).isEqualTo(401);
            }
            assertThat(anna.logIn(name.toUpperCase(Locale.ROOT), PASSWORD)).isEqualTo(429);
        }
        assertThat(before.isLoggedIn()).isTrue();
        anna.choose(pages.link(Map.of("person", "анна")), "", OTHER);
        assertThat(before.isLoggedIn()).isFalse();
        assertThat(before.logIn("Анна", PASSWORD)).isEqualTo(401);
        assertThat(before.logIn("Анна", OTHER)).isEqualTo(303);
        pages.lone.clock.pass(Duration.ofMinutes(15));
        assertThat(anna.logIn("unknown", OTHER)).isEqualTo(401);
    }

    @Test
    void letsFormulasReadOnlyTheDatasetsThatTheirAuthorSees() throws Exception {
        Visitor anna = admin();
        Visitor limited = pages.visitor().join(anna.invite("role", "sender", "datasets", "climate-daily"), "Boris");
        pages.lone.answerCommands(any -> "done", EventData.Outcome.DONE);
        pages.lone.worker.answer(EditRequest.class, request -> Message.text("done"));

        for (String changes : List.of(
                "[{'set': 'rules', 'to': [{'formula': '[a] IN [climate-hourly]![b]'}]}]",
                "[{'column': 'a', 'set': 'formula', 'to': '[a] IN [ climate-hourly ]\\u0021[b]'}]",
                "[{'column': 'a', 'set': 'phases', 'to': {'list': [{'name': 'x', 'when': '1 IN [climate-hourly]![b]'}]}}]")) {
            String json = changes.replace('\'', '"');
            for (String path : List.of("/datasets/climate-daily/try", "/datasets/climate-daily/edit")) {
                assertThat(limited.post(path, "changes", json, "preview", "a").body())
                        .contains("may not see");
                assertThat(limited.post(path, "changes", json.replace("hourly", "daily"))
                                .body())
                        .isEqualTo("done");
                assertThat(anna.post(path, "changes", json).body()).isEqualTo("done");
            }
        }
    }

    @Test
    @Tag("long")
    void limitsTheTriesOfOneAddressWithManyNames() throws Exception {
        Visitor visitor = pages.visitor();
        for (int i = 0; i < 30; i++) {
            assertThat(visitor.logIn("name" + i, OTHER)).isEqualTo(401);
        }
        assertThat(visitor.logIn("last", OTHER)).isEqualTo(429);
    }

    @Test
    void endsLoginsFromElsewhere() throws Exception {
        Visitor desk = admin();
        Visitor phone = pages.visitor();
        String ofDesk = find("/account/logins/\\w+/end", desk.get("/account"));
        phone.logIn("Анна", PASSWORD);
        phone.post(ofDesk);
        assertThat(desk.isLoggedIn()).isFalse();

        desk.logIn("Анна", PASSWORD);
        assertThat(desk.post("/account/password", "old", OTHER, "password", OTHER, "again", OTHER)
                        .statusCode())
                .isEqualTo(401);
        assertThat(phone.isLoggedIn()).isTrue();
        desk.post("/account/password", "old", PASSWORD, "password", OTHER, "again", OTHER);
        assertThat(phone.isLoggedIn()).isFalse();
        assertThat(desk.isLoggedIn()).isTrue();
        pages.lone.clock.pass(Duration.ofDays(31));
        assertThat(desk.isLoggedIn()).isFalse();
    }

    @Test
    void letsAdminsInviteChangeAndRemovePeople() throws Exception {
        Visitor anna = admin();
        String own = find("/people/\\d+", anna.get("/people"));
        assertThat(anna.post(own + "/remove").statusCode()).isEqualTo(400);
        String cancelled = anna.invite("role", "viewer");
        anna.post(find("/people/invitations/\\w+/cancel", anna.get("/people")));
        assertThat(anna.get(cancelled).statusCode()).isEqualTo(401);

        String link = anna.invite("role", "admin");
        assertThat(pages.visitor().choose(link, "АННА", PASSWORD).body()).contains("has this name");
        Visitor boris = pages.visitor().join(link, "Boris");
        String his = find("/people/\\d+(?=/remove)", anna.get("/people"));
        String byBoris = boris.invite("role", "admin");
        anna.post(his + "/role", "role", "sender");
        assertThat(boris.get(byBoris).statusCode()).isEqualTo(401);
        for (String path :
                List.of("/people/invite", his + "/role", own + "/password", own + "/logout", own + "/remove")) {
            assertThat(boris.post(path, "role", "admin").statusCode()).as(path).isEqualTo(403);
        }
        anna.post(his + "/logout");
        assertThat(boris.isLoggedIn()).isFalse();
        assertThat(boris.logIn("Boris", PASSWORD)).isEqualTo(303);

        String reset = find("/login/join/[\\w-]+", anna.post(his + "/password"));
        anna.post(his + "/remove");
        assertThat(boris.isLoggedIn()).isFalse();
        assertThat(boris.logIn("Boris", PASSWORD)).isEqualTo(401);
        assertThat(boris.get(reset).statusCode()).isEqualTo(401);
        String late = anna.invite("role", "viewer");
        pages.lone.clock.pass(Duration.ofDays(8));
        assertThat(boris.get(late).statusCode()).isEqualTo(401);
    }

    @Test
    void letsAPersonWithOneDatasetWorkInItButNotReachOthersThroughIt() throws Exception {
        Visitor limited = pages.visitor().join(admin().invite("role", "sender", "datasets", "climate-daily"), "Boris");
        FileRef file = TestEvents.file("weather.csv");
        pages.lone.take(TestEvents.wholeWay(file));
        pages.lone.take(
                List.of(TestEvents.ready(Optional.of(file), List.of(TestEvents.document("pdf")), Optional.empty())));
        pages.lone.answerCommands(any -> "done", EventData.Outcome.DONE);
        Files.createDirectories(folder.resolve("inbox"));

        for (String path : List.of("/", "/reports", "/files/" + file.key())) {
            assertThat(limited.get(path).body())
                    .as(path)
                    .contains("weather.csv")
                    .doesNotContain("climate-hourly", "/tables");
        }
        assertThat(limited.get("/reports/climate-daily-r1/changes").statusCode())
                .isEqualTo(200);
        assertThat(limited.post("/files/" + file.key() + "/reprocess").body()).isEqualTo("done");
        assertThat(limited.ask("PUT", "/inbox/climate-daily/a.csv", "a", "1").statusCode())
                .isEqualTo(204);
        assertThat(limited.ask("PUT", "/inbox/climate-daily/..%2Fclimate-hourly%2Fa.csv")
                        .statusCode())
                .isEqualTo(400);
        assertThat(limited.get("/?dataset=climate-hourly").statusCode()).isEqualTo(404);
        for (String path : List.of("/reports", "/files/" + file.key() + "/move", "/datasets/climate-daily/join")) {
            assertThat(limited.post(path, "dataset", "climate-hourly", "name", "other.csv")
                            .statusCode())
                    .as(path)
                    .isEqualTo(403);
        }
    }

    @Test
    @Tag("heavy")
    @Tag("long")
    void worksInABrowserInBothLanguages() throws Exception {
        pages.lone.take(TestEvents.wholeWay(TestEvents.file("weather.csv")));
        try (Browser browser = Browser.startFull(folder.resolve("browser"), false)) {
            List<String> problems = new ArrayList<>();
            for (String language : Texts.LANGUAGES) {
                browser.driver().get(pages.link(Map.of()));
                browser.await("button[lang=" + language + "]").click();
                Eventually.holds(
                        () -> String.valueOf(browser.driver().getCurrentUrl()).endsWith("=" + language));
                problems.addAll(PageFit.problems(browser, "account-join-" + language));
                browser.await("[name=name]").sendKeys("Admin " + language + "\t" + OTHER + "\t" + OTHER + "\n");
                browser.await("nav [href='/people']").click();
                browser.await("#invite [value=climate-daily]").click();
                browser.await("#invite button").click();
                pages.visitor().join(browser.await("#link").getText(), "Бухгалтерия " + language);
                browser.await("#copy").click();
                browser.await("#notice", Texts.in(language).get("account.copied"));
                problems.addAll(PageFit.problems(browser, "account-link-" + language));
                pages.link(Map.of());
                browser.await(".back a").click();
                browser.await("#invite");
                problems.addAll(PageFit.problems(browser, "account-people-" + language));
                browser.await("[href='/account']").click();
                browser.await("[name=old]");
                problems.addAll(PageFit.problems(browser, "account-own-" + language));
                browser.await(".logins button").click();
                browser.await("[name=name]").sendKeys("Admin " + language + "\twrong\n");
                browser.await(".problem");
                problems.addAll(PageFit.problems(browser, "account-login-" + language));
                browser.await("[name=password]").sendKeys(OTHER + "\n");
                browser.await("#drop");
            }
            assertThat(problems).isEmpty();
        }
    }
}
