package io.landfall.bot.page.account;

import static io.landfall.bot.page.account.WebAccounts.field;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.text.SecretCode;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The page behind a link, on which one chooses a password, and a name if the link is an invitation. */
record JoinPage(WebAccounts web) implements WebFeature {
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(AccountLinks.PATH + "{code}", context -> withLink(context, link -> show(context, link, "")));
        routes.post(AccountLinks.PATH + "{code}", context -> withLink(context, link -> join(context, link)));
    }

    private void withLink(Context context, Consumer<AccountLinks.Link> action) {
        web.database
                .inTransaction(transaction -> find(transaction, context))
                .ifPresentOrElse(action, () -> LoginPages.showUsedLink(web, context));
    }

    private Optional<AccountLinks.Link> find(Transaction transaction, Context context) {
        return web.links.find(transaction, new SecretCode(context.pathParam("code")));
    }

    private String name(Context context, AccountLinks.Link link) {
        return link.personId()
                .flatMap(id -> web.database.inTransaction(transaction -> web.persons.find(transaction, id)))
                .map(Person::name)
                .orElse(field(context, "name"));
    }

    private void show(Context context, AccountLinks.Link link, String problem) {
        Pages.show(
                context,
                "account/join",
                Map.of(
                        "link",
                        link,
                        "name",
                        name(context, link),
                        "problem",
                        problem,
                        "minLength",
                        Passwords.MIN_LENGTH));
    }

    private void join(Context context, AccountLinks.Link link) {
        Texts texts = Pages.texts(context);
        String name = name(context, link);
        String password = field(context, "password");
        Optional<String> problem = Accounts.isName(name)
                ? Passwords.problem(password, field(context, "again"), name, texts)
                : Optional.of(texts.get("account.bad-name"));
        if (problem.isEmpty()) {
            String hash = web.passwords.hash(password);
            problem = web.database
                    .inTransaction(transaction -> save(transaction, context, name, hash))
                    .map(texts::get);
        }
        if (problem.isPresent()) {
            show(context.status(HttpStatus.BAD_REQUEST), link, problem.get());
            return;
        }
        web.passwords.forgetTries(name);
        context.redirect("/", HttpStatus.SEE_OTHER);
    }

    /** Returns the key of a problem's text. Another request may have used the link while the password was hashed. */
    private Optional<String> save(Transaction transaction, Context context, String name, String hash) {
        Optional<AccountLinks.Link> link = find(transaction, context);
        if (link.isEmpty()) {
            return Optional.of("account.used");
        }
        Optional<Person> known = link.get().personId().flatMap(id -> web.persons.find(transaction, id));
        if (known.isPresent()) {
            web.accounts.changePassword(transaction, known.get().id(), hash);
        } else if (web.accounts.named(transaction, name).isPresent()) {
            return Optional.of("account.taken");
        }
        Person person = known.orElseGet(() -> web.accounts.create(transaction, link.get(), name, hash));
        web.links.useUp(transaction, link.get());
        web.note(
                transaction,
                person.onThePage(),
                known.isPresent() ? "password" : "person",
                person.name() + " " + person.role().word());
        web.visitors.logIn(transaction, context, person.id());
        return Optional.empty();
    }
}
