package io.landfall.bot.page.overview;

import io.javalin.http.Context;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.notice.schedule.DeliveryGrid;
import io.landfall.bot.page.campaign.RunChoice;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.DigestFiles;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.total.TotalRules;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The overview of a dataset: its totals or runs, and its open decisions. */
public final class OverviewPages implements WebFeature {

    private final Database database;
    private final Datasets datasets;
    private final KeptTotals totals;
    private final FindNeeds needs;
    private final Clock clock;

    public OverviewPages(Database database, Datasets datasets, KeptTotals totals, FindNeeds needs, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.totals = totals;
        this.needs = needs;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/datasets/{dataset}/overview",
                context -> show(context, RouteDataset.contract(datasets, context), false));
    }

    /** Answers with the page; {@code showsRuns} puts the runs in place of the totals. */
    public void show(Context context, DatasetContract contract, boolean showsRuns) {
        Function<String, Optional<String>> asked = name -> Optional.ofNullable(context.queryParam(name));
        Optional<KeptTotals.Known> known = totals(contract, asked, !showsRuns);
        Map<String, Object> values = database.inTransaction(transaction -> Map.of(
                "contract",
                contract,
                "runs",
                showsRuns ? Optional.of(RunChoice.of(context)) : Optional.empty(),
                "known",
                known,
                "backlogs",
                DigestFiles.inProgress(transaction, contract.dataset()::equals, needs.histories()::hasSeen),
                "needs",
                needs.of(
                        transaction,
                        contract.dataset(),
                        known.flatMap(sums -> table(transaction, contract, sums, asked)))));
        Pages.show(context, "dataset/overview", values);
    }

    FindNeeds needs() {
        return needs;
    }

    /** Totals that are not shown are only added up if they must say who has delivered. */
    Optional<KeptTotals.Known> totals(
            DatasetContract contract, Function<String, Optional<String>> asked, boolean areShown) {
        return areShown || !contract.senders().expected().isEmpty()
                ? Optional.of(totals.of(contract, column(asked, contract)))
                : Optional.empty();
    }

    Optional<OverviewTable> table(
            Transaction transaction,
            DatasetContract contract,
            KeptTotals.Known known,
            Function<String, Optional<String>> asked) {
        return known.totals()
                .map(sums -> new OverviewTable(
                        contract,
                        sums,
                        DeliveryGrid.of(transaction, contract, sums, clock.instant()),
                        known.remarks().orElseThrow(),
                        column(asked, contract),
                        sums.summed().unit(asked.apply("unit")),
                        asked.apply("from")
                                .filter(number -> number.matches("\\d{1,8}"))
                                .map(Integer::valueOf)));
    }

    private static Optional<String> column(Function<String, Optional<String>> asked, DatasetContract contract) {
        Optional<String> name = asked.apply("total");
        return name.isEmpty()
                ? TotalRules.of(contract).total()
                : OverviewColumns.numbers(contract.columns()).stream()
                        .map(Column::name)
                        .filter(name.get()::equals)
                        .findFirst();
    }
}
