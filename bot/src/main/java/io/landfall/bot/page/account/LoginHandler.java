package io.landfall.bot.page.account;

import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.control.OwnCommands.Result;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Accepts the link that {@code ./landfall login} made. Kafka keeps commands and may deliver them again, so a command has only the
 * hash of the code, and the time at which it expires.
 */
record LoginHandler(WebAccounts web) implements OwnCommands.Handler {
    @Override
    public Result execute(Transaction transaction, Request request) {
        Optional<String> start = web.linkStart();
        if (start.isEmpty()) {
            return Result.refused(Message.of("login.none"));
        }
        Instant now = web.clock.instant();
        Instant end = Instant.ofEpochSecond(Math.min(
                request.get(Argument.UNTIL), now.plus(AccountLinks.SHORT_LIFE).getEpochSecond()));
        if (end.isBefore(now)) {
            return Result.refused(Message.of("login.expired"));
        }
        boolean isFirst = request.find(Argument.FIRST).orElse(false);
        if (isFirst && web.accounts.hasAdmin(transaction)) {
            return Result.refused(Message.of("login.has-admin"));
        }
        Optional<String> name = request.find(Argument.PERSON);
        Optional<Long> id =
                name.flatMap(given -> web.accounts.named(transaction, given)).map(Accounts.Account::id);
        if (name.isPresent() && id.isEmpty()) {
            return Result.refused(Message.of("login.unknown").with("name", name.get()));
        }
        Role role = id.flatMap(known -> web.persons.find(transaction, known))
                .map(Person::role)
                .orElse(Role.ADMIN);
        web.links.add(
                transaction,
                new AccountLinks.Link(request.get(Argument.CODE_HASH), id, role, List.of(), end),
                isFirst ? AccountLinks.FIRST_START : AccountLinks.COMMAND_LINE);
        web.note(transaction, "cli", "login", name.orElse(""));
        return Result.done(Message.of("login.link").with("start", start.get()));
    }
}
