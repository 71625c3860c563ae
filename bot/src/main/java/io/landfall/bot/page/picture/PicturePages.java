package io.landfall.bot.page.picture;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.table.QueryWatch;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFiles;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What {@code picture.js} asks for. Each route is about a dataset, or with {@code ?file=<key>} about one of its files, or with several {@code run=<key>} about their overlay. */
public final class PicturePages implements WebFeature {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** More rows take seconds, and are not read just because a page was opened. */
    private static final long MAX_ROWS_UNASKED = 3_000_000;

    private static final String UNDEFINED_TABLE = "42P01";

    private final RowsDatabase database;
    private final DatasetRemarks states;
    private final Datasets datasets;

    public PicturePages(RowsDatabase database, DatasetRemarks states, Datasets datasets) {
        this.database = database;
        this.states = states;
        this.datasets = datasets;
    }

    private interface Reply {
        void send(Context context, Queries queries, PublishedFiles files) throws SQLException, IOException;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/pictures/{dataset}", context -> answer(context, this::picture));
        routes.get("/pictures/{dataset}/points", context -> answer(context, this::points));
        routes.get("/pictures/{dataset}/rejected", context -> answer(context, this::rejected));
        routes.get("/pictures/{dataset}/limits", context -> answer(context, this::limits));
        routes.get(
                "/pictures/{dataset}/version",
                context -> answer(context, (asked, queries, files) -> asked.result(files.version())));
    }

    private void answer(Context context, Reply reply) {
        Texts texts = Pages.texts(context);
        context.header("Cache-Control", "no-store");
        Optional<FileRef> file = file(context);
        if (!database.isThere()) {
            showFrame(context, "", texts.get("picture.no-database"));
            return;
        }
        try (Connection connection = database.connect(TIMEOUT)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
            try (watch) {
                Queries queries = new Queries(connection);
                String dataset = context.pathParam("dataset");
                PublishedFiles files = PublishedFiles.read(queries, dataset, file);
                String stamp = states.stamp(dataset)
                        + contract(context).map(states::lookupStamp).orElse("");
                reply.send(context, queries, file.isPresent() ? files : files.stamped(stamp));
            }
        } catch (SQLException | IOException e) {
            context.status(HttpStatus.SERVICE_UNAVAILABLE)
                    .result(
                            e instanceof SQLException refused && UNDEFINED_TABLE.equals(refused.getSQLState())
                                    ? texts.get("picture.pending")
                                    : texts.get(
                                            "picture.failed", UntrustedText.message(String.valueOf(e.getMessage()))));
        }
    }

    private static Optional<FileRef> file(Context context) {
        try {
            return parameter(context, "file").map(key -> new UnitRef(context.pathParam("dataset"), key).file());
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new NotFoundResponse();
        }
    }

    private static Optional<String> parameter(Context context, String name) {
        return Optional.ofNullable(context.queryParam(name));
    }

    private Optional<DatasetContract> contract(Context context) {
        return datasets.contract(context.pathParam("dataset"));
    }

    private void picture(Context context, Queries queries, PublishedFiles files) throws SQLException, IOException {
        Texts texts = Pages.texts(context);
        Optional<DatasetContract> contract = contract(context);
        if (contract.isEmpty()) {
            // Contracts are read in the background. No rows have this version, so the page asks again.
            showFrame(context, "no contract", texts.get("picture.pending"));
            return;
        }
        if (!contract.get().arrival().publish().database()) {
            showFrame(context, "", texts.get("picture.no-database"));
            return;
        }
        Optional<ShownRows> rows = ShownRows.find(queries, contract.get(), files);
        if (rows.isEmpty() || files.rows() == 0) {
            boolean isPending = files.count() == 0 && file(context).isPresent();
            showFrame(
                    context,
                    files.version(),
                    files.missing() > 0
                            ? texts.get("picture.missing", files.missing())
                            : texts.get(isPending ? "picture.pending" : "picture.no-rows"));
        } else if (isOverlay(context)) {
            showOverlay(context, rows.get(), texts);
        } else if (files.rows() > MAX_ROWS_UNASKED && parameter(context, "view").isEmpty()) {
            Pages.show(
                    context,
                    "picture/frame",
                    Map.of(
                            "frame",
                            new PictureFrame(
                                    files.version(),
                                    "",
                                    false,
                                    List.of(texts.get("picture.large", files.rows())),
                                    true)));
        } else {
            show(context, rows.get(), texts);
        }
    }

    private void show(Context context, ShownRows rows, Texts texts) throws SQLException, IOException {
        PublishedFiles files = rows.files();
        int every = rows.contract().arrival().publish().every();
        List<String> remarks = new ArrayList<>();
        if (files.missing() > 0) {
            remarks.add(texts.get("picture.missing", files.missing()));
        }
        if (every > 1) {
            remarks.add(texts.get("picture.thinned", every));
        }
        Optional<Field> axis = rows.axis().filter(any -> !rows.numbers().isEmpty());
        boolean isSummed = rows.table().rules().total().isPresent()
                && rows.clock().isEmpty()
                && axis.filter(time -> time.kind() == Field.Kind.DATE).isPresent();
        boolean wantsTotals = parameter(context, "view")
                .filter(view -> !view.isEmpty())
                .map("totals"::equals)
                .orElse(isSummed);
        if (axis.isPresent() && (every > 1 || !wantsTotals)) {
            Pages.show(
                    context,
                    "picture/chart",
                    Map.of(
                            "frame",
                            new PictureFrame(
                                    files.version(),
                                    "chart",
                                    every == 1
                                            && (rows.clock().isEmpty()
                                                    || file(context).isEmpty()),
                                    remarks,
                                    false),
                            "options",
                            ChartOptions.read(rows, axis.get(), parameter(context, "lines"))));
        } else if (every > 1) {
            showFrame(context, "", texts.get("picture.thinned", every));
        } else {
            Totals totals = Totals.read(rows, name -> parameter(context, name));
            List<String> numbers = parameter(context, "sum")
                    .or(rows.table().rules()::total)
                    .filter(name -> ShownRows.named(rows.fields(), name).isPresent())
                    .stream()
                    .toList();
            Pages.show(
                    context,
                    "picture/totals",
                    Map.of(
                            "frame",
                            new PictureFrame(files.version(), "totals", axis.isPresent(), remarks, false),
                            "totals",
                            totals,
                            "rows",
                            BarRows.ofMonths(rows, totals, file(context)),
                            "spellings",
                            totals.category().flatMap(by -> ShownRows.spellings(rows.contract(), by.name())),
                            "remarks",
                            states.on(rows.table(), file(context), Days.ALL, numbers)));
        }
    }

    private static boolean isOverlay(Context context) {
        return parameter(context, "run").isPresent();
    }

    private static Overlay overlay(Context context, ShownRows rows) throws SQLException {
        return Overlay.of(rows, picked(context, "run"));
    }

    private static void showOverlay(Context context, ShownRows rows, Texts texts) throws SQLException {
        String version = rows.files().version();
        if (rows.clock().isEmpty() || rows.numbers().isEmpty()) {
            showFrame(context, version, texts.get("picture.no-time"));
            return;
        }
        List<String> remarks = new ArrayList<>();
        Overlay overlay = overlay(context, rows);
        int missing = picked(context, "run").size() - overlay.runs().size();
        if (missing > 0) {
            remarks.add(texts.get("picture.runs-missing", missing));
        }
        int every = rows.contract().arrival().publish().every();
        if (every > 1) {
            remarks.add(texts.get("picture.thinned", every));
        }
        Map<String, Integer> phases = overlay.phases();
        String phase = parameter(context, "phase").filter(phases::containsKey).orElse("");
        int without = phase.isEmpty() ? 0 : overlay.runs().size() - phases.getOrDefault(phase, 0);
        if (without > 0) {
            remarks.add(texts.get("picture.without-phase", without));
        }
        Field axis = new Field(
                "", texts.get(phase.isEmpty() ? "picture.since-start" : "picture.since-phase"), Field.Kind.NUMBER, "");
        ChartOptions options = new ChartOptions(
                axis, rows.numbers(), List.of(), Optional.empty(), List.of(), ChartOptions.ticked(rows.contract()));
        Pages.show(
                context,
                "picture/chart",
                Map.of(
                        "frame",
                        new PictureFrame(version, "chart", false, remarks, false),
                        "options",
                        options,
                        "phases",
                        List.copyOf(phases.keySet()),
                        "phase",
                        phase));
    }

    /** Shows why there is no picture. Without a version, the page does not ask again. */
    private static void showFrame(Context context, String version, String remark) {
        Pages.show(
                context,
                "picture/frame",
                Map.of("frame", new PictureFrame(version, "", false, List.of(remark), false)));
    }

    private ShownRows rows(Context context, Queries queries, PublishedFiles files) throws SQLException {
        return ShownRows.find(queries, contract(context).orElseThrow(NotFoundResponse::new), files)
                .orElseThrow(NotFoundResponse::new);
    }

    private void points(Context context, Queries queries, PublishedFiles files) throws SQLException {
        ShownRows rows = rows(context, queries, files);
        Series series = new Series(rows, rows.axis().orElseThrow(NotFoundResponse::new));
        List<Field> channels = picked(context, "channel").stream()
                .map(name -> field(context, rows.numbers(), name))
                .toList();
        Optional<Field> category = parameter(context, "lines")
                .filter(name -> !name.isEmpty())
                .map(name -> field(context, rows.categories(), name));
        Series.Points points = isOverlay(context)
                ? overlay(context, rows)
                        .points(
                                rows.clock().orElseThrow(NotFoundResponse::new),
                                parameter(context, "phase").orElse(""),
                                span(context),
                                channels)
                : series.points(span(context, series), channels, category, picked(context, "line"));
        context.contentType(ContentType.APPLICATION_JSON).result(Json.bytes(points));
    }

    private void limits(Context context, Queries queries, PublishedFiles files) throws SQLException {
        ShownRows rows = rows(context, queries, files);
        Bands bands = file(context).isPresent()
                ? Bands.of(rows, span(context).orElse(new Series.Span(-Double.MAX_VALUE, Double.MAX_VALUE)))
                : Bands.shared(overlay(context, rows).runs().values());
        context.contentType(ContentType.APPLICATION_JSON).result(Json.bytes(bands));
    }

    private void rejected(Context context, Queries queries, PublishedFiles files) throws SQLException {
        ShownRows rows = rows(context, queries, files);
        Series series = new Series(rows, rows.axis().orElseThrow(NotFoundResponse::new));
        context.contentType(ContentType.APPLICATION_JSON).result(Json.bytes(series.rejected(span(context, series))));
    }

    private static List<String> picked(Context context, String name) {
        if (context.queryParams(name).size() > ChartOptions.MAX_PICKED) {
            throw new BadRequestResponse(Pages.texts(context).get("picture.too-many", ChartOptions.MAX_PICKED));
        }
        return context.queryParams(name);
    }

    private static Field field(Context context, List<Field> fields, String name) {
        return ShownRows.named(fields, name)
                .orElseThrow(() -> new BadRequestResponse(Pages.texts(context).get("picture.no-column")));
    }

    private static Series.Span span(Context context, Series series) throws SQLException {
        Optional<Series.Span> wanted = span(context);
        return wanted.isPresent() ? wanted.get() : series.whole();
    }

    private static Optional<Series.Span> span(Context context) {
        if (parameter(context, "from").isEmpty() && parameter(context, "to").isEmpty()) {
            return Optional.empty();
        }
        Series.Span span = new Series.Span(number(context, "from"), number(context, "to"));
        if (Double.isFinite(span.to() - span.from()) && span.from() <= span.to()) {
            return Optional.of(span);
        }
        throw new BadRequestResponse("from and to must be numbers, and from must not be the larger one");
    }

    private static double number(Context context, String name) {
        return parameter(context, name)
                .filter(text -> text.matches("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?"))
                .map(Double::valueOf)
                .orElse(Double.NaN);
    }
}
