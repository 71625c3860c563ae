package io.landfall.bot.web;

import io.javalin.http.Context;
import io.javalin.http.Cookie;
import io.javalin.http.HttpStatus;
import io.javalin.http.SameSite;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.command.BotCommand;
import io.landfall.bot.command.CommandCall;
import io.landfall.bot.database.Database;
import io.landfall.bot.database.Transaction;
import io.landfall.bot.outgoing.Content;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.bot.person.Person;
import io.landfall.bot.person.Persons;
import io.landfall.bot.person.SecretCode;
import io.landfall.bot.text.HtmlText;
import io.landfall.contract.command.Role;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Who looks at the pages. On this machine, everybody may do everything. Where other machines see the pages, people open them
 * with a link that the bot gives them with {@code /web}, and may do what they may do in the chat.
 */
public final class Visitors implements WebFeature, BotCommand {
    private static final Duration LINK = Duration.ofMinutes(10);
    private static final Duration SESSION = Duration.ofDays(30);
    private static final String COOKIE = "session";
    private static final String PERSON = "person";
    private static final Person EVERYBODY = new Person(0, "", Role.ADMIN, List.of());

    private final Database database;
    private final Persons persons;
    private final OutgoingMessages messages;
    private final Optional<URI> address;
    private final URI local;
    private final Clock clock;

    /**
     * Knows people by the links that they got.
     *
     * @param address where other machines see the pages, if they do
     * @param local where this machine sees them
     */
    public Visitors(
            Database database,
            Persons persons,
            OutgoingMessages messages,
            Optional<URI> address,
            URI local,
            Clock clock) {
        this.database = database;
        this.persons = persons;
        this.messages = messages;
        this.address = address;
        this.local = local;
        this.clock = clock;
    }

    /** Who sent a request. */
    public static Person of(Context context) {
        return Objects.requireNonNull(context.attribute(PERSON), "each request was checked");
    }

    @Override
    public String word() {
        return "web";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        HtmlText text = new HtmlText(asked.texts());
        if (address.isEmpty()) {
            return Content.Text.of(text.say("web.local", local.toString()).markup());
        }
        URI link = address.get()
                .resolve("/login/"
                        + keep(transaction, asked.person().id(), LINK, true).text());
        return Content.Text.of(
                text.say("web.link", LINK.toMinutes(), link.toString()).markup());
    }

    private SecretCode keep(Transaction transaction, long userId, Duration valid, boolean isLink) {
        SecretCode code = SecretCode.random();
        transaction.update("delete from web_login where ends_at < ?", clock.instant());
        transaction.update(
                "insert into web_login (code_sha256, user_id, ends_at, is_link) values (?, ?, ?, ?)",
                code.sha256(),
                userId,
                clock.instant().plus(valid),
                isLink);
        return code;
    }

    private Optional<Person> find(Transaction transaction, SecretCode code, boolean isLink) {
        return transaction
                .first(
                        "select user_id from web_login where code_sha256 = ? and ends_at >= ? and is_link = ?",
                        row -> row.getLong(1),
                        code.sha256(),
                        clock.instant(),
                        isLink)
                .flatMap(id -> persons.find(transaction, id));
    }

    /** What may be seen without a login comes first; then each request needs a person. */
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        OwnPagesOnly own = new OwnPagesOnly(address);
        routes.before(own::check);
        routes.before(this::check);
        routes.get("/login/{code}", context -> Pages.show(context, "login", Map.of("code", context.pathParam("code"))));
        routes.post("/login/{code}", this::login);
    }

    private void check(Context context) {
        if (address.isEmpty()) {
            context.attribute(PERSON, EVERYBODY);
            return;
        }
        Optional<Person> person = Optional.ofNullable(context.cookie(COOKIE))
                .flatMap(code -> database.inTransaction(transaction -> find(transaction, new SecretCode(code), false)));
        boolean isOpen = context.path().startsWith("/login/") || context.path().startsWith("/assets/")
                || context.path().startsWith(Pages.OF_SENDERS);
        // The lists show all datasets. Who may see some of them only has the bot.
        context.attribute(PERSON, person.orElse(new Person(0, "", Role.VIEWER, List.of())));
        if (!isOpen && person.filter(Person::seesAll).isEmpty()) {
            context.status(HttpStatus.UNAUTHORIZED);
            Pages.show(context, "login", Map.of("code", ""));
            context.skipRemainingHandlers();
        }
    }

    /** A link is used up by a button, as chats open links by themselves in order to show what is behind them. */
    private void login(Context context) {
        SecretCode link = new SecretCode(context.pathParam("code"));
        Optional<SecretCode> session = database.inTransaction(transaction -> {
            Optional<Person> person = find(transaction, link, true);
            transaction.update("delete from web_login where code_sha256 = ?", link.sha256());
            return person.map(who -> {
                Pages.speak(context, messages.texts(transaction, who.id()).language());
                return keep(transaction, who.id(), SESSION, false);
            });
        });
        if (session.isEmpty()) {
            context.status(HttpStatus.UNAUTHORIZED);
            Pages.show(context, "login", Map.of("code", ""));
            return;
        }
        Cookie cookie = new Cookie(COOKIE, session.get().text());
        cookie.setMaxAge((int) SESSION.toSeconds());
        cookie.setHttpOnly(true);
        cookie.setSecure("https".equals(address.map(URI::getScheme).orElse("")));
        cookie.setSameSite(SameSite.LAX);
        context.cookie(cookie).redirect("/");
    }
}
