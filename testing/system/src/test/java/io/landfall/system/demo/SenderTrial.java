package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.servers.OfficeSchemas;
import io.landfall.system.Eventually;
import io.landfall.system.SharedSystem;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** A sender who has only a link and a phone, with every real process and a mail server behind it. */
final class SenderTrial {
    private static final String DATASET = "linked-orders";
    private static final String ADDRESS = "office-1@example.org";

    private final SharedSystem shared;
    private final Browser browser;
    private final Path phone;
    private final URI page;

    SenderTrial(SharedSystem shared, Browser browser) throws IOException {
        this.shared = shared;
        this.browser = browser;
        this.phone = Files.createDirectories(shared.folder().resolve("phone"));
        this.page = shared.cluster().system().pageAddress();
    }

    void run() throws Exception {
        Orders.declare(shared, DATASET, 2);
        String link = makeTheLink();
        browser.phone(360, 740);
        Instant start = Instant.now();

        browser.driver().get(link);
        browser.await("html[lang=ru] #owed time");
        browser.screenshot("sender-1-first");
        Path workbook = fill(template());
        send(workbook);
        correctThreeRows();
        // 100.25 + 200.25 + … + 1000.25
        assertThat(browser.await(".stored .receipt", "Сумма").getText().replaceAll("(?U)\\s+", " "))
                .contains(" 10 ", "01.04.2025 – 10.04.2025", "5 502,50");
        Eventually.await("the receipt by mail", () -> mails().contains("5 502,50"));

        Duration took = Duration.between(start, Instant.now());
        System.out.println("From the link to the receipt: " + took.toSeconds() + " s");
        assertThat(browser.isWiderThanItsWindow()).isFalse();
        browser.screenshot("sender-3-receipt");
        replaceItByACopy();
        sendItAsAnotherOffice(workbook);
        assertThat(Files.readString(shared.folder().resolve("var/logs/bot.log"), StandardCharsets.ISO_8859_1)
                        .contains(link.substring(link.lastIndexOf('/'))))
                .as("the link is in the log")
                .isFalse();
    }

    private String makeTheLink() throws Exception {
        URI contact = page.resolve("/datasets/" + DATASET + "/senders/contact");
        assertThat(Orders.ask("POST", contact, "sender=office-1&language=ru&receipts=on&email=" + ADDRESS)
                        .statusCode())
                .isEqualTo(200);
        browser.driver().get(contact + "?sender=office-1");
        browser.await("#make-link").click();
        return Objects.requireNonNull(
                browser.await("#new-link:not([hidden]) textarea").getDomProperty("value"));
    }

    private Path template() throws Exception {
        browser.driver()
                .executeCdpCommand(
                        "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", phone.toString()));
        browser.await("#template").click();
        Path saved = phone.resolve(DATASET + ".xlsx");
        Eventually.await("the template", () -> saved.toFile().length() > 0);
        return saved;
    }

    private static Path fill(Path template) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook(OfficeSchemas.valid(template));
                OutputStream out = Files.newOutputStream(template)) {
            Sheet sheet = book.getSheetAt(0);
            for (int n = 1; n <= 10; n++) {
                Row row = sheet.createRow(n);
                row.createCell(0).setCellValue("A-" + n);
                row.createCell(1).setCellValue(LocalDate.of(2025, 4, n));
                row.createCell(2).setCellValue(100 * n + 0.25);
                row.forEach(cell -> cell.setCellStyle(sheet.getColumnStyle(cell.getColumnIndex())));
            }
            sheet.getRow(2).getCell(2).setCellValue("двести");
            sheet.getRow(5).getCell(1).setCellValue("35.04.2025");
            sheet.getRow(7).getCell(2).setCellValue(-700.25);
            book.write(out);
        }
        return template;
    }

    private void correctThreeRows() throws IOException {
        browser.await("#cells");
        browser.screenshot("sender-2-rows");
        assertThat(browser.all(".reject")).hasSize(3);
        Map.of(3, "200,25", 6, "05.04.2025", 8, "700,25")
                .forEach((line, right) -> browser.await("[data-line='" + line + "'] [aria-invalid=true]")
                        .sendKeys(Keys.chord(Keys.CONTROL, "a"), right));
        browser.await("#correct").click();
    }

    /** The copy lacks the last row. */
    private void replaceItByACopy() throws IOException {
        send(Files.writeString(
                phone.resolve("апрель.csv"),
                IntStream.rangeClosed(1, 9)
                        .mapToObj(n -> "A-%d,2025-04-0%<d,%<d00.25\n".formatted(n))
                        .collect(Collectors.joining("", "Счёт,Дата,Сумма\n", ""))));
        WebElement replace = browser.await(".asking button", "Заменить");
        browser.screenshot("sender-4-question");
        replace.click();
        browser.await(".stored .receipt", "502,25");
    }

    private void sendItAsAnotherOffice(Path workbook) throws Exception {
        browser.driver().get(Orders.link(page, DATASET, 2));
        send(workbook);
        browser.await(".outcome.asking");
        assertThat(browser.driver().getPageSource()).doesNotContain("office-1", "апрель.csv", "/answer");
        assertThat(Orders.ask("GET", page.resolve("/questions"), "").body())
                .contains("has the keys of 6 rows of another sender");
        assertThat(new PublishedRows(shared.cluster())
                        .ask("SELECT concat_ws(' ', count(*), sum(amount)) FROM linked_orders"))
                .endsWith("\n9 4502.25\n");
    }

    private void send(Path file) {
        browser.driver().findElement(By.id("chosen")).sendKeys(file.toString());
    }

    private String mails() throws Exception {
        StringBuilder texts = new StringBuilder();
        for (MimeMessage mail : shared.mails()) {
            if (mail.getAllRecipients()[0].toString().equals(ADDRESS)) {
                Object content = mail.getContent();
                while (content instanceof Multipart parts) {
                    content = parts.getBodyPart(0).getContent();
                }
                texts.append(content);
            }
        }
        return texts.toString().replaceAll("(?U)\\s+", " ");
    }
}
