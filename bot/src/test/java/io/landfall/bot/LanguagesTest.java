package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bot writes to each chat in its language. */
class LanguagesTest {
    /** Two words in a row; names and commands stand alone, or in {@code <code>}. */
    private static final Pattern ENGLISH = Pattern.compile("[a-z]{2,} [a-z]{2,}");

    @TempDir
    private Path folder;

    private LoneBot bot;
    private int updates;

    @BeforeEach
    void starts() {
        bot = new LoneBot(folder, LoneBot.CHAT);
    }

    @AfterEach
    void stops() {
        bot.close();
    }

    private String says(String language, String text) throws InterruptedException {
        bot.receive(TestUpdates.text(++updates, LoneBot.CHAT, text)
                .replace("\"is_bot\"", "\"language_code\": \"" + language + "\", \"is_bot\""));
        bot.show();
        return last();
    }

    private String last() {
        return bot.messenger.shown.stream()
                .filter(message -> !message.endsWith(": toast"))
                .reduce("", (before, message) -> message);
    }

    /** Without names of files and datasets, and without what is to be typed. */
    private static String ownWords(String message) {
        return message.replaceAll("(?s)<(code|i)>.*?</\\1>", "")
                .replaceAll("Daily climate|Hourly climate normals|Vehicle recording", "")
                .replaceAll("(?m)^\\d+ \\w+.*?: ", "");
    }

    @Test
    void answersEveryCommandInTheLanguageOfWhoeverWroteFirst() throws Exception {
        assertThat(says("ru", "/start")).contains("Что я умею");
        List<String> commands = Pattern.compile("(?m)^/(\\w+) – ")
                .matcher(says("en", "/help") + "\n" + says("en", "/help all"))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(commands).contains("totals", "savepoint");
        for (String command : commands) {
            for (String words : List.of("", " climate-daily", " nothing x", " climate-daily 2012-01-01 2012-12-31")) {
                assertThat(ownWords(says("en", "/" + command + words)))
                        .as("/%s%s", command, words)
                        .doesNotContainPattern(ENGLISH);
            }
        }
        assertThat(ownWords(says("en", "hello there"))).contains("только команды");
    }

    @Test
    void showsAFileWithItsReasonsInTheChosenLanguage() throws Exception {
        FileRef file = TestEvents.file("weather.csv");
        assertThat(says("en", "/language")).contains("In which language");
        bot.receive(TestUpdates.press(++updates, 1, "language:ru"));
        bot.show();
        assertThat(last()).contains("На каком языке");

        bot.take(TestEvents.wholeWay(file));
        assertThat(ownWords(last())).contains("Учтено строк").doesNotContainPattern(ENGLISH);
        bot.take(List.of(TestEvents.failed(
                TestEvents.file("other.csv"),
                "the file lacks the column 'date', which the contract requires; it has 'day', 'level'")));
        assertThat(last()).contains("в файле нет столбца 'date', которого требует контракт; есть 'day', 'level'");
    }
}
