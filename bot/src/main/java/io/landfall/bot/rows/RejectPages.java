package io.landfall.bot.rows;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.web.Download;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebCommands;
import io.landfall.bot.web.WebFeature;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.RejectedRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The rejected rows of a file as a table to write in. The page sends corrected rows back as any other file with corrections:
 * through the inbox.
 */
public final class RejectPages implements WebFeature {
    private final WebCommands commands;
    private final LedgerFiles hdfs;

    /** Takes its parts. */
    public RejectPages(WebCommands commands, LedgerFiles hdfs) {
        this.commands = commands;
        this.hdfs = hdfs;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/rejects/{dataset}/{fileId}", this::show);
        routes.get("/rejects/{dataset}/{fileId}/workbook", this::download);
    }

    /** Recordings have hundreds of columns: those with a fault stand first. */
    private static RejectedRows faultyFirst(RejectedRows rejects) {
        Set<Integer> faulty = new TreeSet<>();
        rejects.rows().forEach(row -> faulty.addAll(row.faulty()));
        List<Integer> order = new ArrayList<>(faulty);
        IntStream.range(0, rejects.columns().size())
                .filter(column -> !faulty.contains(column))
                .forEach(order::add);
        return new RejectedRows(
                rejects.file(),
                order.stream().map(rejects.columns()::get).toList(),
                rejects.rows().stream()
                        .map(row -> new RejectedRows.Row(
                                row.row(),
                                row.line(),
                                row.reason(),
                                row.faulty().stream().map(order::indexOf).toList(),
                                order.stream().map(row.texts()::get).toList(),
                                row.coded()))
                        .toList(),
                rejects.all());
    }

    /** The arguments of a command for the file that a page is about. */
    private static Map<String, String> file(Context context) {
        String dataset = context.pathParam("dataset");
        String fileId = context.pathParam("fileId");
        if (!dataset.matches("[a-z][a-z0-9-]{0,63}") || !fileId.matches("[0-9a-f]{16}")) {
            throw new NotFoundResponse();
        }
        return Map.of("dataset", dataset, "fileId", fileId);
    }

    private void download(Context context) throws IOException, InterruptedException {
        Map<String, String> arguments = new TreeMap<>(file(context));
        arguments.put("workbook", "true");
        arguments.put("language", Pages.texts(context).language());
        Optional<CommandResult> result = commands.readForDownload(context, new Request(Verb.REJECTS, arguments));
        Optional<byte[]> workbook =
                result.filter(of -> of.outcome() == Outcome.DONE).isPresent()
                        ? hdfs.read(Layout.rejectsWorkbook(context.pathParam("dataset"), context.pathParam("fileId")))
                        : Optional.empty();
        if (workbook.isEmpty()) {
            context.status(result.isEmpty() ? HttpStatus.GATEWAY_TIMEOUT : HttpStatus.CONFLICT);
            render(
                    context,
                    Optional.empty(),
                    (Pages.texts(context).get("rejects.no-workbook") + " " + message(context, result)).strip());
            return;
        }
        Download.attachment(context, context.pathParam("dataset") + ".rejects", "xlsx")
                .send(out -> out.write(workbook.get()));
    }

    private void show(Context context) throws IOException, InterruptedException {
        Map<String, String> arguments = file(context);
        String dataset = context.pathParam("dataset");
        String fileId = context.pathParam("fileId");
        Optional<CommandResult> result = commands.read(context, new Request(Verb.REJECTS, arguments));
        Optional<RejectedRows> rows =
                result.filter(of -> of.outcome() == Outcome.DONE).isPresent()
                        ? hdfs.read(Layout.rejects(dataset, fileId))
                                .map(json -> faultyFirst(Json.read(json, RejectedRows.class)))
                        : Optional.empty();
        render(context, rows, message(context, result));
    }

    private static String message(Context context, Optional<CommandResult> result) {
        return result.map(CommandResult::coded).map(Pages.texts(context)::said).orElse("");
    }

    private static void render(Context context, Optional<RejectedRows> rows, String message) {
        Pages.show(context, "rejects", Map.of("rejects", rows, "message", message));
    }
}
