package io.landfall.bot.page.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"start", "daily"})
    void eachGuideIsInTheRussianIndexAndHasTheSameSectionsInRussian(String folder) throws IOException {
        Path docs = Path.of("../docs");
        try (Stream<Path> files = Files.list(docs.resolve(folder))) {
            assertThat(files.map(file ->
                                    folder + "/" + file.getFileName().toString().split("\\.", 2)[0])
                            .distinct())
                    .isNotEmpty()
                    .allSatisfy(guide -> {
                        assertThat(Files.readString(docs.resolve("README.ru.md")))
                                .contains("(" + guide + ".ru.md)");
                        assertThat(headingLevels(docs.resolve(guide + ".ru.md")))
                                .isEqualTo(headingLevels(docs.resolve(guide + ".md")));
                    });
        }
    }

    private static List<Integer> headingLevels(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.indexOf(' '))
                .toList();
    }

    @Test
    void hasOnlyTheFilesOfItsFolder() {
        assertThat(Manual.file("start/offices.md")).isPresent();
        assertThat(Manual.file("start")).isEmpty();
        assertThat(Manual.file("../Manual.class")).isEmpty();
    }
}
