package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the files whose formulas looked values up in a dataset that has changed since. Safe for several threads. */
public final class ChangedLookups {
    /** A file takes the other dataset's rows when it lands, which is at most so long before it is sealed. */
    private static final Duration MAX_WORK = Duration.ofHours(1);

    private final Map<String, History> histories = new HashMap<>();
    private final Map<String, Long> checked = new HashMap<>();
    private final Map<String, Instant> changed = new ConcurrentHashMap<>();
    private final Map<Version.Stored, Instant> landed = new ConcurrentHashMap<>();

    /** Reads what is new. A contract without lookups costs nothing. */
    public synchronized void read(LedgerFiles files, DatasetContract contract, Collection<Version> versions)
            throws IOException {
        for (String dataset : contract.evaluation().datasets()) {
            follow(dataset, histories.computeIfAbsent(dataset, any -> new History(files, dataset)));
        }
        List<Instant> last = lastChanges(contract.evaluation().datasets()).toList();
        List<Version> close = versions.stream()
                .filter(version -> last.stream().anyMatch(change -> isSoonAfter(version.stored(), change))
                        && !landed.containsKey(version.stored()))
                .toList();
        Map<String, LedgerEntry> entries = new History(files, contract.dataset()).entries(close);
        for (Version version : close) {
            LedgerEntry entry = Objects.requireNonNull(entries.get(version.id()));
            landed.put(version.stored(), entry.timings().getOrDefault(LedgerEntry.LANDED, entry.sealedAt()));
        }
    }

    private void follow(String dataset, History history) throws IOException {
        history.refresh();
        for (long number = history.state().number(); number > checked.getOrDefault(dataset, 0L); number--) {
            Optional<Change> change = history.change(number).filter(ChangedLookups::changesValues);
            if (change.isPresent()) {
                changed.put(dataset, change.get().cause().at());
                break;
            }
        }
        checked.put(dataset, history.state().number());
    }

    /** Effects leave out computed columns, which reprocessing may change. */
    private static boolean changesValues(Change change) {
        Change.Kind kind = change.cause().kind();
        return kind == Change.Kind.REPROCESSING
                || (kind != Change.Kind.EXPIRY && !change.effect().slices().isEmpty());
    }

    private static boolean isSoonAfter(Version.Stored rows, Instant change) {
        return !rows.sealedAt().isBefore(change) && rows.sealedAt().isBefore(change.plus(MAX_WORK));
    }

    private Stream<Instant> lastChanges(List<String> datasets) {
        return datasets.stream().flatMap(dataset -> Stream.ofNullable(changed.get(dataset)));
    }

    /** Whether rows are older than the last change that was {@linkplain #read read}. */
    public boolean outdate(Version.Stored rows, DatasetContract contract) {
        return outdate(rows, contract.evaluation().datasets());
    }

    /** The same for some of the datasets. */
    boolean outdate(Version.Stored rows, List<String> datasets) {
        return lastChanges(datasets).anyMatch(landed.getOrDefault(rows, rows.sealedAt())::isBefore);
    }
}
