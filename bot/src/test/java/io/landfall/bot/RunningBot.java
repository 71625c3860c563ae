package io.landfall.bot;

import io.landfall.bot.chat.telegram.PollUpdates;
import io.landfall.bot.chat.telegram.TelegramApi;
import io.landfall.bot.chat.telegram.TelegramServer;
import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.report.OutboxDocuments;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.settings.WebAccess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** The whole bot against a chat server, with events handed to it in the place of Kafka. */
final class RunningBot implements AutoCloseable {
    /** The events that it published. */
    final List<StageEvent> published = new CopyOnWriteArrayList<>();

    final TestWorker worker = new TestWorker();
    final Database database;
    private final Bot bot;
    private final NameNodeStub hdfs;
    private final TestJob job;
    private final TelegramApi api;
    private final PollUpdates polling;
    private volatile Optional<Thread> poller = Optional.empty();

    private RunningBot(URI address, Path folder, Optional<MailAccount> mail) {
        // The events of the tests have just happened, whatever day it is.
        Clock clock = Clock.offset(
                Clock.systemUTC(), Duration.between(Instant.now(), TestEvents.BEGIN.plus(Duration.ofMinutes(1))));
        hdfs = NameNodeStub.of(folder);
        BotSettings settings = new BotSettings(
                "local",
                TelegramServer.at(address),
                Set.of(1001L),
                List.of(1001L),
                "en",
                TestDatabase.url(folder),
                TestDatabase.password(),
                "",
                mail,
                folder.resolve("outbox"),
                folder.resolve("inbox"),
                "",
                Duration.ofDays(7),
                URI.create("hdfs://127.0.0.1/landfall"),
                hdfs.address(),
                0,
                WebAccess.of(Settings.of(Map.of())),
                new RowsDatabase("", ""),
                Map.of());
        database = TestDatabase.connect(folder);
        TestEvents.keepDatasets(database);
        bot = new Bot(database, settings, worker, clock);
        job = new TestJob(hdfs, bot);
        api = new TelegramApi(
                settings.token(),
                settings.api(),
                new OutboxDocuments(settings.outbox()),
                WebHdfsFiles.at(settings.webHdfs(), settings.hdfs()));
        polling = new PollUpdates("local", settings.api(), bot.storeUpdates());
        bot.start(published::add);
        bot.talk(api, api, "landfall_local_bot");
        bot.work("poll", () -> {
            poller = Optional.of(Thread.currentThread());
            return polling.poll();
        });
    }

    static RunningBot start(URI address, Path folder) {
        return start(address, folder, Optional.empty());
    }

    static RunningBot start(URI address, Path folder, Optional<MailAccount> mail) {
        return new RunningBot(address, folder, mail);
    }

    /** What a page answers to a form. */
    String post(String path, String form) throws IOException, InterruptedException {
        try (WebServer pages = bot.pages(0)) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + pages.port() + path))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString(form))
                    .build();
            return HttpClient.newHttpClient()
                    .send(request, HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    /** Whether the thread that polls waits before it tries again. */
    boolean isPollingAtRest() {
        return poller.filter(
                        thread -> List.of(thread.getStackTrace()).toString().contains("Signal.await"))
                .isPresent();
    }

    void take(StageEvent... events) {
        for (StageEvent event : events) {
            job.take(event);
        }
    }

    @Override
    public void close() {
        polling.close();
        bot.close();
        api.close();
        database.close();
        hdfs.close();
    }
}
