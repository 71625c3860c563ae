package io.landfall.bot;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.bot.chat.telegram.PollUpdates;
import io.landfall.bot.chat.telegram.TelegramApi;
import io.landfall.bot.chat.telegram.TokenRefusedException;
import io.landfall.bot.chat.telegram.UnreachableException;
import io.landfall.bot.metrics.BotMetrics;
import io.landfall.bot.notice.service.CertificateAlarm;
import io.landfall.bot.notice.service.InheritedAlarms;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebServer;
import io.landfall.bot.report.OutboxDocuments;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseCopies;
import io.landfall.bot.state.database.DatabaseCopy;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.event.ConsumeEvents;
import io.landfall.bot.state.event.KafkaEventSink;
import io.landfall.bot.worker.Backoff;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Settings;
import io.landfall.drafting.worker.WorkerPool;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the bot until the process receives SIGTERM. Exit codes: 0 ended in order, 2 a setting, a contract or the
 * database is wrong, 3 Telegram refuses the token.
 */
public final class BotMain {
    private static final Logger LOG = LoggerFactory.getLogger(BotMain.class);
    private static final int WRONG_SETTINGS = 2;
    private static final int WRONG_TOKEN = 3;
    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);
    private static final Duration ASK_HDFS_AGAIN = Duration.ofSeconds(3);

    private BotMain() {}

    /** Takes its settings from the environment; arguments are not used. */
    public static void main(String[] args) throws InterruptedException {
        ShutdownSignal shutdown = new ShutdownSignal();
        try {
            run(BotSettings.of(Settings.of(System.getenv())), Clock.systemUTC(), shutdown);
        } catch (InvalidSettingsException | InvalidContractException | DatabaseException e) {
            shutdown.complete();
            fail(WRONG_SETTINGS, String.valueOf(e.getMessage()));
        } catch (TokenRefusedException e) {
            shutdown.complete();
            fail(WRONG_TOKEN, String.valueOf(e.getMessage()));
        } finally {
            shutdown.complete();
        }
    }

    private static void run(BotSettings settings, Clock clock, ShutdownSignal shutdown)
            throws InterruptedException, TokenRefusedException {
        WebHdfsFiles hdfs = WebHdfsFiles.at(settings.webHdfs(), settings.hdfs());
        UpgradeNotes.start("bot", hdfs.hdfs());
        DatabaseCopies copies = new DatabaseCopies(hdfs.hdfs(), clock);
        try (TelegramApi api = new TelegramApi(
                        settings.token(), settings.api(), new OutboxDocuments(settings.outbox()), hdfs);
                WorkerPool worker = new WorkerPool(settings.hdfs().toString());
                Database database = Database.open(
                        settings.database(), settings.databasePassword(), () -> firstContent(copies, shutdown))) {
            Bot bot = new Bot(database, settings, worker, clock);
            BotMetrics metrics = new BotMetrics(database, bot.messages(), clock);
            WebServer pages = bot.pages(settings.webPort(), Pages.startingUntil(bot.parts.watchDatasets::hasRead));
            LOG.info("bot: pages at {}", settings.webAddress().orElse(settings.here()));
            settings.web().warning().ifPresent(warning -> LOG.warn("{}", warning.english()));
            ConsumeEvents events = new ConsumeEvents(consumer(settings), bot.takeEvents(), clock);
            try (KafkaEventSink publisher = new KafkaEventSink(producer(settings));
                    events;
                    bot;
                    pages;
                    BotMetrics registered = metrics.register()) {
                bot.start(publisher);
                CertificateAlarm expiry = new CertificateAlarm(database, bot.parts.events);
                bot.work("certificate", () -> {
                    Duration pause = pages.renewCertificate();
                    expiry.check(pages.certificate(), clock.instant());
                    return pause;
                });
                bot.work("consume", events::takeNext);
                bot.work("alarms", new InheritedAlarms(database, () -> reader(settings))::check);
                bot.work("copy", () -> copies.write(database));
                if (settings.token().isEmpty()) {
                    registered.expectNoPolls();
                    bot.dropMessages();
                    LOG.info("bot: without Telegram");
                    awaitShutdown(shutdown, events::isAssigned);
                } else {
                    talk(settings, api, bot, registered, events, shutdown);
                }
            } finally {
                copies.writeFinal(database);
            }
        }
        LOG.info("bot: ended");
    }

    /** A new database waits for HDFS, which may have a copy of an earlier one. */
    private static Optional<DatabaseCopy> firstContent(DatabaseCopies copies, ShutdownSignal shutdown)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return copies.fetch();
            } catch (IOException e) {
                LOG.info(
                        "the database is new and waits for HDFS, which may have a copy of an earlier one: {}",
                        e.toString());
                if (shutdown.isRequestedWithin(ASK_HDFS_AGAIN)) {
                    throw e;
                }
            }
        }
    }

    /** The pages work already, whether Telegram answers or not. */
    private static void talk(
            BotSettings settings,
            TelegramApi api,
            Bot bot,
            BotMetrics metrics,
            ConsumeEvents events,
            ShutdownSignal shutdown)
            throws InterruptedException, TokenRefusedException {
        ChatMenus menus = new ChatMenus(bot, api::showMenu);
        Optional<String> userName = ask(settings, shutdown, api::userName);
        if (userName.isEmpty() || ask(settings, shutdown, menus::showAll).isEmpty()) {
            return;
        }
        String name = userName.get();
        LOG.info(
                "bot: @{} for {} people, subscribed chats {}",
                name,
                settings.allowed().size(),
                settings.chats());
        try (PollUpdates polling =
                new PollUpdates(settings.token(), settings.api(), metrics.counting(bot.storeUpdates()))) {
            bot.talk(metrics.counting(api), api, name);
            bot.work("menus", menus::followRoles);
            bot.work("poll", polling::poll);
            awaitShutdown(shutdown, () -> polling.isConnected() && events.isAssigned());
        }
    }

    private static void awaitShutdown(ShutdownSignal shutdown, BooleanSupplier isReady) throws InterruptedException {
        boolean ready = false;
        while (!shutdown.isRequestedWithin(ready ? Duration.ofHours(1) : LOOK_AGAIN)) {
            if (!ready && isReady.getAsBoolean()) {
                LOG.info("bot: ready");
                ready = true;
            }
        }
    }

    @FunctionalInterface
    private interface Question<T> {
        T ask() throws TokenRefusedException, UnreachableException;
    }

    /** Asks until there is an answer; empty if a shutdown is requested before. */
    private static <T> Optional<T> ask(BotSettings settings, ShutdownSignal shutdown, Question<T> question)
            throws InterruptedException, TokenRefusedException {
        Duration pause = Duration.ZERO;
        for (int failures = 1; !shutdown.isRequestedWithin(pause); failures++) {
            try {
                return Optional.of(question.ask());
            } catch (UnreachableException e) {
                pause = Backoff.after(failures);
                LOG.warn(
                        "Telegram at {} doesn't answer ({}); asking again in {} ms",
                        settings.api(),
                        e.getMessage(),
                        pause.toMillis());
            }
        }
        return Optional.empty();
    }

    /** Static membership: a restarted bot rejoins the group without waiting for the session timeout. */
    private static KafkaConsumer<byte[], byte[]> consumer(BotSettings settings) {
        return new KafkaConsumer<>(
                Map.of(
                        CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, settings.kafka(),
                        CommonClientConfigs.CLIENT_ID_CONFIG, "landfall-bot",
                        CommonClientConfigs.METADATA_MAX_AGE_CONFIG, "10000",
                        ConsumerConfig.GROUP_ID_CONFIG, ConsumeEvents.GROUP,
                        ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, ConsumeEvents.GROUP,
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false",
                        ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, "10000",
                        ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, "2000",
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG, "200"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    private static KafkaConsumer<byte[], byte[]> reader(BotSettings settings) {
        return new KafkaConsumer<>(
                Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, settings.kafka()),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    private static KafkaProducer<String, CloudEvent> producer(BotSettings settings) {
        return new KafkaProducer<>(
                Map.of(
                        CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, settings.kafka(),
                        CommonClientConfigs.CLIENT_ID_CONFIG, "landfall-bot",
                        ProducerConfig.ACKS_CONFIG, "all",
                        ProducerConfig.MAX_BLOCK_MS_CONFIG, "10000",
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, "30000",
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, "10000"),
                new StringSerializer(),
                new CloudEventSerializer());
    }

    @SuppressWarnings("SystemOut") // The one clear line for the person who started it.
    private static void fail(int code, String message) {
        System.err.println(message);
        System.exit(code);
    }
}
