package io.landfall.bot.page.server;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Renders the templates of {@code src/main/jte}, which escape every value by its place. */
public final class Pages {
    /** Begins the addresses that a sender's link opens. They need no login, and must not be logged. */
    public static final String OF_SENDERS = "/send/";

    private static final TemplateEngine ENGINE = TemplateEngine.createPrecompiled(ContentType.Html);

    private static final String LANGUAGE = "language";
    private static final String AUTHORS = "authors";
    private static final String STARTING = "starting";

    private Pages() {}

    /** Answers with a page. Templates have the parameters {@code texts} and {@code person}. */
    public static void show(Context context, String template, Map<String, Object> values) {
        Map<String, Object> parameters = new HashMap<>(values);
        parameters.put("texts", texts(context));
        parameters.put("person", Visitors.of(context));
        StringOutput output = new StringOutput();
        ENGINE.render(template + ".jte", parameters, output);
        context.header("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; form-action 'self'")
                .header("Cache-Control", "no-store")
                .html(output.toString());
    }

    /** The texts in the reader's language: that of a cookie, or else of the browser. */
    public static Texts texts(Context context) {
        return Texts.in(Optional.ofNullable(context.<String>attribute(LANGUAGE))
                        .or(() -> Optional.ofNullable(context.cookie(LANGUAGE)))
                        .or(() -> Optional.ofNullable(context.header("Accept-Language"))
                                .map(accepted -> accepted.split("[,;]", 2)[0]))
                        .orElse(""))
                .naming(Objects.requireNonNullElse(
                        context.<UnaryOperator<String>>attribute(AUTHORS), author -> author));
    }

    /** Has all pages show the authors of changes by these names. */
    public static WebFeature naming(UnaryOperator<String> authors) {
        return routes -> routes.before(context -> context.attribute(AUTHORS, authors));
    }

    /** Chooses the language of this answer and of the browser's later ones. */
    public static void speak(Context context, String tag) {
        String language = Texts.in(tag).language();
        speakOnce(context, language);
        context.cookie(LANGUAGE, language, (int) Duration.ofDays(365).toSeconds());
    }

    static void notFound(Context context) {
        show(context, "missing", Map.of());
    }

    /** Until the contracts are read, no one knows whether a page of a dataset is missing: the browser asks again. */
    public static WebFeature startingUntil(BooleanSupplier areContractsRead) {
        return routes -> routes.before(context -> context.attribute(STARTING, !areContractsRead.getAsBoolean()))
                .after("/datasets/{dataset}/*", context -> {
                    if (context.status() == HttpStatus.NOT_FOUND && Objects.equals(context.attribute(STARTING), true)) {
                        context.status(HttpStatus.SERVICE_UNAVAILABLE)
                                .header("Retry-After", "3")
                                .header("Refresh", "3")
                                .contentType("text/plain; charset=utf-8")
                                .result(texts(context).get("starting"));
                    }
                });
    }

    /** Answers one request in a language, whatever the browser prefers. */
    public static void speakOnce(Context context, String language) {
        context.attribute(LANGUAGE, language);
    }

    /** Chooses the language of all pages, and returns to the open one. It never leads to another site. */
    public static WebFeature language() {
        return routes -> routes.post("/language/{language}", context -> {
            speak(context, context.pathParam("language"));
            context.redirect(Optional.ofNullable(context.formParam("page"))
                    .filter(page -> page.matches("/[\\w?#][!-~]{0,4000}"))
                    // These pages answer a form, and can't be opened again.
                    .map(page -> page.replaceFirst("^(/people|/tables)/.*", "$1"))
                    .orElse("/"));
        });
    }

    /** The pages that the header offers to a person. */
    public static List<String> menu(Person person) {
        return Stream.of("home", "files", "people", "system", "manual")
                .filter(page -> !person.equals(Person.ANONYMOUS)
                        && switch (page) {
                            case "people" -> person.role() == Role.ADMIN && person.id() != 0;
                            case "system" -> person.role() == Role.ADMIN;
                            default -> true;
                        })
                .toList();
    }
}
