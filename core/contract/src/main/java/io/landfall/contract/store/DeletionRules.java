package io.landfall.contract.store;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Keeps the contracts in force from depending on deleted datasets. A refusal is an {@link InvalidEditException}. */
final class DeletionRules {
    private final ContractStore store;

    DeletionRules(ContractStore store) {
        this.store = store;
    }

    /** The mark for a dataset in force that no other one reads. */
    Deletion mark(ContractSet now, String dataset, String sha256, Instant at, Duration grace) throws IOException {
        List<String> readers = readable(now.contracts()).stream()
                .filter(other -> other.reads(dataset))
                .map(DatasetContract::title)
                .toList();
        Optional<DatasetContract> own =
                readable(Map.of(dataset, sha256)).stream().findFirst();
        String title = own.map(DatasetContract::title).orElse(dataset);
        if (!readers.isEmpty()) {
            throw new InvalidEditException(
                    Message.of("deletion.looked-up").with("dataset", title).with("others", readers));
        }
        String folder = own.map(DatasetContract::folder).orElse(dataset);
        return new Deletion(
                title, folder, sha256, now.number(), at, at.plus(grace).truncatedTo(ChronoUnit.SECONDS), false);
    }

    void requireUndoable(ContractSet now, Deletion deletion, Instant at) throws IOException {
        if (!deletion.canBeUndone(at)) {
            throw new InvalidEditException(Message.of("deletion.too-late")
                    .with("dataset", deletion.title())
                    .with("time", deletion.until()));
        }
        Set<String> before = store.set(deletion.lastSet()).contracts().keySet();
        for (DatasetContract other : readable(now.contracts())) {
            if (other.folder().equals(deletion.folder())
                    && !other.sharesFolder()
                    && !before.contains(other.dataset())) {
                throw new InvalidEditException(Message.of("deletion.folder-taken")
                        .with("folder", deletion.folder())
                        .with("other", other.title()));
            }
        }
    }

    /** Refuses contracts that have the id of a deleted dataset, or begin to read one. */
    void requireNoneDeleted(ContractSet now, Map<String, String> next, Map<String, Deletion> deleted)
            throws IOException {
        if (deleted.isEmpty()) {
            return;
        }
        Map<String, String> changed = new TreeMap<>(next);
        changed.entrySet().removeAll(now.contracts().entrySet());
        changed.keySet().forEach(dataset -> requireUnused(dataset, deleted));
        for (DatasetContract contract : readable(changed)) {
            for (Map.Entry<String, Deletion> gone : deleted.entrySet()) {
                if (contract.reads(gone.getKey())) {
                    throw new InvalidEditException(Message.of("deletion.reads-deleted")
                            .with("dataset", contract.title())
                            .with("other", gone.getValue().title()));
                }
            }
        }
    }

    static void requireUnused(String dataset, Map<String, Deletion> deleted) {
        Deletion deletion = deleted.get(dataset);
        if (deletion != null) {
            throw new InvalidEditException(
                    deletion.erased()
                            ? Message.of("deletion.id-used").with("dataset", dataset)
                            : Message.of("deletion.id-kept")
                                    .with("dataset", dataset)
                                    .with("time", deletion.until()));
        }
    }

    private List<DatasetContract> readable(Map<String, String> contracts) throws IOException {
        List<DatasetContract> read = new ArrayList<>();
        for (Map.Entry<String, String> each : contracts.entrySet()) {
            store.readable(each.getKey(), each.getValue()).ifPresent(read::add);
        }
        return read;
    }
}
