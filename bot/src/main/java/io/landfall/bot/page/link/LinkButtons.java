package io.landfall.bot.page.link;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.text.SecretCode;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The owner's side of a link. The link itself is in one answer only: that to the request which makes it. */
public final class LinkButtons implements WebFeature {
    private final Database database;
    private final WebCommands commands;
    private final Optional<URI> address;

    /** Makes links to the address where other machines see the pages, or else to this machine. */
    public LinkButtons(Database database, WebCommands commands, Optional<URI> address) {
        this.database = database;
        this.commands = commands;
        this.address = address;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/link", this::show);
        routes.post("/datasets/{dataset}/link", this::make);
    }

    private void show(Context context) {
        String dataset = context.pathParam("dataset");
        String sender = UntrustedText.message(Objects.requireNonNullElse(context.queryParam("sender"), ""));
        Pages.show(
                context,
                "link/buttons",
                Map.of(
                        "dataset",
                        dataset,
                        "sender",
                        sender,
                        "isPublic",
                        address.isPresent(),
                        "madeAt",
                        database.inTransaction(transaction -> Links.madeAt(transaction, dataset, sender))));
    }

    private void make(Context context) throws IOException, InterruptedException {
        SecretCode code = SecretCode.random();
        commands.answerForm(
                context,
                Verb.LINK.with(Argument.DATASET, context.pathParam("dataset")).with(Argument.CODE_HASH, code.sha256()));
        if (context.status() == HttpStatus.OK) {
            context.header("Cache-Control", "no-store")
                    .header(
                            "Landfall-Link",
                            address.orElseGet(() -> URI.create(context.url()))
                                    .resolve(Pages.OF_SENDERS + code.text())
                                    .toString());
        }
    }
}
