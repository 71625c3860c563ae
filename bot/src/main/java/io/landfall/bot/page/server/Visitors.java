package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.javalin.http.Cookie;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import io.javalin.http.SameSite;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.Logins;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Role;
import io.landfall.contract.settings.WebAccess;
import io.landfall.contract.text.SecretCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who looks at the pages. On this machine, everybody may do everything. Where other machines see the pages, every request but
 * those of the login, of tokens and of senders' links needs a person who is logged in.
 */
public final class Visitors implements WebFeature {
    /** Begins the addresses that check a token themselves. No cookie counts there. */
    public static final String OF_PROGRAMS = "/api/";

    /** Is open to all under any name of the machine, since monitors often ask by IP address. */
    public static final String HEALTH = "/health";

    /** The visitor of pages that have no login. */
    public static final Person EVERYBODY = new Person(0, "", Role.ADMIN, List.of());

    private static final String COOKIE = "session";
    private static final String PERSON = "person";

    /** Browsers and systems also name those that they descend from, so the more special ones come first. */
    private static final List<String> BROWSERS = List.of("YaBrowser", "Edg", "Firefox", "Chrome", "Safari");

    private static final List<String> SYSTEMS = List.of("Android", "iPhone", "iPad", "Windows", "Mac", "Linux");

    private final Database database;
    private final Logins logins;
    private final WebAccess access;
    private final boolean hasTelegram;

    /** Knows people by the cookies of their logins. */
    public Visitors(Database database, Logins logins, WebAccess access, boolean hasTelegram) {
        this.database = database;
        this.logins = logins;
        this.access = access;
        this.hasTelegram = hasTelegram;
    }

    /** Who sent a request. */
    public static Person of(Context context) {
        return Objects.requireNonNullElse(context.attribute(PERSON), Person.ANONYMOUS);
    }

    public static String loginId(Context context) {
        return code(context).map(SecretCode::sha256).orElse("");
    }

    private static Optional<SecretCode> code(Context context) {
        return Optional.ofNullable(context.cookie(COOKIE)).map(SecretCode::new);
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        OwnPagesOnly own = new OwnPagesOnly(access.address());
        routes.before(context -> {
            context.header("Referrer-Policy", "strict-origin").header("X-Content-Type-Options", "nosniff");
            if (context.path().equals(HEALTH)) {
                return;
            }
            own.checkHost(context);
            if (!context.path().startsWith(Pages.OF_SENDERS)) { // the link is the proof there, and no cookie counts
                own.checkOrigin(context);
                check(context);
            }
        });
        routes.beforeMatched(new OwnDatasetsOnly(database)::check);
    }

    private void check(Context context) {
        String path = context.path();
        if (access.address().isEmpty()) {
            context.attribute(PERSON, EVERYBODY);
            return;
        }
        if (path.startsWith("/assets/") || path.startsWith(OF_PROGRAMS)) {
            return;
        }
        boolean isLogin = path.equals("/login") || path.startsWith("/login/");
        Optional<Person> person = code(context)
                .filter(any -> !isLogin)
                .flatMap(code -> database.inTransaction(transaction -> logins.person(transaction, code)));
        if (person.isPresent()) {
            context.attribute(PERSON, person.get());
            return;
        }
        Optional.ofNullable(context.queryParam("language")).ifPresent(language -> Pages.speak(context, language));
        if (!isLogin) {
            String query = context.queryString();
            showLogin(
                    context.status(HttpStatus.UNAUTHORIZED),
                    Map.of(
                            "next",
                            context.method().equals(HandlerType.GET)
                                    ? path + (query == null ? "" : "?" + query)
                                    : "/"));
            context.skipRemainingHandlers();
        }
    }

    /** Answers with the form for logging in. */
    public void showLogin(Context context, Map<String, Object> values) {
        Map<String, Object> all = new HashMap<>(values);
        all.put("hasTelegram", hasTelegram);
        Pages.show(context, "account/login", all);
    }

    public void logIn(Transaction transaction, Context context, long personId) {
        Cookie cookie = new Cookie(
                COOKIE, logins.begin(transaction, personId, browser(context)).text());
        cookie.setMaxAge((int) Logins.SESSION.toSeconds());
        cookie.setHttpOnly(true);
        cookie.setSecure(access.isHttps());
        cookie.setSameSite(SameSite.LAX);
        context.cookie(cookie);
    }

    private static String browser(Context context) {
        String agent = Objects.requireNonNullElse(context.userAgent(), "");
        return Stream.of(BROWSERS, SYSTEMS)
                .flatMap(names -> names.stream().filter(agent::contains).limit(1))
                .collect(Collectors.joining(", "))
                .replace("Edg", "Edge");
    }
}
