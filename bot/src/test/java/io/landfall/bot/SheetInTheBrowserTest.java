package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.SecretCode;
import io.landfall.drafting.preview.FileSheetRequest;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The sheet of a file in the inbox, read by the real engine. {@code SheetTrial} follows saved marks through the whole system. */
class SheetInTheBrowserTest {
    private static final String IDLE = "#sheet[aria-busy=false] ";
    private static final String START = "{\"pointings\": [], \"sheet\": \"\", \"from\": 1}";

    /** 600 items of 2 pieces, and two lines that are none. */
    private static final String TABLE = IntStream.rangeClosed(1, 600)
            .mapToObj(item -> "<b>Bolt</b> " + item + ";2;A\n")
            .collect(Collectors.joining(
                    "", "Item;Pieces;Shelf\nPromised in week 1;71;A\n", "Promised in week 2;33;B\n"));

    private static final String FORM_OF_ONE_TABLE = """
        apiVersion: v3.1.0
        kind: DataContract
        id: climate-daily
        name: Depots
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties:
              - {name: indicator, physicalName: Indicator, logicalType: string}
              - {name: code, physicalName: Line code, logicalType: string}
              - {name: total, physicalName: Total, logicalType: integer}
              - {name: nights, physicalName: Nights, logicalType: integer}
        customProperties:
          - {property: landfall.reading, value: ask}
          - {property: landfall.format, value: xlsx}
          - {property: landfall.overview, value: {sums: [total, nights]}}
          - {property: landfall.fixedForm, value: {by: [indicator, code], lines: ['All staff, 01', 'Drivers, 02', 'Fitters, 03']}}
        """;

    @TempDir
    Path folder;

    /** Returns the address of its sheet. */
    private String waitingFile(Offices offices) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("inbox/shop")).resolve("bolts.csv"), TABLE);
        return waitingFile(
                offices,
                Layout.NO_DATASET,
                "shop/bolts.csv",
                Message.of("wait.table").with("reason", "none"));
    }

    private String waitingFile(Offices offices, String dataset, String name, Message reason) {
        FileRef file = new FileRef(dataset, FileRef.idOf(dataset, name), 1, name);
        Instant now = offices.lone.clock.instant();
        offices.lone.job.take(StageEvent.ofFile(
                file, now, new EventData.FileArrived(file, 1, now, EventData.ArrivalState.WAITING, reason)));
        offices.lone.worker.answer(
                FileSheetRequest.class,
                request -> request.carryOut(Hdfs.connect(folder.toUri().toString())));
        return "/files/" + file.key() + "/sheet";
    }

    @Test
    @Tag("heavy")
    void marksWithTheKeyboardTakesMarksBackAndSavesThem() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT);
                Browser browser = Browser.start(folder.resolve("profile"), true)) {
            waitingFile(offices);
            browser.size(1366, 1000);
            browser.driver().get(offices.address("/"));
            browser.driver().get(browser.awaitLink("#needs li", "bolts.csv", "a[href$='/sheet']"));
            browser.await(IDLE + "#figures", "1,304");
            assertThat(browser.await("#lines [data-number='3']").getText()).contains("data", "<b>Bolt</b> 1");

            browser.await("#lines .tabulator-tableholder").sendKeys(Keys.ARROW_DOWN, Keys.ENTER);
            browser.driver()
                    .switchTo()
                    .activeElement()
                    .sendKeys(Keys.TAB.toString().repeat(6), Keys.ENTER);
            browser.await(IDLE + "#figures", "1,200");
            browser.await("#selection").sendKeys(Keys.chord(Keys.CONTROL, "a"), "603", Keys.ENTER);
            browser.await(IDLE + "#lines [data-number='603']", "left out");
            assertThat(browser.complaints(URI.create(offices.address("/")))).isEmpty();
            PageFit.check(browser);

            browser.click("#marks button", "");
            browser.await(IDLE + "#figures", "1,304");
            browser.click("#undo", "");
            browser.await(IDLE + "#figures", "1,200");
            browser.click("#save", "");
            browser.await("#drop");

            assertThat(offices.commands()).singleElement().satisfies(command -> {
                assertThat(command.verb()).isEqualTo("propose");
                assertThat(command.arguments()).containsEntry("name", "shop/bolts.csv");
                assertThat(command.arguments().get("changes")).containsIgnoringCase("promised");
            });
        }
    }

    @Test
    @Tag("heavy")
    void addsTheSectionsThatAFormOfOneTableLacks() throws Exception {
        Path inbox = Files.createDirectories(folder.resolve("inbox").resolve(Offices.DATASET));
        try (OutputStream out = Files.newOutputStream(inbox.resolve("east.xlsx"));
                Workbook book = new Workbook(out, "test", "1.0")) {
            fill(
                    book.newWorksheet("1"),
                    "Depot: East",
                    "Period: May 2025",
                    "Section 1. Work",
                    "Indicator;Line code;Total;Nights",
                    "All staff;01;30;12",
                    "Drivers;02;21;4",
                    "Fitters;03;9;8");
            fill(
                    book.newWorksheet("2"),
                    "Section 2. Fuel",
                    "Fuel;Line code;Bought;Used;Lost",
                    "Diesel;11;417;350;2",
                    "Gas;12;58;19;6");
        }
        try (Offices offices = new Offices(folder, FORM_OF_ONE_TABLE);
                Browser browser = Browser.start(folder.resolve("profile"), true)) {
            String sheet = waitingFile(offices, Offices.DATASET, "east.xlsx", Message.text("paused"));
            browser.size(1366, 1000);
            browser.driver().get(offices.address(sheet));

            browser.click(IDLE + "#sections button", "Add the sections");
            browser.await("#sheet[aria-busy=false]:not(:has(#sections))");
            assertThat(browser.driver().getPageSource())
                    .containsOnlyOnce("Saving changes these settings")
                    .contains("<li class=\"change\">");
            PageFit.check(browser);
            browser.click("#save", "");
            browser.await("#drop");

            assertThat(offices.commands()).singleElement().satisfies(command -> {
                assertThat(command.verb()).isEqualTo("edit");
                assertThat(command.arguments().get("changes"))
                        .contains("Section 1. Work", "Section 2. Fuel", "Bought", "Diesel");
            });
        }
    }

    /** Semicolons part the cells. Numbers after the label and the code are figures. */
    private static void fill(Worksheet sheet, String... rows) {
        for (int row = 0; row < rows.length; row++) {
            String[] cells = rows[row].split(";", -1);
            for (int column = 0; column < cells.length; column++) {
                if (column > 1 && cells[column].matches("\\d+")) {
                    sheet.value(row, column, Integer.parseInt(cells[column]));
                } else {
                    sheet.value(row, column, cells[column]);
                }
            }
        }
    }

    @Test
    void refusesViewersWrongRequestsAndLinksOutOfTheInbox() throws Exception {
        try (Offices offices = Offices.withLogins(folder)) {
            String sheet = waitingFile(offices);
            String view = sheet + "/view";
            SecretCode login = SecretCode.random();
            String[] cookie = {"Cookie", "session=" + login.text()};
            offices.sql("insert into person values (7, 'Clerk', 'VIEWER', '')");
            offices.sql("insert into web_login values (?, 7, '2100-01-01', false)", login.sha256());
            assertThat(offices.ask("POST", view, START, cookie).statusCode()).isEqualTo(403);
            assertThat(offices.ask("POST", sheet, "changes=[]", cookie).statusCode())
                    .isEqualTo(403);

            offices.sql("update person set role = 'SENDER' where name = 'Clerk'");
            assertThat(offices.ask("POST", view, START, cookie).body()).contains("Bolt");
            for (String wrong : List.of("", "null", "{}", START.replace("[]", "[null]"), START.replace("[]", "[{}]"))) {
                assertThat(offices.ask("POST", view, wrong, cookie).statusCode())
                        .as(wrong)
                        .isEqualTo(400);
            }

            Path file = folder.resolve("inbox/shop/bolts.csv");
            Files.createSymbolicLink(file, Files.move(file, folder.resolve("outside.csv")));
            assertThat(offices.ask("POST", view, START, cookie).body()).contains("no longer in the inbox");
        }
    }
}
