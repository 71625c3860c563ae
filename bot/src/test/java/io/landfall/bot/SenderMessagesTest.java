package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.landfall.bot.chat.outgoing.FakeMessenger;
import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.telegram.telegrambots.meta.api.objects.Update;

/** Reminders and receipts, through a real SMTP server. February's files are due on 5 March at 15:00 UTC. */
class SenderMessagesTest {
    private static final long NORTH = 2002;

    private final GreenMail smtp = new GreenMail(ServerSetup.SMTP.dynamicPort().startTlsEnabled(false));
    private final List<StageEvent> taken = new ArrayList<>();

    @TempDir
    private Path folder;

    private Offices offices;

    @BeforeEach
    void starts() throws Exception {
        smtp.start();
        offices = start();
    }

    @AfterEach
    void stops() {
        offices.close();
        smtp.stop();
    }

    private Offices start() throws Exception {
        Offices started = new Offices(
                folder,
                Offices.CONTRACT,
                new MailAccount(
                        URI.create("smtp://127.0.0.1:" + smtp.getSmtp().getPort()),
                        "",
                        "landfall@example.org",
                        List.of()));
        started.look();
        return started;
    }

    private void restartAt(String time) throws Exception {
        offices.close();
        offices = start();
        at(time);
    }

    private void at(String time) {
        offices.lone.clock.pass(Duration.between(offices.lone.clock.instant(), Instant.parse(time + ":00Z")));
    }

    private String post(String action, String form) throws Exception {
        return offices.ask("POST", Offices.PAGE + "/senders/" + action, form).body();
    }

    /** Does the background work, and returns the new mails as text. */
    private List<String> mails() throws Exception {
        Bot bot = offices.lone.bot;
        bot.parts.sendReceipts.sendDue();
        Eventually.holds(() -> !bot.writeWorkbook().isZero());
        offices.look();
        bot.parts.fileTotals.refresh();
        bot.parts.sendReceipts.sendDue();
        bot.parts.reminders.sendDue();
        Eventually.holds(() -> !bot.parts.mails.sendNext().isZero());
        List<String> mails = new ArrayList<>();
        for (MimeMessage mail : smtp.getReceivedMessages()) {
            Multipart parts = (Multipart) mail.getContent();
            String attached = parts.getCount() == 1
                    ? ""
                    : parts.getBodyPart(1).getFileName() + "="
                            + new String(parts.getBodyPart(1).getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            mails.add(mail.getAllRecipients()[0] + " " + mail.getSubject() + "\n"
                    + parts.getBodyPart(0).getContent() + attached);
        }
        smtp.purgeEmailFromAllMailboxes();
        return mails;
    }

    /** Seals and publishes a generation of North's file of ten rows: 1,000.10 on each day from 2 February on. */
    private void seal(int generation, int rejected, Message... notes) {
        FileRef file =
                new FileRef(Offices.DATASET, TestEvents.file("North/feb.csv").fileId(), generation, "North/feb.csv");
        RowCounts rows = new RowCounts(10, 10 - rejected, rejected, 0);
        List<RejectedLine> first = rejected == 0
                ? List.of()
                : List.of(new RejectedLine(
                        4, Message.of("row.integer").with("column", "Amount").with("value", "<two>")));
        take(
                file,
                new EventData.FileValidated(
                        file,
                        rows,
                        Map.of(),
                        first,
                        Message.inEnglish(List.of(notes)),
                        List.of(notes),
                        Optional.empty(),
                        Optional.of("North")));
        take(file, new EventData.FileSealed(file, rows, "1.0.0", "ledger/x.json", List.of(), List.of()));
        offices.sql("delete from landfall.files where _file = 99; delete from landfall.climate_daily where _file = 99");
        offices.sql(
                "insert into landfall.files values (99, ?, ?, ?, ?, 'sealed', 0, 0, now(), now(), '1.0.0', now())",
                Offices.DATASET,
                file.name(),
                file.fileId(),
                generation);
        offices.sql(
                "insert into landfall.climate_daily select date '2026-02-01' + n, 1000.1, 99, n from generate_series(1, ?) n",
                10 - rejected);
        offices.hdfs.write(Layout.rejectsWorkbook(Offices.DATASET, file.fileId()), "rows of " + generation);
    }

    private void take(FileRef file, EventData data) {
        StageEvent event = StageEvent.ofFile(file, offices.lone.clock.instant(), data);
        taken.add(event);
        offices.lone.job.take(event);
    }

    @Test
    void aReceiptBeginsWithTheLinesThatWereLeftOut() throws Exception {
        post("contact", "sender=North&email=north@example.org&receipts=on");
        at("2026-03-01T13:00");
        Statement statement = new Statement(
                List.of("Amount"),
                List.of(
                        new Statement.Item(Statement.Kind.COUNTED, 10, List.of(new BigDecimal("10001.00"))),
                        new Statement.Item(
                                Statement.Kind.UNPROVEN,
                                2,
                                List.of(new BigDecimal("70.50")),
                                List.of(),
                                List.of(new Statement.Excerpt("", 12, List.of("<b>Target", "50"))))));
        ScriptedFiles files = new ScriptedFiles(offices);
        files.stored(files.entry("North/feb.csv", "North", 10)
                .checks(List.of(new Check(Check.Kind.OWN_TOTAL, Check.State.NOT_APPLICABLE)))
                .statement(Optional.of(statement))
                .build());
        mails();
        at("2026-03-01T13:10");

        assertThat(mails())
                .singleElement()
                .asString()
                .containsSubsequence(
                        "some of its figures are not counted",
                        "2 lines with 70.50",
                        "line 12: &lt;b&gt;Target · 50",
                        "and 1 more",
                        "In the file: <b>10,071.50</b> (12 lines)",
                        "left out, not proven: <b>−70.50</b> (2 lines)",
                        "Counted: <b>10,001.00</b> (10 rows)",
                        "write to the person");
    }

    @Test
    void sendsAnotherReceiptWithTheCellWhenAFormTurnsOutNotToAddUp() throws Exception {
        post("contact", "sender=North&email=north@example.org&receipts=on");
        at("2026-03-01T13:00");
        seal(1, 0);
        assertThat(mails()).singleElement().asString().contains("Your file is accepted");
        Message cell = Message.of("arithmetic.cell")
                .with("address", "G7")
                .with("line", "Costs")
                .with("column", "So far");
        Message fault = Message.of("arithmetic.year")
                .with("cell", cell)
                .with("written", "21300.5")
                .with("expected", "1350");

        seal(
                2,
                0,
                new CheckList(List.of(new Check(Check.Kind.YEAR_TO_DATE, Check.State.FAILS, fault)))
                        .reasons()
                        .get(0));

        assertThat(mails())
                .singleElement()
                .asString()
                .contains("does not add up", "Cell G7", "21,300.5", "1350")
                .doesNotContain("Total of Amount");
        assertThat(offices.ask("GET", new LinkedOffices(offices).link("North"), "")
                        .body())
                .contains("Cell G7", ">needs correction<")
                .doesNotContain(">accepted<");
    }

    @Test
    void sendsOneReceiptForEachOutcomeAndNothingOfOthers() throws Exception {
        offices.store("before.csv", "North", "2026-01-10", 1, 1);
        at("2026-03-01T13:00");
        assertThat(post("contact", "sender=North&email=north")).contains("not an address");
        assertThat(post("contact", "sender=North&email=north@example.org&receipts=on"))
                .isEqualTo("Saved.");
        offices.store("secret.csv", "Юг", "2026-02-20", 5, 777);
        Message foreign = Message.of("unusual.repeats").with("file", "secret.csv");
        seal(
                1,
                3,
                foreign,
                Message.of("reading.answered").with("question", foreign).with("answer", "add"),
                Message.of("reading.absent").with("columns", "'secret discount'"),
                Message.of("note.unknown-columns").with("columns", "Remark"));
        restartAt("2026-03-01T13:01");
        offices.hdfs.write(
                Layout.rejectsWorkbook(
                        Offices.DATASET, TestEvents.file("North/feb.csv").fileId()),
                "three rows");

        assertThat(mails())
                .singleElement()
                .asString()
                .startsWith("north@example.org feb.csv: 3 rows need correction")
                .contains(
                        "7 of 10",
                        "2026-02-02 – 2026-02-08",
                        "Total of Amount: <b>7,000.7<",
                        "not collected: Remark",
                        "line 4",
                        "&lt;two&gt;")
                .endsWith("climate-daily.rejects.xlsx=three rows")
                .doesNotContain("secret", "unusual");

        seal(2, 1);
        assertThat(mails()).as("while the sender corrects").isEmpty();
        seal(3, 0, new RunVerdict(Verdict.FAIL, 1, Message.text("peak")).note());
        assertThat(mails())
                .singleElement()
                .asString()
                .contains("feb.csv: Verdict: fail. Your file is accepted.", "10,001.0")
                .doesNotContain("xlsx", "peak");

        seal(4, 0, new RunVerdict(Verdict.FAIL, 1, Message.NONE).note());
        restartAt("2026-03-01T14:00");
        offices.sql("delete from seen_event");
        taken.forEach(offices.lone.job::take);
        assertThat(mails()).as("after reprocessing and a replay").isEmpty();
    }

    @Test
    void reportsFilesThatFailOrAreNeverPublished() throws Exception {
        post("contact", "sender=North&email=north@example.org&receipts=on");
        FileRef copy = TestEvents.file("North/copy.csv");
        FileRef cut = TestEvents.file("North/cut.csv");
        String stage = ((EventData.FileFailed) TestEvents.failed(cut, "any").data()).stage();
        take(
                copy,
                new EventData.FileFailed(
                        copy,
                        stage,
                        "duplicate",
                        Message.of("note.same-content").with("file", "secret.csv")));
        assertThat(mails())
                .singleElement()
                .asString()
                .contains("received before")
                .doesNotContain("secret");
        take(cut, new EventData.FileFailed(cut, stage, "rules", Message.of("file.no-rows")));
        assertThat(mails())
                .singleElement()
                .asString()
                .contains("not accepted", "It has no rows")
                .doesNotContain("contract", "inbox");

        offices.seal("slow.csv", "North", 4);
        assertThat(mails()).isEmpty();
        at("2026-03-01T12:03");
        assertThat(mails())
                .singleElement()
                .asString()
                .contains("Rows accepted: <b>4<")
                .doesNotContain("Total");
    }

    @Test
    void remindsOnceBeforeAndOnceAfterTheDeadlineAcrossRestarts() throws Exception {
        post("contact", "sender=North&email=north@example.org&reminders=on");
        post("contact", "sender=Юг&email=south@example.org&reminders=on&language=ru");
        at("2026-03-02T14:59");
        assertThat(mails()).isEmpty();
        at("2026-03-02T15:00");
        assertThat(mails())
                .satisfiesExactlyInAnyOrder(
                        north -> assertThat(north)
                                .contains("north@", "February 2026 is due soon", "2026-03-05 18:00 (UTC+03:00)"),
                        south -> assertThat(south).contains("south@", "за февраль 2026", "05.03.2026 18:00"));
        restartAt("2026-03-05T14:59");
        assertThat(mails()).isEmpty();

        offices.seal("south.csv", "Юг", 1);
        at("2026-03-05T15:00");
        assertThat(mails()).as("while a file is not published").isEmpty();
        offices.store("south.csv", "Юг", "2026-02-10", 1, 1);
        assertThat(mails()).singleElement().asString().contains("north@", "February 2026 is overdue");
        restartAt("2026-03-20T00:00");
        post("contact", "sender=North&email=north@example.org");
        post("contact", "sender=North&email=other@example.org&reminders=on");
        assertThat(mails()).isEmpty();

        offices.ask("POST", Offices.PAGE + "/excuse", "sender=Юг&from=2026-06-01");
        at("2026-07-10T00:00");
        assertThat(mails())
                .as("after a long pause")
                .singleElement()
                .asString()
                .contains("other@", "June 2026 is overdue");
    }

    @Test
    void takesTheFilesOfAnInvitedAccountAndShowsItNothingElse() throws Exception {
        offices.lone.bot.talk(new FakeMessenger(), id -> new ByteArrayInputStream(new byte[] {'x'}), "landfall_bot");
        FileRef foreign = offices.store("secret.csv", "Юг", "2026-02-20", 5, 777);
        String start = post("invite", "sender=North").replace("https://t.me/landfall_bot?start=", "/start ");
        receive(
                TestUpdates.text(1, NORTH, start),
                TestUpdates.text(2, 3003, start),
                TestUpdates.document(3, 3003, "other.csv"),
                TestUpdates.document(4, NORTH, "south.csv"));
        Path inbox = folder.resolve("inbox/climate-daily");
        Eventually.holds(() -> chat().contains("has arrived"));
        int update = 10;
        for (String command : offices.lone.bot.menu(Role.ADMIN, Texts.in("en")).keySet()) {
            receive(TestUpdates.text(update++, NORTH, "/" + command + " climate-daily"));
        }
        receive(
                TestUpdates.press(5, NORTH, 1, "rejects:" + foreign.key()),
                TestUpdates.press(6, NORTH, 1, "details:" + foreign.key()));
        assertThat(offices.commands()).isEmpty();
        assertThat(chat().lines().filter(line -> !line.contains("toast")).distinct())
                .as("the welcome and the arrival")
                .hasSize(2);

        seal(1, 3);
        assertThat(mails()).isEmpty();
        assertThat(chat())
                .contains("3 rows need correction", "climate-daily.rejects.xlsx")
                .doesNotContain("secret", "Юг");

        post("disconnect", "sender=North");
        receive(TestUpdates.document(7, NORTH, "later.csv"));
        assertThat(chat()).doesNotContain("later.csv");
        try (Stream<Path> files = Files.walk(inbox)) {
            assertThat(files.filter(file -> file.toString().endsWith(".csv")))
                    .containsExactly(inbox.resolve("North/south.csv"));
        }
    }

    private void receive(String... updates) throws Exception {
        for (String update : updates) {
            offices.lone.bot.storeUpdates().accept(List.of(new ObjectMapper().readValue(update, Update.class)));
        }
        Eventually.holds(() -> !offices.lone.database.inTransaction(
                transaction -> transaction.exists("select 1 from incoming_update where processed_at is null")));
    }

    private String chat() {
        return String.join(
                "\n",
                offices.lone.database.<List<String>>inTransaction(transaction -> transaction.query(
                        "select content from outgoing_message where chat_id = ?", row -> row.getString(1), NORTH)));
    }
}
