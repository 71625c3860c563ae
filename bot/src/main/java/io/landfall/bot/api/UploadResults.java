package io.landfall.bot.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.ContentType;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.landfall.bot.notice.receipt.Receipt;
import io.landfall.bot.notice.receipt.ReceiptWriter;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.name.FileIds;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.json.Json;
import java.util.List;

/** Answers what became of an upload. Like a sender's receipt, it shows nothing of other files. */
public final class UploadResults {
    public static final int KEPT_DAYS = 7;

    private final Database database;
    private final Datasets datasets;
    private final ReceiptWriter receipts;

    public UploadResults(Database database, Datasets datasets, ReceiptWriter receipts) {
        this.database = database;
        this.datasets = datasets;
        this.receipts = receipts;
    }

    List<FileState> generations(String dataset, String path) {
        return database.inTurn(
                transaction -> new FileStates().generations(transaction, FileIds.of(transaction, dataset, path)));
    }

    void answer(Context context, Token token, String id) {
        Texts texts = Pages.texts(context);
        Upload upload = database.inTurn(transaction -> transaction.first(
                        "select * from api_upload where upload_id = ? and token_id = ?", Upload::read, id, token.id()))
                .orElseThrow(() -> new NotFoundResponse(texts.get("tokens.no-upload", KEPT_DAYS)));
        List<FileState> generations = generations(token.dataset(), upload.path());
        String untaken = !upload.isData() ? "companion" : upload.isOverwritten(generations) ? "replaced" : "processing";
        ObjectNode json = Json.mapper()
                .createObjectNode()
                .put("id", upload.id())
                .put("name", upload.path())
                .put("sha256", upload.sha256())
                .put("status", untaken)
                .put("message", texts.get("tokens.upload." + untaken));
        upload.result(generations)
                .or(() -> upload.waiting(generations).filter(any -> untaken.equals("processing")))
                .ifPresent(state -> describe(state, texts, json));
        context.contentType(ContentType.JSON).result(Json.bytes(json));
    }

    private void describe(FileState state, Texts texts, ObjectNode json) {
        Receipt receipt = receipts.of(FileView.of(state, datasets), texts);
        json.put("status", state.status().map(UploadResults::word).orElse("processing"))
                .put("message", receipt.headline());
        receipt.remarks().forEach(json.putArray("remarks")::add);
        state.rows()
                .ifPresent(rows -> json.putObject("rows")
                        .put("read", rows.read())
                        .put("stored", rows.stored())
                        .put("rejected", rows.quarantined())
                        .put("skipped", rows.skipped()));
        state.statement().ifPresent(statement -> json.set("statement", statement.json()));
        ArrayNode rejected = json.putArray("firstRejected");
        state.firstRejects()
                .forEach(row -> rejected.addObject().put("line", row.line()).put("reason", texts.said(row.coded())));
    }

    private static String word(FileStatus status) {
        return switch (status) {
            case COUNTS, AMBER -> "stored";
            case WAITS -> "question";
            case FAILED -> "failed";
            case COPY, RENAMED -> "duplicate";
            case REPLACED -> "replaced";
            case LEFT_OUT, WITHDRAWN, COPY_OF_WITHDRAWN, EXPIRED -> "left-out";
            case CORRECTION -> "correction";
        };
    }
}
