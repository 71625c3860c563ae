package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.bot.chat.outgoing.FakeMessenger;
import io.landfall.bot.chat.outgoing.SendMessages;
import io.landfall.bot.chat.telegram.TelegramServer;
import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.settings.WebAccess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.telegram.telegrambots.meta.api.objects.Update;

/** The whole bot with nothing around it: one thread, a clock that is moved by hand, and a list of what people see. */
final class LoneBot implements AutoCloseable {
    static final long CHAT = 1001;

    final TestClock clock = new TestClock();
    final FakeMessenger messenger = new FakeMessenger();
    final TestWorker worker = new TestWorker();
    final Database database;
    final Bot bot;
    final TestJob job;
    private final Optional<NameNodeStub> ownHdfs;
    private final SendMessages send;
    private Optional<BackgroundWorker> publisher = Optional.empty();

    private static final ObjectMapper UPDATES = new ObjectMapper();
    static final MailAccount MAIL =
            new MailAccount(URI.create("smtp://127.0.0.1:1"), "", "landfall@example.org", List.of());

    /** A bot on the database of a folder with these subscribed chats. */
    LoneBot(Path folder, Long... chats) {
        this(folder, URI.create("http://127.0.0.1:1"), chats);
    }

    /** A bot that reads HDFS here. */
    LoneBot(Path folder, URI webHdfs, Long... chats) {
        this(folder, webHdfs, Optional.empty(), chats);
    }

    /** A bot whose pages other machines see at this address. */
    LoneBot(Path folder, URI webHdfs, Optional<URI> webAddress, Long... chats) {
        this(folder, webHdfs, webAddress, new RowsDatabase("", ""), chats);
    }

    /** A bot that finds the published rows here. */
    LoneBot(Path folder, URI webHdfs, Optional<URI> webAddress, RowsDatabase rows, Long... chats) {
        this(folder, webHdfs, webAddress, rows, MAIL, chats);
    }

    /** A bot that sends mail with this account. */
    LoneBot(Path folder, URI webHdfs, Optional<URI> webAddress, RowsDatabase rows, MailAccount mail, Long... chats) {
        this(folder, webHdfs, new WebAccess(webAddress, "127.0.0.1", Optional.empty()), rows, mail, chats);
    }

    /** A bot whose pages are reached in this way. If no HDFS runs at the address, it gets one of its own. */
    LoneBot(Path folder, URI webHdfs, WebAccess web, RowsDatabase rows, MailAccount mail, Long... chats) {
        ownHdfs = NameNodeStub.at(webHdfs).isPresent() ? Optional.empty() : Optional.of(NameNodeStub.of(folder));
        NameNodeStub hdfs = ownHdfs.or(() -> NameNodeStub.at(webHdfs)).orElseThrow();
        BotSettings settings = new BotSettings(
                "local",
                TelegramServer.at(URI.create("http://127.0.0.1")),
                Set.of(CHAT),
                List.of(chats),
                "en",
                TestDatabase.url(folder),
                TestDatabase.password(),
                "",
                Optional.of(mail),
                folder,
                folder.resolve("inbox"),
                "",
                Duration.ofDays(7),
                URI.create("hdfs://127.0.0.1/landfall"),
                hdfs.address(),
                0,
                web,
                rows,
                Map.of("Flink", URI.create("http://127.0.0.1:2/")));
        database = TestDatabase.connect(folder);
        TestEvents.keepDatasets(database);
        bot = new Bot(database, settings, worker, clock);
        worker.answerFrom(bot.parts.hdfs);
        job = new TestJob(hdfs, bot);
        send = bot.sendMessages(messenger);
    }

    /** Takes events and shows what follows from each. */
    void take(List<StageEvent> events) throws InterruptedException {
        for (StageEvent event : events) {
            job.take(event);
            show();
        }
    }

    /** Takes an update as Telegram writes it, and answers it. */
    void receive(String update) {
        try {
            bot.storeUpdates().accept(List.of(UPDATES.readValue(update, Update.class)));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(update, e);
        }
        bot.answerUpdates().answerStored();
    }

    /** Stands for the job: answers commands in this way from now on. */
    void answerCommands(UnaryOperator<String> messageOfReason, EventData.Outcome outcome) {
        publishWith(bot.publishEvents(event -> answer(event, messageOfReason, outcome))::publishWaiting);
    }

    /** Takes a step whenever the bot has something to publish. It replaces an earlier step, since the signal wakes only one. */
    void publishWith(BackgroundWorker.Step step) {
        publisher.ifPresent(BackgroundWorker::close);
        publisher = Optional.of(BackgroundWorker.start("publish", bot.parts.toPublish, step));
    }

    /** Waits for the next command, which gets no answer by itself. */
    StageEvent awaitCommand() throws Exception {
        List<StageEvent> published = new ArrayList<>();
        Eventually.holds(() -> {
            bot.publishEvents(published::add).publishWaiting();
            return !published.isEmpty();
        });
        assertThat(published).hasSize(1);
        return published.get(0);
    }

    /** Answers a command in the place of the job. */
    void answer(StageEvent event, UnaryOperator<String> messageOfReason, EventData.Outcome outcome) {
        if (event.data() instanceof EventData.Command command) {
            String message = messageOfReason.apply(command.arguments().getOrDefault("reason", ""));
            bot.takeEvents()
                    .take(new StageEvent(
                            event.id() + "-result",
                            event.key(),
                            StageEvent.FLINK_JOB,
                            event.time(),
                            0,
                            new EventData.CommandResult(event.id(), outcome, message)));
        }
    }

    /** Lets time pass until all that waits has been shown. */
    void show() throws InterruptedException {
        do {
            send.sendDue();
            clock.pass(Duration.ofSeconds(1));
        } while (database.inTransaction(bot.messages()::waiting) > 0);
    }

    @Override
    public void close() {
        publisher.ifPresent(BackgroundWorker::close);
        bot.close();
        database.close();
        ownHdfs.ifPresent(NameNodeStub::close);
    }
}
