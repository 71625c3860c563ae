package io.landfall.bot.chat.people;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;

/** {@code /people}: who was let in, with a button that lets each out again. */
public final class PeopleCommand implements BotCommand {
    private static final int MOST = 40;
    private static final int LONGEST_LABEL = 30;

    private final Persons persons;
    private final Datasets datasets;

    public PeopleCommand(Persons persons, Datasets datasets) {
        this.persons = persons;
        this.datasets = datasets;
    }

    @Override
    public String word() {
        return "people";
    }

    @Override
    public Role role() {
        return Role.ADMIN;
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        return list(persons.letIn(transaction), datasets, asked.texts());
    }

    static Content.Text list(List<Person> people, Datasets datasets, Texts texts) {
        HtmlText text = new HtmlText(texts).say("people").line();
        List<List<Button>> buttons = new ArrayList<>();
        for (Person person : people.subList(0, Math.min(MOST, people.size()))) {
            text.text("• ").title(name(person)).text(" – " + texts.role(person.role()));
            person.datasets().forEach(dataset -> text.text(", ").title(datasets.title(dataset)));
            text.line();
            buttons.add(List.of(PersonButton.of(
                    texts.get("people.out", UntrustedText.line(name(person), LONGEST_LABEL)),
                    person.id(),
                    PersonButton.OUT)));
        }
        if (people.isEmpty()) {
            text.say("people.none").line();
        }
        text.line().say("people.invite");
        return new Content.Text(text.markup(), buttons, false);
    }

    private static String name(Person person) {
        return person.name().isEmpty() ? Long.toString(person.id()) : person.name();
    }
}
