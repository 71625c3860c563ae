package io.landfall.bot.page.rows;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.ConflictResponse;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.http.ServiceUnavailableResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.selection.RowFilter;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.bot.state.table.QueryWatch;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** The rows of a dataset in a grid, their totals and their downloads. The totals read all rows, so the page loads them later. */
public final class GridPages implements WebFeature {
    /** The tag of a page that explains a refusal. It is not updated, since that could start a download. */
    public static final String REFUSED = "refused";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final RowsDatabase database;
    private final Datasets datasets;
    private final DatasetRemarks states;
    private final RowDownloads downloads;

    public GridPages(RowsDatabase database, Datasets datasets, DatasetRemarks states, RowDownloads downloads) {
        this.database = database;
        this.datasets = datasets;
        this.states = states;
        this.downloads = downloads;
    }

    private interface Reply {
        void send(Context context, SelectedRows rows, String etag) throws SQLException, IOException;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/rows", context -> orExplain(context, asked -> answer(asked, this::grid)));
        routes.get("/datasets/{dataset}/rows/totals", context -> {
            try {
                answer(context, this::totals);
            } catch (BadRequestResponse | ServiceUnavailableResponse e) {
                // The page shows only answers with the status 200.
                Pages.show(context, "grid/noTotals", Map.of("reason", String.valueOf(e.getMessage())));
            }
        });
        for (String kind : RowDownloads.KINDS) {
            routes.get(
                    "/datasets/{dataset}/rows." + kind,
                    context -> orExplain(context, asked -> downloads.send(asked, asked.pathParam("dataset"), kind)));
        }
    }

    private void orExplain(Context context, Handler handler) throws Exception {
        if (REFUSED.equals(context.header("If-None-Match"))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return;
        }
        try {
            handler.handle(context);
        } catch (BadRequestResponse | ConflictResponse | ServiceUnavailableResponse e) {
            String dataset = context.pathParam("dataset");
            Pages.show(
                    context.status(e.getStatus()),
                    "grid/refusal",
                    Map.of(
                            "dataset",
                            dataset,
                            "title",
                            datasets.title(dataset),
                            "reason",
                            String.valueOf(e.getMessage())));
        }
    }

    private void answer(Context context, Reply reply) {
        Texts texts = Pages.texts(context);
        String dataset = context.pathParam("dataset");
        DatasetContract contract = datasets.contract(dataset)
                .orElseThrow(() -> datasets.named(dataset).isPresent()
                        ? new ServiceUnavailableResponse(texts.get("picture.pending"))
                        : new NotFoundResponse());
        if (!database.isThere() || !contract.arrival().publish().database()) {
            throw new ConflictResponse(texts.get("grid.no-database"));
        }
        try (Connection connection = database.connect(TIMEOUT)) {
            BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
            try (watch) {
                SelectedRows rows = SelectedRows.open(
                        connection, contract, RowSelection.parse(dataset, context.queryParamMap()), texts);
                String etag = '"'
                        + String.join(
                                "-",
                                rows.files().version(),
                                states.stamp(dataset) + states.lookupStamp(contract),
                                contract.sha256(),
                                texts.language())
                        + '"';
                if (etag.equals(context.header("If-None-Match"))) {
                    context.status(HttpStatus.NOT_MODIFIED);
                } else {
                    reply.send(context, rows, etag);
                }
            }
        } catch (SelectionException e) {
            throw new BadRequestResponse(e.in(texts));
        } catch (SQLException | IOException e) {
            throw new ServiceUnavailableResponse(RowDownloads.failure(texts, e));
        }
    }

    private void grid(Context context, SelectedRows rows, String etag) throws SQLException, IOException {
        Texts texts = Pages.texts(context);
        String problem = "";
        if (context.queryParam("is") != null) {
            try {
                context.redirect(withForm(context, rows).address(), HttpStatus.SEE_OTHER);
                return;
            } catch (SelectionException e) {
                context.status(HttpStatus.BAD_REQUEST);
                problem = e.in(texts);
            }
        }
        long skip = field(context, "skip").matches("\\d{1,12}") ? Long.parseLong(field(context, "skip")) : 0;
        Gaps gaps = Gaps.find(rows, states.read(rows.contract().dataset(), Gaps.Due::of));
        Pages.show(
                context,
                "grid/page",
                Map.of(
                        "title",
                        rows.contract().title(),
                        "view",
                        GridView.read(rows, skip, gaps, etag, texts),
                        "problem",
                        problem));
    }

    /** Adds the sender and the filter that a person has entered in the reader's notation. */
    private static RowSelection withForm(Context context, SelectedRows rows) {
        RowSelection selection = field(context, "of").isEmpty()
                ? rows.selection()
                : rows.selection().with(RowSelection.Key.SENDER, field(context, "of"));
        GridColumn column = rows.column(field(context, "column"));
        String value = column.stored(field(context, "value"), Pages.texts(context));
        RowFilter filter = RowFilter.parse(column.name() + ":" + field(context, "is") + ":" + value);
        if (filter.operator().takesValue() && value.isEmpty()) {
            return selection;
        }
        Conditions.filter(column, filter); // refuses a wrong value while the page still has its selection
        return selection.where(filter);
    }

    private static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.queryParam(name), "");
    }

    private void totals(Context context, SelectedRows rows, String etag) throws SQLException, IOException {
        Pages.show(
                context,
                "grid/totals",
                Map.of("dataset", rows.contract().dataset(), "totals", SelectionTotals.of(rows, states), "etag", etag));
        // Sorting and paging ask for the same totals again.
        context.header("ETag", etag).header("Cache-Control", "private, no-cache");
    }
}
