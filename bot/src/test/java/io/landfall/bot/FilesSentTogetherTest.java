package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.InboxNames;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilesSentTogetherTest {
    @TempDir
    Path folder;

    private Offices offices;
    private LoneBot lone;
    private int updates;

    @BeforeEach
    void start() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT + "  - {property: landfall.series, value: additions}\n");
        lone = offices.lone;
        offices.look();
    }

    @AfterEach
    void stop() throws Exception {
        offices.close();
    }

    @Test
    void getOneQuestionAndOneMessageOfProgress() throws Exception {
        send("may.csv", ".hidden.csv", "<june>.csv");
        assertThat(last())
                .contains("2 files", "may.csv", "&lt;june&gt;.csv", "What are they?")
                .containsSubsequence(".hidden.csv", "Not taken", "dot");

        press("send:1:" + Offices.DATASET);
        assertThat(last()).contains("0 of 2");
        fetch("new");

        assertThat(last()).contains("2 files received", ".hidden.csv", "/files");
        assertThat(inDataset("may.csv")).hasContent("new");
        assertThat(inDataset("<june>.csv")).hasContent("new");
        assertThat(newMessages()).hasSize(1);
    }

    @Test
    void canBeAnsweredOneByOne() throws Exception {
        send("pay.csv", "sales.csv", "stock.csv");
        press("send:a1");
        press("send:2:" + Offices.DATASET);
        fetch("new");

        assertThat(newMessages()).hasSize(3);
        assertThat(inDataset("").toFile().list()).containsExactly("sales.csv");
        press("send:1:" + Offices.DATASET);
        fetch("new");
        assertThat(inDataset("").toFile().list()).containsExactlyInAnyOrder("sales.csv", "pay.csv");
    }

    @Test
    void aFileAfterAPauseOrAfterTheAnswerGetsItsOwnQuestion() throws Exception {
        send("may.csv");
        lone.clock.pass(Duration.ofSeconds(30));
        send("june.csv");
        press("send:2:" + Offices.DATASET);
        send("july.csv");
        fetch("new");

        assertThat(newMessages()).hasSize(3).allMatch(text -> text.contains("What is it?"));
        assertThat(inDataset("").toFile().list()).containsExactly("june.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"r", "k"})
    void getOneQuestionAboutTheNamesInUse(String answer) throws Exception {
        send("may.csv", "june.csv");
        press("send:1:" + Offices.DATASET);
        fetch("old");
        send("may.csv", "july.csv", "june.csv");
        press("send:3:" + Offices.DATASET);
        fetch("new");
        assertThat(last()).containsSubsequence("july.csv", "these names", "may.csv", "june.csv", "replace them?");
        assertThat(inDataset("may.csv")).hasContent("old");

        press("send:" + answer + "3:" + Offices.DATASET);
        fetch("new");

        for (String month : List.of("may", "june")) {
            assertThat(inDataset(month + ".csv")).hasContent(answer.equals("k") ? "old" : "new");
            assertThat(inDataset(month + " (2).csv").toFile().exists()).isEqualTo(answer.equals("k"));
        }
        assertThat(last()).contains("3 files received");
        assertThat(newMessages()).hasSize(2);
    }

    @Test
    void shareAFolderIfTheyAreSomethingNew() throws Exception {
        send("Зарплата ноябрь 2026.xlsx", "Зарплата_декабрь_2026.xlsx", "Зарплата ноябрь 2026.xlsx");
        press("send:1:");
        press("send:k3:");
        fetch("new");

        assertThat(folder.resolve("inbox/Зарплата").toFile().list())
                .containsExactlyInAnyOrder(
                        "Зарплата ноябрь 2026.xlsx", "Зарплата_декабрь_2026.xlsx", "Зарплата ноябрь 2026 (2).xlsx");
        assertThat(folder.resolve("inbox").resolve(InboxNames.newMarker("Зарплата")))
                .exists();
    }

    @Test
    void somethingNewStaysOutOfTheFolderOfADataset() throws Exception {
        send("climate-daily 1.csv", "climate-daily 2.csv");
        press("send:1:");
        fetch("new");

        assertThat(folder.resolve("inbox/climate-daily (2)/climate-daily 2.csv"))
                .hasContent("new");
    }

    @Test
    void aQuestionOfAnEarlierReleaseCanStillBeAnswered() throws Exception {
        offices.sql("insert into sent_file (update_key, user_id, chat_id, message_key, file_id, name)"
                + " values ('1-a', 1001, 1001, 'answer:1-a', 'f', 'may.csv')");
        press("send:1:" + Offices.DATASET);
        fetch("new");

        assertThat(inDataset("may.csv")).hasContent("new");
    }

    private void send(String... names) throws InterruptedException {
        for (String name : names) {
            lone.receive(TestUpdates.document(++updates, LoneBot.CHAT, name));
            lone.show();
        }
    }

    private void press(String action) throws InterruptedException {
        lone.receive(TestUpdates.press(++updates, 1, action));
        lone.show();
    }

    private void fetch(String content) throws InterruptedException {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        while (lone.bot
                .parts
                .sentFiles
                .fetchNext(_ -> new ByteArrayInputStream(bytes))
                .isZero()) {
            lone.show();
        }
    }

    private List<String> texts() {
        return lone.messenger.shown.stream()
                .filter(text -> !text.endsWith("toast"))
                .toList();
    }

    private String last() {
        return texts().getLast();
    }

    private List<String> newMessages() {
        return texts().stream().filter(text -> text.startsWith("1001 send")).toList();
    }

    private Path inDataset(String name) {
        return folder.resolve("inbox").resolve(Offices.DATASET).resolve(name);
    }
}
