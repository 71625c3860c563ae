package io.landfall.bot.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ru | [x](../start/offices.md) | <a href="/manual/start/offices">x</a>
            ru | [x](../start/offices.ru.md) | <a href="/manual/start/offices">x</a>
            en | [x](../start/offices.ru.md) | <a href="/manual/start/offices?in=ru">x</a>
            en | [x](../start/offices.md#title) | <a href="/manual/start/offices#title">x</a>
            ru | [x](../start/offices.md#title) | <a href="/manual/start/offices?in=en#title">x</a>
            ru | [x](recording.md) | <a href="/manual/start/recording?in=en">x</a>
            en | [x](#title) | <a href="#title">x</a>
            en | ![x](../pictures/page.png) | <img src="/manual/pictures/page.png" alt="x" />
            en | [x](../../.env.example) | <a href="/manual/settings.txt">x</a>
            en | [*x*](../../README.md) y | <em>x</em> y
            en | [x](https://example.org/) | x
            en | ![x](none.png) | x
            en | in <folder> | in &lt;folder&gt;
            """)
    void linksLeadIntoTheManualOrBecomeText(String language, String markdown, String html) {
        ManualPage page = new ManualPage("start/recording", language, "<!-- for writers -->\n" + markdown);

        assertThat(RenderPage.html(page, language)).isEqualTo("<p>" + html + "</p>\n");
    }

    @Test
    void hasOnlyTheFilesOfItsFolder() {
        assertThat(Manual.file("start/offices.md")).isPresent();
        assertThat(Manual.file("start")).isEmpty();
        assertThat(Manual.file("../Manual.class")).isEmpty();
    }
}
