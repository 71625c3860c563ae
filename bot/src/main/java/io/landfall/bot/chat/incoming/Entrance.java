package io.landfall.bot.chat.incoming;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out who writes. People without access can bring an invitation; for all others the admins are asked. */
final class Entrance {
    private static final Pattern INVITATION = Pattern.compile("/start\\s+([A-Za-z0-9_-]{10,64})\\s*");

    private final Persons persons;
    private final RefusedUsers refused;
    private final CommandRecords records;
    private final OutgoingMessages messages;

    Entrance(Persons persons, RefusedUsers refused, CommandRecords records, OutgoingMessages messages) {
        this.persons = persons;
        this.refused = refused;
        this.records = records;
        this.messages = messages;
    }

    /** The person behind an id, if there is access. */
    Optional<Person> known(Transaction transaction, long id) {
        return persons.find(transaction, id);
    }

    /** Who wrote a message; empty if they were refused. */
    Optional<Person> author(Transaction transaction, String key, Incoming.TextMessage said) {
        boolean anonymous = said.otherAuthor().equals(Optional.of(Incoming.OtherAuthor.FOR_CHAT));
        Optional<Person> person =
                anonymous ? Optional.empty() : known(transaction, said.userId()).or(() -> invited(transaction, said));
        if (person.isEmpty()) {
            refuse(transaction, key, said, anonymous);
        }
        return person;
    }

    private Optional<Person> invited(Transaction transaction, Incoming.TextMessage said) {
        return invitation(said)
                .flatMap(code -> persons.accept(
                        transaction, code, said.userId(), said.userName().orElse("")));
    }

    /** The code of the invitation that a message brings. */
    static Optional<String> invitation(Incoming.TextMessage said) {
        Matcher invitation = INVITATION.matcher(said.text());
        return said.looksLikeCommand() && invitation.matches() ? Optional.of(invitation.group(1)) : Optional.empty();
    }

    private void refuse(Transaction transaction, String key, Incoming.TextMessage said, boolean anonymous) {
        records.refuse(transaction, key, said.userId(), said.text());
        List<Long> admins = anonymous ? List.of() : persons.admins(transaction);
        Texts texts = said.language().map(Texts::in).orElseGet(messages::texts);
        Optional<String> refusal = refused.refusal(transaction, said.userId(), anonymous, !admins.isEmpty(), texts);
        if (refusal.isEmpty()) {
            return;
        }
        messages.put(transaction, "refusal:" + key, said.chatId(), Content.Text.of(refusal.get()));
        if (!admins.isEmpty()) {
            String name = said.userName().orElse("");
            persons.request(transaction, said.userId(), name);
            for (long admin : admins) {
                messages.put(
                        transaction,
                        "entry:" + said.userId() + ":" + admin,
                        admin,
                        question(said.userId(), name, messages.texts(transaction, admin)));
            }
        }
    }

    private static Content.Text question(long id, String name, Texts texts) {
        HtmlText text = new HtmlText(texts)
                .person(id, name.isEmpty() ? texts.get("person.somebody") : name)
                .text(" ")
                .say("person.asks")
                .line();
        List<Button> buttons = new ArrayList<>();
        for (Role role : Role.values()) {
            text.line().text("• ").bold(texts.role(role)).text(" ").say("role." + role.word());
            buttons.add(new Button(texts.role(role), "person:" + id + ":" + role.word()));
        }
        text.line().line().say("person.unsure");
        buttons.add(new Button(texts.get("person.no"), "person:" + id + ":out"));
        return new Content.Text(text.markup(), List.of(buttons), false);
    }
}
