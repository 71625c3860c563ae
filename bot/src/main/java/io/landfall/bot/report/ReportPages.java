package io.landfall.bot.report;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.chat.telegram.UndeliverableException;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.event.EventData.ReportReady;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The reports that there are, with their documents; and new ones on demand. */
public final class ReportPages implements WebFeature {
    static final int MAX_LISTED = 100;

    private final Database database;
    private final Reports reports;
    private final Datasets datasets;
    private final OutboxDocuments outbox;
    private final WebCommands commands;
    private final Clock clock;

    public ReportPages(
            Database database,
            Reports reports,
            Datasets datasets,
            OutboxDocuments outbox,
            WebCommands commands,
            Clock clock) {
        this.database = database;
        this.reports = reports;
        this.datasets = datasets;
        this.outbox = outbox;
        this.commands = commands;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/reports", context -> list(context, Optional.empty()));
        routes.get("/datasets/{dataset}/reports", context -> {
            String name = context.pathParam("dataset");
            list(context, Optional.of(datasets.named(name).orElseThrow(() -> new NotFoundResponse(name))));
        });
        routes.post("/reports", this::request);
        new FieldPages(database, reports, commands).addTo(routes);
        new StandingPages(database, reports, outbox, commands).addTo(routes);
        routes.get("/reports/{id}/{kind}", this::document);
    }

    private void list(Context context, Optional<Dataset> only) {
        int from = Optional.ofNullable(context.queryParam("from"))
                .filter(number -> number.matches("\\d{1,8}"))
                .map(Integer::parseInt)
                .orElse(0);
        List<Standing> newest = database.inTransaction(transaction -> reports.standings(
                transaction,
                only.isPresent()
                        ? reports.newest(transaction, only.get().dataset(), from, MAX_LISTED + 1)
                        : reports.newest(transaction, Visitors.of(context), from, MAX_LISTED + 1)));
        Pages.show(
                context,
                "reports",
                Map.of(
                        "reports",
                        newest.stream().limit(MAX_LISTED).toList(),
                        "waiting",
                        database
                                .inTransaction(transaction -> ReportRequests.waiting(
                                        transaction, clock.instant().minus(Standings.MAX_REPORT_TIME)))
                                .stream()
                                .filter(waiting ->
                                        from == 0 && Visitors.of(context).sees(waiting.get(Argument.DATASET)))
                                .filter(waiting ->
                                        only.isEmpty() || only.get().dataset().equals(waiting.get(Argument.DATASET)))
                                .limit(MAX_LISTED)
                                .toList(),
                        "only",
                        only,
                        "hasContract",
                        only.map(Dataset::dataset).flatMap(datasets::contract).isPresent(),
                        "hasRuns",
                        only.map(Dataset::dataset)
                                .flatMap(datasets::contract)
                                .filter(Datasets::hasRuns)
                                .isPresent(),
                        "forms",
                        only.map(Dataset::dataset).map(datasets::forms).orElse(List.of()),
                        "next",
                        newest.size() > MAX_LISTED ? from + MAX_LISTED : 0,
                        "datasets",
                        datasets.seenBy(Visitors.of(context))));
    }

    private void request(Context context) throws IOException, InterruptedException {
        Map<String, String> arguments = new TreeMap<>();
        for (String name : List.of("dataset", "from", "to", "files", "versions", "form")) {
            Optional.ofNullable(context.formParam(name))
                    .filter(value -> !value.isBlank())
                    .ifPresent(value -> arguments.put(name, value));
        }
        commands.answer(context, new Request(Verb.REPORT, arguments));
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private void document(Context context) throws IOException {
        String kind = context.pathParam("kind");
        ReportReady report = database.inTransaction(transaction -> reports.find(transaction, context.pathParam("id")))
                .map(Reports.Made::report)
                .orElseThrow(NotFoundResponse::new);
        Document document = report.documents().stream()
                .filter(each -> each.kind().equals(kind))
                .findFirst()
                .orElseThrow(NotFoundResponse::new);
        Path file;
        try {
            file = outbox.locate(document.path());
        } catch (IOException | UndeliverableException e) {
            throw new NotFoundResponse(); // removed meanwhile, or none of ours
        }
        String name = ReportDeliveries.name(report, document, Pages.texts(context));
        String shown = kind.equals("pdf") ? "inline" : "attachment";
        new Download(
                        context,
                        kind,
                        shown + "; filename=\"" + file.getFileName().toString().replaceAll("[^\\w.,() -]", "_")
                                + "\"; filename*=UTF-8''" + encoded(name))
                .send(out -> Files.copy(file, out));
    }
}
