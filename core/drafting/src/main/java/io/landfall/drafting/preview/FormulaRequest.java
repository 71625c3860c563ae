package io.landfall.drafting.preview;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.trial.FormulaTrial;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.LocalCompanions;
import io.landfall.rows.inspection.LocalInspection;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a column, rule or limit gives for the last file, after some edits.
 *
 * @param asked its name in the edits
 * @param proposed the dataset's proposal, whose file waits in the inbox
 */
public record FormulaRequest(
        String dataset, String changes, String asked, Optional<ProposedContract> proposed, Path inbox)
        implements WorkerRequest<FormulaPreview> {
    private static final Duration TIME = Duration.ofSeconds(30);
    private static final int CANDIDATES = 20;

    /** They keep rows for the next request. Their waiting processes end by themselves. */
    private static final Map<Hdfs, FormulaTrial> TRIALS = new ConcurrentHashMap<>();

    @Override
    public FormulaPreview carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        byte[] document = proposed.isPresent() ? proposed.get().document() : new StoredFiles(hdfs).document(dataset);
        ContractEditor editor = new ContractEditor(document);
        List<Edit> given = Edit.parse(changes);
        List<Edit> named = CleanNames.named(given, editor.contract());
        Edits.apply(named, editor);
        int edit = given.stream().map(Edit::column).toList().indexOf(asked);
        String subject = edit < 0 ? asked : named.get(edit).column();
        FormulaTrial trial = TRIALS.computeIfAbsent(hdfs, any -> new FormulaTrial(hdfs, TIME));
        try {
            return proposed.isPresent()
                    ? ofWaiting(hdfs, trial, editor.contract(), subject)
                    : ofStored(hdfs, trial, editor.contract(), subject);
        } catch (UnreadableFileException e) {
            throw new NoAnswerException(Message.of("formula.unreadable").with("reason", e.coded()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the process is stopping");
        }
    }

    private FormulaPreview ofStored(Hdfs hdfs, FormulaTrial trial, DatasetContract contract, String subject)
            throws IOException, InterruptedException {
        StoredFiles files = new StoredFiles(hdfs);
        List<FileRef> newest = files.read(
                contract.dataset(),
                state -> state.counting().stream()
                        .sorted(Comparator.comparing(Version::modified)
                                .thenComparing(Version::name)
                                .reversed())
                        .limit(CANDIDATES)
                        .map(version -> version.stored().file())
                        .toList());
        for (FileRef stored : newest) {
            LedgerEntry entry = files.entry(stored);
            if (entry.raw().isPresent() && entry.bytes() <= FormulaTrial.MAX_BYTES) {
                SourceFile file = new SourceFile(
                        stored.name(),
                        hdfs.original(entry.raw().get(), entry.bytes()),
                        entry.arrivedAt(),
                        entry.parameters(),
                        hdfs.root());
                return trial.of(contract, subject, stored.key(), file, () -> landed(hdfs, contract, file, entry));
            }
        }
        return trial.withoutRows(contract, subject);
    }

    private LandedFile landed(Hdfs hdfs, DatasetContract contract, SourceFile file, LedgerEntry entry)
            throws IOException {
        Optional<DatasetContract> before = new ContractStore(hdfs).readable(dataset, entry.contractSha256());
        LandedFile landed = before.isPresent() && FormulaTrial.keepsLayouts(before.get(), contract)
                ? LocalInspection.again(
                        contract, file.name(), file.original(), file.arrivedAt(), file.parameters(), entry.layout())
                : file.landed(contract, inspect(contract, file, entry.allAnswers()));
        return landed.withSender(entry.sender());
    }

    private FormulaPreview ofWaiting(Hdfs hdfs, FormulaTrial trial, DatasetContract contract, String subject)
            throws InterruptedException, NoAnswerException {
        String source = proposed.orElseThrow().source();
        Path path = FileNameCodec.path(inbox, source);
        SourceFile file = new SourceFile(
                source.substring(source.indexOf('/') + 1), new LocalFile(path), Instant.now(), Map.of(), hdfs.root());
        try {
            if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS) || Files.size(path) > FormulaTrial.MAX_BYTES) {
                return trial.withoutRows(contract, subject);
            }
            return trial.of(
                    contract,
                    subject,
                    source + " " + Files.size(path) + " " + Files.getLastModifiedTime(path),
                    file,
                    () -> {
                        Inspection found = inspect(contract, file, Map.of());
                        Map<String, String> parameters =
                                LocalCompanions.of(contract, path, found).parameters();
                        return new SourceFile(file.name(), file.original(), file.arrivedAt(), parameters, file.hdfs())
                                .landed(contract, found);
                    });
        } catch (IOException e) { // of the file in the inbox, which may be gone
            throw new NoAnswerException(Message.of("formula.unreadable")
                    .with("reason", Message.text(String.valueOf(e.getMessage())).shortened()));
        }
    }

    private static Inspection inspect(DatasetContract contract, SourceFile file, Map<String, String> answers)
            throws IOException {
        return ContractDraft.assuming(contract, file, answers, Decisions.Asker.ASSUME, found -> found);
    }
}
