package io.landfall.publish.ledger;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.Ledger;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.upgrade.LedgerKeys;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps one target equal to the state of one dataset. */
final class FollowedDataset {
    /** A target may have been restored from a copy, and rows leave it by their age without any change. */
    private static final Duration COMPARE_EVERY = Duration.ofMinutes(1);

    private final WebHdfs hdfs;
    private final String name;
    private History history;
    private Map<String, Target.Held> held = new HashMap<>();
    private Optional<PublishRules.SameKey> ledgerRule = Optional.empty();
    private Map<String, RowSet> byLedgerKeys = Map.of();
    private RefusedFiles refused = new RefusedFiles(Instant.MIN);
    private List<PublishedVersion> unwritten = List.of();
    private Instant comparedAt = Instant.MIN;

    FollowedDataset(WebHdfs hdfs, String name) {
        this.hdfs = hdfs;
        this.name = name;
        this.history = new History(new WebHdfsFiles(hdfs), name);
    }

    /** The next pass compares everything. */
    void distrust() {
        comparedAt = Instant.MIN;
    }

    RefusedFiles refused() {
        return refused;
    }

    /** What a pass that failed was to write. */
    List<PublishedVersion> unwritten() {
        return unwritten;
    }

    /** The ids of the erased versions, as one text. */
    String erased() {
        return history.state().versions().stream()
                .filter(version -> version.status() == Decision.Status.ERASED)
                .map(Version::id)
                .sorted()
                .collect(Collectors.joining(" "));
    }

    String awaited() throws IOException {
        return history.awaited();
    }

    /** Publishes what has changed; returns the number of versions that were written or removed. */
    int publish(Target.Dataset dataset, Target target, Instant now)
            throws IOException, InterruptedException, SQLException {
        Instant before = comparedAt;
        distrust(); // until the pass has succeeded, since the history reports news only once
        boolean isOld = !now.isBefore(before.plus(COMPARE_EVERY));
        History.News news = refresh(isOld);
        boolean isWhole = isOld || news.anew();
        if (isWhole) {
            held = new HashMap<>(target.held(dataset, history.state()));
            refused = refused.isRetryDue(now) ? new RefusedFiles(now) : refused;
            refused.keys().forEach(key -> held.putIfAbsent(key, new Target.Held("", false)));
        }
        try (LocalParts parts = new LocalParts(hdfs)) {
            Instant since = target.lifetime(dataset).map(Instant.now()::minus).orElse(Instant.MIN);
            WantedRows wanted = new WantedRows(dataset, history.state(), since, byLedgerKeys(dataset, parts));
            WantedRows.Difference due = isWhole ? wanted.compare(held) : wanted.compare(held, news.changes());
            unwritten = due.written();
            int count = new WriteVersions(target, dataset, parts, held, refused)
                    .write(due, due.removed().isEmpty() ? since : kept(since, news), isWhole);
            unwritten = List.of();
            target.finish(dataset, !isWhole && refused.keys().isEmpty() && keysStay(news), parts);
            comparedAt = isWhole ? now : before;
            return count;
        }
    }

    private History.News refresh(boolean checksNumber) throws IOException, InterruptedException {
        long number = history.state().number();
        if (checksNumber
                && number > 0
                && hdfs.modified(HistoryLayout.change(name, number)).isEmpty()) {
            history = new History(new WebHdfsFiles(hdfs), name); // HDFS was restored from a copy
        }
        History.News news = history.refresh();
        if (news.anew()) {
            ledgerRule = Optional.empty();
        }
        return news;
    }

    private Map<String, RowSet> byLedgerKeys(Target.Dataset dataset, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Optional<PublishRules.SameKey> rule =
                dataset.rules().sameKey().filter(any -> history.state().number() == 0);
        if (rule.isEmpty()) {
            byLedgerKeys = Map.of();
        } else if (!rule.equals(ledgerRule)) {
            byLedgerKeys = LedgerKeys.ended(rule.get(), history.state().counting(), parts);
        }
        ledgerRule = rule;
        return byLedgerKeys;
    }

    /** Versions that were sealed before this time leave because of their age. */
    private Instant kept(Instant since, History.News news) throws IOException {
        Stream<Instant> expired = news.changes().stream()
                .flatMap(change -> change.versions().stream())
                .filter(version -> version.status() == Decision.Status.EXPIRED)
                .map(version -> version.stored().sealedAt().plusMillis(1));
        return Stream.concat(expired, Stream.of(since, new Ledger(new WebHdfsFiles(hdfs)).keptSince(name)))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static boolean keysStay(History.News news) {
        return news.changes().stream()
                .allMatch(change -> change.cause().kind() == Change.Kind.ARRIVAL
                        && change.before().isEmpty()
                        && change.effect().removed() == 0);
    }
}
