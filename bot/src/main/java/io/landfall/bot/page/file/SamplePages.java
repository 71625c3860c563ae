package io.landfall.bot.page.file;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.TableSample;
import io.landfall.drafting.preview.SampleRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The first stored rows of a file. The worker reads them once; they lie on HDFS as long as people may look at them. */
public final class SamplePages implements WebFeature {
    private final WebCommands commands;
    private final WorkerAnswers worker;
    private final LedgerFiles hdfs;
    private final Datasets datasets;

    public SamplePages(WebCommands commands, WorkerAnswers worker, LedgerFiles hdfs, Datasets datasets) {
        this.datasets = datasets;
        this.commands = commands;
        this.worker = worker;
        this.hdfs = hdfs;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/rows/{dataset}/{fileId}/{generation}", this::show);
    }

    private static FileRef file(Context context) {
        String generation = context.pathParam("generation");
        try {
            return new FileRef(
                    context.pathParam("dataset"), context.pathParam("fileId"), Integer.parseInt(generation), "");
        } catch (IllegalArgumentException e) {
            throw new NotFoundResponse();
        }
    }

    private void show(Context context) throws IOException, InterruptedException {
        FileRef file = file(context);
        Optional<TableSample> sample = read(file);
        String message = "";
        if (sample.isEmpty()) {
            message = write(context, file);
            sample = read(file);
        }
        Pages.show(context, "rows", Map.of("sample", sample, "message", message, "datasets", datasets, "file", file));
    }

    /** Returns what came of it; nothing if the page should ask again. */
    private String write(Context context, FileRef file) throws IOException, InterruptedException {
        commands.check(context, Verb.SAMPLE.with(Argument.DATASET, file.dataset()));
        SampleRequest request = new SampleRequest(file.dataset(), file.fileId(), Optional.of((long) file.generation()));
        return worker.sentence(context, request, "");
    }

    private Optional<TableSample> read(FileRef file) throws IOException {
        return hdfs.read(Layout.sample(file)).map(json -> Json.read(json, TableSample.class));
    }
}
