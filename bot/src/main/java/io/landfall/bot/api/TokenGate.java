package io.landfall.bot.api;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.http.ServiceUnavailableResponse;
import io.javalin.http.TooManyRequestsResponse;
import io.javalin.http.UnauthorizedResponse;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.Texts;
import io.landfall.bot.upload.RefusedUploadException;
import io.landfall.contract.command.Role;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.text.SecretCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a request pass if its token is for this dataset and this action, and within its limits. Refusals are JSON. */
public final class TokenGate {
    public static final int MAX_REQUESTS_OF_A_TOKEN = 4;

    /** Leaves threads and connections to the pages. */
    public static final int MAX_REQUESTS = 16;

    private static final Pattern AUTHORIZATION = Pattern.compile("(?i)(Bearer|Basic) +(\\S{1,400})");
    private static final Logger LOG = LoggerFactory.getLogger(TokenGate.class);

    private final Database database;
    private final Datasets datasets;
    private final Tokens tokens;

    /** The token of each request that is under way. */
    private final List<String> running = new ArrayList<>();

    public TokenGate(Database database, Datasets datasets, Tokens tokens) {
        this.database = database;
        this.datasets = datasets;
        this.tokens = tokens;
    }

    @FunctionalInterface
    interface Action {
        void handle(Context context, Token token, DatasetContract contract) throws Exception;
    }

    /** The handler for a route with the parameter {@code dataset}. */
    Handler guard(Role role, Action action) {
        return context -> {
            context.header("Cache-Control", "no-store");
            try {
                admit(context, role, action);
            } catch (HttpResponseException e) {
                refuse(context, e.getStatus(), String.valueOf(e.getMessage()));
            } catch (RefusedUploadException e) {
                refuse(context, e.reason().status(), e.inWords(Pages.texts(context)));
            } catch (IOException | DatabaseException e) {
                LOG.warn("a request with a token is not answered: {}", e.toString());
                refuse(
                        context,
                        HttpStatus.SERVICE_UNAVAILABLE.getCode(),
                        Pages.texts(context).get("tokens.unavailable"));
            }
        };
    }

    private void admit(Context context, Role role, Action action) throws Exception {
        Texts texts = Pages.texts(context);
        Token token = token(context);
        if (!token.dataset().equals(context.pathParam("dataset")) || token.role() != role) {
            throw new ForbiddenResponse(texts.get("tokens.only." + token.role().word(), token.dataset()));
        }
        if (datasets.named(token.dataset()).isEmpty()) {
            throw new NotFoundResponse(texts.get("tokens.no-dataset"));
        }
        // After a start, the contracts are read in the background.
        DatasetContract contract = datasets.contract(token.dataset())
                .orElseThrow(() -> new ServiceUnavailableResponse(texts.get("tokens.unavailable")));
        synchronized (running) {
            if (running.size() >= MAX_REQUESTS
                    || Collections.frequency(running, token.id()) >= MAX_REQUESTS_OF_A_TOKEN) {
                throw new TooManyRequestsResponse(texts.get("tokens.busy", MAX_REQUESTS_OF_A_TOKEN, MAX_REQUESTS));
            }
            running.add(token.id());
        }
        try {
            action.handle(context, token, contract);
        } finally {
            synchronized (running) {
                running.remove(token.id());
            }
        }
    }

    /** A misspelt filter would otherwise give all rows. */
    static void checkParameters(Context context, List<String> known) {
        for (String name : context.queryParamMap().keySet()) {
            if (!name.isEmpty() && !known.contains(name)) {
                throw new BadRequestResponse(
                        Pages.texts(context).get("tokens.parameter", name, String.join(", ", known)));
            }
        }
    }

    /** Refuses a request whose token does not work now. */
    Token token(Context context) {
        return code(Objects.requireNonNullElse(context.header("Authorization"), ""))
                .flatMap(code -> database.inTurn(transaction -> tokens.use(transaction, new SecretCode(code))))
                .orElseThrow(() -> new UnauthorizedResponse(Pages.texts(context).get("tokens.invalid")));
    }

    private static Optional<String> code(String header) {
        Matcher given = AUTHORIZATION.matcher(header);
        if (!given.matches()) {
            return Optional.empty();
        }
        if (given.group(1).equalsIgnoreCase("Bearer")) {
            return Optional.of(given.group(2));
        }
        try {
            String login = new String(Base64.getDecoder().decode(given.group(2)), StandardCharsets.ISO_8859_1);
            return Optional.of(login.substring(login.lastIndexOf(':') + 1).strip());
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // no Base64, so no token
        }
    }

    private static void refuse(Context context, int status, String text) {
        if (context.res().isCommitted()) {
            return; // a download that fails has ended its connection
        }
        if (status == HttpStatus.UNAUTHORIZED.getCode()) {
            context.header("WWW-Authenticate", "Basic realm=\"Landfall\"");
        }
        boolean passes =
                status == HttpStatus.TOO_MANY_REQUESTS.getCode() || status == HttpStatus.SERVICE_UNAVAILABLE.getCode();
        if (passes && !context.res().containsHeader("Retry-After")) {
            context.header("Retry-After", "5");
        }
        context.status(status).contentType(ContentType.JSON).result(Json.bytes(Map.of("error", text)));
    }
}
