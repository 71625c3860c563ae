package io.landfall.bot.page.account;

import static io.landfall.bot.page.account.WebAccounts.field;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.contract.text.SecretCode;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Logs people in, by a password or by a link of the chat. */
record LoginPages(WebAccounts web, OutgoingMessages messages) implements WebFeature {
    /** Browsers take {@code //host} and {@code /\host} for other sites. */
    private static final Pattern OWN_PAGE = Pattern.compile("/(?![/\\\\])[!-~]{0,2000}");

    /** Anyone can post here, and a form is read into memory. */
    private static final int MAX_FORM_BYTES = 16 * 1024;

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/login", context -> web.visitors.showLogin(context, Map.of()));
        routes.post("/login", this::byPassword);
        routes.get("/login/{code}", context -> Pages.show(context, "account/enter", Map.of()));
        routes.post("/login/{code}", this::byLink);
    }

    private void byPassword(Context context) {
        if (context.req().getContentLengthLong() > MAX_FORM_BYTES || context.header("Transfer-Encoding") != null) {
            context.status(HttpStatus.CONTENT_TOO_LARGE);
            return;
        }
        String name = field(context, "name");
        String next = Optional.of(field(context, "next"))
                .filter(OWN_PAGE.asMatchPredicate())
                .orElse("/");
        Optional<Accounts.Account> account =
                web.database.inTransaction(transaction -> web.accounts.named(transaction, name));
        Passwords.Verdict verdict = web.passwords.check(context, name, field(context, "password"), account);
        if (verdict != Passwords.Verdict.RIGHT) {
            web.visitors.showLogin(
                    context, Map.of("name", name, "next", next, "problem", refuse(context, verdict, "account.wrong")));
            return;
        }
        web.database.change(transaction -> {
            if (web.accounts.named(transaction, name).equals(account)) { // unless the password was changed meanwhile
                web.visitors.logIn(transaction, context, account.orElseThrow().id());
            }
        });
        context.redirect(next, HttpStatus.SEE_OTHER);
    }

    /** Sets the status for a password that was not accepted, and returns the reason. */
    static String refuse(Context context, Passwords.Verdict verdict, String keyIfWrong) {
        if (verdict == Passwords.Verdict.WRONG) {
            return Pages.texts(context.status(HttpStatus.UNAUTHORIZED)).get(keyIfWrong);
        }
        context.status(HttpStatus.TOO_MANY_REQUESTS).header("Retry-After", Long.toString(Passwords.WINDOW.toSeconds()));
        return Pages.texts(context).get("account.too-many", Passwords.WINDOW.toMinutes());
    }

    /** A link is used up by a button, as chats open links by themselves in order to show what is behind them. */
    private void byLink(Context context) {
        Optional<String> language = web.database.inTransaction(transaction -> web.logins
                .useLink(transaction, new SecretCode(context.pathParam("code")))
                .map(person -> {
                    web.visitors.logIn(transaction, context, person.id());
                    return messages.texts(transaction, person.id()).language();
                }));
        if (language.isEmpty()) {
            showUsedLink(web, context);
            return;
        }
        Pages.speak(context, language.get());
        context.redirect("/");
    }

    static void showUsedLink(WebAccounts web, Context context) {
        web.visitors.showLogin(
                context.status(HttpStatus.UNAUTHORIZED),
                Map.of("problem", Pages.texts(context).get("account.used")));
    }
}
