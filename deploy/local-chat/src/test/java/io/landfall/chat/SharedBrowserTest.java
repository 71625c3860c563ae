package io.landfall.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.chrome.ChromeDriver;

@Tag("heavy")
final class SharedBrowserTest {
    private static final String STATE = """
            return [document.cookie, localStorage.left, sessionStorage.left, innerWidth === 360].join();""";

    @Test
    void theNextTestGetsTheSameChromiumAndNothingThatWasLeftInIt(@TempDir Path folder) throws IOException {
        try (TestChat chat = TestChat.start(0, folder.resolve("chat"), "local")) {
            ChromeDriver used;
            try (Browser first = Browser.start(folder, true)) {
                used = first.driver();
                first.phone(360, 640);
                first.open(chat);
                used.executeScript("document.cookie = 'left=1'; localStorage.left = 2; sessionStorage.left = 3");
                assertThat(used.executeScript(STATE)).isEqualTo("left=1,2,3,true");
                used.executeScript("console.error(location.href); alert('left open')");
            }
            try (Browser next = Browser.start(folder, false)) {
                next.open(chat);

                assertThat(next.driver()).isSameAs(used);
                assertThat(used.executeScript(STATE)).isEqualTo(",,,false");
                assertThat(next.complaints(chat.address())).isEmpty();
            }
        }
    }
}
