package io.landfall.publish.ledger;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes units of one dataset in one target. The files of a unit are written together. If the target refuses them, they
 * are split in halves until the refused files are found; only these are set aside.
 */
final class PublishUnits {
    private static final Logger LOG = LoggerFactory.getLogger(PublishUnits.class);

    private final Target target;
    private final Target.Dataset dataset;
    private final LocalParts parts;
    private final RefusedFiles refused;

    PublishUnits(Target target, Target.Dataset dataset, LocalParts parts, RefusedFiles refused) {
        this.target = target;
        this.dataset = dataset;
        this.parts = parts;
        this.refused = refused;
    }

    /** Publishes a unit; returns whether the target took all of its files. */
    boolean publish(String unit, List<LedgerEntry> entries) throws IOException, InterruptedException, SQLException {
        List<LedgerEntry> due = entries.stream()
                .filter(entry -> entry.status().decides() && !refused.covers(entry.file()))
                .toList();
        due.forEach(entry -> refused.remove(entry.file()));
        write(due);
        parts.forget();
        boolean isComplete = entries.stream().noneMatch(entry -> refused.contains(entry.file()));
        if (isComplete) {
            target.markPublished(dataset, unit);
        }
        return isComplete;
    }

    private void write(List<LedgerEntry> entries) throws IOException, InterruptedException, SQLException {
        if (entries.isEmpty()) {
            return;
        }
        Optional<UnpublishableException> refusal = attempt(() -> target.publish(dataset, entries, parts));
        if (refusal.isEmpty()) {
            return;
        }
        List<LedgerEntry> others = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            if (entries.size() == 1 || refusal.get().appliesTo(entry)) {
                setAside(entry, refusal.get());
            } else {
                others.add(entry);
            }
        }
        write(others.subList(0, others.size() / 2));
        write(others.subList(others.size() / 2, others.size()));
    }

    private void setAside(LedgerEntry entry, UnpublishableException refusal)
            throws IOException, InterruptedException, SQLException {
        String file = dataset.name() + "/" + entry.file().key();
        LOG.warn("{} is not published in {}: {}", file, target, refusal.getMessage());
        LOG.debug("refusal of {}", file, refusal);
        Optional<UnpublishableException> removal = attempt(() -> target.setAside(dataset, entry, parts));
        removal.ifPresent(error -> LOG.warn("older rows of {} stay in {}: {}", file, target, error.getMessage()));
        refused.add(entry, refusal.reason());
    }

    /** Returns the refusal, if there is one. Errors that no single file causes are thrown. */
    private Optional<UnpublishableException> attempt(Target.Work work)
            throws IOException, InterruptedException, SQLException {
        long start = System.nanoTime();
        try {
            work.run();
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
