package io.landfall.bot.page.sheet;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.ConflictResponse;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.WaitEnd;
import io.landfall.bot.text.Texts;
import io.landfall.bot.upload.InboxFolder;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.drafting.preview.FileSheetRequest;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The sheet as Landfall sees it. Not for viewers: like the original, it has what the contract leaves out. */
public final class SheetPages implements WebFeature {
    private static final int MAX_POINTINGS = 50;

    private final Database database;
    private final FileStates files;
    private final LedgerFiles hdfs;
    private final InboxFolder inbox;
    private final Worker worker;
    private final WebCommands commands;

    public SheetPages(
            Database database,
            FileStates files,
            LedgerFiles hdfs,
            InboxFolder inbox,
            Worker worker,
            WebCommands commands) {
        this.database = database;
        this.files = files;
        this.hdfs = hdfs;
        this.inbox = inbox;
        this.worker = worker;
        this.commands = commands;
    }

    /** What the browser asks for; see {@link SheetRequest}. */
    record Choice(List<Pointing> pointings, String sheet, long from) {
        Choice {
            pointings = List.copyOf(pointings);
            from = Math.max(1, Math.min(from, Long.MAX_VALUE - ShownSheet.LINES));
        }
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(
                "/files/{key}/sheet",
                context -> Pages.show(
                        context, "sheet/page", Map.of("file", permitted(context).file())));
        routes.post("/files/{key}/sheet/view", this::view);
        routes.post(
                "/files/{key}/sheet",
                context -> commands.answerForm(context, source(context).saving()));
    }

    private FileState permitted(Context context) {
        String key = context.pathParam("key");
        commands.permit(context, Verb.EDIT.role(), "sheet " + key);
        return database.inTransaction(transaction -> files.find(transaction, key))
                .orElseThrow(NotFoundResponse::new);
    }

    private SheetSource source(Context context) throws IOException {
        SheetSource source = SheetSource.of(permitted(context), hdfs)
                .orElseThrow(() -> new ConflictResponse(Pages.texts(context).get("sheet.no-dataset")));
        if (source.target() == SheetSource.Target.NEW && !Visitors.of(context).seesAll()) {
            throw new ForbiddenResponse(Pages.texts(context).get("account.limited"));
        }
        return source;
    }

    private void view(Context context) throws IOException, InterruptedException {
        SheetSource source = source(context);
        Choice choice = choice(context);
        Texts texts = Pages.texts(context);
        Optional<String> inInbox = source.inboxPath()
                .map(path -> inbox.find(path)
                        .orElseThrow(() -> new ConflictResponse(texts.get(WaitEnd.LEFT.textKey())))
                        .toUri()
                        .toString());
        SheetRequest request = new SheetRequest(
                source.name(),
                source.document(),
                source.proposal(),
                Map.of(),
                choice.pointings(),
                choice.sheet(),
                choice.from(),
                ShownSheet.LINES);
        try {
            SheetView view = worker.ask(new FileSheetRequest(source.file(), inInbox, request));
            Pages.show(context, "sheet/view", Map.of("sheet", new ShownSheet(source, view, choice.from())));
        } catch (NoAnswerException e) {
            context.status(HttpStatus.CONFLICT).result(texts.said(e.coded()));
        }
    }

    private static Choice choice(Context context) {
        Choice choice;
        try {
            choice = Json.read(context.bodyAsBytes(), Choice.class);
        } catch (UncheckedIOException e) {
            BadRequestResponse refusal =
                    new BadRequestResponse(Pages.texts(context).get("sheet.bad-request"));
            refusal.initCause(e);
            throw refusal;
        }
        if (choice.pointings().size() > MAX_POINTINGS) {
            throw new BadRequestResponse(Pages.texts(context).get("sheet.too-many", MAX_POINTINGS));
        }
        return choice;
    }
}
