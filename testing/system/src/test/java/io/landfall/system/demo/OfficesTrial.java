package io.landfall.system.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Follows {@code docs/start/offices.md} in Russian, in a real browser and with every real process behind it. */
final class OfficesTrial {

    private static final String FILES = "/datasets/otgruzki/files";
    static final String DATASET = "/datasets/otgruzki";

    private final Browser browser;
    private final URI page;
    private final Path folder;
    private final PublishedRows published;

    OfficesTrial(Browser browser, URI page, Path folder, PublishedRows published) {
        this.browser = browser;
        this.page = page;
        this.folder = folder;
        this.published = published;
    }

    void run() throws Exception {
        browser.size(1366, 1000);
        open("/");
        browser.click(".languages [lang=ru]", "");
        browser.await("html[lang=ru] #drop");
        acceptTheFirstFile();
        nameTheSenders();
        correctAGroupOfRows();
        replaceAFile();
        send("Центр май.csv", table("Ц", 5, 36), "UTF-8");
        browser.await("tr.stored", "Центр май");
        checkTheTotals();
    }

    /** Row n has the amount 100 n + 0.25, so r rows add up to 50 r (r + 1) + r / 4. */
    static String table(String office, int month, int rows) {
        return IntStream.rangeClosed(1, rows)
                .mapToObj(n -> "%02d.%02d.2025;%s-%d%03d;%d;%d,25"
                        .formatted(1 + n % 28, month, office, month, n, 1 + n % 5, 100 * n))
                .collect(Collectors.joining("\n", "Дата;Накладная;Мест;Сумма\n", "\n"));
    }

    private void acceptTheFirstFile() throws IOException {
        PageTrial.chooseNewDataset(browser);
        send("Центр апрель.csv", table("Ц", 4, 40), "UTF-8");
        browser.await("#needs .proposed", "Центр апрель")
                .findElement(By.cssSelector(".remedies a"))
                .click();
        browser.await("#accept [name=title]").sendKeys(Keys.chord(Keys.CONTROL, "a"), "Отгрузки", Keys.ENTER);
        browser.await("tr.stored", "Центр апрель");
    }

    private void nameTheSenders() {
        open(DATASET);
        browser.click("#to-senders a", "Указать отправителей");
        for (String office : List.of("Центральный", "Западный")) {
            browser.click("[data-set=senders] [data-add]", "");
            String card = "[data-sender]:last-of-type ";
            browser.await(card + "[data-member=name]").sendKeys(office);
            browser.await(card + "[data-member=column] option", "Накладная").click();
            browser.await(card + "[data-member=text]").sendKeys(office.charAt(0) + "-");
        }
        if (browser.all("[data-set=key] :checked").isEmpty()) {
            browser.click("[data-set=key] label", "Накладная");
        }
        browser.await("[data-member=every] [value=month]").click();
        browser.click("#check", "");
        browser.click("#save", "");
        browser.click("#saved button", "");
        browser.await("tr.stored", "Центральный");
    }

    private void correctAGroupOfRows() throws IOException {
        send(
                "выгрузка.csv",
                "Отгрузки за апрель\n\n" + table("З", 4, 30).replaceAll("0[4-9]\\.04\\.", "31.04.")
                        + "Итого;;;46507,50\n",
                "windows-1251");
        browser.click("tr.unusual a", "Исправить строки"); // the rejected rows hold a part of its total
        browser.await(".value [name=by]").sendKeys("30.04.2025", Keys.ENTER);
        browser.await("#none");
        open(FILES);
        browser.await("tr.stored", "Западный");
    }

    /** The copy lacks the last row, and has 50 more in the first. */
    private void replaceAFile() throws IOException {
        send("Центр апрель (испр).csv", table("Ц", 4, 39).replace(";100,25", ";150,25"), "UTF-8");
        browser.click("tr.asking a", "Ответить");
        browser.click(".choice button.main", "");
        browser.await("#notice:not(.bad)");
        open(FILES);
        browser.await("tr.stored", "(испр)");
    }

    private void checkTheTotals() throws Exception {
        open(DATASET);
        assertThat(words(browser.await("#grand-total dd", "105 строк"))).isEqualTo("191 176,25 105 строк");
        assertThat(cell("Центральный", 4)).isEqualTo("78 059,75 39 строк");
        assertThat(cell("Центральный", 5)).isEqualTo("66 609,00 36 строк");
        assertThat(cell("Западный", 4)).isEqualTo("46 507,50 30 строк");
        assertThat(cell("Западный", 5)).isEqualTo("нет файла 0 строк");
        assertThat(published.ask(
                        "SELECT concat_ws(' ', count(DISTINCT nakladnaya), count(*), sum(summa)) FROM otgruzki"))
                .endsWith("\n105 105 191176.25\n");
        browser.phone(360, 1400);
        browser.screenshot("offices");

        browser.click("#needs .late button", "Не ждать");
        browser.await("#by-sender", "не ожидается");
    }

    private String cell(String sender, int month) {
        WebElement cell = browser.await("[data-key='sender " + sender + "'] [data-period='2025-0" + month + "-01']");
        return words(cell) + " " + cell.getDomAttribute("title");
    }

    static String words(WebElement element) {
        return element.getText().replaceAll("(?U)\\s+", " ");
    }

    private void send(String name, String content, String charset) throws IOException {
        browser.driver()
                .findElement(By.id("chosen"))
                .sendKeys(Files.writeString(folder.resolve(name), content, Charset.forName(charset))
                        .toString());
    }

    private void open(String path) {
        browser.driver().get(page.resolve(path).toString());
    }
}
