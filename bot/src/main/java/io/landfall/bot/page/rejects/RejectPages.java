package io.landfall.bot.page.rejects;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.RejectedRows;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import io.landfall.drafting.preview.RejectsRequest;
import io.landfall.drafting.preview.WorkbookRequest;
import io.landfall.drafting.worker.NoAnswerException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rejected rows of a file or a dataset, and the commands that correct or drop them. */
public final class RejectPages implements WebFeature {
    private static final Logger LOG = LoggerFactory.getLogger(RejectPages.class);

    /** The worker reads each file that the page of a dataset shows. */
    private static final int MAX_FILES = 20;

    /** Only the state of a failed file says whether its rows can be corrected, so more files are read than shown. */
    private static final int MAX_CANDIDATES = 200;

    private final Database database;
    private final WebCommands commands;
    private final WorkerAnswers worker;
    private final LedgerFiles hdfs;
    private final Datasets datasets;

    public RejectPages(
            Database database, WebCommands commands, WorkerAnswers worker, LedgerFiles hdfs, Datasets datasets) {
        this.database = database;
        this.commands = commands;
        this.worker = worker;
        this.hdfs = hdfs;
        this.datasets = datasets;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/rejects/{dataset}", this::showAll);
        routes.get("/rejects/{dataset}/{fileId}", context -> show(context, "rejects"));
        routes.get("/rejects/{dataset}/{fileId}/cells", context -> show(context, "rejectCells"));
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
        problem.ifPresent(text -> render(context, "rejects", Optional.empty(), text));
    }

    /** Sends the rejected rows of a request's file as a workbook, or sets the status and returns why there is none. */
    public Optional<String> sendWorkbook(Context context, Request request) throws IOException, InterruptedException {
        commands.check(context, request);
        Texts texts = Pages.texts(context);
        WorkbookRequest wanted = new WorkbookRequest(
                request.get(Argument.DATASET),
                request.get(Argument.FILE_ID),
                request.find(Argument.GENERATION),
                texts.language());
        Optional<WorkbookRequest.Written> written;
        try {
            written = worker.await(context, wanted, etag(wanted.fileId()), WorkerAnswers.DOWNLOAD_TIMEOUT);
        } catch (NoAnswerException e) {
            context.status(HttpStatus.CONFLICT);
            return Optional.of(texts.get("rejects.no-workbook") + " " + texts.said(e.coded()));
        }
        Optional<byte[]> workbook =
                written.isPresent() ? hdfs.read(written.get().path()) : Optional.empty();
        if (workbook.isEmpty()) {
            context.status(written.isEmpty() ? HttpStatus.GATEWAY_TIMEOUT : HttpStatus.CONFLICT);
            return Optional.of(texts.get("rejects.no-workbook"));
        }
        Download.attachment(context, wanted.dataset() + ".rejects", "xlsx").send(out -> out.write(workbook.get()));
        return Optional.empty();
    }

    /** Lists the files with the most rejected rows. The page then loads the cells of one after the other. */
    private void showAll(Context context) {
        String dataset = context.pathParam("dataset");
        if (datasets.named(dataset).isEmpty()) {
            throw new NotFoundResponse();
        }
        List<FileState> candidates = database.inTransaction(transaction -> transaction.query(
                "select body from landed_file where dataset = ? and ((in_stored or in_attention) and rows_quarantined > 0"
                        + " or in_attention and stage = 'FAILED') order by rows_quarantined desc, name limit ?",
                FileStates::read,
                dataset,
                MAX_CANDIDATES));
        Map<String, FileView> files = new LinkedHashMap<>();
        candidates.stream()
                .map(state -> FileView.of(state, datasets))
                .filter(file -> file.counts() || file.hasTooManyRejects())
                .forEach(file -> files.putIfAbsent(file.file().fileId(), file));
        Pages.show(
                context,
                "rejectFiles",
                Map.of(
                        "dataset",
                        dataset,
                        "datasetTitle",
                        datasets.title(dataset),
                        "files",
                        files.values().stream().limit(MAX_FILES).toList(),
                        "hasMore",
                        files.size() > MAX_FILES || candidates.size() == MAX_CANDIDATES));
    }

    private void show(Context context, String template) throws IOException, InterruptedException {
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
        Listing listing = list(context, request);
        render(context, template, listing.rows(), listing.message());
    }

    /** Rejected rows, or why there are none. Both are empty if they should be asked for again. */
    public record Listing(Optional<RejectsView> rows, String message) {}

    /** Asks the worker for the rows that a request selects. */
    public Listing list(Context context, Request request) throws IOException, InterruptedException {
        commands.check(context, request);
        Optional<Message> problem = request.problem();
        if (problem.isPresent()) {
            return new Listing(Optional.empty(), Pages.texts(context).said(problem.get()));
        }
        String etag = etag(request.get(Argument.FILE_ID));
        try {
            Optional<RejectedRows> rows = worker.await(
                    context,
                    RejectsRequest.of(
                            request.arguments(), Pages.texts(context).language().equals("ru")),
                    etag,
                    WorkerAnswers.PAGE_TIMEOUT);
            return new Listing(rows.map(found -> RejectsView.of(found, etag)), "");
        } catch (NoAnswerException e) {
            return new Listing(Optional.empty(), Pages.texts(context).said(e.coded()));
        }
    }

    /** The rows that a sender's link may correct again; none if they can't be read now. */
    public CorrectedRowsRequest.Rows corrected(Context context, FileRef file) throws IOException, InterruptedException {
        CorrectedRowsRequest request =
                new CorrectedRowsRequest(file.dataset(), file.fileId(), Optional.of((long) file.generation()), true);
        try {
            return worker.await(context, request, etag(file.fileId()), WorkerAnswers.PAGE_TIMEOUT)
                    .orElse(CorrectedRowsRequest.Rows.NONE);
        } catch (NoAnswerException e) {
            LOG.warn("the corrected rows of {} are not shown: {}", file.key(), e.getMessage());
            return CorrectedRowsRequest.Rows.NONE;
        }
    }

    /** Changes when a generation of the file has been processed, so that an open page makes the worker read it only then. */
    private String etag(String fileId) {
        return "\""
                + database.inTransaction(transaction -> transaction.first(
                                "select count(*) from landed_file where file_id = ? and not in_working",
                                row -> row.getLong(1),
                                fileId))
                        .orElseThrow()
                + "\"";
    }

    private void render(Context context, String template, Optional<RejectsView> rows, String message) {
        String title = datasets.title(context.pathParam("dataset"));
        Pages.show(context, template, Map.of("rejects", rows, "message", message, "datasetTitle", title));
    }
}
