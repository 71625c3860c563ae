package io.landfall.bot.chat.outgoing;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.json.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The messages that people see, one row each, with its newest content. Putting a message again under its
 * key changes it in place: several changes before the sender comes by are one change, and the same content is none.
 * A feature that writes a message asks for the texts in the language of its chat.
 */
public final class OutgoingMessages {
    private static final String COLUMNS =
            "select message_key, chat_id, content, reply_to, version, message_id, attempts,"
                    + " coalesce(topic, (select topic from outgoing_message where message_key = m.reply_to),"
                    + " (select topic from chat_topic where chat_id = m.chat_id)) as topic from outgoing_message m ";

    private final String language;
    private final UnaryOperator<String> authors;
    private final Clock clock;
    private final Signal changed;

    /**
     * Raises the signal when there is something to send.
     *
     * @param language of chats where no one chose one
     * @param authors gives the name of the author of a command
     */
    public OutgoingMessages(String language, UnaryOperator<String> authors, Clock clock, Signal changed) {
        this.language = language;
        this.authors = authors;
        this.clock = clock;
        this.changed = changed;
    }

    /** The texts for people who chose no language. */
    public Texts texts() {
        return Texts.in(language);
    }

    public Texts texts(Transaction transaction, long chatId) {
        return Texts.in(transaction
                        .first("select language from chat_language where chat_id = ?", row -> row.getString(1), chatId)
                        .orElse(language))
                .naming(authors);
    }

    /** Writes to a chat in this language from now on. */
    public void speak(Transaction transaction, long chatId, String chosen) {
        transaction.update("delete from chat_language where chat_id = ?", chatId);
        transaction.update(
                "insert into chat_language (chat_id, language) values (?, ?)",
                chatId,
                Texts.in(chosen).language());
    }

    /** Writes to a chat in the language of who writes there first. */
    public void meet(Transaction transaction, long chatId, String spoken) {
        if (!transaction.exists("select 1 from chat_language where chat_id = ?", chatId)) {
            speak(transaction, chatId, spoken);
        }
    }

    /** Wants a message that belongs to nothing else; see {@link #put(Transaction, MessageRequest)}. */
    public void put(Transaction transaction, String key, long chatId, Content content) {
        put(transaction, new MessageRequest(key, chatId, content, Optional.empty()));
    }

    /** Wants a message, or its new content if it is known and may change. */
    public void put(Transaction transaction, MessageRequest request) {
        String content = Json.text(request.content());
        Optional<String> known = transaction.first(
                "select content from outgoing_message where message_key = ?", row -> row.getString(1), request.key());
        if (known.isEmpty()) {
            insert(transaction, request, content);
        } else if (request.content() instanceof Content.Text && !known.get().equals(content)) {
            change(transaction, request.key(), content);
        } else {
            return;
        }
        transaction.afterCommit(changed::raise);
    }

    /** Sends the messages that {@code answer} wants in a forum to one of its topics; 0 is the general one. */
    public void inTopic(Transaction transaction, long chatId, int topic, Runnable answer) {
        long last = transaction
                .first("select nextval(pg_get_serial_sequence('outgoing_message', 'seq'))", row -> row.getLong(1))
                .orElseThrow();
        answer.run();
        transaction.update("update outgoing_message set topic = ? where chat_id = ? and seq > ?", topic, chatId, last);
    }

    /** Changes a message if there is one. */
    public void edit(Transaction transaction, String key, long chatId, Content.Text content) {
        if (exists(transaction, key)) {
            put(transaction, key, chatId, content);
        }
    }

    public boolean exists(Transaction transaction, String key) {
        return transaction.exists("select 1 from outgoing_message where message_key = ?", key);
    }

    /** Those of some messages that people see or will see. */
    public Set<String> live(Transaction transaction, List<String> keys) {
        return Set.copyOf(transaction.query(
                "select message_key from outgoing_message where message_key = any(?) and state <> 'DROPPED'",
                row -> row.getString(1),
                (Object) keys.toArray(String[]::new)));
    }

    /** Lets a new message wait for some time. */
    public void delay(Transaction transaction, String key, Duration time) {
        transaction.update(
                "update outgoing_message set due_at = ? where message_key = ?",
                clock.instant().plus(time),
                key);
    }

    /** Gives up a message unless people see it; returns whether it did. One that is just being sent goes on as a sent one. */
    public boolean cancel(Transaction transaction, String key) {
        return transaction.update(
                        "update outgoing_message set state = 'DROPPED' where message_key = ? and message_id is null",
                        key)
                > 0;
    }

    /** Gives a message another key, unless that is in use. */
    public void rename(Transaction transaction, String key, String other) {
        transaction.update(
                "update outgoing_message set message_key = ? where message_key = ? and not exists (select 1 from outgoing_message where message_key = ?)",
                other,
                key,
                other);
        transaction.update("update outgoing_message set reply_to = ? where reply_to = ?", other, key);
    }

    /** Changes all texts that answer a message; documents stay as they are. */
    public void changeAnswers(Transaction transaction, String key, Content.Text content) {
        List<OutgoingMessage> answers = transaction.query(COLUMNS + "where reply_to = ?", OutgoingMessages::read, key);
        for (OutgoingMessage answer : answers) {
            if (answer.content() instanceof Content.Text) {
                put(transaction, answer.key(), answer.chatId(), content);
            }
        }
    }

    /**
     * The message that people see under this number, so that it can be changed and answered. A button can be pressed
     * before Telegram's answer has said which message got the number: such a message gets a key of its own here, which
     * counts from then on.
     */
    public String keyOf(Transaction transaction, long chatId, int messageId) {
        return transaction
                .first(
                        "select message_key from outgoing_message where chat_id = ? and message_id = ?"
                                + " order by seq desc fetch first 1 rows only",
                        row -> row.getString(1),
                        chatId,
                        messageId)
                .orElseGet(() -> insertShown(transaction, chatId, messageId));
    }

    /** Telegram's number of a message, if it was sent. */
    Optional<Integer> messageIdOf(Transaction transaction, String key) {
        return transaction.first(
                "select message_id from outgoing_message where message_key = ? and message_id is not null",
                row -> row.getInt(1),
                key);
    }

    /** What may be sent now, what has waited longest first. A reply waits for the message that it answers. */
    List<OutgoingMessage> due(Transaction transaction, int most, boolean withUploads) {
        return transaction.query(
                COLUMNS + "where state = 'WAITING' and due_at <= ? and not exists (select 1 from outgoing_message r"
                        + " where r.message_key = m.reply_to and r.message_id is null and r.state = 'WAITING')"
                        + (withUploads ? "" : " and content !~ '^.\"type\":\"(report|table)\"'")
                        + " order by changed_at, seq fetch first ? rows only",
                OutgoingMessages::read,
                clock.instant(),
                most);
    }

    /** When the next message that waits for its time may be sent. */
    Optional<Instant> nextDue(Transaction transaction, Instant now) {
        return transaction
                .first(
                        "select min(due_at) as due from outgoing_message where state = 'WAITING' and due_at > ?",
                        row -> Transaction.instant(row, "due"),
                        now)
                .flatMap(due -> due);
    }

    /** How many messages or changes of messages wait. */
    public long waiting(Transaction transaction) {
        return transaction
                .first("select count(*) from outgoing_message where state = 'WAITING'", row -> row.getLong(1))
                .orElse(0L);
    }

    /** Writes down that this version of a message is what people see. */
    void sent(Transaction transaction, OutgoingMessage message, int messageId, Instant nextChange) {
        transaction.update(
                "update outgoing_message set message_id = ?, sent_version = ?, attempts = 0, problem = null, due_at = ?,"
                        + " state = case when version = ? then 'SENT' else 'WAITING' end where message_key = ?",
                messageId,
                message.version(),
                nextChange,
                message.version(),
                message.key());
    }

    /** Writes down that a message could not be sent now. */
    void postpone(Transaction transaction, OutgoingMessage message, Instant due, String problem) {
        transaction.update(
                "update outgoing_message set attempts = attempts + 1, due_at = ?, problem = ? where message_key = ?",
                due,
                problem,
                message.key());
    }

    /** Gives a message up. */
    void drop(Transaction transaction, String key, String problem) {
        transaction.update(
                "update outgoing_message set state = 'DROPPED', problem = ? where message_key = ?", problem, key);
    }

    /** Gives up everything that waits. */
    public void dropAll(Transaction transaction, String problem) {
        transaction.update(
                "update outgoing_message set state = 'DROPPED', problem = ? where state = 'WAITING'", problem);
    }

    /** Gives up everything that waits for a chat. */
    void dropChat(Transaction transaction, long chatId, String problem) {
        transaction.update(
                "update outgoing_message set state = 'DROPPED', problem = ? where chat_id = ? and state = 'WAITING'",
                problem,
                chatId);
    }

    private String insertShown(Transaction transaction, long chatId, int messageId) {
        String key = "shown:" + chatId + ":" + messageId;
        put(transaction, key, chatId, Content.Text.of(""));
        transaction.update(
                "update outgoing_message set message_id = ?, sent_version = version, state = 'SENT' where message_key = ?",
                messageId,
                key);
        return key;
    }

    private void insert(Transaction transaction, MessageRequest request, String content) {
        transaction.update(
                "insert into outgoing_message (message_key, chat_id, content, reply_to, version, sent_version,"
                        + " state, attempts, changed_at, due_at) values (?, ?, ?, ?, 1, 0, 'WAITING', 0, ?, ?)",
                request.key(),
                request.chatId(),
                content,
                request.replyTo(),
                clock.instant(),
                clock.instant());
    }

    /** A message that already waits keeps its place in the queue, however often it changes. */
    private void change(Transaction transaction, String key, String content) {
        transaction.update(
                "update outgoing_message set content = ?, version = version + 1,"
                        + " changed_at = case when state = 'WAITING' then changed_at else ? end,"
                        + " state = case when state = 'DROPPED' then state else 'WAITING' end where message_key = ?",
                content,
                clock.instant(),
                key);
    }

    private static OutgoingMessage read(ResultSet row) throws SQLException {
        int messageId = row.getInt("message_id");
        return new OutgoingMessage(
                row.getString("message_key"),
                row.getLong("chat_id"),
                Json.read(row.getString("content"), Content.class),
                Transaction.text(row, "reply_to"),
                row.getInt("version"),
                messageId == 0 ? Optional.empty() : Optional.of(messageId),
                row.getInt("attempts"),
                Optional.of(row.getInt("topic")).filter(topic -> topic != 0));
    }
}
