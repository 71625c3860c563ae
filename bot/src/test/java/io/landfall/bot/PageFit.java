package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import com.deque.html.axecore.results.Results;
import com.deque.html.axecore.selenium.AxeBuilder;
import io.landfall.chat.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that everyone can use the open page: axe-core finds nothing serious, and nothing is cut off. */
public final class PageFit {
    private static final Set<String> SERIOUS = Set.of("serious", "critical");

    private PageFit() {}

    /** Checks it on a phone and at 1366 px, at which the window stays. */
    public static void check(Browser browser) throws IOException {
        assertThat(problems(browser, "last"))
                .as(browser.driver().getCurrentUrl())
                .isEmpty();
    }

    /** What is wrong with it. With {@code -Dscreenshots} it leaves pictures under a name. */
    static List<String> problems(Browser browser, String name) throws IOException {
        List<String> problems = new ArrayList<>();
        browser.phone(360, 1400);
        problems(browser, true).forEach(problem -> problems.add(name + " on a phone: " + problem));
        browser.screenshot(name + "-phone");
        browser.size(1366, 1000);
        problems(browser, false).forEach(problem -> problems.add(name + ": " + problem));
        browser.screenshot(name);
        return problems;
    }

    @SuppressWarnings("deprecation")
    private static List<String> problems(Browser browser, boolean isPhone) throws IOException {
        // Scripts that follow the size of the window have run after the next frame.
        browser.driver().executeAsyncScript("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
        // The pages have no frames. For frames, axe would open a window each time, and give it only a second to load.
        Results axe = new AxeBuilder().setLegacyMode(true).analyze(browser.driver());
        assertThat(axe.isErrored())
                .as("axe-core failed: %s", axe.getErrorMessage())
                .isFalse();
        return Stream.concat(
                        axe.getViolations().stream()
                                .filter(rule -> SERIOUS.contains(rule.getImpact()))
                                .map(rule -> rule.getId() + " "
                                        + rule.getNodes().stream()
                                                .map(node -> node.getHtml())
                                                .limit(3)
                                                .toList()),
                        cutOff(browser, isPhone).stream())
                .toList();
    }

    static List<String> cutOff(Browser browser, boolean isPhone) throws IOException {
        Object found =
                browser.driver().executeScript(Files.readString(Path.of("src/test/resources/cut-off.js")), isPhone);
        return ((List<?>) Objects.requireNonNull(found))
                .stream().map(String::valueOf).toList();
    }
}
