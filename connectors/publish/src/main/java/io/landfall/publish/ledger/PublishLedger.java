package io.landfall.publish.ledger;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the state of each dataset in one target. Nothing is stored outside the target, so that a target that is new, or was lost or
 * down, is filled like any other.
 */
public final class PublishLedger {
    private static final Logger LOG = LoggerFactory.getLogger(PublishLedger.class);

    /** Times of folders are exact to a millisecond only; and rows expire without any new file. */
    private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

    private static final Duration LOOK_AGAIN_IF_COSTLY = Duration.ofHours(1);

    /** Each attempt makes readers wait. */
    private static final Duration PURGE_AGAIN = Duration.ofMinutes(10);

    private final WebHdfs hdfs;
    private final PublishedDatasets datasets;
    private final Map<String, Look> looks = new HashMap<>();
    private final Map<String, FollowedDataset> followed = new HashMap<>();
    private final Map<String, List<Message>> problems = new ConcurrentSkipListMap<>();
    private final Map<String, List<TargetGaps.Gap>> gaps = new ConcurrentHashMap<>();
    private final Map<String, Instant> nextErasure = new HashMap<>();
    private final Map<String, FailedPurge> failedPurges = new ConcurrentSkipListMap<>();
    private final InstantSource clock;

    public PublishLedger(WebHdfs hdfs) {
        this(hdfs, SteadyTime::now);
    }

    public PublishLedger(WebHdfs hdfs, InstantSource clock) {
        this.clock = clock;
        this.hdfs = hdfs;
        this.datasets = new PublishedDatasets(new WebHdfsFiles(hdfs));
    }

    /** When a dataset is checked again, when its ledger had changed last, and which file would bring news. */
    private record Look(Instant next, Instant changed, Optional<String> awaited) {}

    private record FailedPurge(Instant next, Message problem) {}

    /** What the target does not take and why, in the order of the datasets. Any thread may call this. */
    public List<Message> problems() {
        return Stream.concat(
                        problems.values().stream().flatMap(List::stream),
                        failedPurges.values().stream().map(FailedPurge::problem))
                .toList();
    }

    /** The same for each version, by dataset. Any thread may call this. */
    Map<String, List<TargetGaps.Gap>> gaps() {
        return Map.copyOf(gaps);
    }

    /** The paths of the next changes. */
    List<String> awaited() {
        return looks.values().stream().flatMap(look -> look.awaited().stream()).toList();
    }

    /** Whether the target has postponed work that is due now. Does not ask HDFS. */
    boolean isDue(Target target) {
        return looks.keySet().stream().anyMatch(target::isDue);
    }

    /** The next round compares everything. */
    void distrust() {
        looks.clear();
        nextErasure.clear();
        failedPurges.clear();
        followed.values().forEach(FollowedDataset::distrust);
    }

    /** Publishes whatever is due; returns the number of versions that were written or removed. */
    public int round(Target target) throws IOException, InterruptedException, SQLException {
        if (datasets.refresh()) {
            distrust();
        }
        followDeletions(target);
        int versions = 0;
        Optional<IOException> failure = Optional.empty();
        for (WebHdfs.Entry folder : hdfs.list(Layout.LEDGER)) {
            String dataset = folder.name();
            if (dataset.equals(Layout.PROBE)
                    || dataset.equals(Layout.NO_DATASET)
                    || datasets.deleted().containsKey(dataset)) {
                continue;
            }
            Instant many = hdfs.modified(Layout.ledgerOfMany(dataset)).orElse(Instant.EPOCH);
            Instant changed = many.isAfter(folder.modified()) ? many : folder.modified();
            try {
                if (target.isDue(dataset) || hasNews(dataset, changed)) {
                    versions += publish(datasets.of(dataset), target, changed, LOOK_AGAIN);
                } else if (!clock.instant()
                        .isBefore(Objects.requireNonNull(looks.get(dataset)).next())) {
                    Duration pause = target.isCostlyToCheck() ? LOOK_AGAIN_IF_COSTLY : LOOK_AGAIN;
                    versions += publish(datasets.of(dataset), target, changed, pause);
                }
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("{} is not published now: {}", dataset, e.toString());
                failure = Optional.of(new IOException("the rows of " + dataset + " can't be read", e));
            }
        }
        if (failure.isPresent()) { // only now, so that other datasets don't wait for it
            throw failure.get();
        }
        return versions;
    }

    /** A deleted dataset stays in the target as it is, until it is erased. */
    private void followDeletions(Target target) throws IOException, InterruptedException, SQLException {
        for (Map.Entry<String, Deletion> each : datasets.deleted().entrySet()) {
            String dataset = each.getKey();
            if (clock.instant().isBefore(nextErasure.getOrDefault(dataset, Instant.MIN))) {
                continue;
            }
            followed.remove(dataset);
            gaps.remove(dataset);
            try {
                if (each.getValue().erased()) {
                    target.erase(datasets.of(dataset));
                    purge(target, dataset, "all");
                }
                problems.remove(dataset);
                nextErasure.put(
                        dataset,
                        failedPurges.containsKey(dataset) ? clock.instant().plus(PURGE_AGAIN) : Instant.MAX);
            } catch (SQLException e) {
                if (SqlStates.affectsServer(e)) {
                    throw e;
                }
                Message problem = Message.of("deletion.still-published")
                        .with("target", target.title())
                        .with("dataset", dataset)
                        .with("reason", UnpublishableException.of(e).reason());
                problems.put(dataset, List.of(problem));
                nextErasure.put(dataset, clock.instant().plus(LOOK_AGAIN));
            }
        }
    }

    /** A failure, such as a disk without room for the copy of a table, is reported and does not stop the publishing. */
    private void purge(Target target, String dataset, String erased) throws InterruptedException {
        FailedPurge failed = failedPurges.get(dataset);
        if (erased.isEmpty() || (failed != null && clock.instant().isBefore(failed.next()))) {
            return;
        }
        try {
            target.purge(dataset, erased);
            failedPurges.remove(dataset);
        } catch (SQLException e) {
            Message problem = Message.of("deletion.not-purged")
                    .with("target", target.title())
                    .with("dataset", dataset)
                    .with("reason", UnpublishableException.of(e).reason());
            failedPurges.put(dataset, new FailedPurge(clock.instant().plus(PURGE_AGAIN), problem));
        }
    }

    private boolean hasNews(String dataset, Instant changed) throws IOException, InterruptedException {
        Look before = looks.get(dataset);
        return before == null
                || !before.changed().equals(changed)
                || (before.awaited().isPresent()
                        && hdfs.modified(before.awaited().get()).isPresent());
    }

    private int publish(Target.Dataset of, Target target, Instant changed, Duration pause)
            throws IOException, InterruptedException, SQLException {
        String name = of.name();
        Instant now = clock.instant();
        Optional<String> awaited = Optional.empty();
        Optional<Message> refusal = Optional.empty();
        int versions = 0;
        looks.remove(name);
        try {
            Target.Wanted wanted = target.wants(of);
            if (wanted != Target.Wanted.MISSING) {
                followed.remove(name);
            }
            if (wanted != Target.Wanted.NONE) {
                versions = followed(name).publish(of, target, now);
                awaited = Optional.of(followed(name).awaited());
                purge(target, name, followed(name).erased());
            }
        } catch (SQLException e) {
            if (SqlStates.affectsServer(e)) {
                throw e;
            }
            refusal = Optional.of(UnpublishableException.of(e).reason());
        }
        report(name, target.title(), refusal);
        boolean isQuiet =
                versions == 0 && problems.getOrDefault(name, List.of()).isEmpty();
        looks.put(name, new Look(now.plus(isQuiet ? pause : LOOK_AGAIN), changed, awaited));
        if (versions > 0) {
            LOG.info("published {} versions of {} in {}", versions, name, target);
        }
        return versions;
    }

    private FollowedDataset followed(String dataset) {
        return followed.computeIfAbsent(dataset, name -> new FollowedDataset(hdfs, name));
    }

    private void report(String dataset, Message target, Optional<Message> refusal) {
        RefusedFiles refused = followed(dataset).refused();
        List<Message> messages = new ArrayList<>(refused.messages(dataset, target));
        List<TargetGaps.Gap> missing = new ArrayList<>(refused.gaps(target));
        refusal.ifPresent(reason -> {
            messages.add(
                    0,
                    Message.of("publish.dataset-refused")
                            .with("dataset", dataset)
                            .with("target", target)
                            .with("reason", reason));
            LOG.warn("{}", messages.get(0));
            followed(dataset).unwritten().stream()
                    .filter(version -> !refused.keys().contains(version.key()))
                    .forEach(version -> missing.add(
                            new TargetGaps.Gap(target, version.version().id(), reason)));
        });
        problems.put(dataset, messages);
        gaps.put(dataset, missing);
    }
}
