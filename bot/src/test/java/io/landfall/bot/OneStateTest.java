package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.chat.Browser;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Page, chat and receipts follow the state of a dataset. The events here report only arrivals. */
class OneStateTest {
    private static final String SERIES = "  - {property: landfall.series, value: additions}\n";

    private String contract = Offices.CONTRACT;

    @TempDir
    private Path folder;

    private Offices offices;
    private ScriptedFiles files;

    @BeforeEach
    void starts() throws Exception {
        offices = new Offices(folder, contract);
        offices.look();
        offices.sql("insert into subscription values (?, '*') on conflict do nothing", LoneBot.CHAT);
        files = new ScriptedFiles(offices);
    }

    private void use(String series) throws Exception {
        if (!series.isEmpty()) {
            contract += series;
            stops();
            starts();
        }
    }

    @AfterEach
    void stops() {
        offices.close();
    }

    @Test
    void comesBackTheSameFromEmptyTablesAndSendsNothingAgain() throws Exception {
        offices.ask("POST", Offices.PAGE + "/senders/contact", "sender=North&email=north@example.org&receipts=on");
        Version amber = inEveryState();
        offices.ask("POST", "/files/" + amber.id() + "/dismiss", "");
        Map<String, String> pages = pages();
        int mails = receipts();
        assertThat(mails).isPositive();
        assertThat(chat()).isNotEmpty();
        assertThat(pages.get("/files")).contains("Needs attention again");

        offices.sql("truncate landed_file, file_count, asking_file, seen_event");
        offices.close();
        starts();
        assertThat(get("/files")).contains("No file has arrived yet");
        offices.lone.bot.parts.histories.follow();
        offices.lone.bot.parts.fileCache.update();

        assertThat(pages()).containsExactlyEntriesOf(pages);
        assertThat(chat()).isEmpty();
        assertThat(receipts()).isEqualTo(mails);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIES})
    void takesTheRowsOfRelease11WithoutAMessageAndCorrectsThemByTheLedger(String series) throws Exception {
        use(series);
        files.stored("a.csv", "North", 3);
        files.stored("b.csv", "North", 20);
        chat();
        offices.sql("update landed_file set basis = null, body = (body::jsonb - 'verdict')::text");
        assertThat(row("b.csv")).contains("stored 20");
        files.history.seal(files.entry("b.csv", "North", 0).withdrawn().build());
        files.history.seal(files.entry("c.csv", "North", 7).build());

        offices.close();
        starts();
        offices.lone.job.follow(Offices.DATASET);

        assertThat(row("b.csv")).contains("left out");
        assertThat(get("/?show=stored")).contains("a.csv", "c.csv").doesNotContain("b.csv");
        assertThat(chat()).singleElement().asString().contains("edit", "🚫", "b.csv");
    }

    @Test
    void findsAnEarlierGenerationInAUnitOfManyFiles() throws Exception {
        UnitRef unit = new UnitRef(Offices.DATASET, "u" + "1".repeat(16));
        FileRef file = TestEvents.file("a.csv");
        files.history.seal(LedgerEntry.of(unit, file)
                .failed(new LedgerEntry.Failure("landing", "cut", "it was cut off"))
                .build());

        files.stored("a.csv", "North", 3);

        assertThat(get("/files/" + file.key())).contains("it was cut off", "Version 2 has taken its place");
    }

    @Test
    void aTouchAndADecisionAreNoNews() throws Exception {
        Version first = files.stored("a.csv", "North", 20);
        Version second = files.waiting("b.csv", "North", first);
        String before = row("a.csv");
        chat();

        files.repeated("a.csv", first);
        assertThat(row("a.csv")).isEqualTo(before).contains("stored 20");
        assertThat(chat()).isEmpty();

        Version accepted = ScriptedFiles.with(second, Status.ACCEPTED);
        files.change(accepted);
        assertThat(row("b.csv")).as("while its entry still asks").contains("stored 5");
        LedgerEntry sealed = files.entry("b.csv", "North", 5)
                .content(Optional.empty(), second.stored().sha256())
                .build();
        files.arrive(sealed, Place.Outcome.READ, second.id(), accepted.with(Version.Stored.of(sealed), second.facts()));
        files.withdraw(first);
        assertThat(chat())
                .allMatch(text -> text.startsWith("1001 edit"))
                .anyMatch(text -> text.contains("✅ <code>b.csv"))
                .anyMatch(text -> text.contains("🚫 <code>a.csv") && text.contains("it holds names"));

        files.stored("b.csv", "North", 5);
        assertThat(chat())
                .as("other bytes of the same length")
                .singleElement()
                .asString()
                .startsWith("1001 send");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIES})
    void showsEachStateWithItsAction(String series) throws Exception {
        use(series);
        inEveryState();

        assertThat(get("/")).contains("/answer/");
        assertThat(row("gone.csv")).contains("stored", "No longer in the folder", "Leave out");
        assertThat(row("copy.csv")).contains("known already", "Same content as gone.csv");
        assertThat(row("old name.csv")).contains("renamed", "Its new name is new name.csv");
        assertThat(row("new name.csv")).contains("stored 12");
        assertThat(row("again.csv")).contains("copy of a left-out file", "Count it again", "Leave out");
        assertThat(row("replaced.csv")).contains("Replaced by new name.csv");
        assertThat(row("wide.csv")).contains("not published", "PostgreSQL", "a row is too large");
        assertThat(row("broken.csv")).contains("not taken");
        assertThat(get("/?show=stored"))
                .contains("broken.csv", "wide.csv")
                .doesNotContain("old name", "replaced.csv", "names.csv");
        assertThat(get("/?show=attention"))
                .contains(
                        "wide.csv",
                        "/versions/" + TestEvents.file("names.csv").key() + "/reinstate",
                        "/files/" + TestEvents.file("sales.csv").key())
                .doesNotContain("copy.csv");
        String replaced = TestEvents.file("replaced.csv").key();
        assertThat(get("/files/" + replaced))
                .contains("/versions/" + replaced + "/original", "/versions/" + replaced + "/reinstate");
        FileRef renamed = TestEvents.file("new name.csv");
        assertThat(offices.ask("GET", Offices.PAGE + "/files/" + renamed.fileId(), "")
                        .headers()
                        .firstValue("Location"))
                .contains("/files/" + renamed.key());
        assertThat(get("/files/" + renamed.key()))
                .contains("/versions/" + TestEvents.file("old name.csv").key() + "/original")
                .doesNotContain("/reinstate");
    }

    @Test
    void keepsNoCellOfAWithdrawnFileUntilThatIsUndone() throws Exception {
        Version version = files.stored(files.entry("a.csv", "North", 3)
                .notes(List.of("Ivanov"))
                .firstRejects(List.of(new RejectedLine(2, "Ivanov")))
                .ranges(List.of(
                        new RangeResult(0, 0, 1, new RowCounts(4, 3, 1, 0), Map.of("Ivanov:minimum", 1L), List.of())))
                .build());
        String holding =
                "select count(*) from (select body from landed_file union all select content from outgoing_message) kept where body like '%Ivanov%'";

        files.withdraw(version);
        assertThat(TestDatabase.number(offices.lone.database, holding)).isZero();

        Place place = files.history.state.place(version.path()).orElseThrow();
        files.commit(List.of(new Place(place.file(), place.unit(), Place.Outcome.READ, version.id(), false)), version);
        assertThat(TestDatabase.number(offices.lone.database, holding)).isEqualTo(2);
        assertThat(row("a.csv")).contains("stored, some rows rejected");
    }

    @Test
    @Tag("heavy")
    @Tag("long")
    void fitsPhoneAndDesktopInBothLanguages() throws Exception {
        Version amber = inEveryState();
        FileRef waiting = TestEvents.file("North/late.csv");
        Map<String, String> pages = Map.of(
                "list",
                "/files",
                "home",
                "/",
                "overview",
                Offices.PAGE + "/overview",
                "amber",
                "/files/" + amber.id(),
                "waits",
                "/files/" + waiting.key(),
                "replaced",
                "/files/" + TestEvents.file("replaced.csv").key(),
                "link",
                new LinkedOffices(offices).link("North") + "?file=" + waiting.fileId());
        List<String> problems = new ArrayList<>();
        try (Browser browser = Browser.start(folder.resolve("profile"), false)) {
            for (String language : Texts.LANGUAGES) {
                browser.driver().get(offices.address("/"));
                browser.await("button[lang=" + language + "]").click();
                browser.await("html[lang=" + language + "] #needs");
                for (Map.Entry<String, String> page : pages.entrySet()) {
                    browser.driver().get(offices.address(page.getValue()));
                    problems.addAll(PageFit.problems(browser, "state-" + page.getKey() + "-" + language));
                }
            }
        }
        assertThat(problems).isEmpty();
    }

    /** Returns an amber version that is not the newest of its name. */
    private Version inEveryState() {
        Version gone = files.stored("gone.csv", "Юг", 20);
        files.repeated("copy.csv", gone);
        files.gone(gone);
        Version renamed = files.stored("old name.csv", "Юг", 12);
        Version replaced = files.stored("replaced.csv", "Юг", 11);
        files.change(replaced.with(replaced.decision().to(Status.REPLACED, renamed.id())));
        files.gone(renamed, renamed.movedTo(files.repeated("new name.csv", renamed)));
        Version names = files.stored("names.csv", "Юг", 4);
        files.repeated("again.csv", names);
        files.withdraw(names);
        Version wide = files.stored("wide.csv", "Юг", 2);
        offices.hdfs.write(
                TargetGaps.path(Offices.DATASET),
                new TargetGaps(List.of(new TargetGaps.Gap(
                        Message.text("PostgreSQL"), wide.id(), Message.text("a row is too large")))));
        Version broken = files.stored("broken.csv", "North", 20);
        files.failed(broken);
        Version amber = files.stored("sales.csv", "North", 5);
        files.repeated("sales.csv", files.stored("sales.csv", "North", 6));
        files.change(ScriptedFiles.doubting(amber, broken, "bbbbbbbbbbbb"));
        files.waiting("North/late.csv", "North", broken);
        return amber;
    }

    private Map<String, String> pages() throws Exception {
        List<String> paths = new ArrayList<>(List.of("/files", "/?show=attention", "/?show=stored", "/questions"));
        paths.addAll(offices.lone.database.inTransaction(transaction ->
                transaction.query("select '/files/' || file_key from landed_file", row -> row.getString(1))));
        Map<String, String> pages = new TreeMap<>();
        for (String path : paths) {
            pages.put(path, get(path));
        }
        return pages;
    }

    /** How many mails are queued once all that is due was done. */
    private int receipts() {
        offices.lone.clock.pass(Duration.ofHours(2));
        offices.lone.bot.parts.sendReceipts.sendDue();
        offices.lone.bot.parts.fileTotals.refresh();
        offices.lone.bot.parts.sendReceipts.sendDue();
        return TestDatabase.number(offices.lone.database, "select count(*) from outgoing_mail");
    }

    /** What the chat got since the last call. */
    private List<String> chat() throws InterruptedException {
        offices.lone.show();
        List<String> shown = List.copyOf(offices.lone.messenger.shown);
        offices.lone.messenger.shown.clear();
        return shown;
    }

    /** The words of the first row of a file in the list. */
    private String row(String name) throws Exception {
        return get("/files")
                .split("data-key=\"" + TestEvents.file(name).fileId(), 2)[1]
                .split("</tr>", 2)[0]
                .replaceAll("<[^>]*>", " ")
                .replaceAll("\\s+", " ");
    }

    private String get(String path) throws Exception {
        var response = offices.ask("GET", path, "");
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        return response.body();
    }
}
