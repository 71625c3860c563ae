package io.landfall.bot.api;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.upload.LimitedUpload;
import io.landfall.bot.upload.RefusedUploadException;
import io.landfall.bot.upload.SenderInbox;
import io.landfall.bot.upload.Uploads;
import io.landfall.contract.command.Role;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** The routes by which a program sends a file and learns the result. */
public final class ApiFiles implements WebFeature {
    public static final int MAX_MEGABYTES = 1024;
    public static final int MAX_FILES_AN_HOUR = 600;

    private final TokenGate gate;
    private final Database database;
    private final Uploads uploads;
    private final UploadResults results;
    private final Clock clock;

    public ApiFiles(TokenGate gate, Database database, Uploads uploads, UploadResults results, Clock clock) {
        this.gate = gate;
        this.database = database;
        this.uploads = uploads;
        this.results = results;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.put("/api/datasets/{dataset}/files/{name}", gate.guard(Role.SENDER, this::take));
        routes.get(
                "/api/datasets/{dataset}/uploads/{id}",
                gate.guard(
                        Role.SENDER,
                        (context, token, contract) -> results.answer(context, token, context.pathParam("id"))));
    }

    private void take(Context context, Token token, DatasetContract contract) throws IOException {
        LimitedUpload.checkSize(context.req().getContentLengthLong(), MAX_MEGABYTES);
        if (context.isMultipart()) {
            throw new BadRequestResponse(Pages.texts(context).get("tokens.multipart"));
        }
        TokenGate.checkParameters(context, List.of("sender", "folder", "same"));
        checkRate(context, token);
        MessageDigest digest = Sha256.newDigest();
        AtomicInteger before = new AtomicInteger();
        SenderInbox.Stored file = uploads.putOfProgram(
                context,
                contract,
                path -> new LimitedUpload(
                        new DigestInputStream(context.req().getInputStream(), digest), MAX_MEGABYTES, () -> {
                            gate.token(context); // it may have been revoked meanwhile
                            before.set(lastResult(token.dataset(), path));
                        }));
        String id = UUID.randomUUID().toString();
        String sha256 = HexFormat.of().formatHex(digest.digest());
        Instant now = clock.instant();
        database.inTurn(transaction -> {
            new CommandRecords(clock)
                    .done(
                            transaction,
                            WebCommands.newId(),
                            token.maker().onThePage(),
                            "send",
                            token.dataset() + "/" + file.path() + " token=" + token.name());
            transaction.update(
                    "delete from api_upload where sent_at < ?", now.minus(Duration.ofDays(UploadResults.KEPT_DAYS)));
            return transaction.update(
                    "insert into api_upload values (?, ?, ?, ?, ?, ?, ?, ?)",
                    id,
                    token.id(),
                    token.dataset(),
                    file.path(),
                    sha256,
                    file.isData(),
                    before.get(),
                    now);
        });
        context.status(HttpStatus.ACCEPTED).header("Location", "/api/datasets/" + token.dataset() + "/uploads/" + id);
        results.answer(context, token, id);
    }

    private int lastResult(String dataset, String path) {
        return results.generations(dataset, path).stream()
                .filter(state -> state.status().isPresent())
                .mapToInt(state -> state.file().generation())
                .max()
                .orElse(0);
    }

    private void checkRate(Context context, Token token) throws RefusedUploadException {
        Instant since = clock.instant().minus(Duration.ofHours(1));
        Optional<Instant> oldest = database.inTurn(transaction -> transaction.first(
                "select sent_at from api_upload where token_id = ? and sent_at > ? order by sent_at desc offset ? limit 1",
                row -> Transaction.instant(row, "sent_at").orElseThrow(),
                token.id(),
                since,
                MAX_FILES_AN_HOUR - 1));
        if (oldest.isPresent()) {
            Duration rest = Duration.between(since, oldest.get()).minusNanos(1);
            context.header("Retry-After", Long.toString(rest.toSeconds() + 1));
            throw new RefusedUploadException(
                    RefusedUploadException.Reason.OFTEN, MAX_FILES_AN_HOUR, rest.toMinutes() + 1);
        }
    }
}
