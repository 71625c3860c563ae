package io.landfall.bot.report;

import io.landfall.bot.chat.telegram.UndeliverableException;
import io.landfall.bot.page.server.PageChanges;
import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventData.Document;
import io.landfall.contract.internal.cloud.CloudFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the documents of the newest reports that have left the outbox. It works in the background, since a mount can hang. */
public final class GoneDocuments {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Database database;
    private final Reports reports;
    private final OutboxDocuments outbox;
    private final PageChanges pages;
    private final CloudFolder cloud;

    public GoneDocuments(Database database, Reports reports, OutboxDocuments outbox, PageChanges pages) {
        this.database = database;
        this.reports = reports;
        this.outbox = outbox;
        this.pages = pages;
        this.cloud = outbox.cloud();
    }

    /** Returns when to do it again. */
    public Duration check() {
        List<Document> listed =
                database.inTransaction(transaction -> reports.newest(transaction, ReportPages.MAX_LISTED)).stream()
                        .flatMap(made -> made.report().documents().stream())
                        .toList();
        if (!cloud.isDue(listed)) {
            return INTERVAL;
        }
        Set<Document> gone = listed.stream().filter(this::isGone).collect(Collectors.toSet());
        // The marks of a short outage would stay until the next check.
        boolean isOutage = !gone.isEmpty() && cloud.isCloud() && !outbox.isReachable();
        if (!isOutage && reports.markGone(gone)) {
            pages.touch();
        }
        return INTERVAL;
    }

    private boolean isGone(Document document) {
        try {
            outbox.locate(document.path());
            return false;
        } catch (IOException | UndeliverableException e) {
            return true; // a download would fail in the same way
        }
    }
}
