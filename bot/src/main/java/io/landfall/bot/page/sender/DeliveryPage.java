package io.landfall.bot.page.sender;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.mail.MailFailures;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.TotalRules;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;

/** The grid of a dataset's senders and periods. */
public final class DeliveryPage implements WebFeature {
    private final Database database;
    private final Datasets datasets;
    private final KeptTotals totals;
    private final Clock clock;

    public DeliveryPage(Database database, Datasets datasets, KeptTotals totals, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.totals = totals;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/senders", this::show);
    }

    private void show(Context context) {
        String dataset = context.pathParam("dataset");
        DatasetContract contract = datasets.contract(dataset).orElseThrow(() -> new NotFoundResponse(dataset));
        int skipped = Optional.ofNullable(context.queryParam("from"))
                .filter(number -> number.matches("\\d{1,8}"))
                .map(Integer::valueOf)
                .orElse(0);
        KeptTotals.Known known = totals.of(contract, TotalRules.of(contract).total());
        Pages.show(
                context,
                "senders/page",
                database.inTransaction(transaction -> Map.of(
                        "contract",
                        contract,
                        "skipped",
                        skipped,
                        "failure",
                        known.failure(),
                        "shown",
                        known.totals()
                                .map(sums -> new DeliveryTable(transaction, contract, sums, skipped, clock.instant())),
                        "contacts",
                        Contacts.of(transaction, dataset),
                        "unsent",
                        MailFailures.open(transaction))));
    }
}
