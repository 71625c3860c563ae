package io.landfall.bot.page.contracts;

import static io.landfall.bot.page.contracts.ShownContracts.dataset;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.control.PausedDatasets;
import io.landfall.bot.page.overview.OverviewPages;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The datasets with their contracts in words, and the proposed ones with their first rows and open questions. */
public final class DatasetPages implements WebFeature {

    private final Database database;
    private final Datasets datasets;
    private final PausedDatasets paused;
    private final LedgerFiles hdfs;
    private final ContractStore store;
    private final ContractHistory history;
    private final WebCommands commands;
    private final OverviewPages overview;
    private final ProposalTrials trials;

    public DatasetPages(
            Database database,
            Datasets datasets,
            PausedDatasets paused,
            LedgerFiles hdfs,
            WebCommands commands,
            OverviewPages overview,
            ProposalTrials trials) {
        this.database = database;
        this.datasets = datasets;
        this.paused = paused;
        this.hdfs = hdfs;
        this.store = new ContractStore(hdfs);
        this.history = new ContractHistory(store);
        this.commands = commands;
        this.overview = overview;
        this.trials = trials;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}", context -> one(context, context.queryParam("saved") != null));
        routes.get("/datasets/{dataset}/settings", context -> one(context, true));
        for (Verb verb : Verb.all(Verb.Trait.PAGE)) {
            if (verb == Verb.TRY) {
                continue; // see EditorPages
            }
            routes.post("/datasets/{dataset}/" + verb.word(), context -> {
                Request request = verb.with(Argument.DATASET, dataset(context));
                boolean meansOlder = verb == Verb.REPROCESS
                        && context.formParam(Argument.LOST_LINES.key()) == null
                        && context.formParam(Argument.ANSWERED_LINES.key()) == null;
                commands.answerForm(context, meansOlder ? request.with(Argument.OLDER_CONTRACTS, true) : request);
            });
        }
        routes.post("/datasets/{dataset}/propose", context -> {
            String column = context.formParam("column");
            Request request = Verb.PROPOSE.with(Argument.DATASET, dataset(context));
            List<ColumnChoices.Header> matches =
                    ShownHeaders.chosen(context.formParamMap()).headers();
            if (!matches.isEmpty()) {
                commands.answer(context, request.with(Argument.CHANGES, Json.text(matches)));
                return;
            }
            commands.answer(
                    context,
                    column == null
                            ? request.with(
                                    Argument.ANSWERS,
                                    context.formParams("answer").stream()
                                            .takeWhile(place -> !place.isEmpty())
                                            .collect(Collectors.joining(",")))
                            : request.with(Argument.RENAME, column + "=" + context.formParam("name")));
        });
    }

    private boolean isPaused(String dataset) {
        return database.inTransaction(paused::all).stream()
                .anyMatch(each -> each.dataset().equals(dataset));
    }

    private void one(Context context, boolean showsSettings) throws IOException {
        String dataset = dataset(context);
        Optional<ProposedContract> proposed = new ShownContracts(hdfs).proposal(dataset);
        if (proposed.isPresent()) {
            showProposal(context, trials.withForecast(proposed.get()));
            return;
        }
        ContractSet now = store.current().orElseThrow(() -> new NotFoundResponse(dataset));
        String sha256 = now.contracts().get(dataset);
        if (sha256 == null) {
            throw new NotFoundResponse(dataset);
        }
        DatasetContract contract = store.contract(dataset, sha256);
        if (!showsSettings) {
            overview.show(context, contract, Datasets.hasRuns(contract));
            return;
        }
        byte[] yaml = store.document(dataset, sha256);
        Pages.show(
                context,
                "dataset/settings",
                Map.of(
                        "contract",
                        contract,
                        "yaml",
                        new String(yaml, StandardCharsets.UTF_8),
                        "history",
                        history.of(dataset, now),
                        "values",
                        new Attributes(yaml),
                        "saved",
                        context.queryParam("saved") != null,
                        "paused",
                        isPaused(dataset)));
    }

    private void showProposal(Context context, ProposedContract proposed) {
        Person person = Visitors.of(context);
        DatasetContract contract = proposed.contract();
        List<EventData.Dataset> others = person.seesAll() ? likeliestFirst(person, contract) : List.of();
        Optional<DatasetContract> similar = others.stream()
                .flatMap(other -> datasets.contract(other.dataset()).stream())
                .filter(other -> Matching.isSimilar(contract, other))
                .findFirst();
        EditorForm form = new EditorForm(new Attributes(proposed.document()), Pages.texts(context));
        Pages.show(
                context,
                "proposal",
                Map.of("proposed", proposed, "form", form, "datasets", others, "similar", similar));
    }

    private List<EventData.Dataset> likeliestFirst(Person person, DatasetContract proposed) {
        return datasets.seenBy(person).stream()
                .sorted(Comparator.comparingLong(other -> -datasets.contract(other.dataset())
                        .map(contract -> Matching.likeness(proposed, contract))
                        .orElse(0L)))
                .toList();
    }
}
