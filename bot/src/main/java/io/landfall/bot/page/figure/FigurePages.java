package io.landfall.bot.page.figure;

import io.javalin.http.Context;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.SeenFigures;
import io.landfall.contract.dataset.DatasetContract;
import java.util.Map;

/** The part of a dataset's overview that has its named figures. */
public record FigurePages(Datasets datasets, RowsDatabase rows, DatasetRemarks remarks) implements WebFeature {
    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/figures", this::show);
    }

    private void show(Context context) {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        SeenFigures figures = SeenFigures.of(contract, datasets.othersSeenBy(Visitors.of(context), contract));
        Pages.show(
                context,
                "figures/part",
                Map.of(
                        "contract",
                        contract,
                        "figures",
                        figures,
                        "grid",
                        FigureGrid.read(rows, remarks, contract, figures, Pages.texts(context))));
    }
}
