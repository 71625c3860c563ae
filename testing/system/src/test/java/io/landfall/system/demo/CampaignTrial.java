package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.servers.OfficeSchemas;
import io.landfall.system.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;

/** Follows docs/start/recording.md with two of its runs. The expected figures are read from their files. */
final class CampaignTrial {
    private static final String VERDICTS = "SELECT name, verdict FROM brakes_verdict JOIN files USING (_file)";

    private final Browser browser;
    private final URI page;
    private final Path folder;
    private final PublishedRows published;

    CampaignTrial(Browser browser, URI page, Path folder, PublishedRows published) {
        this.browser = browser;
        this.page = page;
        this.folder = folder;
        this.published = published;
    }

    void run() throws Exception {
        browser.size(1366, 1000);
        sendTheRuns();
        open("", "p.proposed", "2 files");
        setUp();
        browser.await("#accept [name=title]").sendKeys(Keys.ENTER);
        awaitRows(VERDICTS, "stop-2.csv,pass", "stop-3.csv,fail");
        awaitRows("SELECT column_name, from_s, to_s, peak, peak_s FROM brakes_exceedances", "disc,28,34,298.8,29");
        open("/runs", "tr:has([aria-label='stop-3.csv'])", "DOCX");
        assertThat(document(browser.awaitLink("tr", "stop-3.csv", "a[href$=docx]")))
                .contains("Verdict: fail", "|28.0|34.0|298.8|29.0|", "|braking|24.0|29.9|")
                .containsPattern("[|]291.(5|49|486)[|]24.7[|]")
                .containsPattern("[|]16.0[|]180.20*[|]0.30*[|]");

        open("/formulas", "#limit", "Disc");
        apply("#change-limit-0", "atMost", "300");
        save();
        open("/runs", "#again", "");
        browser.click("#again button", "");
        awaitRows(VERDICTS, "stop-2.csv,pass", "stop-3.csv,pass");
        open("/runs", "#evaluated li", "stop-3.csv");
        assertThat(texts("#evaluated li"))
                .containsSubsequence("fail", "→", "pass")
                .doesNotContain("stop-2");
    }

    /** In one step, so that the first proposal has all of them. */
    private void sendTheRuns() throws IOException {
        Path runs = Files.createDirectories(folder.resolve("brakes"));
        for (String name : List.of("stop-2.csv", "stop-2.yaml", "stop-3.csv", "stop-3.yaml")) {
            Files.copy(Path.of("../../samples/brakes", name), runs.resolve(name));
        }
        Files.move(runs, folder.resolve("var/inbox/brakes"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void setUp() throws Exception {
        open("/formulas", "#add-limit", "");
        apply("#add-conversion", "column", "speed", "title", "Velocity");
        apply(
                "#add-formula",
                "title",
                "Power",
                "unit",
                "kW",
                "formula",
                "[mass, kg] * [Deceleration] * [Velocity] / 1000");
        apply("#add-spikes", "column", "pressure", "jump", "100");
        apply("#add-phases", "phase", "braking", "when", "[Pressure] > 5");
        apply("#add-limit", "column", "disc", "atMost", "275", "seconds", "2");
        save();
    }

    private void apply(String button, String... namesAndValues) throws Exception {
        browser.click("[data-ready] " + button, "");
        for (int i = 0; i < namesAndValues.length; i += 2) {
            WebElement field = browser.await("dialog [name=" + namesAndValues[i] + "]");
            if (field.getTagName().equals("select")) {
                new Select(field).selectByValue(namesAndValues[i + 1]);
            } else {
                field.sendKeys(Keys.chord(Keys.CONTROL, "a"), namesAndValues[i + 1]);
            }
        }
        // On a busy machine a preview can run out of time, and the form then asks to press again.
        String press = "const apply = document.querySelector('dialog .main'); apply?.click(); return !apply";
        Eventually.await(
                "the form of " + button + " to close",
                () -> Boolean.TRUE.equals(browser.driver().executeScript(press)));
    }

    private void save() {
        browser.click("#save", "");
        browser.await("main:not(:has(#formulas))");
    }

    /** Loads a page of the dataset until it shows a text. */
    private void open(String path, String css, String text) throws Exception {
        Eventually.await(path + " with " + css + " " + text, () -> {
            browser.driver().get(page.resolve("/datasets/brakes" + path).toString());
            String shown = texts(css);
            return !shown.isEmpty() && shown.contains(text);
        });
    }

    private String texts(String css) {
        String script = "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText).join()";
        return String.valueOf(browser.driver().executeScript(script, css));
    }

    private void awaitRows(String query, String... rows) throws Exception {
        List<String> expected = List.of(rows);
        Eventually.await(
                query + " to give " + expected,
                () -> published.ask(query).lines().skip(1).sorted().toList().equals(expected));
    }

    /** Its text, with a bar after each cell. */
    private String document(String address) throws IOException {
        Path copy = folder.resolve("brakes.docx");
        try (InputStream report = URI.create(address).toURL().openStream()) {
            Files.copy(report, copy);
        }
        try (FileSystem parts = OfficeSchemas.validParts(copy)) {
            return Files.readString(parts.getPath("word/document.xml"))
                    .replace("</w:tc>", "|")
                    .replaceAll("<[^>]*>", "");
        }
    }
}
