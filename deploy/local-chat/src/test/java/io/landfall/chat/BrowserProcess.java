package io.landfall.chat;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * A Chromium with its driver, which tests use one after the other. Another one starts only if all are in use. They end with the
 * JVM, and the driver removes their profiles.
 */
final class BrowserProcess {
    /** Held, so that its level stays: Selenium warns of a protocol version that is not used here. */
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    /**
     * Chromium without its windows and toolbars, which take half of the time of opening a page. Not the script in /usr/bin: the
     * driver would end only that.
     */
    private static final String SHELL = "/usr/lib/chromium/chromium-headless-shell";

    private static final Map<Programs, Deque<BrowserProcess>> IDLE = new ConcurrentHashMap<>();

    private final Programs programs;
    private final ChromeDriver driver;

    /** Stays empty and open: Chromium ends with its last tab. */
    private final String firstTab;

    private BrowserProcess(Programs programs, ChromeDriver driver) {
        this.programs = programs;
        this.driver = driver;
        this.firstTab = driver.getWindowHandle();
    }

    /** The browser and its driver, if this machine has both. */
    private record Programs(Path chromium, Path driver) {
        private static Optional<Programs> find(boolean needsFull) {
            Optional<Path> chromium = first(SHELL)
                    .filter(any -> !needsFull)
                    .or(() -> first("/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"));
            Optional<Path> driver = first("/usr/bin/chromedriver", "/usr/lib/chromium-browser/chromedriver");
            return chromium.isPresent() && driver.isPresent()
                    ? Optional.of(new Programs(chromium.get(), driver.get()))
                    : Optional.empty();
        }

        private static Optional<Path> first(String... paths) {
            return Stream.of(paths).map(Path::of).filter(Files::isExecutable).findFirst();
        }
    }

    /** One that no other test uses, with a new tab. */
    static BrowserProcess take(boolean needsFull) {
        Programs programs = programs(needsFull);
        BrowserProcess process = Optional.ofNullable(idle(programs).pollFirst()).orElseGet(() -> start(programs));
        process.driver.switchTo().newWindow(WindowType.TAB);
        return process;
    }

    ChromeDriver driver() {
        return driver;
    }

    /** Removes what a test has left. If that fails, no other test gets this process. */
    void release() {
        driver.switchTo().window(firstTab);
        for (String tab : driver.getWindowHandles()) {
            if (!tab.equals(firstTab)) {
                // Unlike the driver's close(), this also works while the page shows a dialog.
                driver.executeCdpCommand("Target.closeTarget", Map.of("targetId", tab));
            }
        }
        new WebDriverWait(driver, Duration.ofMinutes(3), Duration.ofMillis(20))
                .until(any -> driver.getWindowHandles().size() == 1);
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
        driver.executeCdpCommand("Storage.clearDataForOrigin", Map.of("origin", "*", "storageTypes", "local_storage"));
        driver.manage().logs().get("browser"); // reading empties the log
        idle(programs).addFirst(this);
    }

    private static Deque<BrowserProcess> idle(Programs programs) {
        return IDLE.computeIfAbsent(programs, any -> new ConcurrentLinkedDeque<>());
    }

    @SuppressWarnings("SystemOut") // A skipped browser test has to be visible in the output.
    private static Programs programs(boolean needsFull) {
        Optional<Programs> found = Programs.find(needsFull);
        if (found.isEmpty() && "true".equals(System.getenv("CI"))) {
            fail("pages must be tested here: install the packages chromium and chromium-driver");
        } else if (found.isEmpty()) {
            System.out.println("SKIPPED: no page was tested, for want of the packages chromium and chromium-driver");
            abort("no Chromium");
        }
        return found.orElseThrow();
    }

    private static BrowserProcess start(Programs programs) {
        SELENIUM.setLevel(Level.SEVERE);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(programs.chromium().toFile());
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-smooth-scrolling",
                // They build a new frame or process for each page.
                "--disable-features=BackForwardCache,RenderDocument,SpareRendererForSitePerProcess",
                "--lang=en-US");
        options.setCapability("goog:loggingPrefs", Map.of("browser", "ALL"));
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(programs.driver().toFile())
                .usingAnyFreePort()
                .build();
        ChromeDriver driver = new ChromeDriver(service, options);
        Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
        return new BrowserProcess(programs, driver);
    }
}
