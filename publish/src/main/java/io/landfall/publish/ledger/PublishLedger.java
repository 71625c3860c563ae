package io.landfall.publish.ledger;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes what the ledger has and the target does not. Nothing is stored outside the target, so
 * that a target that is new, or was lost or down, is filled like any other.
 */
public final class PublishLedger {
    private static final Logger LOG = LoggerFactory.getLogger(PublishLedger.class);
    private static final String SUFFIX = ".jsonl";

    /** Times of folders are exact to a millisecond only; and rows expire without any new file. */
    private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

    private final WebHdfs hdfs;
    private final Ledger ledger;
    private final PublishedDatasets datasets;
    private final Map<String, Look> looks = new HashMap<>();
    private final Map<String, RefusedFiles> refused = new HashMap<>();
    private final Map<String, List<Message>> problems = new ConcurrentSkipListMap<>();
    private final InstantSource clock;

    /** Reads the ledger here. */
    public PublishLedger(WebHdfs hdfs) {
        this(hdfs, SteadyTime::now);
    }

    public PublishLedger(WebHdfs hdfs, InstantSource clock) {
        this.clock = clock;
        this.hdfs = hdfs;
        this.ledger = new Ledger(new WebHdfsFiles(hdfs));
        this.datasets = new PublishedDatasets(new WebHdfsFiles(hdfs));
    }

    /** When a ledger was looked at, and when it had changed last. */
    private record Look(Instant at, Instant changed) {}

    /** What the target does not take and why, in the order of the datasets. Any thread may call this. */
    public List<Message> problems() {
        return problems.values().stream().flatMap(List::stream).toList();
    }

    /** Whether the target has postponed work that is due now. Does not ask HDFS. */
    boolean isDue(Target target) {
        return looks.keySet().stream().anyMatch(target::isDue);
    }

    /** Publishes whatever is due; returns the number of units that the target took whole. */
    public int round(Target target) throws IOException, InterruptedException, SQLException {
        if (datasets.refresh()) {
            looks.clear();
        }
        int units = 0;
        Optional<IOException> failure = Optional.empty();
        for (WebHdfs.Entry folder : hdfs.list(Layout.LEDGER)) {
            String dataset = folder.name();
            if (dataset.equals(Layout.PROBE) || dataset.equals(Layout.NO_DATASET)) {
                continue;
            }
            Instant many = hdfs.modified(Layout.ledgerOfMany(dataset)).orElse(Instant.EPOCH);
            Instant changed = many.isAfter(folder.modified()) ? many : folder.modified();
            Look before = looks.get(dataset);
            Instant now = clock.instant();
            if (before != null
                    && !target.isDue(dataset)
                    && before.changed().equals(changed)
                    && now.isBefore(before.at().plus(LOOK_AGAIN))) {
                continue;
            }
            try {
                units += publish(datasets.of(dataset), target);
            } catch (SQLException e) {
                if (SqlStates.affectsServer(e)) {
                    throw e;
                }
                Message problem = Message.of("publish.dataset-refused")
                        .with("dataset", dataset)
                        .with("target", target.title())
                        .with("reason", UnpublishableException.of(e).reason());
                List<Message> all = new ArrayList<>(List.of(problem));
                all.addAll(refused.getOrDefault(dataset, new RefusedFiles(now)).messages(dataset, target.title()));
                problems.put(dataset, all);
                LOG.warn("{}", problem);
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("{} is not published now: {}", dataset, e.toString());
                failure = Optional.of(new IOException("the rows of " + dataset + " can't be read", e));
                continue;
            }
            looks.put(dataset, new Look(now, changed));
        }
        if (failure.isPresent()) { // only now, so that other datasets don't wait for it
            throw failure.get();
        }
        return units;
    }

    private int publish(Target.Dataset of, Target target) throws IOException, InterruptedException, SQLException {
        String dataset = of.name();
        Target.Wanted wanted = target.wants(of);
        // It is put back only after a whole pass: an interrupted one may have left other files of their units out.
        RefusedFiles aside = refused.remove(dataset);
        if (wanted == Target.Wanted.NONE) {
            problems.remove(dataset);
            return 0;
        }
        if (aside == null || wanted == Target.Wanted.ALL || aside.isRetryDue(clock.instant())) {
            aside = new RefusedFiles(clock.instant());
        }
        Set<String> done = new HashSet<>(target.published(dataset));
        done.addAll(aside.units());
        Instant kept = ledger.keptSince(dataset);
        int published = 0;
        try (LocalParts parts = new LocalParts(hdfs)) {
            PublishUnits units = new PublishUnits(target, of, parts, aside);
            for (String unit : unitsExcept(dataset, done)) {
                published += publish(new UnitRef(dataset, unit), units, done, kept);
            }
            refused.put(dataset, aside);
            target.finish(of, kept, parts);
        }
        problems.put(dataset, aside.messages(dataset, target.title()));
        if (published > 0) {
            LOG.info("published {} units of {} in {}", published, dataset, target);
        }
        return published;
    }

    /** The end of a replaced file is never published before the file that replaces it. */
    private int publish(UnitRef unit, PublishUnits units, Set<String> done, Instant kept)
            throws IOException, InterruptedException, SQLException {
        if (!done.add(unit.id())) {
            return 0;
        }
        // parts with rows that are no longer kept may be gone
        List<LedgerEntry> entries = ledger.entries(unit).orElse(List.of()).stream()
                .filter(entry -> !entry.sealedAt().isBefore(kept))
                .toList();
        int published = 0;
        Map<String, LedgerEntry> byFile = new LinkedHashMap<>();
        for (LedgerEntry entry : entries) {
            byFile.put(entry.file().fileId(), entry);
            if (entry.replacedBy().isPresent()) {
                published += publish(
                        new UnitRef(unit.dataset(), entry.replacedBy().get().unit()), units, done, kept);
            }
        }
        entries.forEach(entry ->
                entry.replaces().forEach(ended -> byFile.put(ended.file().fileId(), ended)));
        return published + (units.publish(unit.id(), List.copyOf(byFile.values())) ? 1 : 0);
    }

    private List<String> unitsExcept(String dataset, Set<String> done) throws IOException, InterruptedException {
        List<WebHdfs.Entry> due = new ArrayList<>(hdfs.list(Layout.ledger(dataset)));
        due.addAll(hdfs.list(Layout.ledgerOfMany(dataset)));
        // In the order of their seals, so that a target passes only through states that the ledger had.
        return due.stream()
                .filter(file -> file.name().endsWith(SUFFIX)
                        && !done.contains(file.name().replace(SUFFIX, "")))
                .sorted(Comparator.comparing(WebHdfs.Entry::modified).thenComparing(WebHdfs.Entry::name))
                .map(file -> file.name().replace(SUFFIX, ""))
                .filter(UnitRef::isId)
                .toList();
    }
}
