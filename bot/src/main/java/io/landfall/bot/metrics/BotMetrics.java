package io.landfall.bot.metrics;

import io.landfall.bot.chat.outgoing.DeliveryResult;
import io.landfall.bot.chat.outgoing.Messenger;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.notice.schedule.MissingFiles;
import io.landfall.bot.state.database.Database;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.management.JMException;
import javax.management.ObjectName;
import org.telegram.telegrambots.meta.api.objects.Update;

/** The bot's metrics, published over JMX as {@value #NAME}. */
public final class BotMetrics implements BotMXBean, AutoCloseable {
    /** Its name in the virtual machine's management. */
    public static final String NAME = "io.landfall:type=Bot";

    private final Database database;
    private final OutgoingMessages messages;
    private final Clock clock;
    private volatile Instant lastPoll;
    private volatile boolean polls = true;
    private final AtomicLong updates = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    /** Counts from now; {@link #register} publishes the metrics. */
    public BotMetrics(Database database, OutgoingMessages messages, Clock clock) {
        this.database = database;
        this.messages = messages;
        this.clock = clock;
        this.lastPoll = clock.instant();
    }

    /** Publishes the metrics until they are closed. */
    public BotMetrics register() {
        try {
            ManagementFactory.getPlatformMBeanServer().registerMBean(this, new ObjectName(NAME));
        } catch (JMException e) {
            throw new IllegalStateException(NAME + " can't be registered", e);
        }
        return this;
    }

    @Override
    public void close() {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME));
        } catch (JMException e) {
            throw new IllegalStateException(NAME + " was not registered", e);
        }
    }

    /** Without Telegram, no poll is overdue. */
    public void expectNoPolls() {
        polls = false;
    }

    /** Counts what this messenger delivers. */
    public Messenger counting(Messenger messenger) {
        return (message, replyTo) -> {
            DeliveryResult delivery = messenger.deliver(message, replyTo);
            if (delivery instanceof DeliveryResult.Done) {
                sent.incrementAndGet();
            } else if (!(delivery instanceof DeliveryResult.RateLimited)) {
                failures.incrementAndGet();
            }
            return delivery;
        };
    }

    /** Counts the updates that this consumer has stored, and notes when. */
    public Consumer<List<Update>> counting(Consumer<List<Update>> consumer) {
        return received -> {
            consumer.accept(received);
            updates.addAndGet(received.size());
            lastPoll = clock.instant();
        };
    }

    @Override
    public double getPollAgeSeconds() {
        return polls ? Duration.between(lastPoll, clock.instant()).toMillis() / 1000.0 : 0;
    }

    @Override
    public long getUpdates() {
        return updates.get();
    }

    @Override
    public long getMessagesWaiting() {
        return database.inTransaction(messages::waiting);
    }

    @Override
    public int getMissingDeliveries() {
        return database.inTransaction(MissingFiles::count);
    }

    @Override
    public long getMessagesSent() {
        return sent.get();
    }

    @Override
    public long getSendFailures() {
        return failures.get();
    }
}
