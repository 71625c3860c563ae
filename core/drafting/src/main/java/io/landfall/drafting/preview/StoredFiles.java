package io.landfall.drafting.preview;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.history.file.FileLookup;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Looks files up for one request, without the job. It reads each history once, and writes nothing. */
public final class StoredFiles implements FileLookup {
    private final Hdfs hdfs;
    private final Map<String, DatasetState> states = new HashMap<>();

    /** Files that follow each other often share a unit. */
    private Map<UnitRef, List<LedgerEntry>> lastUnit = Map.of();

    public StoredFiles(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    public DatasetContract contract(String dataset) throws IOException, NoAnswerException {
        ContractStore store = new ContractStore(hdfs);
        String sha256 = store.inForce(dataset)
                .orElseThrow(() -> new NoAnswerException(Message.of("command.unknown-dataset")
                        .with("dataset", dataset)
                        .with("hint", Message.NONE)));
        return store.contract(dataset, sha256);
    }

    /** The document of the contract in force. */
    byte[] document(String dataset) throws IOException, NoAnswerException {
        return new ContractStore(hdfs).document(dataset, contract(dataset).sha256());
    }

    static NoAnswerException notSealed() {
        return new NoAnswerException(Message.of("command.not-sealed"));
    }

    @Override
    public <T> T read(String dataset, Function<DatasetState, T> reader) throws IOException {
        DatasetState state = states.get(dataset);
        if (state == null) {
            state = History.read(hdfs, dataset).state();
            states.put(dataset, state);
        }
        return reader.apply(state);
    }

    @Override
    public LedgerEntry entry(FileRef file) throws IOException {
        return find(file).orElseThrow(() -> hdfs.notFound(Layout.ledger(UnitRef.of(file))));
    }

    @Override
    public Optional<LedgerEntry> find(FileRef file) throws IOException {
        Optional<LedgerEntry> alone = among(List.of(UnitRef.of(file).id()), file);
        if (alone.isPresent() || file.generation() > 1) {
            return alone;
        }
        List<String> named = read(file.dataset(), state -> units(state, file.fileId()));
        Optional<LedgerEntry> found = among(named, file);
        if (found.isPresent() || named.isEmpty()) {
            return found;
        }
        // The state no longer names the unit of a first generation that was processed again.
        return among(
                hdfs.names(Layout.ledgerOfMany(file.dataset())).stream()
                        .map(name -> name.replace(".jsonl", ""))
                        .filter(UnitRef::isOfMany)
                        .toList(),
                file);
    }

    private static List<String> units(DatasetState state, String fileId) {
        return Stream.concat(
                        state.place(fileId).map(Place::unit).stream(),
                        state.versions().stream()
                                .map(Version::stored)
                                .filter(stored -> stored.file().fileId().equals(fileId))
                                .map(Version.Stored::unit))
                .distinct()
                .toList();
    }

    private Optional<LedgerEntry> among(List<String> units, FileRef file) throws IOException {
        for (String unit : units) {
            UnitRef wanted = new UnitRef(file.dataset(), unit);
            if (!lastUnit.containsKey(wanted)) {
                hdfs.ledger().entries(wanted).ifPresent(entries -> lastUnit = Map.of(wanted, entries));
            }
            for (LedgerEntry entry : lastUnit.getOrDefault(wanted, List.of())) {
                if (entry.file().key().equals(file.key())) {
                    return Optional.of(entry);
                }
            }
        }
        return Optional.empty();
    }
}
