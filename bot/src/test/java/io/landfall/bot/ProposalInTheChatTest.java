package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.page.contracts.ShownContracts;
import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.preview.ProposalRequest;
import io.landfall.drafting.worker.NoAnswerException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProposalInTheChatTest {
    private static final FileRef FILE = new FileRef("zarplata", FileRef.idOf("zarplata", "may.csv"), 1, "may.csv");
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: zarplata
            name: Pay
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, logicalType: date}
                  - {name: net, physicalName: Net pay, logicalType: number}
            """;
    private static final Forecast FORECAST = new Forecast(
            2,
            Map.of("2026-05", 12L, "2026-06", 30L),
            List.of(new Forecast.Figure(
                    "net",
                    "",
                    Optional.of(new BigDecimal("1900.5")),
                    Map.of("2026-05", new BigDecimal("250"), "2026-06", new BigDecimal("1650.5")))),
            3,
            List.of(),
            List.of());

    private NameNodeStub hdfs;
    private LoneBot lone;
    private int updates;

    @BeforeEach
    void propose(@TempDir Path folder) throws Exception {
        hdfs = NameNodeStub.of(folder);
        lone = new LoneBot(folder, hdfs.address(), LoneBot.CHAT);
        List<String> paths = List.of("Pay/may.csv", "Pay/june.csv");
        TableSample sample = new TableSample(List.of(), List.of(), 0);
        hdfs.write(
                Layout.draft("zarplata"),
                new ProposedContract(
                                "zarplata",
                                CONTRACT,
                                paths.getFirst(),
                                13,
                                12,
                                sample,
                                List.of(),
                                List.of(),
                                Map.of(),
                                paths)
                        .with(new Survey(
                                "Pay",
                                paths,
                                "1",
                                List.of(),
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                Map.of(),
                                List.of())));
        lone.worker.answer(ProposalRequest.class, _ -> new ProposalRequest.Tried(Message.NONE, Optional.of(FORECAST)));
        lone.take(List.of(TestEvents.waiting(FILE, 1, EventData.FileArrived.PROPOSED + "zarplata' takes it")));
    }

    @AfterEach
    void stop() throws Exception {
        lone.close();
        hdfs.close();
    }

    @Test
    void showsNameAndTotalsAndAcceptsUnderANewName() throws Exception {
        press("See the new dataset");
        assertThat(lone.worker.asked).isEmpty();
        awaitCard();
        assertThat(newest().html())
                .containsSubsequence(
                        "“Pay”", "2 files", "may.csv", "june.csv", "42 rows", "rejected: 3", "Net pay: 1,900.5")
                .containsSubsequence("May 2026", "12 rows", "Net pay: 250", "June 2026", "30 rows", "1,650.5");

        press("Rename");
        say("x".repeat(61));
        assertThat(newest().html()).contains("1 to 60");
        say("Wages <2026>");
        awaitCard();
        assertThat(newest().html()).contains("“Wages &lt;2026&gt;”", "42 rows");
        assertThat(lone.worker.asked).hasSize(1);
        assertThat(commands()).isEmpty();

        press("Accept");
        Message question = new ProposalQuestion(
                        "zarplata", "", Message.text("Day first?"), List.of(Message.text("Day")))
                .message();
        assertThat(answer(Outcome.REFUSED, question).arguments())
                .isEqualTo(Map.of("dataset", "zarplata", "ask", "true", "title", "Wages <2026>"));
        press("Day");
        Message done = Message.all(
                List.of(Message.of("command.accept.done").with("dataset", "zarplata"), Message.of("answer.left-open")));
        assertThat(answer(Outcome.DONE, done).arguments())
                .isEqualTo(Map.of("dataset", "zarplata", "ask", "true", "answers", "0", "title", "Wages <2026>"));

        assertThat(newest().html()).contains("Wages &lt;2026&gt;", "is accepted", "/questions", "/files");
        assertThat(lone.messenger.shown).noneMatch(text -> text.contains("zarplata"));
    }

    @Test
    void showsOnlyTheHeadlineOfAForm() throws Exception {
        ProposedContract table =
                new ShownContracts(lone.bot.parts.hdfs).proposal("zarplata").orElseThrow();
        String form = CONTRACT + """
                      - {name: item, logicalType: string}
                customProperties:
                  - {property: landfall.fixedForm, value: {by: [item], lines: [Staff, All], headline: {line: All, column: net}}}
                  - {property: landfall.overview, value: {sums: [net]}}
                """;
        hdfs.write(Layout.draft("zarplata"), Json.text(table).replace(Json.text(CONTRACT), Json.text(form)));
        Forecast lines = new Forecast(
                2, Map.of("2026-05", 2L), List.of(line("Staff", 40), line("All", 70)), 0, List.of(), List.of());
        lone.worker.answer(ProposalRequest.class, _ -> new ProposalRequest.Tried(Message.NONE, Optional.of(lines)));
        open();

        assertThat(newest().html())
                .containsSubsequence("Net pay (All): 70", "May 2026", "   70")
                .doesNotContain("Staff");
    }

    private static Forecast.Figure line(String name, int may) {
        BigDecimal amount = BigDecimal.valueOf(may);
        return new Forecast.Figure("net", name, Optional.of(amount), Map.of("2026-05", amount));
    }

    @Test
    void discardsOnlyAfterASecondYesAndOnlyOnce() throws Exception {
        open();
        press("Discard");
        press("Back");
        awaitCard();
        press("Discard");
        assertThat(commands()).isEmpty();

        String sure = action("Yes, discard");
        press("Yes, discard");
        lone.receive(TestUpdates.press(++updates, 2, sure));
        EventData.Command command =
                answer(Outcome.DONE, Message.of("verb.discard.done").with("folder", ".discarded/zarplata"));

        assertThat(command.verb()).isEqualTo("discard");
        assertThat(command.arguments()).isEqualTo(Map.of("dataset", "zarplata"));
        assertThat(newest().html()).contains("“Pay” is discarded").doesNotContain("zarplata");
    }

    @Test
    void acceptsOnlyTheProposalThatItHasShown() throws Exception {
        open();
        ProposedContract shown =
                new ShownContracts(lone.bot.parts.hdfs).proposal("zarplata").orElseThrow();
        hdfs.write(Layout.draft("zarplata"), Json.text(shown).replace("name: Pay", "name: Bonus"));

        press("Accept");
        awaitCard();
        assertThat(commands()).isEmpty();
        assertThat(newest().html()).contains("“Bonus”");

        press("Accept");
        assertThat(answer(Outcome.DONE, Message.NONE).arguments()).containsEntry("title", "Bonus");
    }

    @Test
    void theListOfFilesLeadsToIt() throws Exception {
        say("/files");
        assertThat(newest().html()).doesNotContain("zarplata");
        press("New dataset: may.csv");
        awaitCard();

        assertThat(newest().html()).contains("“Pay”", "42 rows");
    }

    @Test
    void takesNeitherACommandNorALateTextForTheName() throws Exception {
        open();
        press("Rename");
        say("/questions");
        assertThat(newest().html()).contains("No file waits");
        lone.clock.pass(Duration.ofHours(1));
        say("Hello");
        lone.bot.parts.proposals.fillDue();

        assertThat(newest().html()).contains("/help").doesNotContain("dataset");
    }

    @Test
    void canBeAcceptedIfTheTotalsFail() throws Exception {
        lone.worker.answer(ProposalRequest.class, _ -> {
            throw new NoAnswerException(Message.of("worker.busy"));
        });
        open();
        assertThat(newest().html()).contains("could not be calculated", "12 of 13");

        press("Accept");
        assertThat(commands()).hasSize(1);
    }

    @Test
    void givesNothingToAnUnknownUserOrToAPersonOfAnotherDataset() throws Exception {
        say("/invite sender climate-daily");
        String code = newest().html().replaceFirst("(?s).*?start[= ]([\\w-]{10,}).*", "$1");
        lone.receive(TestUpdates.text(++updates, 7, "/start " + code));
        assertThat(TestDatabase.text(lone.database, "select count(*) from person where user_id = 7"))
                .isEqualTo("1");
        open();
        int before = lone.messenger.shown.size();

        for (long user : List.of(7L, 666L)) {
            for (String action : List.of("proposal:" + FILE.key(), action("Accept"), action("Rename"))) {
                lone.receive(TestUpdates.press(++updates, user, 2, action));
                // The same in a chat that they share with the admin.
                lone.receive(TestUpdates.press(++updates, 2, action).replaceFirst("1001,", user + ","));
            }
        }
        lone.bot.parts.proposals.fillDue();
        lone.show();

        assertThat(lone.messenger.shown.subList(before, lone.messenger.shown.size()))
                .hasSize(12)
                .allMatch(text -> text.endsWith("toast"));
        assertThat(commands()).isEmpty();
    }

    @Test
    void theButtonOfAnEarlierReleaseStillAccepts() throws Exception {
        lone.receive(TestUpdates.press(1, 1, "accept:zarplata"));

        assertThat(answer(Outcome.DONE, Message.NONE).arguments())
                .isEqualTo(Map.of("dataset", "zarplata", "ask", "true"));
    }

    private void open() throws Exception {
        press("See the new dataset");
        awaitCard();
    }

    private void awaitCard() throws Exception {
        Eventually.holds(() -> {
            lone.bot.parts.proposals.fillDue();
            return !newest().buttons().isEmpty();
        });
        lone.show();
    }

    private List<Content.Text> newestFirst() {
        return lone
                .database
                .inTransaction(transaction -> transaction.query(
                        "select content from outgoing_message where chat_id = 1001 order by seq desc",
                        row -> Json.read(row.getString(1), Content.class)))
                .stream()
                .filter(Content.Text.class::isInstance)
                .map(Content.Text.class::cast)
                .toList();
    }

    private Content.Text newest() {
        return newestFirst().getFirst();
    }

    private String action(String label) {
        return newestFirst().stream()
                .flatMap(text -> text.buttons().stream().flatMap(List::stream))
                .filter(button -> button.label().equals(label))
                .findFirst()
                .orElseThrow()
                .action();
    }

    private void press(String label) throws InterruptedException {
        lone.receive(TestUpdates.press(++updates, 1, action(label)));
        lone.show();
    }

    private void say(String text) throws InterruptedException {
        lone.receive(TestUpdates.text(++updates, LoneBot.CHAT, text));
        lone.show();
    }

    private List<StageEvent> commands() throws InterruptedException {
        List<StageEvent> published = new ArrayList<>();
        lone.bot.publishEvents(published::add).publishWaiting();
        return published;
    }

    private EventData.Command answer(Outcome outcome, Message message) throws Exception {
        StageEvent command = lone.awaitCommand();
        lone.take(List.of(new StageEvent(
                command.id() + "-result",
                command.key(),
                StageEvent.FLINK_JOB,
                command.time(),
                0,
                new EventData.CommandResult(command.id(), outcome, message))));
        return (EventData.Command) command.data();
    }
}
