package io.landfall.bot.page.sheet;

import io.javalin.http.ConflictResponse;
import io.javalin.http.Context;
import io.javalin.http.Header;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.sheet.ListedLines;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.preview.LeftOutRequest;
import io.landfall.drafting.preview.TakeBackRequest;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import io.landfall.totals.statement.ShownStatement;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Lists the lines of an item of a file's statement, and takes them back as rows. Like the sheet, it is not for viewers. */
public final class LeftOutPages implements WebFeature {
    private final Database database;
    private final FileStates files;
    private final Worker worker;
    private final WebCommands commands;

    public LeftOutPages(Database database, FileStates files, Worker worker, WebCommands commands) {
        this.database = database;
        this.files = files;
        this.worker = worker;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/files/{key}/lines/{kind}", this::list);
        routes.post("/files/{key}/lines/{kind}/take-back", this::takeBack);
    }

    private void list(Context context) throws InterruptedException {
        FileState state = permitted(context);
        ShownStatement shown = statement(context, state);
        Statement.Item item = item(context, shown);
        // An open page asks again after each change of any file, but the lines of a generation stay the same.
        String etag = '"' + state.file().key() + '"';
        if (etag.equals(context.header(Header.IF_NONE_MATCH))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return;
        }
        ListedLines lines = new ListedLines(List.of(), 0);
        Message refusal = Message.NONE;
        try {
            lines = worker.ask(new LeftOutRequest(state.file(), item.kind()));
        } catch (NoAnswerException e) {
            refusal = e.coded();
        }
        Pages.show(
                context,
                "statement/lines",
                Map.of("file", state, "shown", shown, "item", item, "lines", lines, "refusal", refusal, "etag", etag));
    }

    /** The job saves the marks as it does those of the sheet, so a closed period holds the change. */
    private void takeBack(Context context) throws IOException, InterruptedException {
        FileState state = permitted(context);
        Statement.Kind kind = item(context, statement(context, state)).kind();
        if (!ShownStatement.canBeTakenBack(kind)) {
            throw new NotFoundResponse();
        }
        if (state.next() > 0) {
            throw new ConflictResponse(Pages.texts(context).get("statement.not-newest"));
        }
        try {
            TakeBackRequest.Marks marks = worker.ask(new TakeBackRequest(state.file(), kind));
            commands.answer(
                    context,
                    marks.edits().isEmpty()
                            ? FileAddress.request(Verb.REPROCESS, state.file())
                            : FileAddress.request(Verb.EDIT, state.file())
                                    .with(Argument.CHANGES, Json.text(marks.edits()))
                                    .with(Argument.CONTRACT, marks.contract()));
        } catch (NoAnswerException e) {
            context.status(HttpStatus.CONFLICT).result(Pages.texts(context).said(e.coded()));
        }
    }

    private FileState permitted(Context context) {
        String key = context.pathParam("key");
        commands.permit(context, Verb.EDIT.role(), "lines " + key);
        return database.inTransaction(transaction -> files.find(transaction, key))
                .orElseThrow(NotFoundResponse::new);
    }

    /** After its lines were taken back, the page of the former generation may still be open. */
    private static ShownStatement statement(Context context, FileState state) {
        return state.statement()
                .orElseThrow(() -> state.next() > 0
                        ? new ConflictResponse(Pages.texts(context).get("statement.not-newest"))
                        : new NotFoundResponse());
    }

    private static Statement.Item item(Context context, ShownStatement shown) {
        return shown.statement().items().stream()
                .filter(item -> CheckList.word(item.kind()).equals(context.pathParam("kind")))
                .findFirst()
                .orElseThrow(NotFoundResponse::new);
    }
}
