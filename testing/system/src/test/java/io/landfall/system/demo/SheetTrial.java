package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.system.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** A table whose planned figures look like rows is marked once, and its next month needs no one. */
final class SheetTrial {
    private static final String FILES = "/?dataset=bakery";
    private static final String IDLE = "#sheet[aria-busy=false] ";

    private static final String MARCH = """
            Deliveries in March 2026
            Depot: Harbour

            Product;Crates;Amount
            Route 1;;
            Rye bread;12;340.50
            Baguettes;7;118.25
            Pretzels;21;96.00
            Agreed for route 1;45;610.00
            Route 2;;
            Seed rolls;9;77.40
            Croissants;16;251.10
            Agreed for route 2;30;395.00
            """;

    private static final String APRIL = """
            Deliveries in April 2026
            Checked by the accounts office
            Depot: Harbour

            Product;Crates;Amount
            Route 1;;
            Rye bread;14;397.25
            Baguettes;6;101.30
            Agreed for route 1;25;540.00
            Route 2;;
            Seed rolls;11;94.60
            Croissants;13;204.05
            Pretzels;18;82.30
            Agreed for route 2;50;430.00
            Route 3;;
            Apple pies;5;163.00
            Empty crates;8;24.00
            Agreed for route 3;10;205.00
            """;

    private final Browser browser;
    private final URI page;
    private final Path folder;
    private final PublishedRows published;

    SheetTrial(Browser browser, URI page, Path folder, PublishedRows published) {
        this.browser = browser;
        this.page = page;
        this.folder = folder;
        this.published = published;
    }

    void run() throws Exception {
        browser.size(1366, 1000);
        markTheFirstMonth();
        send(FILES, "bakery 2026-04.csv", APRIL);
        String april = browser.awaitLink("tr.stored", "bakery 2026-04", "a");
        awaitRows("12,140,Harbour");

        browser.driver().get(april + "/sheet");
        assertThat(browser.await(IDLE + "#figures").getText()).contains("1,066.50");
        mark(17, "NO_DATA");
        browser.click(IDLE + "#save", "");
        awaitRows("11,132,Harbour");
    }

    private void markTheFirstMonth() throws IOException {
        send("/", "bakery 2026-03.csv", MARCH);
        browser.driver().get(browser.awaitLink("#needs .proposed", "bakery 2026-03", ".remedies a"));
        browser.driver().get(browser.awaitLink("main", "Show the sheet", "a[href$='/sheet']"));
        assertThat(browser.await(IDLE + "#figures").getText()).doesNotContain("883.25");

        mark(9, "NO_DATA");
        mark(5, "GROUP");
        mark(2, "TITLE_COLUMN");
        assertThat(browser.await(IDLE + "#figures").getText()).contains("883.25");
        assertThat(browser.await("#result [data-number='5']").getDomProperty("textContent"))
                .contains("Croissants", "Route 2", "Harbour");
        browser.click("#save", "");
        browser.await("#forecast", "883.25");
        browser.await("#accept [name=title]").sendKeys(Keys.ENTER);
        browser.await("tr.stored", "bakery 2026-03");
    }

    private void mark(int line, String kind) {
        browser.await(IDLE + "#selection").sendKeys(Keys.chord(Keys.CONTROL, "a"), "A" + line);
        browser.click("[data-point=" + kind + "]", "");
    }

    private void send(String from, String name, String text) throws IOException {
        browser.driver().get(page.resolve(from).toString());
        if (from.equals("/")) {
            PageTrial.chooseNewDataset(browser);
        }
        browser.driver()
                .findElement(By.id("chosen"))
                .sendKeys(Files.writeString(folder.resolve(name), text).toString());
    }

    private void awaitRows(String figures) throws Exception {
        Eventually.await(
                figures,
                () -> published
                        .ask("SELECT count(*), sum(crates), min(depot) FROM bakery")
                        .endsWith("\n" + figures + "\n"));
    }
}
