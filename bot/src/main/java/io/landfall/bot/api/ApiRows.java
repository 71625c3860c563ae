package io.landfall.bot.api;

import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.rows.RowDownloads;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.contract.command.Role;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The downloads of the grid for a token, and the description of all routes for programs. */
public final class ApiRows implements WebFeature {
    private static final List<String> PARAMETERS = Stream.concat(
                    Stream.of(RowSelection.Key.values()).map(RowSelection.Key::word), Stream.of("where", "partial"))
            .toList();

    private final TokenGate gate;
    private final RowDownloads downloads;

    public ApiRows(TokenGate gate, RowDownloads downloads) {
        this.gate = gate;
        this.downloads = downloads;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/api/openapi.yaml",
                context -> context.contentType("text/plain; charset=utf-8")
                        .result(Objects.requireNonNull(ApiRows.class.getResourceAsStream("openapi.yaml"))));
        routes.get("/api/datasets/{dataset}/rows.{format}", gate.guard(Role.VIEWER, (context, token, contract) -> {
            TokenGate.checkParameters(context, PARAMETERS);
            if (!RowDownloads.KINDS.contains(context.pathParam("format"))) {
                throw new NotFoundResponse(Pages.texts(context).get("tokens.no-route"));
            }
            downloads.send(context, token.dataset(), context.pathParam("format"));
        }));
    }
}
