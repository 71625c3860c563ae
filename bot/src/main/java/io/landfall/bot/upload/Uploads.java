package io.landfall.bot.upload;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.person.Person;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebCommands;
import io.landfall.bot.web.WebFeature;
import io.landfall.contract.command.Role;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Puts files that were sent on the page into the inbox, and records who sent them. */
public final class Uploads implements WebFeature {

    private final InboxFolder inbox;
    private final WebCommands commands;
    private final Datasets datasets;
    private final Function<String, Optional<FileRef>> files;

    /** Puts files into this inbox; {@code files} finds a known file by its key. */
    public Uploads(
            InboxFolder inbox, WebCommands commands, Datasets datasets, Function<String, Optional<FileRef>> files) {
        this.inbox = inbox;
        this.commands = commands;
        this.datasets = datasets;
        this.files = files;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.put("/inbox/{name}", context -> take(context, ""));
        routes.put("/inbox/{dataset}/{name}", context -> take(context, context.pathParam("dataset")));
        routes.put("/files/{key}/instead/{name}", context -> put(context, "", () -> known(context)));
        routes.put(
                "/files/{key}/beside/{name}",
                context -> put(context, "", () -> {
                    String other = known(context);
                    return other.substring(0, other.lastIndexOf('/') + 1) + context.pathParam("name");
                }));
    }

    private void take(Context context, String dataset) throws IOException {
        put(
                context,
                dataset,
                () -> (dataset.isEmpty() ? "" : dataset + "/")
                        + senderFolder(context, dataset)
                        + context.pathParam("name"));
    }

    private String senderFolder(Context context, String dataset) {
        String name = context.queryParam("sender");
        if (name == null || name.isEmpty()) {
            return "";
        }
        Senders senders = datasets.senders(dataset);
        return senders.named(name)
                        .orElseThrow(() ->
                                new BadRequestResponse(Pages.texts(context).said(senders.unknown(name))))
                        .folder()
                + "/";
    }

    /** The path below the inbox of the file that a request names. */
    private String known(Context context) {
        FileRef file = files.apply(context.pathParam("key"))
                .filter(found -> !found.wasCollected())
                .orElseThrow(NotFoundResponse::new);
        return file.dataset().equals(Layout.NO_DATASET) ? file.name() : file.dataset() + "/" + file.name();
    }

    /** The place is looked up only for a person who may send. */
    private void put(Context context, String dataset, Supplier<String> place) throws IOException {
        String name = context.pathParam("name");
        Person person = commands.permit(context, Role.SENDER, "send " + dataset + "/" + name);
        String problem = InboxFolder.problem(dataset, name);
        if (!problem.isEmpty()) {
            throw new BadRequestResponse(Pages.texts(context).get(problem));
        }
        String path = place.get();
        if (path.equals(name) && "true".equals(context.queryParam("new"))) {
            inbox.put(InboxNames.newMarker(name), InputStream.nullInputStream());
        }
        try (InputStream content = context.req().getInputStream()) {
            inbox.put(path, content);
        }
        commands.recordSent(person, path);
        context.status(HttpStatus.NO_CONTENT);
    }
}
