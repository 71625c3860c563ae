package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.chat.Browser;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.ReportField;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.TableSample;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("heavy")
class ReportFieldsTest {
    private static final FileRef FILE = TestEvents.file("run-7.csv");

    @Test
    void aConclusionThatIsTypedOnThePageMakesTheNextRevision(@TempDir Path folder) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve(FILE.dataset())).resolve("report.pdf"), "%PDF");
        try (Browser browser = Browser.start(folder.resolve("profile"), false);
                NameNodeStub hdfs = new NameNodeStub();
                LoneBot bot = new LoneBot(folder, hdfs.address());
                WebServer server = bot.bot.pages(0)) {
            hdfs.write(Layout.sample(FILE), new TableSample(List.of(), List.of(), 0));
            bot.take(TestEvents.wholeWay(FILE));
            bot.take(List.of(ready(1, "")));
            browser.driver().get("http://127.0.0.1:" + server.port() + "/files/" + FILE.key());
            browser.await("a[href$=fields]", "Fill in: Conclusion").click();
            browser.await("form", "<i>Brakes");
            browser.await("textarea").sendKeys("Годен \"</textarea>\"\nto fly");
            assertThat(PageFit.problems(browser, "report-fields")).isEmpty();
            browser.await("button", "Make version 2").click();

            StageEvent command = bot.awaitCommand();
            assertThat(command.data())
                    .isEqualTo(new EventData.Command(
                            "annotate",
                            Map.of(
                                    "dataset",
                                    FILE.dataset(),
                                    "fileId",
                                    FILE.fileId(),
                                    "name",
                                    "run-7.csv",
                                    "generation",
                                    "1",
                                    "revision",
                                    "2",
                                    "texts",
                                    "{\"conclusion\":\"Годен \\\"</textarea>\\\"\\nto fly\"}"),
                            "web"));
            bot.take(List.of(ready(2, "Годен </textarea>")));
            bot.answer(command, any -> "done", EventData.Outcome.DONE);

            browser.await("a[href='/reports/run-r2/pdf']");
            assertThat(browser.driver().getPageSource()).doesNotContain("run-r1/pdf");
            browser.await("a[href$=fields]", "Edit the texts").click();
            browser.await("textarea", "Годен </textarea>");
        }
    }

    private static StageEvent ready(int revision, String conclusion) {
        LocalDate day = LocalDate.of(2026, 3, 14);
        EventData report = new EventData.ReportReady(
                "run-r" + revision,
                FILE.dataset(),
                "recording-summary",
                Optional.of(FILE),
                day,
                day,
                "Brake test",
                "Brake test",
                revision,
                List.of(TestEvents.document("pdf")),
                Optional.empty(),
                List.of(
                        new ReportField("aim", Map.of("en", "Aim"), "<i>Brakes", true),
                        new ReportField("conclusion", Map.of("en", "Conclusion"), conclusion, false)));
        return new StageEvent(
                "ready-" + revision,
                FILE.fileId(),
                StageEvent.REPORT_JOB,
                TestEvents.BEGIN.plusSeconds(600L * revision),
                EventType.REPORT_READY.sequence(),
                report);
    }
}
