package io.landfall.bot.page.rows;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.ConflictResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.NotFoundResponse;
import io.javalin.http.ServiceUnavailableResponse;
import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.bot.state.table.QueryWatch;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.text.UntrustedText;
import io.landfall.publish.table.RowsText;
import io.landfall.rows.storage.ResultParquet;
import io.landfall.totals.table.RowsWorkbook;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams all rows of a selection as a file. If PostgreSQL lacks some, there is no file unless the request has {@code partial=true}. */
public final class RowDownloads {
    /** The endings of the files. */
    public static final List<String> KINDS = List.of("xlsx", "csv", "parquet", "json");

    /** Each takes a connection to the database and some megabytes. */
    public static final int MAX_AT_ONCE = 4;

    private static final Logger LOG = LoggerFactory.getLogger(RowDownloads.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int FETCHED_CELLS = 10_000;

    /** A publisher that is behind gets ten seconds. */
    private static final int MAX_ATTEMPTS = 21;

    private static final long PAUSE_MILLIS = 500;

    private final RowsDatabase database;
    private final Datasets datasets;
    private final Histories histories;
    private final Semaphore places = new Semaphore(MAX_AT_ONCE);

    public RowDownloads(RowsDatabase database, Datasets datasets, Histories histories) {
        this.database = database;
        this.datasets = datasets;
        this.histories = histories;
    }

    /**
     * Answers with the rows that the request's query selects. The caller has checked who may read the dataset.
     *
     * @throws HttpResponseException 400 for a wrong selection, 404, 409 if rows are lacking, and 503 if a later request may succeed
     */
    public void send(Context context, String dataset, String kind) throws IOException, InterruptedException {
        Texts texts = Pages.texts(context);
        DatasetContract contract =
                datasets.contract(dataset).filter(any -> KINDS.contains(kind)).orElseThrow(NotFoundResponse::new);
        if (!database.isThere() || !contract.arrival().publish().database()) {
            throw new ConflictResponse(texts.get("grid.no-database"));
        }
        if (!places.tryAcquire()) {
            throw later(context, texts.get("grid.busy", MAX_AT_ONCE));
        }
        try (Connection connection = database.connect(TIMEOUT)) {
            BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
            try (watch) {
                sendWhenPublished(context, connection, contract, kind);
            }
        } catch (SelectionException e) {
            throw new BadRequestResponse(e.in(texts));
        } catch (SQLException e) {
            LOG.warn("a download of rows of {} failed: {}", dataset, UntrustedText.message(e.toString()));
            throw later(context, failure(texts, e));
        } finally {
            places.release();
        }
    }

    static String failure(Texts texts, Exception cause) {
        return texts.get("grid.failed", UntrustedText.message(String.valueOf(cause.getMessage())));
    }

    private static HttpResponseException later(Context context, String reason) {
        context.header("Retry-After", "5");
        return new ServiceUnavailableResponse(reason);
    }

    private void sendWhenPublished(Context context, Connection connection, DatasetContract contract, String kind)
            throws IOException, InterruptedException, SQLException {
        Texts texts = Pages.texts(context);
        RowSelection selection = RowSelection.parse(contract.dataset(), context.queryParamMap());
        // Kept, so that rows which keep arriving don't hold the download up.
        List<Gaps.Due> due = due(context, contract.dataset());
        for (int attempt = 1; ; attempt++) {
            SelectedRows rows = SelectedRows.open(connection, contract, selection, texts);
            Gaps gaps = Gaps.find(rows, due);
            if (!gaps.isEmpty()) {
                // The publisher may have gone on to a later change, and then never has the rows of that one.
                gaps = Gaps.find(rows, due(context, contract.dataset()));
            }
            if (gaps.isEmpty() || "true".equals(context.queryParam("partial"))) {
                context.header("Cache-Control", "no-store");
                String name = contract.dataset()
                        + (rows.areRejected() ? "-rejected" : "")
                        + (gaps.isEmpty() ? "" : "-partial");
                Download.attachment(context, name, kind).send(out -> write(rows, kind, texts, out));
                return;
            }
            String reason = String.join(" ", gaps.in(texts));
            if (gaps.isLasting()) {
                throw new ConflictResponse(reason + " " + texts.get("grid.partial.how"));
            }
            if (attempt == MAX_ATTEMPTS) {
                throw later(context, reason);
            }
            connection.rollback();
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    private List<Gaps.Due> due(Context context, String dataset) {
        try {
            return histories.readNewest(dataset, Gaps.Due::of);
        } catch (IOException e) {
            throw later(context, failure(Pages.texts(context), e));
        }
    }

    private static void write(SelectedRows rows, String kind, Texts texts, OutputStream out)
            throws IOException, SQLException {
        boolean isForPeople = kind.equals("xlsx") || kind.equals("csv");
        List<String> names = distinct(Stream.concat(
                rows.columns().stream().map(isForPeople ? GridColumn::title : GridColumn::name),
                isForPeople
                        ? Stream.of(texts.get("grid.sender"), texts.get("grid.file"), texts.get("grid.row"))
                        : Stream.of("_sender", "_file_name", "_row")));
        Function<GridColumn, String> term = switch (kind) {
            case "xlsx" -> GridColumn::value;
            case "csv" -> GridColumn::written;
            default -> GridColumn::exact;
        };
        try (Statement statement = rows.queries().connection().createStatement()) {
            statement.setFetchSize(FETCHED_CELLS / names.size());
            try (ResultSet result = statement.executeQuery(rows.query(term, "", ""))) {
                Writer text = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
                switch (kind) {
                    case "xlsx" -> {
                        RowsWorkbook workbook = new RowsWorkbook(out, texts.language(), true);
                        workbook.result(texts.get("grid.rows"), names, result);
                        workbook.close(); // not after a failure: it would make a valid workbook of some rows
                    }
                    case "csv" -> RowsText.spreadsheetCsv(names, result, text.append('\uFEFF')); // Excel needs the mark
                    case "json" -> RowsText.jsonArray(names, result, text);
                    default -> ResultParquet.write(names, result, out);
                }
                text.flush();
            }
        }
    }

    private static List<String> distinct(Stream<String> names) {
        Set<String> taken = new LinkedHashSet<>();
        names.forEachOrdered(name -> {
            String free = name;
            for (int number = 2; !taken.add(free); number++) {
                free = name + " (" + number + ")";
            }
        });
        return List.copyOf(taken);
    }
}
