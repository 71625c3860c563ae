package io.landfall.bot.overview;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.dataset.Histories;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebFeature;
import io.landfall.bot.web.WorkerAnswers;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.engine.preview.ZoneRequest;
import io.landfall.engine.worker.NoAnswerException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The part of an overview that shows when the offsets of the files put rows into other months. The page loads it behind itself. */
public final class ZoneNotices implements WebFeature {
    private final Datasets datasets;
    private final Histories histories;
    private final WorkerAnswers worker;

    public ZoneNotices(Datasets datasets, Histories histories, WorkerAnswers worker) {
        this.datasets = datasets;
        this.histories = histories;
        this.worker = worker;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/zone", this::show);
    }

    private void show(Context context) throws IOException, InterruptedException {
        ZoneRequest request = datasets.contract(context.pathParam("dataset"))
                .flatMap(ZoneRequest::of)
                .orElseThrow(NotFoundResponse::new);
        String etag =
                "\"" + histories.readNewest(request.dataset(), DatasetState::number) + "-" + request.sha256() + "\"";
        if (etag.equals(context.header("If-None-Match"))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return;
        }
        Optional<ZoneRequest.Found> found = Optional.empty();
        String failure = "";
        try {
            found = worker.await(context, request, etag, WorkerAnswers.PAGE_TIMEOUT);
        } catch (NoAnswerException e) {
            failure = Pages.texts(context).said(e.coded());
        }
        Pages.show(
                context,
                "dataset/zone",
                Map.of("dataset", request.dataset(), "etag", etag, "found", found, "failure", failure));
    }
}
