package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import io.landfall.drafting.preview.RowRequest;
import io.landfall.drafting.preview.SpellingsRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.openqa.selenium.Keys;
import org.openqa.selenium.support.ui.WebDriverWait;

/** The pages of a row and of spellings, a sender's corrected rows, and the commands that they send. */
@Execution(ExecutionMode.SAME_THREAD)
@Tag("heavy")
final class CellsInTheBrowserTest {
    private static final String MARKUP = "<b>Омск</b> & \"Ко\"";
    private static final FileRef FILE = TestEvents.file("North/март.csv");
    private static final RowView ROW = new RowView(
            FILE,
            40,
            new RowPlace("", 41),
            RowView.State.COUNTS,
            Message.NONE,
            List.of(
                    new RowView.Cell("day", "Дата", false, "2026-03-04", "2026-03-04", false),
                    new RowView.Cell("city", "Город", true, MARKUP, MARKUP, false),
                    new RowView.Cell("amount", "Сумма", false, "1250.5", "41", true)),
            List.of(new RowView.Edit(
                    RowView.Kind.CORRECTED,
                    "amount",
                    "41",
                    "1250.5",
                    "web:Вера",
                    Optional.of(Instant.EPOCH),
                    "по <i>счёту</i>",
                    "")));

    @TempDir
    static Path folder;

    private static Browser browser;
    private static Offices offices;

    @BeforeAll
    static void starts(@TempDir Path profile) throws Exception {
        browser = Browser.start(profile, false);
        offices = new Offices(folder, Offices.CONTRACT);
        offices.look();
        List<SheetView.Line> lines = LongStream.range(2, 99)
                .mapToObj(line -> new SheetView.Line(
                        line, SheetView.Role.DATA, List.of("04.03.2026", MARKUP, "" + line), List.of(), 0, false))
                .toList();
        SheetView.Window sheet = new SheetView.Window("", "", "", List.of("Дата", "Город", "Сумма"), lines, 98, false);
        offices.lone.worker.answer(RowRequest.class, any -> new RowRequest.Found(ROW, sheet, true));
        offices.lone.worker.answer(CorrectedRowsRequest.class, any -> new CorrectedRowsRequest.Rows(List.of(ROW), 1));
        offices.lone.worker.answer(
                SpellingsRequest.class,
                any -> new SpellingsRequest.Groups(
                        List.of(values("Улан-Удэ", "Улан Удэ ", "Улaн-Удэ"), values(MARKUP))));
        browser.driver().get(offices.address("/system"));
        browser.await(".languages [value=ru]").click();
        browser.await("html[lang=ru]");
    }

    @AfterAll
    static void stops() {
        if (browser != null) {
            browser.close();
            offices.close();
        }
    }

    private static List<SpellingsRequest.Value> values(String... texts) {
        return Stream.of(texts)
                .map(text -> new SpellingsRequest.Value(text, 7, FILE.fileId()))
                .toList();
    }

    private static Map<String, String> sentBy(String button) {
        int before = offices.commands().size();
        browser.await(button).click();
        new WebDriverWait(browser.driver(), Duration.ofMinutes(1), Duration.ofMillis(10))
                .until(any -> offices.commands().size() > before);
        EventData.Command command = offices.commands().get(before);
        assertThat(new Request(Verb.of(command.verb()).orElseThrow(), command.arguments()).problem())
                .isEmpty();
        return command.arguments();
    }

    @Test
    void opensARowAtItsCellAndSendsOnlyWhatWasChanged() throws Exception {
        browser.driver().get(offices.address(Offices.PAGE + "/rows/" + FILE.key() + "/40?column=amount"));
        browser.await("[data-kind=OWN] .tabulator-range-selected", "41");
        browser.await(".row-history", "по <i>счёту</i>");
        assertThat(PageFit.problems(browser, "row")).isEmpty();

        browser.await(".chosen [type=text]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "1 300,5");
        browser.await("[name=reason]").sendKeys("опечатка");
        assertThat(sentBy("#row-cells .main"))
                .containsEntry("cells", "[{'column':'amount','line':41,'row':40,'text':'1 300,5'}]".replace('\'', '"'))
                .containsEntry("reason", "опечатка")
                .containsEntry("language", "ru");

        browser.driver().get(offices.address(Offices.PAGE + "/corrections/" + FILE.key()));
        browser.await("h2 a", "Строка 41").click();
        assertThat(sentBy("#row-cells [data-post]")).containsEntry("undo", "true");
    }

    @Test
    void mergesAProposalWithOneClick() throws Exception {
        browser.driver().get(offices.address(Offices.PAGE + "/spellings/city"));
        browser.await("#all-values summary").click();
        browser.await("#all-values", MARKUP);
        assertThat(PageFit.problems(browser, "spellings")).isEmpty();

        assertThat(sentBy(".spellings .main"))
                .containsEntry("spellings", "[\"Улан Удэ \",\"Улaн-Удэ\"]")
                .containsEntry("by", "Улан-Удэ")
                .containsEntry("allFiles", "true");
    }

    @Test
    void aSenderUndoesACorrectionWithoutAReason() throws Exception {
        LinkedOffices linked = new LinkedOffices(offices);
        linked.sealed(
                FILE, "North", List.of(Message.of("correction.note.edited").with("rows", 1)));
        browser.driver().get(offices.address(linked.link("North")));
        browser.await("#corrected summary").click();
        assertThat(PageFit.problems(browser, "link-corrected")).isEmpty();

        Map<String, String> sent = sentBy("#corrected [value=undo]");
        assertThat(sent).containsEntry("undo", "true").doesNotContainKey("reason");
        assertThat(sent.get("cells")).contains("amount").doesNotContain("city");
    }
}
