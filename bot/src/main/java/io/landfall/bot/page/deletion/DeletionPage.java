package io.landfall.bot.page.deletion;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.contracts.ShownContracts;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says what goes with a dataset, deletes it, and brings it back. All other pages of a deleted dataset are not found. */
public record DeletionPage(
        Database database,
        Datasets datasets,
        Histories histories,
        FollowDeletions deletions,
        WebCommands commands,
        Duration grace,
        Clock clock)
        implements WebFeature {
    private static final String ROUTE = "/datasets/{dataset}/delete";

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.beforeMatched(this::hideDeleted);
        routes.get(ROUTE, this::show);
        routes.post(ROUTE, context -> {
            commands.answerForm(context, Verb.DELETE.with(Argument.DATASET, ShownContracts.dataset(context)));
            deletions.look(); // the home page comes next
        });
    }

    /** Routes for tokens check the token first, and then the dataset. */
    private void hideDeleted(Context context) {
        if (!datasets.deleted().isEmpty()
                && !context.path().matches("/datasets/[^/]+/delete")
                && !context.path().startsWith(Visitors.OF_PROGRAMS)
                && new RouteDataset(database)
                        .of(context)
                        .filter(datasets::isDeleted)
                        .isPresent()) {
            throw new NotFoundResponse();
        }
    }

    private void show(Context context) throws IOException {
        String dataset = ShownContracts.dataset(context);
        commands.permit(context, Verb.DELETE.role(), "delete " + dataset);
        DatasetContract contract = datasets.contract(dataset).orElseThrow(NotFoundResponse::new);
        List<DatasetContract> readers = datasets.all().stream()
                .flatMap(other -> datasets.contract(other.dataset()).stream())
                .filter(other -> other.reads(dataset))
                .toList();
        Map<String, Long> goes = new LinkedHashMap<>();
        goes.put("files", count("landed_file where in_all and dataset = ?", dataset));
        goes.put(
                "rows",
                histories.readNewest(
                        dataset,
                        state ->
                                state.counting().stream().mapToLong(state::rows).sum()));
        goes.put("reports", count("report where dataset = ?", dataset));
        goes.put(
                "periods",
                histories.read(dataset, state -> (long) state.closed().size()).orElse(0L));
        goes.put("links", count("sender_link where dataset = ?", dataset));
        goes.put("tokens", count("api_token where dataset = ?", dataset));
        List<String> people = database.inTransaction(transaction -> transaction.query(
                "select name from person where datasets = ? and role <> 'ADMIN' order by name",
                row -> row.getString(1),
                dataset));
        Instant until = clock.instant().plus(grace).truncatedTo(ChronoUnit.MINUTES);
        Pages.show(
                context,
                "deletion/confirm",
                Map.of("contract", contract, "readers", readers, "goes", goes, "people", people, "until", until));
    }

    private long count(String rows, String dataset) {
        return database.inTransaction(transaction ->
                        transaction.first("select count(*) from " + rows, row -> row.getLong(1), dataset))
                .orElseThrow();
    }
}
