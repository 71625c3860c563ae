package io.landfall.bot.api;

import io.javalin.http.Context;
import io.javalin.http.GoneResponse;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.text.SecretCode;
import io.landfall.contract.text.UntrustedText;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Lists, makes and revokes the tokens of a dataset. */
public final class TokenPage implements WebFeature {
    public static final int MAX_NAME_LENGTH = 60;
    private static final int MAX_TOKENS = 20;

    private final Database database;
    private final Datasets datasets;
    private final Tokens tokens;
    private final WebCommands commands;
    private final CommandRecords records;
    private final Optional<URI> address;

    /** The address is where other machines see the pages, if they do. */
    public TokenPage(
            Database database,
            Datasets datasets,
            Tokens tokens,
            WebCommands commands,
            CommandRecords records,
            Optional<URI> address) {
        this.database = database;
        this.datasets = datasets;
        this.tokens = tokens;
        this.commands = commands;
        this.records = records;
        this.address = address;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/tokens", context -> show(context, "", ""));
        routes.post("/datasets/{dataset}/tokens", this::make);
        routes.post("/datasets/{dataset}/tokens/{id}/revoke", this::revoke);
    }

    private String dataset(Context context) {
        return datasets.named(context.pathParam("dataset"))
                .orElseThrow(NotFoundResponse::new)
                .dataset();
    }

    private List<Token> listed(Context context) {
        String dataset = dataset(context);
        return database.inTransaction(transaction -> tokens.of(transaction, dataset, Visitors.of(context)));
    }

    private void show(Context context, String made, String problem) {
        String dataset = dataset(context);
        URI api = address.orElseGet(() -> URI.create("http://" + context.host()))
                .resolve(Visitors.OF_PROGRAMS + "datasets/" + dataset);
        Pages.show(
                context,
                "tokens/page",
                Map.of(
                        "dataset",
                        dataset,
                        "title",
                        datasets.title(dataset),
                        "tokens",
                        listed(context),
                        "api",
                        api.toString(),
                        "made",
                        made,
                        "problem",
                        problem));
    }

    private void make(Context context) {
        String dataset = dataset(context);
        Role role = "send".equals(context.formParam("access")) ? Role.SENDER : Role.VIEWER;
        Person person = commands.permit(context, role, "token " + dataset);
        Texts texts = Pages.texts(context);
        String name = UntrustedText.line(
                Objects.requireNonNullElse(context.formParam("name"), "").strip(), MAX_NAME_LENGTH);
        if (listed(context).stream()
                        .filter(token -> token.maker().id() == person.id())
                        .count()
                >= MAX_TOKENS) {
            show(context.status(HttpStatus.CONFLICT), "", texts.get("tokens.many", MAX_TOKENS));
            return;
        }
        Optional<SecretCode> made = name.isBlank()
                ? Optional.empty()
                : database.inTransaction(transaction -> {
                    Optional<SecretCode> code = tokens.make(transaction, dataset, role, name, person.id());
                    code.ifPresent(any -> records.done(
                            transaction,
                            WebCommands.newId(),
                            person.onThePage(),
                            "token",
                            dataset + " " + role.word() + " " + name));
                    return code;
                });
        made.ifPresentOrElse(
                code -> show(context, code.text(), ""),
                () -> show(context.status(HttpStatus.CONFLICT), "", texts.get("tokens.other-name")));
    }

    private void revoke(Context context) {
        Token token = listed(context).stream()
                .filter(each -> each.id().equals(context.pathParam("id")))
                .findFirst()
                .orElseThrow(() -> new GoneResponse(Pages.texts(context).get("tokens.gone")));
        database.change(transaction -> {
            tokens.revoke(transaction, token);
            records.done(
                    transaction,
                    WebCommands.newId(),
                    Visitors.of(context).onThePage(),
                    "revoke-token",
                    token.dataset() + " " + token.name());
        });
        context.result(Pages.texts(context).get("tokens.revoked"));
    }
}
