package io.landfall.bot.page.history;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Downloads a kept version as it was sent, or lets it count again. */
public final class VersionActions implements WebFeature {
    private static final int BYTES_PER_READ = 4 << 20;

    private final Datasets datasets;
    private final Histories histories;
    private final WebHdfsFiles files;
    private final WebCommands commands;

    public VersionActions(Datasets datasets, Histories histories, WebHdfsFiles files, WebCommands commands) {
        this.datasets = datasets;
        this.histories = histories;
        this.files = files;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/versions/{id}/original", this::download);
        routes.post("/datasets/{dataset}/versions/{id}/reinstate", this::reinstate);
    }

    private Version version(Context context) throws IOException {
        return histories
                .readNewest(
                        RouteDataset.contract(datasets, context).dataset(),
                        state -> state.version(context.pathParam("id")))
                .orElseThrow(NotFoundResponse::new);
    }

    private void reinstate(Context context) throws IOException, InterruptedException {
        String[] id = version(context).id().split("-g", 2);
        commands.answerForm(
                context,
                Verb.REINSTATE
                        .with(Argument.DATASET, context.pathParam("dataset"))
                        .with(Argument.FILE_ID, id[0])
                        .with(Argument.GENERATION, Long.parseLong(id[1])));
    }

    /** Not for viewers: an original also has what the contract leaves out, and what was withdrawn. */
    private void download(Context context) throws IOException, InterruptedException {
        commands.permit(
                context, Role.SENDER, "download " + context.pathParam("dataset") + "/" + context.pathParam("id"));
        Version version = version(context);
        LedgerEntry entry = Objects.requireNonNull(new History(files, context.pathParam("dataset"))
                .entries(List.of(version))
                .get(version.id()));
        String name = version.name().substring(version.name().lastIndexOf('/') + 1);
        if (version.status() == Decision.Status.ERASED
                || entry.raw().isEmpty()
                || files.hdfs().bytes(entry.raw().get().path(), 0, 1).isEmpty()) {
            context.status(HttpStatus.GONE);
            Pages.show(
                    context,
                    "history/gone",
                    Map.of("contract", RouteDataset.contract(datasets, context), "name", name));
            return;
        }
        String encoded = UrlText.encode(name).replace("*", "%2A");
        // The content is external, so the browser gets no type by which it would show or run it.
        context.header("Cache-Control", "no-store").header("X-Content-Type-Options", "nosniff");
        new Download(context, "bin", "attachment; filename*=UTF-8''" + encoded)
                .send(out -> copy(entry.raw().orElseThrow(), entry.bytes(), out));
    }

    private void copy(RawCopy raw, long bytes, OutputStream out) throws IOException, InterruptedException {
        for (long done = 0; done < bytes; done += BYTES_PER_READ) {
            int length = (int) Math.min(BYTES_PER_READ, bytes - done);
            out.write(files.hdfs()
                    .bytes(raw.path(), raw.offset() + done, length)
                    .filter(read -> read.length == length)
                    .orElseThrow(() -> new EOFException(raw.path() + " is shorter than its ledger entry says")));
        }
    }
}
