package io.landfall.bot.page.overview;

import io.javalin.http.Context;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.control.PausedDatasets;
import io.landfall.bot.page.file.FilePages;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.report.Reports;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.DigestFiles;
import io.landfall.bot.state.file.FileGroup;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The first page: a card for each dataset, by {@link CardKind} and title, and all open decisions. */
public final class HomePage implements WebFeature {
    private static final int MAX_WORKING = 3;

    private final Database database;
    private final Datasets datasets;
    private final OverviewPages overviews;
    private final FindNeeds needs;
    private final Reports reports;
    private final PausedDatasets paused;
    private final FilePages filePages;
    private final LedgerFiles hdfs;
    private final FileStates files = new FileStates();

    public HomePage(
            Database database,
            Datasets datasets,
            OverviewPages overviews,
            Reports reports,
            PausedDatasets paused,
            FilePages filePages,
            LedgerFiles hdfs) {
        this.database = database;
        this.datasets = datasets;
        this.overviews = overviews;
        this.needs = overviews.needs();
        this.reports = reports;
        this.paused = paused;
        this.filePages = filePages;
        this.hdfs = hdfs;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/", context -> {
            // Releases up to 1.1 had the list of files here.
            if (Stream.of("show", "dataset", "from").anyMatch(context.queryParamMap()::containsKey)) {
                filePages.list(context);
            } else {
                show(context, List.of());
            }
        });
        routes.get("/datasets", context -> show(context, proposals(Visitors.of(context))));
    }

    /** All proposals, also those whose files were dismissed. Unlike the rest of the page, this needs HDFS. */
    private List<String> proposals(Person person) throws IOException {
        return hdfs.names(Layout.DRAFTS).stream()
                .filter(name -> name.endsWith(".json") && !name.startsWith("."))
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .filter(name -> person.sees(name) && !hasLostItsFiles(name))
                .sorted()
                .toList();
    }

    private boolean hasLostItsFiles(String dataset) {
        return database.inTransaction(transaction -> transaction.exists(
                "select 1 from landed_file where dataset = ? having bool_and(stage = 'WAIT_ENDED')", dataset));
    }

    private void show(Context context, List<String> proposals) {
        Person person = Visitors.of(context);
        Map<String, Map<FileGroup, Integer>> counts = database.inTransaction(files::counts);
        counts.keySet().removeIf(name -> !person.sees(name));
        List<String> offered =
                datasets.seenBy(person).stream().map(Dataset::dataset).toList();
        List<String> stopped = database.inTransaction(paused::all).stream()
                .map(PausedDatasets.Paused::dataset)
                .toList();
        List<Card> cards = offered.stream()
                .map(name -> card(
                        name,
                        counts.getOrDefault(name, Map.of()).getOrDefault(FileGroup.ALL, 0),
                        stopped.contains(name)))
                .sorted(Card.ORDER)
                .toList();
        Stream<Needs> withoutContract = counts.entrySet().stream()
                .filter(each ->
                        !offered.contains(each.getKey()) && each.getValue().getOrDefault(FileGroup.ATTENTION, 0) > 0)
                .map(each -> database.inTurn(transaction -> needs.of(transaction, each.getKey(), Optional.empty())));
        List<Needs> all =
                Stream.concat(withoutContract, cards.stream().map(Card::needs)).toList();
        Pages.show(
                context,
                "home/page",
                Map.of(
                        "isNew",
                        cards.isEmpty() && counts.isEmpty() && proposals.isEmpty(),
                        "needs",
                        all,
                        "proposals",
                        proposals.stream()
                                .filter(name -> all.stream().noneMatch(each -> each.proposes(name)))
                                .toList(),
                        "cards",
                        cards,
                        "working",
                        working(person),
                        "backlogs",
                        database.inTransaction(transaction ->
                                DigestFiles.inProgress(transaction, person::sees, needs.histories()::hasSeen)),
                        "datasets",
                        datasets));
    }

    private List<FileState> working(Person person) {
        List<String> own = person.seesAll() ? List.of() : person.datasets();
        return database
                .inTransaction(transaction -> files.newest(transaction, FileGroup.WORKING, own, 0, MAX_WORKING))
                .stream()
                .filter(state -> !needs.histories().hasSeen(state.file()))
                .toList();
    }

    private Card card(String dataset, int count, boolean isPaused) {
        Optional<DatasetContract> contract = datasets.contract(dataset);
        Optional<KeptTotals.Known> totals = contract.flatMap(
                known -> overviews.totals(known, any -> Optional.empty(), count > 0 && !Datasets.hasRuns(known)));
        return database.inTurn(transaction -> new Card(
                contract.filter(any -> count > 0).map(CardKind::of).orElse(CardKind.NOTHING),
                needs.of(
                        transaction,
                        dataset,
                        totals.flatMap(known ->
                                overviews.table(transaction, contract.orElseThrow(), known, any -> Optional.empty()))),
                totals,
                contract.filter(Datasets::hasRuns).isPresent(),
                isPaused,
                count,
                files.newest(transaction, FileGroup.ALL, List.of(dataset), 0, 1).stream()
                        .map(state -> FileView.of(state, datasets))
                        .findFirst(),
                reports.standings(transaction, reports.newest(transaction, dataset, 0, 1)).stream()
                        .findFirst()));
    }
}
