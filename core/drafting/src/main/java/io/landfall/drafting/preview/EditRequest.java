package io.landfall.drafting.preview;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.trial.ContractEffects;
import io.landfall.drafting.value.CleanNames;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.comparison.MovedMonths;
import io.landfall.history.file.OutdatedVersions;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.sql.SqlCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the contract in force, or an edit of it, would change for the newest files and for the rows that count. */
public record EditRequest(String dataset, Optional<String> changes) implements WorkerRequest<Message> {
    private static final int FILES = 10;
    private static final int MAX_LINES = 15;

    /** Larger files take minutes, and memory that running files need. */
    private static final long MAX_BYTES = 64L << 20;

    @Override
    public Duration timeLimit() {
        return Duration.ofMinutes(10);
    }

    @Override
    public Message carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        byte[] document = new StoredFiles(hdfs).document(dataset);
        ContractEditor editor = new ContractEditor(document);
        DatasetContract old = editor.contract();
        if (changes.isEmpty()) {
            return new ContractEffects(hdfs).compare(old, FILES, MAX_BYTES);
        }
        List<Message> words = apply(hdfs, CleanNames.named(Edit.parse(changes.get()), old), editor);
        return Message.of("edit.preview").with("changes", words).with("effects", effects(hdfs, old, editor.contract()));
    }

    /** Applies edits, checks the SQL, and returns what has changed in words. */
    public static List<Message> apply(Hdfs hdfs, List<Edit> edits, ContractEditor editor) throws IOException {
        Attributes before = new Attributes(editor.document());
        Edits.apply(edits, editor);
        List<Message> words = EditWords.between(before, new Attributes(editor.document()));
        if (words.isEmpty()) {
            throw new InvalidEditException(Message.of("edit.same"));
        }
        ContractStore store = new ContractStore(hdfs);
        Map<String, String> hashes = store.current().map(set -> set.contracts()).orElse(Map.of());
        Map<String, DatasetContract> inForce = new HashMap<>();
        for (Map.Entry<String, String> each : hashes.entrySet()) {
            if (hdfs.exists(Layout.contract(each.getKey(), each.getValue()))) {
                store.readable(each.getKey(), each.getValue()).ifPresent(other -> inForce.put(each.getKey(), other));
            }
        }
        SqlCheck.require(editor.contract(), inForce);
        List<Message> lines = new ArrayList<>(words.subList(0, Math.min(MAX_LINES, words.size())));
        if (words.size() > MAX_LINES) {
            lines.add(Message.of("edit.more").with("count", words.size() - MAX_LINES));
        }
        return lines;
    }

    /** The first line is the effect of the change that saving commits. */
    private Message effects(Hdfs hdfs, DatasetContract old, DatasetContract contract) throws IOException {
        StoredFiles files = new StoredFiles(hdfs);
        DatasetState state = files.read(dataset, same -> same);
        Comparing under = Comparing.under(contract, hdfs, state);
        // The job may not have brought the state under the contract in force yet.
        Optional<DatasetContract> own =
                Optional.of(old).filter(any -> old.sha256().equals(state.contract()));
        Change change = under.change(state, Comparing.review(), under.stepsFrom(own, hdfs, state));
        List<Message> lines = new ArrayList<>();
        lines.add(Message.of("try.counting").with("effect", change.effect().inWords()));
        if (!TotalRules.of(old)
                .zone()
                .normalized()
                .equals(TotalRules.of(contract).zone().normalized())) {
            MovedMonths.between(hdfs, state, old, contract).ifPresent(lines::add);
        }
        long doubted = doubted(change.versions()) - doubted(change.before());
        if (doubted > 0) {
            lines.add(Message.of("try.doubted").with("files", doubted));
        }
        int outdated = new OutdatedVersions(hdfs).under(contract, files).size();
        if (outdated > 0) {
            lines.add(Message.of("try.read-again").with("files", outdated));
        }
        lines.add(new ContractEffects(hdfs).compare(contract, FILES, MAX_BYTES));
        return Message.of("common.lines").with("lines", lines);
    }

    private static long doubted(List<Version> versions) {
        return versions.stream()
                .filter(version -> version.decision().doubt().isPresent())
                .count();
    }
}
