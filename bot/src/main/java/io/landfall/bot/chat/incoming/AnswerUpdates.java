package io.landfall.bot.chat.incoming;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.PersonNames;
import io.landfall.bot.state.person.Persons;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers stored updates in their order. An answer and the note that the update was answered are one transaction, so
 * each update is answered once, whenever the process dies.
 */
public final class AnswerUpdates {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerUpdates.class);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_CLEANUPS = Duration.ofHours(1);

    private final Database database;
    private final IncomingUpdates updates;
    private final RefusedUsers refusedUsers;
    private final Entrance entrance;
    private final PersonNames names;
    private final SenderChats senders;
    private final CommandRecords records;
    private final IncomingHandler handler;
    private final OutgoingMessages messages;
    private final Chats chats;

    public AnswerUpdates(
            Database database,
            Persons persons,
            PersonNames names,
            Datasets datasets,
            CommandRecords records,
            IncomingHandler handler,
            OutgoingMessages messages,
            Chats chats,
            Clock clock) {
        this.database = database;
        this.updates = new IncomingUpdates(clock);
        this.refusedUsers = new RefusedUsers(clock);
        this.entrance = new Entrance(persons, refusedUsers, records, messages);
        this.senders = new SenderChats(persons, datasets, handler, messages, clock);
        this.names = names;
        this.records = records;
        this.handler = handler;
        this.messages = messages;
        this.chats = chats;
    }

    /** Answers all that is stored; returns how long there will be nothing to do. */
    public Duration answerStored() {
        Optional<IncomingUpdates.Stored> next = database.inTransaction(updates::next);
        while (next.isPresent()) {
            answer(next.get());
            next = database.inTransaction(updates::next);
        }
        return IDLE;
    }

    /** Forgets what is old; returns when to do it again. */
    public Duration forgetOld() {
        database.change(transaction -> {
            updates.forgetOld(transaction);
            refusedUsers.forgetOld(transaction);
        });
        return BETWEEN_CLEANUPS;
    }

    private void answer(IncomingUpdates.Stored stored) {
        try {
            database.change(transaction -> {
                reactInTopic(transaction, stored.key(), stored.incoming());
                updates.done(transaction, stored.key(), Optional.empty());
            });
        } catch (RuntimeException e) {
            if (e instanceof DatabaseException failure && !failure.isRefusal()) {
                throw e;
            }
            // A defect of ours: it would come back at every try, so the update is set aside and the next one taken.
            LOG.error("update {} can't be answered and is set aside", stored.key(), e);
            database.change(transaction -> updates.done(transaction, stored.key(), Optional.of(e.toString())));
        }
    }

    private void reactInTopic(Transaction transaction, String key, Incoming incoming) {
        Runnable answer = () -> react(transaction, key, incoming);
        if (incoming instanceof Incoming.TextMessage said && said.topic().isPresent()) {
            messages.inTopic(transaction, said.chatId(), said.topic().get(), answer);
        } else if (incoming instanceof Incoming.PressedButton pressed
                && pressed.topic().isPresent()) {
            messages.inTopic(transaction, pressed.chatId(), pressed.topic().get(), answer);
        } else {
            answer.run();
        }
    }

    private void react(Transaction transaction, String key, Incoming incoming) {
        if (senders.answer(transaction, key, incoming)) {
            return;
        }
        if (incoming instanceof Incoming.TextMessage said) {
            if (!isForTheBot(said)) {
                return;
            }
            entrance.author(transaction, key, said).ifPresent(person -> {
                chats.open(transaction, said.chatId());
                said.userName().ifPresent(name -> names.note(transaction, person.id(), name));
                said.language().ifPresent(language -> messages.meet(transaction, said.chatId(), language));
                said.topic()
                        .filter(topic -> said.text().strip().matches("/(start|messages)(@\\w+)?"))
                        .ifPresent(topic -> chats.notifyIn(transaction, said.chatId(), topic));
                handler.answerText(transaction, key, said, person);
            });
        } else if (incoming instanceof Incoming.PressedButton pressed) {
            Optional<Person> person = entrance.known(transaction, pressed.userId());
            if (person.isEmpty()) {
                records.refuse(transaction, key, pressed.userId(), pressed.action());
                messages.put(
                        transaction,
                        "toast:" + key,
                        pressed.chatId(),
                        new Content.Toast(
                                pressed.callbackId(),
                                messages.texts(transaction, pressed.chatId()).get("refused")));
                return;
            }
            handler.answerButton(transaction, key, pressed, person.get());
        } else if (incoming instanceof Incoming.Moved moved) {
            chats.move(transaction, moved.oldId(), moved.newId());
        } else if (incoming instanceof Incoming.Membership membership) {
            if (!membership.member()) {
                chats.close(transaction, membership.chatId(), "the bot was blocked or removed there");
            } else if (entrance.known(transaction, membership.userId()).isPresent()) {
                chats.open(transaction, membership.chatId());
            }
        }
    }

    /** In a private chat everything is; in a group, where the chat is not the person, commands are. */
    private static boolean isForTheBot(Incoming.TextMessage said) {
        return said.chatId() == said.userId() || said.looksLikeCommand();
    }
}
