package io.landfall.bot.rows;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.database.Database;
import io.landfall.bot.web.Download;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebCommands;
import io.landfall.bot.web.WebFeature;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.RejectOverview;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.ledger.RejectedRows;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The rejected rows of a file by cause and value, and the commands that correct or drop them. */
public final class RejectPages implements WebFeature {
    private final Database database;
    private final WebCommands commands;
    private final LedgerFiles hdfs;

    /** Takes its parts. */
    public RejectPages(Database database, WebCommands commands, LedgerFiles hdfs) {
        this.database = database;
        this.commands = commands;
        this.hdfs = hdfs;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/rejects/{dataset}/{fileId}", this::show);
        routes.get("/rejects/{dataset}/{fileId}/workbook", this::download);
        for (Verb verb : List.of(Verb.SUBSTITUTE, Verb.UNSUBSTITUTE, Verb.CORRECT, Verb.DROP, Verb.REPROCESS)) {
            routes.post(
                    "/rejects/{dataset}/{fileId}/" + verb.word(),
                    context -> commands.answerForm(context, request(context, verb, verb.arguments())));
        }
    }

    /** A request with those arguments that the address has. */
    private static Request request(Context context, Verb verb, List<Argument<?>> wanted) {
        Map<String, String> file = file(context);
        Map<String, String> arguments = new TreeMap<>();
        wanted.forEach(argument ->
                arguments.computeIfAbsent(argument.key(), key -> file.getOrDefault(key, context.queryParam(key))));
        return new Request(verb, arguments);
    }

    /** The arguments of a command for the file that a page is about. */
    private static Map<String, String> file(Context context) {
        String dataset = context.pathParam("dataset");
        String fileId = context.pathParam("fileId");
        if (!FileRef.isDataset(dataset) || !fileId.matches("[0-9a-f]{16}")) {
            throw new NotFoundResponse();
        }
        return Map.of("dataset", dataset, "fileId", fileId);
    }

    private void download(Context context) throws IOException, InterruptedException {
        Map<String, String> file = file(context);
        Optional<String> problem = sendWorkbook(context, new Request(Verb.REJECTS, file));
        problem.ifPresent(text -> render(context, Optional.empty(), text));
    }

    /** Sends the rejected rows of a request's file as a workbook, or sets the status and returns why there is none. */
    public Optional<String> sendWorkbook(Context context, Request request) throws IOException, InterruptedException {
        String dataset = request.get(Argument.DATASET);
        Optional<CommandResult> result = commands.readForDownload(
                context,
                request.with(Argument.WORKBOOK, true)
                        .with(Argument.LANGUAGE, Pages.texts(context).language()));
        Optional<byte[]> workbook =
                result.filter(of -> of.outcome() == Outcome.DONE).isPresent()
                        ? hdfs.read(Layout.rejectsWorkbook(dataset, request.get(Argument.FILE_ID)))
                        : Optional.empty();
        if (workbook.isEmpty()) {
            context.status(result.isEmpty() ? HttpStatus.GATEWAY_TIMEOUT : HttpStatus.CONFLICT);
            return Optional.of(
                    (Pages.texts(context).get("rejects.no-workbook") + " " + message(context, result)).strip());
        }
        Download.attachment(context, dataset + ".rejects", "xlsx").send(out -> out.write(workbook.get()));
        return Optional.empty();
    }

    private void show(Context context) throws IOException, InterruptedException {
        Request request = request(
                context,
                Verb.REJECTS,
                List.of(
                        Argument.DATASET,
                        Argument.FILE_ID,
                        Argument.COLUMN,
                        Argument.RULE,
                        Argument.VALUE,
                        Argument.SKIP));
        String etag = etag(request.get(Argument.FILE_ID));
        if (etag.equals(context.header("If-None-Match"))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return;
        }
        Listing listing = list(context, request, etag);
        render(context, listing.rows(), listing.message());
    }

    /** Rejected rows, or why there are none. Both are empty if they should be asked for again. */
    public record Listing(Optional<RejectsView> rows, String message) {}

    /** Asks the job for the rows that a request selects. */
    public Listing list(Context context, Request request, String etag) throws IOException, InterruptedException {
        Optional<CommandResult> result = commands.read(context, request);
        Optional<RejectedRows> rows =
                result.filter(of -> of.outcome() == Outcome.DONE).isPresent()
                        ? hdfs.read(Layout.rejects(request.get(Argument.DATASET), request.get(Argument.FILE_ID)))
                                .map(json -> Json.read(json, RejectedRows.class))
                        : Optional.empty();
        if (rows.flatMap(RejectedRows::overview)
                .filter(overview -> !answers(overview, request))
                .isPresent()) {
            return new Listing(Optional.empty(), ""); // the rows of another reader came between
        }
        return new Listing(rows.map(found -> RejectsView.of(found, etag)), message(context, result));
    }

    private static boolean answers(RejectOverview overview, Request request) {
        return overview.filter().equals(Filter.of(request.arguments()))
                && overview.skip() == request.find(Argument.SKIP).orElse(0L);
    }

    /** Changes when a generation of the file has been processed, so that an open page makes the job read it only then. */
    private String etag(String fileId) {
        return "\""
                + database.inTransaction(transaction -> transaction.first(
                                "select count(*) from landed_file where file_id = ? and not in_working",
                                row -> row.getLong(1),
                                fileId))
                        .orElseThrow()
                + "\"";
    }

    private static String message(Context context, Optional<CommandResult> result) {
        return result.map(CommandResult::coded).map(Pages.texts(context)::said).orElse("");
    }

    private static void render(Context context, Optional<RejectsView> rows, String message) {
        Pages.show(context, "rejects", Map.of("rejects", rows, "message", message));
    }
}
