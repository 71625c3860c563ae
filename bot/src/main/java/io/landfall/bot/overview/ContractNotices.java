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
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.engine.preview.SeriesRequest;
import io.landfall.engine.preview.ZoneRequest;
import io.landfall.engine.worker.NoAnswerException;
import io.landfall.engine.worker.WorkerRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The parts of an overview that offer another time zone or series when the files contradict the contract. The page loads them behind itself. */
public final class ContractNotices implements WebFeature {
    private final Datasets datasets;
    private final Histories histories;
    private final WorkerAnswers worker;

    public ContractNotices(Datasets datasets, Histories histories, WorkerAnswers worker) {
        this.datasets = datasets;
        this.histories = histories;
        this.worker = worker;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/zone", this::zone);
        routes.get("/datasets/{dataset}/series", this::series);
    }

    private void zone(Context context) throws IOException, InterruptedException {
        ZoneRequest request = ZoneRequest.of(contract(context)).orElseThrow(NotFoundResponse::new);
        show(context, "dataset/zone", Optional.of(request), Optional.empty());
    }

    private void series(Context context) throws IOException, InterruptedException {
        DatasetContract contract = contract(context);
        Optional<SeriesRequest> request =
                histories.readNewest(contract.dataset(), state -> SeriesRequest.of(contract, state));
        show(context, "dataset/series", request, Optional.of(SeriesRequest.Found.NOTHING));
    }

    private DatasetContract contract(Context context) {
        return datasets.contract(context.pathParam("dataset")).orElseThrow(NotFoundResponse::new);
    }

    private <A> void show(
            Context context, String template, Optional<? extends WorkerRequest<A>> request, Optional<A> withoutRequest)
            throws IOException, InterruptedException {
        DatasetContract contract = contract(context);
        String etag =
                "\"" + histories.readNewest(contract.dataset(), DatasetState::number) + "-" + contract.sha256() + "\"";
        if (etag.equals(context.header("If-None-Match"))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return;
        }
        Optional<A> found = withoutRequest;
        String failure = "";
        try {
            if (request.isPresent()) {
                found = worker.await(context, request.get(), etag, WorkerAnswers.PAGE_TIMEOUT);
            }
        } catch (NoAnswerException e) {
            failure = Pages.texts(context).said(e.coded());
        }
        Pages.show(
                context,
                template,
                Map.of("dataset", contract.dataset(), "etag", etag, "found", found, "failure", failure));
    }
}
