package io.landfall.bot.page.account;

import static io.landfall.bot.page.account.WebAccounts.field;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import java.util.Map;
import java.util.Optional;

/** A person's own logins and password. */
record AccountPage(WebAccounts web) implements WebFeature {
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/account", this::show);
        routes.post("/account/password", this::changePassword);
        routes.post("/account/logins/{id}/end", context -> {
            web.database.change(transaction ->
                    web.logins.end(transaction, Visitors.of(context).id(), context.pathParam("id")));
            context.redirect(
                    context.pathParam("id").equals(Visitors.loginId(context)) ? "/login" : "/account",
                    HttpStatus.SEE_OTHER);
        });
    }

    private void show(Context context) {
        Pages.show(
                context,
                "account/own",
                Map.of(
                        "logins",
                        web.database.inTransaction(transaction ->
                                web.logins.of(transaction, Visitors.of(context).id())),
                        "current",
                        Visitors.loginId(context),
                        "minLength",
                        Passwords.MIN_LENGTH,
                        "changed",
                        context.queryParam("changed") != null));
    }

    private void changePassword(Context context) {
        Person person = Visitors.of(context);
        Texts texts = Pages.texts(context);
        if (!person.hasPassword()) {
            throw new NotFoundResponse();
        }
        Optional<String> problem =
                Passwords.problem(field(context, "password"), field(context, "again"), person.name(), texts);
        if (problem.isPresent()) {
            context.status(HttpStatus.BAD_REQUEST).result(problem.get());
            return;
        }
        Passwords.Verdict verdict = web.passwords.check(
                context,
                person.name(),
                field(context, "old"),
                web.database.inTransaction(transaction -> web.accounts.named(transaction, person.name())));
        if (verdict != Passwords.Verdict.RIGHT) {
            context.result(LoginPages.refuse(context, verdict, "account.wrong-old"));
            return;
        }
        String hash = web.passwords.hash(field(context, "password"));
        web.database.change(transaction -> {
            web.accounts.changePassword(transaction, person.id(), hash);
            web.note(transaction, person.onThePage(), "password", person.name());
            web.visitors.logIn(transaction, context, person.id());
        });
        context.result(texts.get("account.changed"));
    }
}
