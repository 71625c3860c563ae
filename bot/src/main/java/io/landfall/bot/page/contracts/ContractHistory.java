package io.landfall.bot.page.contracts;

import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The recent changes of a dataset's contract, in words. */
public final class ContractHistory {
    private static final int MAX_SETS = 200;
    private static final int MAX_CHANGES = 20;
    private static final int MAX_LINES = 30;

    private final ContractStore store;
    private final Map<String, List<Change>> known = new HashMap<>();
    private Optional<ContractSet> knownAt = Optional.empty();

    /**
     * One change.
     *
     * @param before SHA-256 of the contract that it replaced, if one can go back to that
     */
    public record Change(Instant at, String by, List<Message> lines, Optional<String> before) {}

    ContractHistory(ContractStore store) {
        this.store = store;
    }

    /** The newest first. They are read once for each set, since open pages ask again and again. */
    synchronized List<Change> of(String dataset, ContractSet now) throws IOException {
        if (!knownAt.equals(Optional.of(now))) {
            known.clear();
            knownAt = Optional.of(now);
        }
        List<Change> changes = known.get(dataset);
        if (changes == null) {
            changes = read(dataset, now);
            known.put(dataset, changes);
        }
        return changes;
    }

    private List<Change> read(String dataset, ContractSet now) throws IOException {
        List<Change> changes = new ArrayList<>();
        ContractSet set = now;
        while (changes.size() < MAX_CHANGES && set.number() > now.number() - MAX_SETS) {
            Optional<ContractSet> earlier =
                    set.number() == 1 ? Optional.empty() : Optional.of(store.set(set.number() - 1));
            Optional<String> before = earlier.map(other -> other.contracts().get(dataset));
            if (!before.equals(Optional.ofNullable(set.contracts().get(dataset)))) {
                boolean wasDeleted = earlier.filter(other -> other.deleted().containsKey(dataset))
                        .isPresent();
                if (wasDeleted || set.deleted().containsKey(dataset)) {
                    Message line = wasDeleted ? Message.of("deletion.was-undone") : Message.of("deletion.was-done");
                    changes.add(new Change(set.at(), set.by(), List.of(line), Optional.empty()));
                } else {
                    changes.add(change(dataset, set, before));
                }
            }
            if (earlier.isEmpty()) {
                break;
            }
            set = earlier.get();
        }
        return changes;
    }

    private Change change(String dataset, ContractSet set, Optional<String> before) throws IOException {
        String after = set.contracts().get(dataset);
        if (before.isEmpty() || after == null) {
            return new Change(
                    set.at(),
                    set.by(),
                    List.of(after == null ? Message.of("edit.removed") : Message.of("edit.first")),
                    before);
        }
        List<Message> recorded = set.changes().stream()
                .filter(line -> line.split("[ :]", 2)[0].equals(dataset))
                .map(Message::text)
                .toList();
        try {
            List<Message> lines = EditWords.between(
                    new Attributes(store.document(dataset, before.get())),
                    new Attributes(store.document(dataset, after)));
            return new Change(
                    set.at(), set.by(), lines.isEmpty() || lines.size() > MAX_LINES ? recorded : lines, before);
        } catch (InvalidContractException e) {
            return new Change(set.at(), set.by(), recorded, Optional.empty()); // written for another release
        }
    }
}
