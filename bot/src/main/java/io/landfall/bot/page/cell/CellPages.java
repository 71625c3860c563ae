package io.landfall.bot.page.cell;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.lookup.Lookups;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.drafting.preview.CorrectedRowsRequest;
import io.landfall.drafting.preview.RowRequest;
import io.landfall.drafting.preview.SpellingsRequest;
import io.landfall.drafting.worker.WorkerRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A row in its original sheet, the corrections of a file, and the spellings of a column, with their commands. */
public final class CellPages implements WebFeature {
    private static final String ROW = "/datasets/{dataset}/rows/{version}/{row}";
    private static final String SPELLINGS = "/datasets/{dataset}/spellings/{column}";
    private static final String CELL = "cell.";

    /** A command must fit into a record of Kafka. */
    private static final int MAX_LENGTH = 100_000;

    private final Datasets datasets;
    private final Lookups lookups;
    private final WebCommands commands;

    public CellPages(Datasets datasets, Lookups lookups, WebCommands commands) {
        this.datasets = datasets;
        this.lookups = lookups;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(ROW, this::showRow);
        routes.post(ROW, this::correct);
        routes.get("/datasets/{dataset}/corrections/{version}", this::showCorrections);
        routes.get(SPELLINGS, this::showSpellings);
        routes.post(SPELLINGS, this::merge);
        routes.post(
                SPELLINGS + "/undo",
                context -> commands.answer(
                        context, ofColumn(context, Verb.UNSUBSTITUTE).with(Argument.VALUE, field(context, "value"))));
    }

    private void showRow(Context context) throws IOException, InterruptedException {
        FileRef file = file(context);
        boolean mayCorrect = Visitors.of(context).may(Verb.CORRECT.role(), Optional.empty());
        show(
                context,
                "cells/row",
                new RowRequest(file.dataset(), file.key(), number(context.pathParam("row")), mayCorrect),
                Objects.requireNonNullElse(context.queryParam("column"), ""));
    }

    private void showCorrections(Context context) throws IOException, InterruptedException {
        FileRef file = file(context);
        commands.permit(context, Verb.CORRECT.role(), "corrections " + file.key());
        show(
                context,
                "cells/corrections",
                new CorrectedRowsRequest(file.dataset(), file.fileId(), Optional.of((long) file.generation()), false),
                "");
    }

    private void showSpellings(Context context) throws IOException, InterruptedException {
        String column = context.pathParam("column");
        show(
                context,
                "cells/spellings",
                new SpellingsRequest(RouteDataset.contract(datasets, context).dataset(), column),
                column);
    }

    private <A> void show(Context context, String page, WorkerRequest<A> request, String column)
            throws IOException, InterruptedException {
        lookups.ask(context, RouteDataset.contract(datasets, context), request)
                .ifPresent(asked -> Pages.show(context, page, Map.of("asked", asked, "column", column)));
    }

    /** The form has each cell as it was shown too, so that only changed ones are sent. */
    private void correct(Context context) throws IOException, InterruptedException {
        FileRef file = file(context);
        Texts texts = Pages.texts(context);
        Request request = Verb.CORRECT
                .with(Argument.DATASET, file.dataset())
                .with(Argument.FILE_ID, file.fileId())
                .with(Argument.GENERATION, (long) file.generation())
                .with(Argument.LANGUAGE, texts.language());
        commands.check(context, request);
        long line = number(Objects.requireNonNullElse(context.queryParam("line"), ""));
        long row = number(context.pathParam("row"));
        Optional<String> undone = Optional.ofNullable(context.queryParam("undo"));
        List<Map<String, Object>> cells = undone.map(Stream::of)
                .orElseGet(() -> context.formParamMap().keySet().stream()
                        .filter(name -> name.startsWith(CELL))
                        .map(name -> name.substring(CELL.length()))
                        .filter(column -> !text(context, CELL + column).equals(text(context, "was." + column))))
                .map(column -> Map.<String, Object>of(
                        "line", line, "row", row, "column", column, "text", text(context, CELL + column)))
                .toList();
        if (cells.isEmpty()) {
            throw new BadRequestResponse(texts.get("cells.unchanged"));
        }
        String reason = undone.isPresent()
                ? texts.get("cells.undo.reason")
                : field(context, "reason").strip();
        request = request.with(Argument.CELLS, limited(context, Json.text(cells)))
                .with(Argument.UNDO, undone.isPresent());
        commands.answer(context, reason.isEmpty() ? request : request.with(Argument.REASON, limited(context, reason)));
    }

    private void merge(Context context) throws IOException, InterruptedException {
        Request request = ofColumn(context, Verb.SUBSTITUTE);
        commands.check(context, request);
        String into = field(context, "by");
        List<String> others = context.formParams("value").stream()
                .filter(text -> !text.equals(into))
                .toList();
        if (others.isEmpty() || into.isBlank()) {
            throw new BadRequestResponse(Pages.texts(context).get("cells.merge.choose"));
        }
        commands.answer(
                context,
                request.with(Argument.FILE_ID, field(context, "fileId"))
                        .with(Argument.VALUE, others.get(0))
                        .with(Argument.SPELLINGS, limited(context, Json.text(others)))
                        .with(Argument.BY, limited(context, into)));
    }

    private Request ofColumn(Context context, Verb verb) {
        return verb.with(
                        Argument.DATASET,
                        RouteDataset.contract(datasets, context).dataset())
                .with(Argument.COLUMN, context.pathParam("column"))
                .with(Argument.ALL_FILES, true);
    }

    private FileRef file(Context context) {
        String key = context.pathParam("version");
        if (!key.matches("[0-9a-f]{16}-g[1-9]\\d{0,8}")) {
            throw new NotFoundResponse();
        }
        return new UnitRef(RouteDataset.contract(datasets, context).dataset(), key).file();
    }

    private static long number(String text) {
        if (!text.matches("\\d{1,18}")) {
            throw new NotFoundResponse();
        }
        return Long.parseLong(text);
    }

    private static String field(Context context, String name) {
        return Objects.requireNonNullElse(context.formParam(name), "");
    }

    private static String text(Context context, String name) {
        return field(context, name).replaceAll("\r\n?", "\n");
    }

    private static String limited(Context context, String text) {
        if (text.length() > MAX_LENGTH) {
            throw new BadRequestResponse(Pages.texts(context).get("cells.too-long", MAX_LENGTH));
        }
        return text;
    }
}
