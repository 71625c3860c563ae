package io.landfall.contract.internal.history;

import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the history of one dataset. Every reader takes from here which rows count. Not safe for several threads. */
public final class History {
    private static final String LEDGER_SUFFIX = ".jsonl";

    private final LedgerFiles files;
    private final String dataset;
    private DatasetState state = new DatasetState();
    private List<String> adoptedUnits = List.of();
    private Instant adoptedKept = Instant.EPOCH;

    /** Reads nothing before {@link #refresh}. */
    public History(LedgerFiles files, String dataset) {
        this.files = files;
        this.dataset = dataset;
    }

    public static History read(LedgerFiles files, String dataset) throws IOException {
        History history = new History(files, dataset);
        history.refresh();
        return history;
    }

    /**
     * What a refresh found.
     *
     * @param anew whether the state was made anew, so that a follower must compare all of it
     * @param changes otherwise, those that were folded in
     */
    public record News(boolean anew, List<Change> changes) {}

    /**
     * The state as of the last refresh. One with the number 0 comes from the ledger alone: it has no ended rows, and a contract's
     * {@code sameKey} is still to be applied.
     */
    public DatasetState state() {
        return state;
    }

    /** Reads what has changed. */
    public News refresh() throws IOException {
        boolean anew = state.number() == 0;
        if (anew && (!Upgrade.isFinished(files) || completed(1).isEmpty())) {
            return new News(readLedger(), List.of());
        }
        DatasetState folded = anew ? Snapshots.newest(files, dataset) : state;
        List<Change> changes = new ArrayList<>();
        for (Optional<Change> next = completed(folded.number() + 1);
                next.isPresent();
                next = completed(next.get().number() + 1)) {
            if (anew) {
                folded.apply(next.get());
            } else {
                changes.add(next.get());
            }
        }
        changes.forEach(folded::apply); // only now, so that a failed read hides no change from the follower
        state = folded;
        return new News(anew, changes);
    }

    /** Whether the dataset has changes that count. If not, its state comes from the ledger alone. */
    public boolean hasChanges() throws IOException {
        return state.number() > 0 || (Upgrade.isFinished(files) && change(1).isPresent());
    }

    /** The file whose appearance changes the state, beside those of the ledger. */
    public String awaited() throws IOException {
        return state.number() > 0 || Upgrade.isFinished(files)
                ? HistoryLayout.change(dataset, state.number() + 1)
                : Upgrade.marker();
    }

    /** The change with a number, if it is committed. */
    public Optional<Change> change(long number) throws IOException {
        String path = HistoryLayout.change(dataset, number);
        try {
            return files.read(path).map(json -> Json.read(json, Change.class));
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException(
                    "the change " + path + " is damaged, so it is not known which rows count; restore it from a copy",
                    e.getCause());
        }
    }

    private Optional<Change> completed(long number) throws IOException {
        Optional<Change> change = change(number);
        List<String> units = change.map(Change::units).orElse(List.of());
        return units.isEmpty()
                        || files.read(Layout.ledger(new UnitRef(dataset, units.get(0))))
                                .isPresent()
                        // Writers complete a change before the next, so its ledger file was lost afterwards.
                        || files.read(HistoryLayout.change(dataset, number + 1)).isPresent()
                ? change
                : Optional.empty();
    }

    private boolean readLedger() throws IOException {
        Ledger ledger = new Ledger(files);
        Instant kept = ledger.keptSince(dataset);
        List<String> units = Stream.concat(
                        files.names(Layout.ledger(dataset)).stream(),
                        files.names(Layout.ledgerOfMany(dataset)).stream())
                .filter(name -> name.endsWith(LEDGER_SUFFIX))
                .map(name -> name.replace(LEDGER_SUFFIX, ""))
                .filter(UnitRef::isId)
                .sorted()
                .toList();
        if (units.equals(adoptedUnits) && kept.equals(adoptedKept)) {
            return false;
        }
        List<LedgerEntry> entries = new ArrayList<>();
        for (String unit : units) {
            ledger.entries(new UnitRef(dataset, unit)).ifPresent(entries::addAll);
        }
        state = new DatasetState();
        Adoption.fold(
                state,
                entries,
                kept,
                entry -> Version.Facts.ofSender(entry.sender().orElse("")));
        adoptedUnits = units;
        adoptedKept = kept;
        return true;
    }

    /** The ledger entries that name the parts of some versions, by the versions' ids. Each unit is read once. */
    public Map<String, LedgerEntry> entries(Collection<Version> versions) throws IOException {
        Map<String, LedgerEntry> found = new HashMap<>();
        for (List<Version> together : versions.stream()
                .collect(Collectors.groupingBy(version -> version.stored().unit()))
                .values()) {
            UnitRef unit = new UnitRef(dataset, together.get(0).stored().unit());
            Map<String, LedgerEntry> byKey = new HashMap<>();
            new Ledger(files)
                    .entries(unit)
                    .orElse(List.of())
                    .forEach(entry -> byKey.put(entry.file().key(), entry));
            for (Version version : together) {
                LedgerEntry entry = byKey.get(version.stored().file().key());
                if (entry == null) {
                    throw new FileNotFoundException(Layout.ledger(unit));
                }
                found.put(version.id(), entry);
            }
        }
        return found;
    }
}
