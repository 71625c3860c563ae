package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;

/** A new user builds a scheduled report by month and product, changes its template, and gets its document. */
final class BuilderTrial {
    private static final String TEXT = "word/document.xml";

    private final Browser browser;
    private final URI page;
    private final Path folder;

    BuilderTrial(Browser browser, URI page, Path folder) {
        this.browser = browser;
        this.page = page;
        this.folder = folder;
    }

    void run() throws Exception {
        browser.size(1366, 1000);
        browser.driver().get(page.toString());
        click(".languages [lang=en]", "EN");
        browser.await("html[lang=en] #drop");
        PageTrial.chooseNewDataset(browser);
        // Row n has the amount 10 n + 0.25. Even rows are tea, and the first ten are of April.
        choose(
                "#chosen",
                Files.writeString(
                        folder.resolve("kiosk.csv"),
                        IntStream.rangeClosed(1, 30)
                                .mapToObj(n -> "2025-0%d-%02d,%s,%d.25"
                                        .formatted(n <= 10 ? 4 : 5, n, n % 2 == 0 ? "Tea" : "Jam", 10 * n))
                                .collect(Collectors.joining("\n", "Date,Product,Amount\n", "\n"))));
        browser.await("#needs .proposed", "kiosk")
                .findElement(By.cssSelector(".remedies a"))
                .click();
        browser.await("#accept [name=title]").sendKeys(Keys.ENTER);
        browser.await("tr.stored", "kiosk");
        browser.driver().get(page.resolve("/datasets/kiosk").toString());
        browser.await("#grand-total", "4,657.50");

        build();
        editTheTemplate();
        click(".saved button", "Make it now");
        try (FileSystem report = download(
                browser.await("tr", "Kiosk: Month, Product").findElement(By.linkText("DOCX")),
                folder.resolve("report.docx"))) {
            assertThat(Files.readString(report.getPath(TEXT)).replaceAll("(<[^>]*>)+", "|"))
                    .contains(
                            "|Month / Product|Amount, total|April 2025|552.50|Tea|301.25|Jam|251.25"
                                    + "|May 2025|4,105.00|Tea|2,102.50|Jam|2,002.50|All together|4,657.50|",
                            "|To be paid in: 4,657.50|");
            assertThat(report.getPath("word/media")).isNotEmptyDirectory();
        }
    }

    private void build() {
        click(".tabs a", "Reports");
        click("a", "Build a report");
        browser.await("#sheet", "May 2025 4,105.00");
        new Select(browser.all("[name=group]").get(1)).selectByVisibleText("Product");
        browser.await("#sheet", "Tea 2,102.50");
        new Select(browser.await("[name=every]")).selectByVisibleText("Every month");
        browser.await("[name=addresses]").sendKeys("accounts@example.org");
        click("button", "Save the report");
        browser.await(".saved", "Every month, on day 5, 09:00");
    }

    private void editTheTemplate() throws IOException {
        Path edited = folder.resolve("template (1).docx");
        try (FileSystem template = download(browser.await(".saved a", "Download template.docx"), edited)) {
            Path text = template.getPath(TEXT);
            Files.writeString(text, Files.readString(text).replace(">Totals<", ">To be paid in: {{total.figure1}}<"));
        }
        choose(".saved [type=file]", edited);
        browser.await(".saved summary", "Versions: 2");
    }

    private FileSystem download(WebElement link, Path file) throws IOException {
        try (InputStream in = page.resolve(Objects.requireNonNull(link.getDomAttribute("href")))
                .toURL()
                .openStream()) {
            Files.copy(in, file);
            return OfficeSchemas.validParts(file);
        }
    }

    private void choose(String css, Path file) {
        browser.all(css).get(0).sendKeys(file.toString());
    }

    private void click(String css, String text) {
        browser.await(css, text).click();
    }
}
