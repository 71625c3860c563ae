package io.landfall.chat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The page in a real browser. {@code -Dscreenshots} leaves pictures of it in {@code target/screenshots}. */
@Tag("heavy")
final class ChatPageTest {
    private static final String BUTTONS = "[[{\"text\":\"Show rejects\",\"callback_data\":\"rejects\"}]]";

    @TempDir
    private static Path folder;

    private static @Nullable Browser running;
    private static int tests;

    private TestChat chat;
    private BotClient bot;
    private Browser browser;

    @BeforeAll
    static void startBrowser() {
        running = Browser.startFull(folder.resolve("profile"), false);
    }

    @AfterAll
    static void stopBrowser() {
        if (running != null) {
            running.close();
        }
    }

    @BeforeEach
    void startChat() throws IOException {
        browser = Objects.requireNonNull(running);
        chat = TestChat.start(0, folder.resolve("chat-" + tests++), "local");
        bot = new BotClient(chat);
        browser.size(1200, 840);
        browser.theme("light");
    }

    @AfterEach
    void stopChat() throws IOException {
        chat.close();
    }

    @Test
    void saysWhatToDoWhileNothingHasLanded() throws IOException, InterruptedException {
        bot.call("setMyCommands", DayOfFiles.COMMANDS).result();
        browser.open(chat);
        assertThat(browser.await("#empty", "Drop a file").getText()).contains("var/inbox/", "/help");
        browser.screenshot("empty");
        browser.await("#empty .chip", "/help").click();
        browser.await(".own .text", "/help");
        assertThat(browser.all("#empty").get(0).isDisplayed()).isFalse();
    }

    @Test
    void changesAMessageInPlaceWhenItIsEdited() throws IOException, InterruptedException {
        browser.open(chat);
        int id = bot.sendMessage(ChatServer.YOU, DayOfFiles.LANDED);
        WebElement row = browser.await(".row.bot");
        assertThat(row.findElement(By.cssSelector("strong")).getText()).isEqualTo("weather.csv");
        assertThat(row.getText()).contains("validating").doesNotContain("edited");

        bot.edit(ChatServer.YOU, id, DayOfFiles.SEALED, BUTTONS).result();

        browser.await(".row.bot .text", "2 922 rows read");
        browser.settle();
        assertThat(browser.all(".row.bot")).containsExactly(row);
        assertThat(row.getText()).contains("edited").doesNotContain("validating");
        assertThat(row.findElement(By.cssSelector("blockquote code")).getText()).isEqualTo("temp_min:minimum");
        browser.screenshot("edited");
    }

    @Test
    void sendsACommandFromTheMenuToTheBot() throws IOException, InterruptedException {
        bot.call("setMyCommands", DayOfFiles.COMMANDS).result();
        browser.open(chat);
        WebElement input = browser.await("#input");
        input.sendKeys("/st");
        browser.await("#menu .option", "/status");
        assertThat(browser.all("#menu .option")).hasSize(2);
        input.sendKeys(Keys.ARROW_DOWN, Keys.ENTER);
        browser.await(".own .text", "/status");
        browser.await(".ticks[aria-label='Waiting for the bot']");

        JsonNode update = bot.updates(0, 10).get(0);
        assertThat(update.at("/message/text").asText()).isEqualTo("/status");
        assertThat(update.at("/message/from/id").asLong()).isEqualTo(ChatServer.YOU);
        assertThat(update.at("/message/entities/0/type").asText()).isEqualTo("bot_command");

        // It polls on, so that it stays online for as long as the browser takes.
        var _ = bot.pollInBackground(update.path("update_id").asLong() + 1);
        browser.await(".ticks[aria-label='The bot has it']");
        browser.await("#state", "online");
    }

    @Test
    void sendsAFileToTheBot() throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("погода.csv"), "a;b\n");
        browser.open(chat);
        browser.driver().findElement(By.id("files")).sendKeys(file.toString());
        browser.await(".own .file", "погода.csv");
        browser.screenshot("sent-file");

        JsonNode document = bot.updates(0, 10).get(0).at("/message/document");
        assertThat(document.path("file_name").asText()).isEqualTo("погода.csv");
        assertThat(document.path("file_size").asInt()).isEqualTo(4);
        assertThat(bot.call(
                                "getFile",
                                "{\"file_id\":\"" + document.path("file_id").asText() + "\"}")
                        .result()
                        .path("file_path")
                        .asText())
                .endsWith(".csv");
    }

    @Test
    void writesALineBreakWithShiftAndSendsWithEnter() {
        browser.open(chat);
        browser.await("#input").sendKeys("first", Keys.chord(Keys.SHIFT, Keys.ENTER), "second", Keys.ENTER);
        browser.await(".own .text", "first\nsecond");
        assertThat(chat.messages(ChatServer.YOU))
                .singleElement()
                .satisfies(message -> assertThat(message.text()).contains("first\nsecond"));
    }

    @Test
    void pressesAButtonAndShowsTheAnswer() throws IOException, InterruptedException {
        int id = bot.sendMessage(ChatServer.YOU, "5 rows were quarantined.", BUTTONS);
        browser.open(chat);
        browser.await(".key", "Show rejects").click();
        browser.await(".key[aria-busy=true]");

        JsonNode query = bot.updates(0, 10).get(0).path("callback_query");
        assertThat(query.path("data").asText()).isEqualTo("rejects");
        assertThat(query.at("/message/message_id").asInt()).isEqualTo(id);
        bot.call(
                        "answerCallbackQuery",
                        BotClient.JSON
                                .createObjectNode()
                                .put("callback_query_id", query.path("id").asText())
                                .put("text", "Here they come"))
                .result();

        browser.await("#toast", "Here they come");
        browser.await(".key:not([aria-busy])");
    }

    @Test
    void opensAPdfInATabOfItsOwn() throws IOException, InterruptedException {
        DayOfFiles.document(bot, "Climate summary.pdf", DayOfFiles.pdf(), "");
        browser.open(chat);
        assertThat(browser.await(".file-name").getText()).isEqualTo("Climate summary.pdf");
        assertThat(browser.await(".file-icon").getText()).isEqualToIgnoringCase("pdf");
        String page = browser.driver().getWindowHandle();
        Set<String> before = browser.driver().getWindowHandles();
        browser.await(".file-open").click();
        Set<String> windows = browser.windows(before.size() + 1);
        windows.removeAll(before);
        browser.driver().switchTo().window(windows.iterator().next());
        assertThat(browser.driver().getCurrentUrl()).endsWith("Climate%20summary.pdf");
        browser.driver().close();
        browser.driver().switchTo().window(page);
    }

    @Test
    void showsHostileTextAndNamesAsText() throws IOException, InterruptedException {
        String evil = "<img src=x onerror=\"document.title='owned'\">";
        bot.call(
                        "sendMessage",
                        BotClient.JSON
                                .createObjectNode()
                                .put("chat_id", ChatServer.YOU)
                                .put("text", evil))
                .result();
        DayOfFiles.document(bot, "<script>document.title='owned'</script>.csv", new byte[10], "");
        browser.open(chat);
        browser.await(".bot .text", evil);
        browser.await(".file-name", "script>.csv");
        assertThat(browser.all(".list img, .list script")).isEmpty();
        assertThat(browser.driver().getTitle()).isEqualTo("Landfall");
    }

    @Test
    void showsThatThereAreNewMessagesWhileReadingOlderOnes() throws IOException, InterruptedException {
        for (int i = 1; i <= 130; i++) {
            bot.sendMessage(ChatServer.YOU, "file-" + i + ".csv sealed");
        }
        browser.open(chat);
        browser.await(".bot .text", "file-130.csv");
        browser.scrollToTop();
        browser.await(".bot .text", "file-1.csv");
        browser.scrollToTop();
        bot.sendMessage(ChatServer.YOU, "file-131.csv sealed");
        WebElement pill = browser.await("#pill", "1 new message");
        browser.screenshot("new-message");
        pill.click();
        browser.awaitNone("#pill");
        assertThat(browser.all(".row")).hasSize(131);
    }

    @Test
    void comesBackByItselfAfterTheServerWasAway() throws IOException, InterruptedException {
        Path data = folder.resolve("away");
        int port;
        try (TestChat first = TestChat.start(0, data, "local")) {
            port = first.port();
            browser.open(first);
            new BotClient(first).sendMessage(ChatServer.YOU, "before");
            browser.await(".bot .text", "before");
        }
        browser.await("#state", "connecting");
        try (TestChat again = TestChat.start(port, data, "local")) {
            new BotClient(again).sendMessage(ChatServer.YOU, "after");
            browser.await(".bot .text", "after");
            assertThat(browser.all(".row.bot")).hasSize(2);
        }
    }

    @Test
    void showsAWholeDayInBothThemesAndOnAPhone() throws IOException, InterruptedException {
        DayOfFiles.play(chat);
        browser.open(chat);
        look("light");
        browser.theme("dark");
        browser.open(chat);
        lookAt("dark");
        browser.phone(390, 844);
        browser.open(chat);
        lookAt("phone");
        browser.await(".switch [data-user='2002']").click();
        browser.await(".bot .text", "I don't know you");
        lookAt("phone-guest");
    }

    private void look(String name) throws IOException {
        lookAt(name);
        browser.scrollTo(".file");
        browser.screenshot(name + "-files");
        browser.scrollToTop();
        browser.await("#input").sendKeys("/");
        browser.await("#menu .option", "/report");
        browser.settle();
        browser.screenshot(name + "-menu");
        browser.await("#input").clear();
    }

    private void lookAt(String name) throws IOException {
        browser.await(".row .text");
        browser.settle();
        browser.screenshot(name);
        assertThat(browser.isWiderThanItsWindow())
                .as("%s: scrolls sideways", name)
                .isFalse();
        assertThat(browser.complaints(chat.address()))
                .as("%s: the browser's complaints", name)
                .isEmpty();
    }
}
