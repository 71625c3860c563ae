package io.landfall.bot.page.campaign;

import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.picture.ChartOptions;
import io.landfall.bot.page.picture.RunLimits;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.report.ReportRequests;
import io.landfall.bot.report.Reports;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.SeenFigures;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.verdict.RunVerdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The list of a recording's runs, what people do with ticked ones, and the verdict of one. */
public final class RunPages implements WebFeature {
    private static final int MAX_EXCEEDANCES = 50;

    private final Database database;
    private final RowsDatabase rows;
    private final Datasets datasets;
    private final Histories histories;
    private final LedgerFiles hdfs;
    private final Reports reports;
    private final WebCommands commands;
    private final OlderContracts contracts = new OlderContracts();
    private final KeptExtremes extremes = new KeptExtremes(contracts);
    private final Map<String, Campaign> campaigns = new ConcurrentHashMap<>();

    public RunPages(
            Database database,
            RowsDatabase rows,
            Datasets datasets,
            Histories histories,
            LedgerFiles hdfs,
            Reports reports,
            WebCommands commands) {
        this.database = database;
        this.rows = rows;
        this.datasets = datasets;
        this.histories = histories;
        this.hdfs = hdfs;
        this.reports = reports;
        this.commands = commands;
    }

    /** The limits of a run, and its first exceedances. */
    public record Findings(List<RunLimits.Judged> limits, List<RunLimits.Exceedance> exceedances) {}

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/runs", part(this::list));
        routes.get("/datasets/{dataset}/runs/{key}", part(this::one));
        routes.get("/datasets/{dataset}/overlay", part(this::overlay));
        routes.post("/datasets/{dataset}/summary", this::summary);
    }

    /** A page keeps a part whose request fails, so an old verdict would stay without a word. */
    private static Handler part(Handler handler) {
        return context -> {
            try {
                handler.handle(context);
            } catch (IOException | UncheckedIOException e) {
                Pages.show(
                        context,
                        "campaign/failure",
                        Map.of("reason", UntrustedText.message(String.valueOf(e.getMessage()))));
            }
        };
    }

    /** Right after a change, the contract that was read in the background may still be the old one. */
    private DatasetContract contract(Context context) throws IOException {
        String dataset = context.pathParam("dataset");
        ContractStore store = new ContractStore(hdfs);
        String sha256 = store.inForce(dataset).orElseThrow(NotFoundResponse::new);
        Optional<DatasetContract> known =
                datasets.contract(dataset).filter(contract -> contract.sha256().equals(sha256));
        return known.isPresent() ? known.get() : store.contract(dataset, sha256);
    }

    private List<Run> runs(DatasetContract contract, Predicate<Version> isWanted) throws IOException {
        return campaigns
                .computeIfAbsent(contract.dataset(), dataset -> new Campaign(histories, hdfs, dataset, contracts))
                .runs(contract, isWanted);
    }

    private void list(Context context) throws IOException {
        DatasetContract contract = contract(context);
        Texts texts = Pages.texts(context);
        RunList list = new RunList(contract, runs(contract, any -> true), RunChoice.of(context));
        List<Run> shown = list.shown();
        SeenFigures figures = SeenFigures.of(contract, datasets.othersSeenBy(Visitors.of(context), contract));
        int every = contract.arrival().publish().every();
        Published<Map<String, List<Extremes>>> found = every > 1
                ? Published.none(contract, texts, texts.get("campaign.thinned", every))
                : Published.read(
                        rows,
                        contract,
                        Optional.empty(),
                        texts,
                        all -> extremes.of(all, shown, figures.figures(), list.channels()));
        Map<String, Object> values = database.inTransaction(transaction -> Map.of(
                "list",
                list,
                "figures",
                figures,
                "extremes",
                found,
                "reports",
                reports.ofEach(transaction, shown.stream().map(Run::file).toList()),
                "working",
                new FileStates().inWork(transaction, contract.dataset())));
        Pages.show(context, "campaign/runs", values);
    }

    private void one(Context context) throws IOException {
        DatasetContract contract = contract(context);
        String key = context.pathParam("key");
        Run run = runs(contract, version -> version.stored().file().key().equals(key)).stream()
                .findFirst()
                .orElseThrow(NotFoundResponse::new);
        Texts texts = Pages.texts(context);
        Published<Findings> findings = run.verdict().equals(RunVerdict.NO_LIMITS)
                ? Published.none(contract, texts, "")
                : Published.read(
                        rows,
                        contract,
                        Optional.of(run.file()),
                        texts,
                        own -> new Findings(
                                new RunLimits(own).limits(), new RunLimits(own).exceedances(MAX_EXCEEDANCES)));
        DatasetContract madeBy = contracts
                .find(run.version().stored().contract())
                .filter(any -> run.isOutdated())
                .orElse(contract);
        Pages.show(
                context,
                "campaign/run",
                Map.of(
                        "run",
                        run,
                        "findings",
                        findings,
                        "names",
                        new Readings(madeBy, findings.readings().axis(), texts)));
    }

    private List<Run> ticked(DatasetContract contract, Set<String> ids) throws IOException {
        return runs(contract, version -> ids.contains(version.id())).stream()
                .sorted(Comparator.comparing(Run::name))
                .toList();
    }

    /** Empty if the ticked runs can be taken. */
    private static String problem(Set<String> ids, List<Run> runs, int max, Texts texts) {
        if (ids.isEmpty() || ids.size() > max) {
            return texts.get("campaign.tick-some", max);
        }
        return runs.size() < ids.size() ? texts.get("campaign.gone") : "";
    }

    private void overlay(Context context) throws IOException {
        DatasetContract contract = contract(context);
        Set<String> ids = Set.copyOf(context.queryParams("run"));
        List<Run> runs = ticked(contract, ids);
        Pages.show(
                context,
                "campaign/overlay",
                Map.of(
                        "contract",
                        contract,
                        "runs",
                        runs,
                        "lines",
                        Json.text(runs.stream()
                                .map(run -> Map.of("value", run.file().key(), "title", run.name()))
                                .toList()),
                        "problem",
                        problem(ids, runs, ChartOptions.MAX_PICKED, Pages.texts(context))));
    }

    private void summary(Context context) throws IOException, InterruptedException {
        DatasetContract contract = contract(context);
        Set<String> ids = new TreeSet<>(context.formParams("run"));
        List<Run> runs = ticked(contract, ids);
        String problem = problem(ids, runs, RunList.PAGE, Pages.texts(context));
        if (!problem.isEmpty()) {
            context.status(HttpStatus.CONFLICT).result(problem);
            return;
        }
        commands.answer(
                context,
                Verb.REPORT
                        .with(Argument.DATASET, contract.dataset())
                        .with(
                                Argument.FILES,
                                ReportRequests.pattern(runs.stream()
                                        .map(run -> run.version().name())
                                        .distinct()
                                        .toList()))
                        .with(Argument.VERSIONS, String.join(",", ids)));
    }
}
