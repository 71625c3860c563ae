package io.landfall.bot.page.overview;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.lookup.Lookups;
import io.landfall.bot.page.lookup.Lookups.Lookup;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.drafting.preview.SeriesRequest;
import io.landfall.drafting.preview.ZoneRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** The parts of an overview that offer another time zone or series when the files contradict the contract. The page loads them behind itself. */
public final class ContractNotices implements WebFeature {
    private final Datasets datasets;
    private final Histories histories;
    private final Lookups lookups;

    public ContractNotices(Datasets datasets, Histories histories, Lookups lookups) {
        this.datasets = datasets;
        this.histories = histories;
        this.lookups = lookups;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/zone", this::zone);
        routes.get("/datasets/{dataset}/series", this::series);
    }

    private void zone(Context context) throws IOException, InterruptedException {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        lookups.ask(context, contract, ZoneRequest.of(contract).orElseThrow(NotFoundResponse::new))
                .ifPresent(asked -> Pages.show(context, "dataset/zone", Map.of("asked", asked)));
    }

    private void series(Context context) throws IOException, InterruptedException {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        Optional<SeriesRequest> request =
                histories.readNewest(contract.dataset(), state -> SeriesRequest.of(contract, state));
        Optional<Lookup<SeriesRequest.Found>> lookup = request.isPresent()
                ? lookups.ask(context, contract, request.get())
                : Optional.of(new Lookup<>(contract, "", Optional.of(SeriesRequest.Found.NOTHING), ""));
        lookup.ifPresent(asked -> Pages.show(context, "dataset/series", Map.of("asked", asked)));
    }
}
