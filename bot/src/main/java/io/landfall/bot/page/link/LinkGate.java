package io.landfall.bot.page.link;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpStatus;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.SenderFiles;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.SecretCode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Lets a request pass if its link is valid and within its limits. Every route of senders is behind it. */
public final class LinkGate {
    private static final int MAX_REQUESTS_OF_A_LINK = 6;
    /** Leaves a fifth of the server's threads to the other pages. */
    private static final int MAX_REQUESTS = 200;

    private final Database database;
    private final Datasets datasets;
    private final Semaphore all = new Semaphore(MAX_REQUESTS);
    private final Map<Links.Holder, Semaphore> byLink = new ConcurrentHashMap<>();

    public LinkGate(Database database, Datasets datasets) {
        this.database = database;
        this.datasets = datasets;
    }

    @FunctionalInterface
    interface Action {
        void handle(Visit visit) throws IOException, InterruptedException;
    }

    /** The handler for a route with the parameter {@code code}. */
    Handler guard(Action action) {
        return context -> within(all, context, any -> admit(context, action));
    }

    private void admit(Context context, Action action) throws Exception {
        SecretCode code = new SecretCode(context.pathParam("code"));
        Optional<Contact> found = database.inTurn(transaction -> Links.holder(transaction, code.sha256())
                .filter(holder -> !datasets.isDeleted(holder.dataset()))
                .map(holder -> Contacts.of(transaction, holder.dataset(), holder.sender())));
        if (found.isEmpty()) {
            refuse(context, HttpStatus.GONE, Pages.texts(context).get("link.refused.REVOKED"));
            return;
        }
        Contact contact = found.get();
        if (!contact.language().isEmpty()) {
            Pages.speakOnce(context, contact.language());
        }
        Optional<DatasetContract> contract = datasets.contract(contact.dataset());
        Optional<Sender> sender = contract.flatMap(known -> known.senders().named(contact.sender()));
        if (sender.isEmpty()) {
            // After a start, the contracts are read in the background.
            refuse(context, HttpStatus.SERVICE_UNAVAILABLE, Pages.texts(context).get("link.unavailable"));
            return;
        }
        Visit visit = new Visit(
                context,
                code,
                contract.orElseThrow(),
                sender.get(),
                new SenderFiles(datasets, contact.dataset(), sender.get()));
        WebCommands.permitAs(context, visit.requester());
        within(
                byLink.computeIfAbsent(
                        new Links.Holder(contact.dataset(), contact.sender()),
                        any -> new Semaphore(MAX_REQUESTS_OF_A_LINK)),
                context,
                any -> action.handle(visit));
    }

    /** Whether the link of a long request is still valid. */
    boolean isValid(Visit visit) {
        return database.inTurn(
                        transaction -> Links.holder(transaction, visit.code().sha256()))
                .filter(holder -> !datasets.isDeleted(holder.dataset()))
                .isPresent();
    }

    private static void within(Semaphore limit, Context context, Handler handler) throws Exception {
        if (!limit.tryAcquire()) {
            refuse(context, HttpStatus.TOO_MANY_REQUESTS, Pages.texts(context).get("link.unavailable"));
            return;
        }
        try {
            handler.handle(context);
        } finally {
            limit.release();
        }
    }

    /** Answers with a page where a browser shows the answer, and with plain text where the script does. */
    static void refuse(Context context, HttpStatus status, String text) {
        context.status(status);
        if (context.method().equals(HandlerType.GET)) {
            Pages.show(context, "link/refusal", Map.of("text", text));
        } else {
            context.result(text);
        }
    }
}
