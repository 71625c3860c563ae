package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.reading.question.LineQuestions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Doubts on the owner's page, in the chat, and behind a sender's link. */
class DoubtsTest {
    private static final String UPDATE = "update.aaaaaaaaaaaa";
    private static final String EFFECT = "3 rows added, 2 rows changed, Amount +4,210.5";

    @TempDir
    private Path folder;

    private Offices offices;
    private ScriptedFiles files;
    private String link;

    @BeforeEach
    void starts() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT);
        link = new LinkedOffices(offices).link("North");
        offices.sql("insert into subscription values (?, '*')", LoneBot.CHAT);
        files = new ScriptedFiles(offices);
    }

    @AfterEach
    void stops() {
        offices.close();
    }

    @Test
    void aSenderAnswersAboutMissingLinesButDropsNoneFromTheForm() throws Exception {
        Question question = LineQuestions.withDropping(
                LineQuestions.formLines(List.of("fuel"), List.of(Message.text("missing")), false),
                new LineChanges("", "", "", List.of(), List.of(), List.of("Fuel")));
        String page = "/files/"
                + new LinkedOffices(offices)
                        .asks("North/a.csv", "North", question)
                        .key();
        offices.look();

        assertThat(get(page)).contains("the form has dropped");
        assertThat(get(link)).contains("name=\"choice\" value=\"0\"").doesNotContain("the form has dropped");
        String own = link + page + "/answer";
        assertThat(offices.ask("POST", own, "choice=2").statusCode()).isEqualTo(403);
        offices.ask("POST", own, "choice=0");
        assertThat(answers()).map(answer -> answer.get("choice")).containsExactly("keep");
    }

    @Test
    void eachAnswerShowsItsEffectAndHoldsOnlyForThatEffect() throws Exception {
        Version first = files.stored("North/a.csv", "North", 20);
        Version second = files.waiting("North/b.csv", "North", first);
        String page = "/files/" + second.id();
        offices.lone.show();

        assertThat(get(page))
                .contains(EFFECT, "18 rows removed", "recommended", "A-17", UPDATE + "-lasting")
                .doesNotContain("refuse.aaaaaaaaaaaa-lasting");
        assertThat(offices.overview()).contains("Update those rows " + EFFECT, "recommended From now on");
        assertThat(get(link)).contains(EFFECT, "A-17", UPDATE).doesNotContain("lasting");
        assertThat(offices.lone.messenger.shown)
                .anySatisfy(text -> assertThat(text).contains(EFFECT, "recommended", "A-17"));

        offices.ask("POST", page + "/answer/" + UPDATE + "-lasting", "");
        assertThat(offices.ask("POST", link + page + "/answer", "choice=add.aaaaaaaaaaaa")
                        .body())
                .as("not the reply of the job")
                .isEqualTo(Texts.in("en").get("link.working"));
        offices.ask("POST", page + "/answer/0-file", ""); // as in release 1.1
        files.change(ScriptedFiles.doubting(second, first, "bbbbbbbbbbbb"));
        assertThat(offices.ask("POST", page + "/answer/" + UPDATE, "").body()).contains("has changed");
        assertThat(offices.ask("POST", link + page + "/answer", "choice=" + UPDATE)
                        .statusCode())
                .isEqualTo(403);
        assertThat(get(page)).as("the rows of an older question").doesNotContain("A-17");

        String question = "replaces@" + second.id() + ".aaaaaaaaaaaa";
        assertThat(answers())
                .containsExactly(
                        Map.of(
                                "dataset",
                                Offices.DATASET,
                                "fileId",
                                second.path(),
                                "question",
                                question,
                                "choice",
                                "update",
                                "lasting",
                                "true"),
                        Map.of(
                                "dataset",
                                Offices.DATASET,
                                "fileId",
                                second.path(),
                                "question",
                                question,
                                "choice",
                                "add"),
                        Map.of(
                                "dataset",
                                Offices.DATASET,
                                "fileId",
                                second.path(),
                                "question",
                                question,
                                "choice",
                                "replace"));
    }

    @Test
    void aDoubtAboutAnOlderVersionIsAskedInTheChatWithoutAnEvent() throws Exception {
        Version older = files.stored("a.csv", "North", 5);
        files.change(ScriptedFiles.doubting(older, files.stored("a.csv", "North", 20), "aaaaaaaaaaaa"));
        offices.lone.show();
        assertThat(offices.lone.messenger.shown)
                .anySatisfy(text -> assertThat(text).contains("a total may be wrong", EFFECT));

        offices.lone.receive(TestUpdates.press(1, 1, "answer:" + older.id() + ":" + UPDATE));
        offices.look();

        assertThat(answers())
                .extracting(answer -> answer.get("question"))
                .containsExactly("replaces@" + older.id() + ".aaaaaaaaaaaa");
        files.change(older);
        assertThat(get("/questions")).contains("No file waits");
        assertThat(get("/?show=attention")).doesNotContain("a.csv");
    }

    @Test
    void hidingIsNotConfirming() throws Exception {
        FileRef file = offices.store("kopecks.csv", "North", "2026-02-10", 5, 100);
        Version version = files.history.state.version(file.key()).orElseThrow();
        files.change(ScriptedFiles.doubting(version, version, "aaaaaaaaaaaa"));

        offices.ask("POST", "/files/" + file.key() + "/dismiss", "");

        assertThat(get("/?show=attention")).doesNotContain("kopecks");
        assertThat(offices.overview())
                .contains("not confirmed or answered: kopecks.csv")
                .doesNotContain("Nothing needs attention");
        assertThat(get(Offices.PAGE + "/senders")).contains("not confirmed");
        files.change(ScriptedFiles.doubting(version, version, "bbbbbbbbbbbb"));
        assertThat(get("/?show=attention")).contains("kopecks");
        files.change(version);
        assertThat(offices.overview()).contains("Nothing needs attention");
    }

    @Test
    void aSenderNeitherSeesNorAnswersWhatConcernsOthers() throws Exception {
        offices.ask("POST", Offices.PAGE + "/senders/contact", "sender=North&email=north@example.org&receipts=on");
        Version secret = files.stored("south/secret.csv", "Юг", 20);
        Version waits = files.waiting("North/a.csv", "North", secret);
        Version unattributed = files.waiting("North/b.csv", "", files.stored("secret.csv", "", 20));
        Message text = waits.decision().doubt().orElseThrow().text();
        Version amber = files.stored(files.entry("North/c.csv", "North", 5)
                .codedNotes(List.of(
                        text,
                        Message.of("reading.answered").with("question", text).with("answer", "add")))
                .build());
        Version replaced = files.stored("North/d.csv", "North", 5);
        files.change(
                ScriptedFiles.doubting(amber, secret, "aaaaaaaaaaaa"),
                replaced.with(replaced.decision().to(Decision.Status.REPLACED, secret.id())));
        FileRef copy = files.repeated("North/e.csv", files.stored("secret 2.csv", "", 20));
        assertThat(get("/files/" + waits.id())).contains("secret", EFFECT).doesNotContain("-lasting");

        List<String> seen = new ArrayList<>();
        for (String key : List.of(waits.id(), unattributed.id(), amber.id(), replaced.id(), copy.key())) {
            String page = get(link + "?file=" + key.split("-", 2)[0]);
            assertThat(page).contains(key);
            seen.add(page);
            for (String choice : List.of("0", UPDATE)) {
                assertThat(offices.ask("POST", link + "/files/" + key + "/answer", "choice=" + choice)
                                .statusCode())
                        .isEqualTo(403);
            }
        }
        offices.lone.clock.pass(Duration.ofHours(1));
        offices.lone.bot.parts.sendReceipts.sendDue();
        offices.lone.bot.parts.fileTotals.refresh();
        offices.lone.bot.parts.sendReceipts.sendDue();
        seen.addAll(offices.lone.database.inTransaction(transaction ->
                transaction.query("select subject || content from outgoing_mail", row -> row.getString(1))));

        assertThat(seen)
                .as("five pages and four receipts")
                .hasSize(9)
                .allSatisfy(shown -> assertThat(shown).doesNotContain("secret", "Юг", "A-17", "4,210", "repeats"));
        assertThat(answers()).isEmpty();
    }

    @Test
    void aRenamedSenderKeepsFilesQuestionsExcusesAndReminders() throws Exception {
        files.waiting("b.csv", "North", files.stored("a.csv", "North", 20));
        offices.sql("insert into excuse values (?, 'North', '2026-01-01')", Offices.DATASET);
        offices.sql("insert into reminder values (?, 'North', '2026-02-01', false, now())", Offices.DATASET);

        offices.close();
        offices = new Offices(
                folder, Offices.CONTRACT.replace("{name: North}", "{name: Nord, id: North, folder: North}"));
        offices.look();

        assertThat(get(link)).contains("Nord", "a.csv", EFFECT);
        assertThat(get("/files")).contains("<bdi>Nord</bdi>").doesNotContain("North");
        assertThat(TestDatabase.number(
                        offices.lone.database,
                        "select count(*) from excuse join reminder using (sender) where sender = 'Nord'"))
                .isEqualTo(1);
    }

    private List<Map<String, String>> answers() {
        return offices.commands().stream()
                .filter(command -> command.verb().equals("answer"))
                .map(EventData.Command::arguments)
                .toList();
    }

    private String get(String path) throws Exception {
        return offices.ask("GET", path, "").body();
    }
}
