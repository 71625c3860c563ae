package io.landfall.bot.chat.people;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.util.List;
import java.util.Optional;

/** Lets a person in with a role, or out. */
public final class PersonButton implements ButtonAction {
    /** In place of a role: lets the person out, or not in. */
    static final String OUT = "out";

    private static final String WORD = "person";

    private final Persons persons;
    private final Datasets datasets;
    private final CommandRecords records;
    private final OutgoingMessages messages;

    public PersonButton(Persons persons, Datasets datasets, CommandRecords records, OutgoingMessages messages) {
        this.datasets = datasets;
        this.persons = persons;
        this.records = records;
        this.messages = messages;
    }

    static Button of(String label, long id, String role) {
        return new Button(label, WORD + ":" + id + ":" + role);
    }

    @Override
    public String word() {
        return WORD;
    }

    @Override
    public Role role() {
        return Role.ADMIN;
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String[] parts = press.argument().split(":", 2);
        if (parts.length != 2 || !parts[0].matches("\\d{1,18}")) {
            return press.texts().get("old-button");
        }
        long id = Long.parseLong(parts[0]);
        Optional<Role> role = Role.of(parts[1]);
        String change = id + " " + role.map(Role::word).orElse(OUT);
        records.done(transaction, press.key(), "telegram:" + press.person().id(), WORD, change);
        String name = persons.requestedName(transaction, id);
        String shown = name.isEmpty() ? press.texts().get("person.somebody") : name;
        if (role.isEmpty()) {
            boolean wasIn = persons.remove(transaction, id);
            messages.put(
                    transaction,
                    press.messageKey(),
                    press.chatId(),
                    wasIn
                            ? PeopleCommand.list(persons.letIn(transaction), datasets, press.texts())
                            : Content.Text.of(new HtmlText(press.texts())
                                    .say("person.out", shown)
                                    .markup()));
            return "";
        }
        Person person = new Person(id, name, role.get(), List.of());
        persons.letIn(transaction, person);
        messages.put(
                transaction,
                press.messageKey(),
                press.chatId(),
                Content.Text.of(new HtmlText(press.texts())
                        .say(
                                "person.in",
                                shown,
                                press.texts().role(role.get()),
                                press.texts().get("role." + role.get().word()))
                        .markup()));
        Texts theirs = messages.texts(transaction, id);
        messages.put(
                transaction,
                "welcome:" + press.key(),
                id,
                Content.Text.of(theirs.get(
                        "person.welcome",
                        theirs.role(role.get()),
                        theirs.get("role." + role.get().word()))));
        return "";
    }
}
