package io.landfall.bot.chat.incoming;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.SecretCode;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * The private chats of senders. An account that only stands for a sender can send files and say which dataset they are for;
 * no command and no other button reaches the handler.
 */
public final class SenderChats {
    /** Begins the action of the buttons that choose a file's dataset. */
    private static final String CHOOSE_DATASET = "send:";

    private final Persons persons;
    private final Datasets datasets;
    private final IncomingHandler handler;
    private final OutgoingMessages messages;
    private final Clock clock;

    SenderChats(Persons persons, Datasets datasets, IncomingHandler handler, OutgoingMessages messages, Clock clock) {
        this.persons = persons;
        this.datasets = datasets;
        this.handler = handler;
        this.messages = messages;
        this.clock = clock;
    }

    /** Answers an update if it is a sender's; returns whether it was. */
    boolean answer(Transaction transaction, String key, Incoming incoming) {
        if (incoming instanceof Incoming.TextMessage said && said.chatId() == said.userId()) {
            return answerText(transaction, key, said);
        }
        if (incoming instanceof Incoming.PressedButton pressed
                && pressed.chatId() == pressed.userId()
                && pressed.action().startsWith(CHOOSE_DATASET)) {
            Optional<Person> sender = onlySender(transaction, persons, pressed.userId());
            sender.ifPresent(person -> handler.answerButton(transaction, key, pressed, person));
            return sender.isPresent();
        }
        return false;
    }

    private boolean answerText(Transaction transaction, String key, Incoming.TextMessage said) {
        Optional<SecretCode> code = Entrance.invitation(said).map(SecretCode::new);
        String name = said.userName().orElse("");
        Optional<Contact> invited =
                code.flatMap(secret -> Contacts.accept(transaction, secret, said.userId(), name, clock.instant()));
        Optional<Person> sender = onlySender(transaction, persons, said.userId());
        if (invited.isEmpty()
                && (sender.isEmpty()
                        || code.flatMap(secret -> persons.accept(transaction, secret.text(), said.userId(), name))
                                .isPresent())) {
            return false;
        }
        said.language().ifPresent(language -> messages.meet(transaction, said.chatId(), language));
        invited.map(Contact::language)
                .filter(language -> !language.isEmpty())
                .ifPresent(language -> messages.speak(transaction, said.chatId(), language));
        if (said.document().isPresent() || said.text().isEmpty()) {
            handler.answerText(transaction, key, said, sender.orElseThrow());
        } else {
            HtmlText text = new HtmlText(messages.texts(transaction, said.chatId())).say("contact.welcome");
            Contacts.ofAccount(transaction, said.userId())
                    .forEach(contact -> text.line()
                            .text("• ")
                            .dataset(datasets.title(contact.dataset()))
                            .text(" · ")
                            .title(contact.sender()));
            messages.put(transaction, "answer:" + key, said.chatId(), Content.Text.of(text.markup()));
        }
        return true;
    }

    /** The rights of an account that only stands for senders; empty for any other. */
    public static Optional<Person> onlySender(Transaction transaction, Persons persons, long userId) {
        List<String> theirs = Contacts.ofAccount(transaction, userId).stream()
                .map(Contact::dataset)
                .toList();
        return theirs.isEmpty() || persons.find(transaction, userId).isPresent()
                ? Optional.empty()
                : Optional.of(new Person(userId, "", Role.SENDER, theirs));
    }
}
