package io.landfall.publish.ledger;

import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a difference into a target. The versions of a unit are written together. If the target refuses them, they are split in halves
 * until the refused ones are found; only these are set aside.
 */
final class WriteVersions {
    private static final Logger LOG = LoggerFactory.getLogger(WriteVersions.class);
    private static final int MAX_UPDATED_TOGETHER = 2_000;

    private final Target target;
    private final Target.Dataset dataset;
    private final LocalParts parts;
    private final Map<String, Target.Held> held;
    private final RefusedFiles refused;
    private int written;

    /** Keeps the last two up to date. */
    WriteVersions(
            Target target,
            Target.Dataset dataset,
            LocalParts parts,
            Map<String, Target.Held> held,
            RefusedFiles refused) {
        this.target = target;
        this.dataset = dataset;
        this.parts = parts;
        this.held = held;
        this.refused = refused;
    }

    /**
     * Writes all at once; returns the number of versions that were written or removed.
     *
     * @param isBacklog whether it may be large. If it only adds rows, each unit is then shown as soon as it is there.
     */
    int write(WantedRows.Difference due, Instant kept, boolean isBacklog)
            throws IOException, InterruptedException, SQLException {
        Target.Work work = () -> {
            if (!due.removed().isEmpty()) {
                target.remove(dataset, due.removed(), kept);
                due.removed().forEach(held::remove);
                due.removed().forEach(refused::remove);
            }
            for (List<PublishedVersion> batch : batches(due.written())) {
                target.together(() -> publish(batch));
                parts.forget();
            }
            if (!due.withdrawn().isEmpty()) {
                target.listWithdrawn(dataset, due.withdrawn(), parts);
            }
        };
        if (isBacklog && due.removed().isEmpty() && due.written().stream().noneMatch(this::differs)) {
            work.run();
        } else {
            target.together(work);
        }
        return written + due.removed().size();
    }

    private boolean differs(PublishedVersion version) {
        Target.Held there = held.get(version.key());
        return there != null && !there.stamp().equals(version.stamp());
    }

    /** First the versions that are there, since rows end before others begin. Then each unit, in the order of the seals. */
    private List<List<PublishedVersion>> batches(List<PublishedVersion> versions) {
        List<PublishedVersion> updated = new ArrayList<>();
        Map<String, List<PublishedVersion>> units = new LinkedHashMap<>();
        for (PublishedVersion version : versions.stream()
                .sorted(Comparator.comparing(each -> each.version().stored().sealedAt()))
                .toList()) {
            Target.Held there = held.get(version.key());
            if (there != null && there.complete()) {
                updated.add(version);
            } else if (!refused.keys().contains(version.key())) {
                units.computeIfAbsent(version.version().stored().unit(), any -> new ArrayList<>())
                        .add(version);
            }
        }
        List<List<PublishedVersion>> batches = new ArrayList<>();
        for (int first = 0; first < updated.size(); first += MAX_UPDATED_TOGETHER) {
            batches.add(updated.subList(first, Math.min(updated.size(), first + MAX_UPDATED_TOGETHER)));
        }
        batches.addAll(units.values());
        return batches;
    }

    private void publish(List<PublishedVersion> versions) throws IOException, InterruptedException, SQLException {
        if (versions.isEmpty()) {
            return;
        }
        Optional<UnpublishableException> refusal = attempt(versions);
        if (refusal.isEmpty()) {
            versions.forEach(version -> held.put(version.key(), new Target.Held(version.stamp(), true)));
            versions.forEach(version -> refused.remove(version.key()));
            written += versions.size();
            return;
        }
        List<PublishedVersion> others = new ArrayList<>();
        for (PublishedVersion version : versions) {
            if (versions.size() == 1 || refusal.get().appliesTo(parts.entry(version.version()))) {
                setAside(version, refusal.get());
            } else {
                others.add(version);
            }
        }
        publish(others.subList(0, others.size() / 2));
        publish(others.subList(others.size() / 2, others.size()));
    }

    private void setAside(PublishedVersion version, UnpublishableException refusal)
            throws IOException, InterruptedException, SQLException {
        String file = dataset.name() + "/" + version.key();
        LOG.warn("{} is not published in {}: {}", file, target, refusal.getMessage());
        LOG.debug("refusal of {}", file, refusal);
        target.setAside(dataset, version, parts);
        held.put(version.key(), new Target.Held(version.stamp(), false));
        refused.add(version.version(), refusal.reason());
    }

    /** Returns the refusal, if there is one. Errors that no single file causes are thrown. */
    private Optional<UnpublishableException> attempt(List<PublishedVersion> versions)
            throws IOException, InterruptedException, SQLException {
        long start = System.nanoTime();
        try {
            target.publish(dataset, versions, parts);
            return Optional.empty();
        } catch (UncheckedIOException e) {
            throw e;
        } catch (SQLException | RuntimeException e) { // drivers throw unchecked exceptions for unusual values
            if (e instanceof SQLException error
                    && (SqlStates.affectsServer(error) || SqlStates.affectsDataset(error))) {
                throw error;
            }
            refused.spent(Duration.ofNanos(System.nanoTime() - start));
            return Optional.of(UnpublishableException.of(e));
        }
    }
}
