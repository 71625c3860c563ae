package io.landfall.bot.report;

import io.landfall.bot.database.Transaction;
import io.landfall.bot.event.EventReaction;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The reports that there are, by the events that announce them. */
public final class Reports implements EventReaction {

    private volatile Set<Document> gone = Set.of();

    /** A report, when its documents were complete, and those that are still in the outbox. */
    public record Made(ReportReady report, Instant at, List<Document> present) {}

    private record Stored(ReportReady report, Instant at) {}

    /** Takes the documents that have left the outbox. Returns whether these are others than before. */
    boolean markGone(Set<Document> documents) {
        boolean differs = !gone.equals(documents);
        gone = Set.copyOf(documents);
        return differs;
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof ReportReady ready) {
            keep(transaction, new Stored(ready, event.time()));
        } else if (event.data() instanceof EventData.FileWithdrawn withdrawn) {
            transaction.update(
                    "delete from report where file_id = ?", withdrawn.file().fileId());
        }
    }

    /** The same report may answer several commands, and old events may come again. */
    private static void keep(Transaction transaction, Stored made) {
        ReportReady report = made.report();
        String fileId = report.file().map(FileRef::fileId).orElse("");
        if (transaction.exists(
                "select 1 from report where report_id = ? and (made_at > ? or (made_at = ? and file_id >= ?))",
                report.reportId(),
                made.at(),
                made.at(),
                fileId)) {
            return;
        }
        transaction.update("delete from report where report_id = ?", report.reportId());
        transaction.update(
                "insert into report (report_id, file_id, made_at, body) values (?, ?, ?, ?)",
                report.reportId(),
                fileId,
                made.at(),
                new String(Json.bytes(made), StandardCharsets.UTF_8));
    }

    /** The newest first. */
    List<Made> newest(Transaction transaction, int most) {
        return transaction.query(
                "select body from report order by made_at desc, report_id fetch first ? rows only", this::read, most);
    }

    /** The newest revision of that of one generation of a file, if there is one. */
    public List<Made> of(Transaction transaction, FileRef file) {
        return transaction.query("select body from report where file_id = ?", this::read, file.fileId()).stream()
                .filter(made -> made.report().file().equals(Optional.of(file)))
                .max(Comparator.comparingInt((Made made) -> made.report().revision())
                        .thenComparing(Made::at))
                .stream()
                .toList();
    }

    Optional<Made> find(Transaction transaction, String reportId) {
        return transaction.first("select body from report where report_id = ?", this::read, reportId);
    }

    private Made read(ResultSet row) throws SQLException {
        Stored stored = Json.read(row.getString("body").getBytes(StandardCharsets.UTF_8), Stored.class);
        return new Made(
                stored.report(),
                stored.at(),
                stored.report().documents().stream()
                        .filter(document -> !gone.contains(document))
                        .toList());
    }
}
