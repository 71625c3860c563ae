package io.landfall.contract.store;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.comparison.ClosedRules;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts contracts into force: all of a call together, or none. Files that were found before keep the contract that they
 * were found under. Several people may do it at once.
 */
public final class ApplyContracts {
    private static final int LONGEST_AUTHOR = 100;

    private final ContractFiles files;
    private final ContractStore store;
    private final Clock clock;
    private final boolean overwrites;

    public ApplyContracts(ContractFiles files, Clock clock) {
        this(files, clock, false);
    }

    private ApplyContracts(ContractFiles files, Clock clock, boolean overwrites) {
        this.overwrites = overwrites;
        this.files = files;
        this.store = new ContractStore(files);
        this.clock = clock;
    }

    /** The same, but {@link #apply} may discard what {@link #edit} has changed. */
    public ApplyContracts overwriting() {
        return new ApplyContracts(files, clock, true);
    }

    /** The contracts of a new set, and what they change. */
    private record Draft(
            Map<String, String> contracts,
            List<String> changes,
            Optional<Integer> restores,
            Map<String, String> editedFrom,
            Map<String, Deletion> deleted) {
        private static Draft of(ContractSet now, Map<String, String> contracts, List<String> changes) {
            Map<String, String> editedFrom = new TreeMap<>(now.editedFrom());
            editedFrom.keySet().retainAll(contracts.keySet());
            return new Draft(contracts, changes, Optional.empty(), editedFrom, new TreeMap<>(now.deleted()));
        }

        private Draft edited(ContractSet now, String dataset) {
            editedFrom.putIfAbsent(dataset, inForce(now, dataset));
            return this;
        }
    }

    /** Finds mistakes that reading a contract does not show, such as in its SQL. */
    public interface Check {
        /**
         * Returns if the contracts may be put into force. Their documents are in the store.
         *
         * @param changed the new and changed contracts
         * @param next SHA-256 of all contracts that would be in force, by dataset
         */
        void require(List<DatasetContract> changed, Map<String, String> next) throws IOException;
    }

    /** Makes a new set from the one that is in force. */
    private interface Change {
        Draft of(ContractSet now) throws IOException;
    }

    /**
     * Puts new and changed contracts into force. Those of other datasets stay, and so does what answers added.
     *
     * @return the new set; empty if nothing differs from what is in force
     * @throws InvalidContractException with all problems, such as edits that would be lost; nothing changes then
     */
    public Optional<ContractSet> apply(List<Document> documents, String by) throws IOException {
        return apply(documents, by, (changed, next) -> {});
    }

    /** The same, after a further check. Nothing changes if that throws an exception. */
    public Optional<ContractSet> apply(List<Document> documents, String by, Check check) throws IOException {
        List<DatasetContract> contracts = ContractReader.readAll(documents);
        return change(by, now -> {
            contracts.forEach(contract -> DeletionRules.requireUnused(contract.dataset(), now.deleted()));
            List<Document> complete = new ArrayList<>();
            for (int i = 0; i < documents.size(); i++) {
                complete.add(new AnsweredAliases(files).addTo(documents.get(i), contracts.get(i)));
            }
            if (!overwrites) {
                requireEdits(now, complete, contracts);
            }
            Draft draft = draft(
                    now, complete, complete.equals(documents) ? contracts : ContractReader.readAll(complete), check);
            contracts.forEach(contract -> draft.editedFrom().remove(contract.dataset()));
            return draft;
        });
    }

    private void requireEdits(ContractSet now, List<Document> documents, List<DatasetContract> contracts)
            throws IOException {
        List<ContractProblem> lost = new ArrayList<>();
        for (int i = 0; i < documents.size(); i++) {
            String dataset = contracts.get(i).dataset();
            String applied = now.editedFrom().get(dataset);
            if (applied != null) {
                LostEdits.in(
                                documents.get(i),
                                dataset,
                                store.document(dataset, applied),
                                store.document(dataset, inForce(now, dataset)))
                        .ifPresent(lost::add);
            }
        }
        if (!lost.isEmpty()) {
            throw new InvalidContractException(lost);
        }
    }

    /**
     * Changes the contract in force, and raises its version as far as the change needs.
     *
     * @param edit runs again if another change comes between
     * @return the new set; empty if nothing differs
     * @throws InvalidContractException if the contract would be invalid
     */
    public Optional<ContractSet> edit(String dataset, String by, Consumer<ContractEditor> edit) throws IOException {
        return edit(dataset, by, edit, (changed, next) -> {});
    }

    /** The same, after a further check. */
    public Optional<ContractSet> edit(String dataset, String by, Consumer<ContractEditor> edit, Check check)
            throws IOException {
        return change(by, now -> {
            ContractEditor editor = new ContractEditor(store.document(dataset, inForce(now, dataset)));
            DatasetContract old = editor.contract();
            edit.accept(editor);
            DatasetContract edited = editor.contract();
            tooEarly(edited).ifPresent(why -> {
                throw new InvalidEditException(why);
            });
            if (!edited.sha256().equals(old.sha256())) {
                editor.root().put("version", VersionNames.after(old, edited));
            }
            return draft(now, editor, check).edited(now, dataset);
        });
    }

    /** Puts an earlier contract of one dataset into force again. Empty if it is in force. */
    public Optional<ContractSet> revert(String dataset, String sha256, String by) throws IOException {
        if (store.history().stream()
                .noneMatch(set -> sha256.equals(set.contracts().get(dataset)))) {
            throw new InvalidEditException(Message.of("edit.no-version").with("dataset", dataset));
        }
        String line = dataset + " " + store.contract(dataset, sha256).version() + ": as it was before";
        return change(by, now -> {
            Map<String, String> next = new TreeMap<>(now.contracts());
            return Draft.of(now, next, sha256.equals(next.put(dataset, sha256)) ? List.of() : List.of(line))
                    .edited(now, dataset);
        });
    }

    private static String inForce(ContractSet now, String dataset) {
        return Optional.ofNullable(now.contracts().get(dataset))
                .orElseThrow(() -> new InvalidEditException(Message.of("try.no-contract")));
    }

    /**
     * Adds an alias to the contract in force.
     *
     * @throws InvalidContractException if the contract can't have it
     */
    public void addAlias(String dataset, LastingAnswers.Alias alias, String by) throws IOException {
        answer(dataset, by, editor -> editor.addAlias(alias.column(), alias.header()));
    }

    public void removeAlias(String dataset, LastingAnswers.Alias alias, String by) throws IOException {
        answer(dataset, by, editor -> editor.removeAlias(alias.column(), alias.header()));
    }

    /**
     * Adds a file pattern to the contract in force.
     *
     * @throws InvalidContractException if the contract can't have it
     */
    public void addPattern(String dataset, String pattern, String by) throws IOException {
        answer(dataset, by, editor -> editor.addPattern(pattern));
    }

    public void removePattern(String dataset, String pattern, String by) throws IOException {
        answer(dataset, by, editor -> editor.removePattern(pattern));
    }

    /** Keeps the version, since {@link #apply} adds the same to the document that people have. */
    private void answer(String dataset, String by, Consumer<ContractEditor> edit) throws IOException {
        change(by, now -> {
            String sha256 = now.contracts().get(dataset);
            if (sha256 == null) {
                return Draft.of(now, now.contracts(), List.of());
            }
            ContractEditor editor = new ContractEditor(store.document(dataset, sha256));
            edit.accept(editor);
            return draft(now, editor, (changed, next) -> {});
        });
    }

    private Draft draft(ContractSet now, ContractEditor editor, Check check) throws IOException {
        DatasetContract contract = editor.contract();
        return draft(
                now,
                List.of(new Document(contract.dataset() + ContractReader.SUFFIX, editor.document())),
                List.of(contract),
                check);
    }

    private Draft draft(ContractSet now, List<Document> documents, List<DatasetContract> contracts, Check check)
            throws IOException {
        Map<String, String> next = new TreeMap<>(now.contracts());
        contracts.forEach(contract -> next.put(contract.dataset(), contract.sha256()));
        List<DatasetContract> changed = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        List<ContractProblem> incompatible = new ArrayList<>();
        for (int i = 0; i < contracts.size(); i++) {
            DatasetContract contract = contracts.get(i);
            Document document = documents.get(i);
            String before = now.contracts().get(contract.dataset());
            if (!contract.sha256().equals(before)) {
                Optional<Message> early = tooEarly(contract);
                if (early.isPresent()) {
                    incompatible.add(new ContractProblem(
                            document.name(),
                            0,
                            0,
                            "customProperties",
                            early.get().english()));
                    continue;
                }
                DatasetContract named = keep(contract, document);
                changed.add(named);
                changes.add(change(document.name(), before, named, incompatible));
            }
            unknown(contract, next)
                    .map(dataset -> "there is no dataset " + dataset + "; apply its contract, too")
                    .map(why -> new ContractProblem(document.name(), 0, 0, "landfall.reads", why))
                    .ifPresent(incompatible::add);
        }
        if (!incompatible.isEmpty()) {
            throw new InvalidContractException(incompatible);
        }
        check.require(changed, next);
        return Draft.of(now, next, changes);
    }

    private Optional<Message> tooEarly(DatasetContract contract) throws IOException {
        List<String> properties = NewProperties.of(contract);
        return properties.isEmpty() || NewProperties.areAllowed(files)
                ? Optional.empty()
                : Optional.of(Message.of("series.too-early").with("properties", properties));
    }

    /** Stores a contract's document, and returns the contract under the name of its version. */
    private DatasetContract keep(DatasetContract contract, Document document) throws IOException {
        String version = new VersionNames(store).of(contract);
        if (!version.equals(contract.version())) {
            files.writeNew(
                    Layout.contractVersion(contract.dataset(), contract.sha256()),
                    version.getBytes(StandardCharsets.UTF_8));
        }
        files.writeNew(Layout.contract(contract.dataset(), contract.sha256()), document.content());
        return store.contract(contract.dataset(), contract.sha256());
    }

    /** A dataset that the SQL of a contract reads, and that is not in force. */
    private static Optional<String> unknown(DatasetContract contract, Map<String, String> inForce) {
        return contract.sql().stream()
                .flatMap(sql -> sql.datasets().stream())
                .filter(dataset -> !inForce.containsKey(dataset))
                .findFirst();
    }

    /** What a contract changes, in a line. */
    private String change(String file, @Nullable String before, DatasetContract now, List<ContractProblem> incompatible)
            throws IOException {
        String name = now.dataset() + " " + now.version() + ": ";
        if (before == null) {
            return name + "new, with " + now.columns().size() + " columns";
        }
        DatasetContract old;
        try {
            old = store.contract(now.dataset(), before);
        } catch (InvalidContractException e) {
            return name + "replaces a contract that this version of Landfall can't read";
        }
        ContractDifferences differences = ContractDifferences.between(old, now);
        boolean hasRows = !files.names(Layout.ledger(now.dataset())).isEmpty();
        if (hasRows && major(old).equals(major(now)) && !differences.breaking().isEmpty()) {
            incompatible.add(new ContractProblem(file, 0, 0, "version", differences.refusal(old, now)));
        }
        return name + differences;
    }

    static String major(DatasetContract contract) {
        return contract.version().split("[.+]", 2)[0];
    }

    /** Takes a dataset out of force. Its rows stay, and new files for it wait. Empty if there is no such dataset. */
    public Optional<ContractSet> remove(String dataset, String by) throws IOException {
        return change(by, now -> {
            Map<String, String> next = new TreeMap<>(now.contracts());
            return next.remove(dataset) == null
                    ? Draft.of(now, next, List.of())
                    : Draft.of(now, next, List.of(dataset + ": removed"));
        });
    }

    /**
     * Takes a dataset out of force, and marks it to be erased after a time. Empty if it is deleted already.
     *
     * @throws InvalidEditException if it is not in force, or another dataset reads it
     */
    public Optional<ContractSet> delete(String dataset, Duration grace, String by) throws IOException {
        return write(by, now -> {
            if (now.deleted().containsKey(dataset)) {
                return Draft.of(now, now.contracts(), List.of());
            }
            Deletion mark = new DeletionRules(store).mark(now, dataset, inForce(now, dataset), clock.instant(), grace);
            Map<String, String> next = new TreeMap<>(now.contracts());
            next.remove(dataset);
            Draft draft = Draft.of(now, next, List.of(dataset + ": deleted"));
            draft.deleted().put(dataset, mark);
            return draft;
        });
    }

    /**
     * Brings a deleted dataset back. Empty if it is not deleted.
     *
     * @throws InvalidEditException if its time is over, its folder is taken, or it reads a deleted dataset
     */
    public Optional<ContractSet> undelete(String dataset, String by) throws IOException {
        return write(by, now -> {
            Deletion mark = now.deleted().get(dataset);
            if (mark == null) {
                return Draft.of(now, now.contracts(), List.of());
            }
            new DeletionRules(store).requireUndoable(now, mark, clock.instant());
            Map<String, String> next = new TreeMap<>(now.contracts());
            next.put(dataset, mark.contract());
            Draft draft = Draft.of(now, next, List.of(dataset + ": as it was before"));
            draft.deleted().remove(dataset);
            Optional.ofNullable(store.set(mark.lastSet()).editedFrom().get(dataset))
                    .ifPresent(applied -> draft.editedFrom().put(dataset, applied));
            return draft;
        });
    }

    /** Makes a deletion final if its time is over; returns whether this call did. {@link #undo} passes over this set. */
    public boolean markErased(String dataset, String by) throws IOException {
        return write(by, now -> {
                    Deletion mark = now.deleted().get(dataset);
                    if (mark == null || mark.erased() || mark.canBeUndone(clock.instant())) {
                        return Draft.of(now, now.contracts(), List.of());
                    }
                    Map<String, Deletion> deleted = new TreeMap<>(now.deleted());
                    deleted.put(dataset, mark.asErased());
                    Optional<Integer> same = Optional.of(now.restores().orElse(now.number()));
                    return new Draft(now.contracts(), List.of(dataset + ": erased"), same, now.editedFrom(), deleted);
                })
                .isPresent();
    }

    /** Puts the contracts from before the last change into force again. Empty if there is no such change. */
    public Optional<ContractSet> undo(String by) throws IOException {
        return change(by, now -> {
            int target = now.restores().orElse(now.number()) - 1;
            if (target < 1) {
                return Draft.of(now, now.contracts(), List.of());
            }
            ContractSet before = store.set(target);
            List<String> changes = new ArrayList<>();
            now.contracts().forEach((dataset, sha256) -> {
                if (!before.contracts().containsKey(dataset)) {
                    changes.add(dataset + ": removed");
                }
            });
            for (Map.Entry<String, String> each : before.contracts().entrySet()) {
                if (!each.getValue().equals(now.contracts().get(each.getKey()))) {
                    changes.add(each.getKey() + ": as it was before");
                }
            }
            return new Draft(
                    before.contracts(),
                    changes,
                    Optional.of(before.restores().orElse(target)),
                    before.editedFrom(),
                    now.deleted());
        });
    }

    /**
     * Puts a stored contract into force although it alters closed periods. Empty if it is in force.
     *
     * @param base SHA-256 of the contract that it was made from, which must still be in force
     */
    public Optional<ContractSet> accept(String dataset, String base, String sha256, String by) throws IOException {
        DatasetContract contract = store.contract(dataset, sha256);
        String line = dataset + " " + contract.version() + ": "
                + ContractDifferences.between(store.contract(dataset, base), contract);
        return write(by, now -> {
            if (!List.of(base, sha256).contains(inForce(now, dataset))) {
                throw new InvalidEditException(Message.of("closing.rules.outdated"));
            }
            Map<String, String> next = new TreeMap<>(now.contracts());
            return Draft.of(now, next, sha256.equals(next.put(dataset, sha256)) ? List.of() : List.of(line))
                    .edited(now, dataset);
        });
    }

    private Optional<ContractSet> change(String by, Change change) throws IOException {
        return write(by, now -> {
            Draft draft = change.of(now);
            for (Map.Entry<String, String> next : draft.contracts().entrySet()) {
                String before = now.contracts().get(next.getKey());
                if (!next.getValue().equals(before)
                        && files.read(HistoryLayout.change(next.getKey(), 1)).isPresent()) {
                    keepClosedPeriods(next.getKey(), before, next.getValue());
                }
            }
            return draft;
        });
    }

    /** A dataset that was out of force had the contract of its last change. */
    private void keepClosedPeriods(String dataset, @Nullable String inForce, String sha256) throws IOException {
        String before = inForce == null ? History.read(files, dataset).state().contract() : inForce;
        try {
            if (!before.isEmpty()) {
                ClosedRules.require(files, store.contract(dataset, before), store.contract(dataset, sha256));
            }
        } catch (ClosedRules.AlteredException e) {
            InvalidEditException refusal = new InvalidEditException(
                    Message.of("closing.rules.refused").with("dataset", dataset).with("differences", e.differences()));
            refusal.initCause(e);
            throw refusal;
        } catch (InvalidContractException | FileNotFoundException e) {
            // An unreadable contract gives no totals, and must remain replaceable.
            System.getLogger(ApplyContracts.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "the contracts of " + dataset + " can't be compared: " + e.getMessage());
        }
    }

    private Optional<ContractSet> write(String by, Change change) throws IOException {
        while (true) {
            ContractSet now = store.current().orElse(ContractSet.NONE);
            Draft draft = change.of(now);
            if (draft.changes().isEmpty()) {
                return Optional.empty();
            }
            new DeletionRules(store).requireNoneDeleted(now, draft.contracts(), draft.deleted());
            ContractSet next = new ContractSet(
                    now.number() + 1,
                    clock.instant().truncatedTo(ChronoUnit.SECONDS),
                    UntrustedText.line(by, LONGEST_AUTHOR),
                    draft.changes(),
                    draft.contracts(),
                    draft.restores(),
                    draft.editedFrom(),
                    draft.deleted());
            if (files.writeNew(Layout.contractSet(next.number()), Json.bytes(next))) {
                return Optional.of(next);
            } // somebody else was faster: look again
        }
    }
}
