package io.landfall.chat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriver;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.support.ui.FluentWait;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A new tab of a headless Chromium of this machine, without cookies or stored data. No one else uses that Chromium meanwhile. */
public final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Short, as some of what the page shows is gone after a few seconds. */
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

    /**
     * The elements that may show a text. WebDriver needs a request for each element to decide that, so it is asked only about
     * these. Blanks and case are ignored, because styles change them.
     */
    private static final String CANDIDATES = """
            const [css, text] = arguments;
            const plain = (any) => (any ?? '').replace(/[\\s\\p{Cf}]/gu, '').toUpperCase();
            return [...document.querySelectorAll(css)].filter((found) =>
              plain(found.textContent).includes(plain(text)) || plain(found.innerText).includes(plain(text)));""";

    private final BrowserProcess process;
    private final ChromeDriver driver;
    private boolean isClosed;

    private Browser(BrowserProcess process) {
        this.process = process;
        this.driver = process.driver();
    }

    /** Opens a tab that saves its downloads in a folder. Where there is no Chromium, the test is skipped, or fails if this is CI. */
    public static Browser start(Path downloads, boolean dark) {
        return in(BrowserProcess.take(false), downloads, dark);
    }

    /** Like {@link #start}, but never in the headless shell. For tests of PDFs and of the clipboard. */
    public static Browser startFull(Path downloads, boolean dark) {
        return in(BrowserProcess.take(true), downloads, dark);
    }

    private static Browser in(BrowserProcess process, Path downloads, boolean dark) {
        Browser browser = new Browser(process);
        browser.driver.manage().timeouts().scriptTimeout(PATIENCE);
        browser.driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        browser.theme(dark ? "dark" : "light");
        return browser;
    }

    /** Prefers {@code light} or {@code dark}. */
    void theme(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** The driver, for what the other methods don't do. */
    public ChromeDriver driver() {
        return driver;
    }

    void open(TestChat chat) {
        driver.get(chat.address().toString());
        await("body[data-chat=open]");
    }

    /** Sets the size of the page, as on a desktop. */
    public void size(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** An exact page size, also narrower than a window can be. */
    public void phone(int width, int height) {
        int scale = Boolean.getBoolean("screenshots") ? 2 : 1; // only pictures need four times the pixels
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", scale, "mobile", true));
    }

    /** Waits for an element that is visible. */
    public WebElement await(String css) {
        return patiently()
                .withMessage(() -> "nothing matches " + css + shown())
                .until(page -> page.findElements(By.cssSelector(css)).stream()
                        .filter(WebElement::isDisplayed)
                        .findFirst()
                        .orElse(null));
    }

    /** Waits for an element that shows a text. */
    public WebElement await(String css, String text) {
        return patiently()
                .withMessage(() -> css + " does not show: " + text + shown())
                .until(page -> candidates(css, text)
                        .filter(found -> found.getText().contains(text))
                        .findFirst()
                        .orElse(null));
    }

    private Stream<WebElement> candidates(String css, String text) {
        return driver.executeScript(CANDIDATES, css, text) instanceof List<?> found
                ? found.stream().map(WebElement.class::cast)
                : Stream.empty();
    }

    /** Waits for a link within an element that shows a text, and returns its address. It reads both at once, between two updates of the page. */
    public String awaitLink(String css, String text, String link) {
        String script = """
                const [css, text, link] = arguments;
                return [...document.querySelectorAll(css)].filter((found) => found.innerText.includes(text))
                  .map((found) => found.querySelector(link)?.href).find(Boolean);""";
        return patiently()
                .withMessage("no " + css + " shows " + text + " and has " + link)
                .until(page -> (String) driver.executeScript(script, css, text, link));
    }

    private String shown() {
        return "; " + driver.getCurrentUrl() + " shows: "
                + driver.executeScript("return document.body?.innerText.replace(/\\s+/g, ' ').slice(0, 1500)");
    }

    /**
     * A page may change while it is looked at. Chromium reports that as a stale element, or during a navigation as an unknown
     * error. An error that lasts is the cause of the timeout.
     */
    private FluentWait<WebDriver> patiently() {
        return new WebDriverWait(driver, PATIENCE, BETWEEN_LOOKS).ignoring(WebDriverException.class);
    }

    /** All elements that match now. */
    public List<WebElement> all(String css) {
        return driver.findElements(By.cssSelector(css));
    }

    /** What the pages at an address made the browser complain about. */
    public List<String> complaints(URI address) {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(entry -> entry.getMessage())
                .filter(message -> message.contains(address.toString()))
                .toList();
    }

    /** Waits until that many windows are open. */
    Set<String> windows(int count) {
        return patiently().until(page -> {
            Set<String> handles = new HashSet<>(page.getWindowHandles());
            return handles.size() == count ? handles : null;
        });
    }

    /** Waits until nothing visible matches. */
    void awaitNone(String css) {
        patiently()
                .withMessage("something still matches " + css)
                .until(page -> page.findElements(By.cssSelector(css)).stream().noneMatch(WebElement::isDisplayed));
    }

    void scrollToTop() {
        driver.executeScript("document.getElementById('room').scrollTop = 0");
    }

    void scrollTo(String css) {
        driver.executeScript("document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", css);
    }

    /** Waits until no animation with an end is running and pictures are there. */
    public void settle() {
        patiently()
                .until(page -> driver.executeScript("return [...document.images].every((i) => i.complete)"
                        + " && document.getAnimations().every((a) => a.playState !== 'running'"
                        + " || a.effect.getTiming().iterations === Infinity)"));
    }

    /** Whether one would have to scroll the page, or what scrolls in it, to the side. */
    public boolean isWiderThanItsWindow() {
        return Boolean.TRUE.equals(driver.executeScript("const room = document.getElementById('room');"
                + " return document.documentElement.scrollWidth > innerWidth"
                + " || (room !== null && room.scrollWidth > room.clientWidth)"));
    }

    /** Leaves a picture in {@code target/screenshots}, if the tests run with {@code -Dscreenshots}. */
    public void screenshot(String name) throws IOException {
        if (!Boolean.getBoolean("screenshots")) {
            return;
        }
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(folder.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Closes its tabs, and leaves Chromium to the next test. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            process.release();
        }
    }

    /** Clicks an element in the middle of the window, where no bar or notice covers it. An empty text matches any. */
    public void click(String css, String text) {
        WebElement element = text.isEmpty() ? await(css) : await(css, text);
        driver.executeScript("arguments[0].scrollIntoView({block: 'center'})", element);
        element.click();
    }
}
