package io.landfall.bot.upload;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebCommands;
import io.landfall.bot.web.WebFeature;
import io.landfall.contract.command.Role;
import java.io.IOException;
import java.io.InputStream;

/** Puts files that were dropped on the page into the inbox. */
public final class Uploads implements WebFeature {
    private final InboxFolder inbox;
    private final WebCommands commands;

    /** Puts files into this inbox. */
    public Uploads(InboxFolder inbox, WebCommands commands) {
        this.inbox = inbox;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.put("/inbox/{name}", context -> take(context, ""));
        routes.put("/inbox/{dataset}/{name}", context -> take(context, context.pathParam("dataset")));
    }

    private void take(Context context, String dataset) throws IOException {
        String name = context.pathParam("name");
        commands.permit(context, Role.SENDER, "send " + dataset + "/" + name);
        String problem = InboxFolder.problem(dataset, name);
        if (!problem.isEmpty()) {
            throw new BadRequestResponse(Pages.texts(context).get(problem));
        }
        try (InputStream content = context.req().getInputStream()) {
            inbox.put(dataset, name, content);
        }
        context.status(HttpStatus.NO_CONTENT);
    }
}
