package io.landfall.bot.report;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.ReportField;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The page on which people type what did not come with a file, such as the conclusion of its report. */
final class FieldPages implements WebFeature {
    private final Database database;
    private final Reports reports;
    private final WebCommands commands;

    FieldPages(Database database, Reports reports, WebCommands commands) {
        this.database = database;
        this.reports = reports;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/reports/{id}/fields",
                context -> Pages.show(context, "fields/page", Map.of("report", report(context))));
        routes.post("/reports/{id}/fields", this::save);
    }

    private void save(Context context) throws IOException, InterruptedException {
        ReportReady report = report(context);
        FileRef file = report.file().orElseThrow();
        Map<String, String> texts = new TreeMap<>();
        for (ReportField field : report.fields()) {
            if (!field.fromFile()) {
                texts.put(
                        field.name(),
                        Objects.toString(context.formParam("field." + field.name()), field.value())
                                .replace("\r\n", "\n"));
            }
        }
        if (texts.values().stream().anyMatch(text -> text.length() > ReportField.MAX_LENGTH)) {
            context.status(HttpStatus.BAD_REQUEST)
                    .result(Pages.texts(context).get("fields.long", ReportField.MAX_LENGTH));
            return;
        }
        commands.answer(
                context,
                Verb.ANNOTATE
                        .with(Argument.DATASET, file.dataset())
                        .with(Argument.FILE_ID, file.fileId())
                        .with(Argument.NAME, file.name())
                        .with(Argument.GENERATION, (long) file.generation())
                        .with(Argument.REVISION, report.revision() + 1)
                        .with(Argument.TEXTS, Json.text(texts)));
    }

    private ReportReady report(Context context) {
        return database.inTransaction(transaction -> reports.find(transaction, context.pathParam("id")))
                .map(Reports.Made::report)
                .filter(report -> report.file().isPresent() && !report.fields().isEmpty())
                .orElseThrow(NotFoundResponse::new);
    }
}
