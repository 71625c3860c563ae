package io.landfall.bot;

import static io.landfall.bot.ScriptedTelegram.GROUP;
import static io.landfall.bot.ScriptedTelegram.SUPERGROUP;
import static io.landfall.bot.ScriptedTelegram.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.SendMessages;
import io.landfall.bot.chat.telegram.PollUpdates;
import io.landfall.bot.chat.telegram.TelegramApi;
import io.landfall.bot.chat.telegram.TelegramServer;
import io.landfall.bot.chat.telegram.UndeliverableException;
import io.landfall.bot.chat.telegram.UnreachableException;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.json.Json;
import io.landfall.contract.settings.Settings;
import io.landfall.servers.ProxyServer;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups, slow uploads, proxies and own servers. */
class TelegramWaysTest {
    @TempDir
    private Path folder;

    private ScriptedTelegram telegram;
    private int updates;

    @BeforeEach
    void start() throws IOException {
        telegram = new ScriptedTelegram();
    }

    @AfterEach
    void stop() {
        telegram.close();
    }

    @Test
    void followsAGroupToItsNewIdAndWritesInItsTopics() throws Exception {
        try (LoneBot lone = new LoneBot(folder, GROUP);
                TelegramApi api = api(server(Map.of()))) {
            lone.job.take(TestEvents.arrived(TestEvents.file("a.csv")));
            send(lone, api);
            lone.job.take(TestEvents.sealed(TestEvents.file("a.csv")));
            send(lone, api);
            assertThat(telegram.places).containsExactly(SUPERGROUP + "/0");

            write(lone, "/messages", 7);
            write(lone, "/status", 8);
            write(lone, "/status", 0);
            write(lone, "/status", ScriptedTelegram.CLOSED_TOPIC);
            lone.job.take(TestEvents.arrived(TestEvents.file("b.csv")));
            send(lone, api);
            assertThat(telegram.places)
                    .isEqualTo(Stream.of(0, 7, 8, 0, 0, 7)
                            .map(topic -> SUPERGROUP + "/" + topic)
                            .toList());

            lone.database.change(transaction -> transaction.update("insert into subscription values (-6, '*')"));
            lone.receive(
                    "{'update_id':99,'message':{'message_id':1,'date':1,'chat':{'id':-6,'type':'group'},'migrate_to_chat_id':-1006}}"
                            .replace('\'', '"'));
            lone.job.take(TestEvents.arrived(TestEvents.file("c.csv")));
            send(lone, api);
            assertThat(telegram.places).contains("-1006/0").doesNotContain("-6/0");
        }
    }

    @Test
    void letsTextsPassASlowUpload() throws Exception {
        try (TelegramApi api = api(server(Map.of()));
                LoneBot lone = new LoneBot(folder)) {
            lone.bot.talk(api, api, "l_bot");
            want(lone, "first", report());
            want(lone, "second", report());
            want(lone, "alarm", Content.Text.of("alarm"));
            Eventually.holds(() -> telegram.texts.contains("alarm") && telegram.uploads.get() == 1);
            telegram.flowing.complete(true);
            Eventually.holds(() -> lone.database.inTransaction(lone.bot.messages()::waiting) == 0);
            assertThat(telegram.uploads).hasValue(2);
        }
    }

    @Test
    void namesTheOutboxAfterThreeUploadsWithoutProgress() throws Exception {
        try (LoneBot lone = new LoneBot(folder);
                TelegramApi api = api(new TelegramServer(
                        telegram.address(), Optional.empty(), Optional.empty(), Duration.ofSeconds(2)))) {
            want(lone, "report", report());
            send(lone, api);
            Eventually.holds(() -> telegram.uploads.get() == 3);
            assertThat(telegram.texts).singleElement().asString().contains("sales/a.pdf");
        }
    }

    @ParameterizedTest
    @Tag("heavy")
    @ValueSource(strings = {"http", "socks5"})
    void goesThroughAProxyWithALogin(String scheme) throws Exception {
        try (ServerProcess proxy = ProxyServer.start(scheme, folder)) {
            String address = scheme + "://" + ProxyServer.USER + "@" + proxy.address();
            TelegramServer server =
                    server(Map.of("LANDFALL_PROXY", address, "LANDFALL_PROXY_PASSWORD", ProxyServer.PASSWORD));
            try (TelegramApi api = api(server);
                    PollUpdates polling = new PollUpdates(TOKEN, server, any -> {})) {
                assertThat(polling.poll()).isZero();
                assertThat(api.open("documents/a.csv")).hasContent("downloaded");
                assertThat(telegram.clients).containsExactly(ProxyServer.CLIENT);
            }
            try (TelegramApi api = api(server(Map.of("LANDFALL_PROXY", address, "LANDFALL_PROXY_PASSWORD", "wrong")))) {
                assertThatThrownBy(api::userName)
                        .isInstanceOf(UnreachableException.class)
                        .hasMessageNotContaining(TOKEN);
            }
        }
    }

    @Test
    void readsTheFilesOfALocalServerOnlyInItsFolder() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("files/" + TOKEN)).resolve("a.csv"), "from disk");
        Path beside = Files.writeString(folder.resolve("beside"), "other");
        String there = "/var/lib/telegram-bot-api/" + TOKEN;
        try (TelegramApi unset = api(server(Map.of()));
                TelegramApi api = api(server(Map.of(
                        "LANDFALL_TELEGRAM_FILES", folder.resolve("files").toString())))) {
            assertThatThrownBy(() -> unset.open(there + "/a.csv"))
                    .isInstanceOf(UndeliverableException.class)
                    .hasMessageContaining("set LANDFALL_TELEGRAM_FILES");
            assertThat(api.open(there + "/a.csv")).hasContent("from disk");
            for (String path : List.of(there + "/none", there + "/../../beside", beside.toString())) {
                assertThatThrownBy(() -> api.open(path))
                        .isInstanceOf(UndeliverableException.class)
                        .hasMessageNotContaining(TOKEN);
            }
        }
    }

    @Test
    void onlyAServerWithLocalFilesGivesMoreThanTwentyMegabytes() {
        assertThat(server(Map.of()).maxFileBytes()).isEqualTo(20_971_520);
        assertThat(server(Map.of("LANDFALL_TELEGRAM_FILES", folder.toString())).maxFileBytes())
                .isGreaterThan(2_000L << 20);
    }

    private TelegramServer server(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("LANDFALL_TELEGRAM_API", telegram.address().toString());
        return TelegramServer.of(Settings.of(settings));
    }

    private TelegramApi api(TelegramServer server) {
        return new TelegramApi(
                TOKEN,
                server,
                document -> new byte[8 << 20],
                WebHdfsFiles.at(telegram.address(), URI.create("hdfs://127.0.0.1/unused")));
    }

    private static Content report() {
        return new Content.Report("r", "sales", List.of(new Content.Document("a.pdf", "sales/a.pdf", 1, "")), "Sales");
    }

    private static void want(LoneBot lone, String key, Content content) {
        lone.database.change(transaction -> lone.bot.messages().put(transaction, key, LoneBot.CHAT, content));
    }

    private void write(LoneBot lone, String text, int topic) {
        lone.receive(Json.pretty(Map.of(
                "update_id",
                ++updates,
                "message",
                Map.of(
                        "message_id",
                        updates,
                        "date",
                        1,
                        "text",
                        text,
                        "is_topic_message",
                        topic > 0,
                        "message_thread_id",
                        topic,
                        "from",
                        Map.of("id", LoneBot.CHAT, "is_bot", false, "first_name", "A"),
                        "chat",
                        Map.of("id", SUPERGROUP, "type", "supergroup", "is_forum", true)))));
    }

    private static void send(LoneBot lone, TelegramApi api) throws Exception {
        SendMessages send = lone.bot.sendMessages(api);
        Eventually.holds(() -> {
            send.sendDue();
            lone.clock.pass(Duration.ofMinutes(1));
            return lone.database.inTransaction(lone.bot.messages()::waiting) == 0;
        });
    }
}
