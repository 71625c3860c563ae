package io.landfall.bot.chat.outgoing;

import io.landfall.bot.state.database.Transaction;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chats that receive messages, without those that accept none now. */
public final class Chats {
    /** Older events are not sent to chats. Kafka keeps all events, and delivers them again when the offsets are lost. */
    public static final Duration RECENT = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(Chats.class);

    private final List<Long> subscribers;
    private final Clock clock;

    public Chats(List<Long> subscribers, Clock clock) {
        this.subscribers = List.copyOf(subscribers);
        this.clock = clock;
    }

    /** Chats that receive an event of this time about the whole system; none if it is not recent. */
    public List<Long> subscribed(Transaction transaction, Instant happened) {
        return open(transaction, happened, subscribers(transaction));
    }

    /** Chats that receive an event of this time about a dataset; none if it is not recent. */
    public List<Long> subscribed(Transaction transaction, Instant happened, String dataset) {
        if (transaction.exists("select 1 from deleted_dataset where name = ?", dataset)) {
            return List.of();
        }
        Map<Long, Subscription> chosen = new LinkedHashMap<>();
        subscribers(transaction).forEach(chat -> chosen.put(chat, Subscription.ALL));
        transaction
                .query(
                        "select chat_id, datasets from subscription order by chat_id",
                        row -> Map.entry(row.getLong("chat_id"), Subscription.read(row.getString("datasets"))))
                .forEach(chat -> chosen.put(chat.getKey(), chat.getValue()));
        return open(
                transaction,
                happened,
                chosen.entrySet().stream()
                        .filter(chat -> chat.getValue().has(dataset))
                        .map(Map.Entry::getKey)
                        .toList());
    }

    /** Whether an event of this time is still sent. */
    public boolean isRecent(Instant happened) {
        return !happened.isBefore(clock.instant().minus(RECENT));
    }

    private List<Long> open(Transaction transaction, Instant happened, List<Long> chats) {
        if (!isRecent(happened)) {
            return List.of();
        }
        Set<Long> closed =
                new TreeSet<>(transaction.query("select chat_id from closed_chat", row -> row.getLong("chat_id")));
        return chats.stream().filter(chat -> !closed.contains(chat)).toList();
    }

    /** What a chat gets messages about. */
    public Subscription subscription(Transaction transaction, long chatId) {
        return transaction
                .first(
                        "select datasets from subscription where chat_id = ?",
                        row -> Subscription.read(row.getString(1)),
                        chatId)
                .orElse(subscribers(transaction).contains(chatId) ? Subscription.ALL : Subscription.NONE);
    }

    /** Sends a chat messages about these datasets from now on. */
    public void subscribe(Transaction transaction, long chatId, Subscription subscription) {
        transaction.update("delete from subscription where chat_id = ?", chatId);
        transaction.update("insert into subscription (chat_id, datasets) values (?, ?)", chatId, subscription.stored());
    }

    /** Sends nothing more to a chat until it is opened. */
    public void close(Transaction transaction, long chatId, String problem) {
        if (transaction.exists("select 1 from closed_chat where chat_id = ?", chatId)) {
            return;
        }
        transaction.update(
                "insert into closed_chat (chat_id, problem, closed_at) values (?, ?, ?)",
                chatId,
                problem,
                clock.instant());
        LOG.warn(
                "chat {} gets no more messages ({}); its owner can press Start there to get them again",
                chatId,
                problem);
    }

    /** Sends messages to a chat again. */
    public void open(Transaction transaction, long chatId) {
        if (transaction.update("delete from closed_chat where chat_id = ?", chatId) > 0) {
            LOG.info("chat {} gets messages again", chatId);
        }
    }

    /** The chats of the settings, by the ids that they have now. */
    private List<Long> subscribers(Transaction transaction) {
        return subscribers.stream()
                .map(chat -> chat > 0
                        ? chat
                        : transaction
                                .first("select new_id from moved_chat where old_id = ?", row -> row.getLong(1), chat)
                                .orElse(chat))
                .distinct()
                .toList();
    }

    /** Sends the notifications of a forum to one of its topics from now on; 0 is the general one. */
    public void notifyIn(Transaction transaction, long chatId, int topic) {
        transaction.update(
                "insert into chat_topic values (?, ?) on conflict (chat_id) do update set topic = excluded.topic",
                chatId,
                topic);
    }

    /** Follows a group that has become a supergroup. Its earlier messages can't be edited there, so a change sends them anew. */
    public void move(Transaction transaction, long oldId, long newId) {
        if (transaction.update("insert into moved_chat values (?, ?) on conflict do nothing", oldId, newId) > 0) {
            LOG.info("chat {} has become the supergroup {}", oldId, newId);
        }
        for (String table : List.of("subscription", "chat_language")) {
            transaction.update(
                    "update %s set chat_id = ? where chat_id = ? and not exists (select 1 from %<s where chat_id = ?)"
                            .formatted(table),
                    newId,
                    oldId,
                    newId);
            transaction.update("delete from " + table + " where chat_id = ?", oldId);
        }
        for (String table : List.of("chat_command", "sent_file")) {
            transaction.update("update " + table + " set chat_id = ? where chat_id = ?", newId, oldId);
        }
        // The keys of notifications end with their chat.
        String renamed = "regexp_replace(m.%s, ':" + oldId + "$', ':" + newId + "')";
        String key = renamed.formatted("message_key");
        transaction.update(
                "delete from outgoing_message m where chat_id = ? and " + key
                        + " in (select message_key from outgoing_message where chat_id = ?)",
                oldId,
                newId);
        transaction.update(
                "update outgoing_message m set chat_id = ?, message_id = null, message_key = " + key + ", reply_to = "
                        + renamed.formatted("reply_to") + " where chat_id = ?",
                newId,
                oldId);
    }
}
