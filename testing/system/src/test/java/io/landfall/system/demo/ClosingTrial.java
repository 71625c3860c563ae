package io.landfall.system.demo;

import static io.landfall.system.demo.OfficesTrial.DATASET;
import static io.landfall.system.demo.OfficesTrial.table;
import static io.landfall.system.demo.OfficesTrial.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.servers.OfficeSchemas;
import io.landfall.system.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Continues {@link OfficesTrial}: from March's total to a cell, and a closed month that moves only when its owner accepts. */
final class ClosingTrial {
    private static final String MARCH = DATASET + "/periods?period=2025-03";
    private static final String SIGNED = "74 159,50";
    private static final String REVISED = "126 967,50";

    private final HttpClient script = HttpClient.newHttpClient();
    private final Browser browser;
    private final URI page;
    private final Path folder;

    ClosingTrial(Browser browser, URI page, Path folder) {
        this.browser = browser;
        this.page = page;
        this.folder = folder;
    }

    void run() throws Exception {
        browser.size(1366, 1000);
        open(DATASET + "/files");
        Path file = Files.writeString(folder.resolve("Центр март.csv"), table("Ц", 3, 38));
        browser.driver().findElement(By.id("chosen")).sendKeys(file.toString());
        browser.await("tr.stored", "Центр март");
        findAnInvoice();
        open(MARCH);
        browser.await(".periods .actions", "Черновик отчёта"); // or it could be mistaken for the corrected report
        goFromTheTotalToACell();
        correctIt();
        String reading = token("read");
        String sending = token("send");
        closeMarch();

        sendALateFile(sending);
        open(MARCH);
        browser.await(".periods .question", "закрытый период");
        assertThat(words(browser.await(".total a"))).isEqualTo(SIGNED);
        assertThat(download(reading)).hasSize(38).anyMatch(row -> row.contains("Ц-3007,3,750.25,Центральный"));
        browser.screenshot("closing-6-waiting");

        acceptIt();
        assertThat(report("закрытый период, версия 2"))
                .contains(REVISED, "(период закрыт)", "После версии 1", "32 строки добавлены", "+52 808");
        assertThat(download(reading)).hasSize(70);
        browser.screenshot("closing-8-revised");
    }

    private void findAnInvoice() throws IOException {
        browser.click(".tabs a", "Строки");
        browser.await("[role=search] [name=q]").sendKeys("з-4017", Keys.ENTER);
        browser.await("#selection-totals", "700,25");
        assertThat(words(browser.await(".tabulator-row"))).contains("З-4017", "1 700,25", "Западный");
        assertThat(browser.all(".tabulator-row")).hasSize(1);
        browser.screenshot("closing-1-found");
    }

    /** Three clicks from the home page. */
    private void goFromTheTotalToACell() throws IOException {
        open("/");
        browser.click(".dataset-card h3 a[href='" + DATASET + "']", "");
        assertThat(words(browser.await("#by-sender tfoot a", "109,50"))).isEqualTo("74 109,50");
        browser.screenshot("closing-2-overview");
        browser.click("#by-sender tfoot a", "109,50");
        assertThat(words(browser.await("#selection-totals dl"))).contains(" 38 ", "74 109,50");
        browser.screenshot("closing-3-rows");
        browser.click(".tabulator-cell a[href$='/7?column=summa']", "");
        assertThat(words(browser.await("[data-kind=OWN] .tabulator-range-selected", ",25")))
                .isEqualTo("700,25");
    }

    private void correctIt() throws IOException {
        browser.await(".chosen [type=text]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "750,25");
        browser.await("[name=reason]").sendKeys("по акту сверки", Keys.ENTER);
        assertThat(words(browser.await(".row-history", "по акту сверки"))).contains("700,25 → 750,25");
        browser.screenshot("closing-4-corrected");
    }

    /** The open month has had two reports by then. */
    private void closeMarch() throws Exception {
        open(DATASET);
        browser.click("#to-senders a", "Закрыть период");
        browser.click(".near a[href$='2025-03']", "");
        browser.await(".total a", "159,50");
        Eventually.await("the corrected report", () -> report("").contains(SIGNED));
        assertThat(report("Черновик отчёта")).doesNotContain("период закрыт");
        browser.click("[data-post$='2025-03/close']", "");
        browser.driver().switchTo().alert().accept(); // one office is missing
        browser.await("[data-post$='2025-03/reopen']");
        assertThat(report("закрытый период, версия 1"))
                .contains(SIGNED, "(период закрыт)", "Строки исправлены после получения")
                .doesNotContain("После версии");
        browser.screenshot("closing-5-closed");
    }

    private void sendALateFile(String token) throws Exception {
        HttpResponse<String> sent = script.send(
                request(token, "/api" + DATASET + "/files/late.csv")
                        .PUT(BodyPublishers.ofString(table("З", 3, 32)))
                        .build(),
                BodyHandlers.ofString());
        assertThat(sent.statusCode()).as(sent.body()).isEqualTo(202);
        String result = sent.headers().firstValue("Location").orElseThrow();
        Eventually.await("its result", () -> !get(token, result).body().contains("\"processing\""));
        assertThat(get(token, result).body()).containsPattern("\"status\" ?: ?\"question\"");
    }

    private void acceptIt() throws IOException {
        open("/");
        WebElement decision = browser.await("#needs .asking", "late.csv");
        assertThat(words(decision)).contains("закрытый период", "+52 808");
        browser.screenshot("closing-7-decision");
        browser.click("#needs [data-key='" + decision.getDomAttribute("data-key") + "'] button", "Принять");
        browser.await("#notice:not(.bad)");
        open(MARCH);
        assertThat(words(browser.await(".total a", "967,50"))).isEqualTo(REVISED);
    }

    private String report(String label) throws IOException {
        String address = browser.awaitLink(".periods .actions", label, "a[href$=docx]");
        Path copy = folder.resolve("march.docx");
        try (InputStream document = URI.create(address).toURL().openStream()) {
            Files.copy(document, copy, StandardCopyOption.REPLACE_EXISTING);
        }
        try (FileSystem parts = OfficeSchemas.validParts(copy)) {
            return Files.readString(parts.getPath("word/document.xml")).replaceAll("(?U)(<[^>]*>|\\s)++", " ");
        }
    }

    private String token(String access) {
        open(DATASET + "/tokens");
        browser.click("#new-token [value=" + access + "]", "");
        browser.await("#new-token [name=name]").sendKeys(access, Keys.ENTER);
        return browser.await("#link").getText();
    }

    /** March's rows. The answer is 503 while the last change is being published. */
    private List<String> download(String token) throws Exception {
        String address = "/api" + DATASET + "/rows.csv?from=2025-03-01&to=2025-03-31";
        Eventually.await("the rows", () -> get(token, address).statusCode() != 503);
        String csv = get(token, address).body();
        assertThat(csv).contains("Дата,Накладная,Мест,Сумма,");
        return csv.lines().skip(1).toList();
    }

    private HttpResponse<String> get(String token, String path) throws IOException, InterruptedException {
        return script.send(request(token, path).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String token, String path) {
        return HttpRequest.newBuilder(page.resolve(path)).header("Authorization", "Bearer " + token);
    }

    private void open(String path) {
        browser.driver().get(page.resolve(path).toString());
    }
}
