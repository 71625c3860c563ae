package io.landfall.bot.upgrade.audit;

import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.dataset.DatasetContract;
import java.util.Map;

/** Lists the files of a dataset that lost lines under an earlier release, or could not be audited. */
public final class AuditPage implements WebFeature {
    private final Datasets datasets;
    private final FollowAudits audits;

    public AuditPage(Datasets datasets, FollowAudits audits) {
        this.datasets = datasets;
        this.audits = audits;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/audit", context -> {
            DatasetContract contract = RouteDataset.contract(datasets, context);
            Pages.show(context, "audited/page", Map.of("contract", contract, "list", audits.of(contract.dataset())));
        });
    }
}
