package io.landfall.bot.page.account;

import io.javalin.http.Context;
import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Logins;
import io.landfall.bot.state.person.Persons;
import io.landfall.contract.settings.WebAccess;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The pages and the command for people with a password, and what they share. */
public final class WebAccounts {
    final Database database;
    final Persons persons;
    final Logins logins;
    final Visitors visitors;
    final Accounts accounts;
    final AccountLinks links;
    final Passwords passwords;
    final Clock clock;
    private final Optional<URI> address;

    /** Without an address for other machines there are no logins. */
    public WebAccounts(Database database, Persons persons, WebAccess access, boolean hasTelegram, Clock clock) {
        this.database = database;
        this.persons = persons;
        this.logins = new Logins(persons, clock);
        this.visitors = new Visitors(database, logins, access, hasTelegram);
        this.accounts = new Accounts(persons);
        this.links = new AccountLinks(clock);
        this.passwords = new Passwords(clock);
        this.clock = clock;
        this.address = access.address();
    }

    /** The check of all requests, and the pages of logins and people. */
    public WebFeature pages(WebCommands commands, Datasets datasets, OutgoingMessages messages) {
        return routes -> {
            visitors.addTo(routes);
            new LoginPages(this, messages).addTo(routes);
            if (address.isPresent()) {
                List.of(new JoinPage(this), new AccountPage(this), new PeoplePage(this, commands, datasets))
                        .forEach(page -> page.addTo(routes));
            }
        };
    }

    /** {@code /web}; {@code local} is where this machine sees the pages. */
    public BotCommand chatCommand(URI local) {
        return new WebLinkCommand(logins, address, local);
    }

    /** Executes the command {@code login}. */
    public OwnCommands.Handler handler() {
        return new LoginHandler(this);
    }

    /** An account's link without its code. */
    Optional<String> linkStart() {
        return address.map(page -> page.resolve(AccountLinks.PATH).toString());
    }

    /** Enters a change into the record of commands. */
    void note(Transaction transaction, String by, String verb, String arguments) {
        new CommandRecords(clock).done(transaction, WebCommands.newId(), by, verb, arguments);
    }

    static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.formParam(name), "");
    }
}
