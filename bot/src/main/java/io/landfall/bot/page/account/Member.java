package io.landfall.bot.page.account;

import io.landfall.bot.state.person.Person;

/**
 * A person in the list of people.
 *
 * @param logins how many browsers are logged in
 * @param isFixed whether the reader can't change the role: it is the reader's own, or that of an admin of the settings
 */
public record Member(Person person, int logins, boolean isFixed) {
    /** The name, or Telegram's number if there is none. */
    public String name() {
        return person.name().isEmpty() ? Long.toString(person.id()) : person.name();
    }
}
