package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.draft.ContractDraft;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.inspection.LocalCompanions;
import io.landfall.engine.inspection.LocalInspection;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.manifest.Inspection;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.FormulaTrial;
import io.landfall.engine.trial.LocalFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FileNameCodec;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KnownFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code try} with {@code preview}: writes what a column, rule or limit gives for the last file, where the web page reads it. */
final class PreviewFormula {
    private static final Duration TIME = Duration.ofSeconds(30);
    private static final int CANDIDATES = 20;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private final Path inbox;
    private final Clock clock;

    /** Its waiting process ends by itself. */
    private final FormulaTrial trial;

    PreviewFormula(Hdfs hdfs, String inbox, Clock clock) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
        this.inbox = Path.of(inbox);
        this.clock = clock;
        this.trial = new FormulaTrial(hdfs, TIME);
    }

    Answer carryOut(Order order, byte[] document, Optional<ProposedContract> proposed)
            throws IOException, RefusedException {
        ContractEditor editor = new ContractEditor(document);
        List<Edit> given = order.find(Argument.CHANGES).map(Edit::parse).orElse(List.of());
        List<Edit> named = ContractChanges.named(given, editor.contract());
        Edits.apply(named, editor);
        String asked = order.required(Argument.PREVIEW);
        int edit = given.stream().map(Edit::column).toList().indexOf(asked);
        String subject = edit < 0 ? asked : named.get(edit).column();
        try {
            FormulaPreview preview = proposed.isPresent()
                    ? ofWaiting(editor.contract(), subject, proposed.get().source())
                    : ofStored(editor.contract(), subject);
            hdfs.write(FormulaPreview.path(order.id()), Json.bytes(preview));
            return Answer.done(
                    preview.mistake().map(FormulaPreview.Mistake::message).orElse(Message.of("sql.no-mistakes")));
        } catch (UnreadableFileException e) {
            throw new RefusedException(Message.of("formula.unreadable").with("reason", e.coded()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the job is stopping");
        }
    }

    private FormulaPreview ofStored(DatasetContract contract, String subject) throws IOException, InterruptedException {
        List<FileRef> newest = Commits.of(hdfs)
                .read(
                        contract.dataset(),
                        state -> state.counting().stream()
                                .sorted(Comparator.comparing(Version::modified)
                                        .thenComparing(Version::name)
                                        .reversed())
                                .limit(CANDIDATES)
                                .map(version -> version.stored().file())
                                .toList());
        for (FileRef stored : newest) {
            LedgerEntry entry = new KnownFiles(hdfs).entry(stored);
            if (entry.raw().isPresent() && entry.bytes() <= FormulaTrial.MAX_BYTES) {
                SourceFile file = new SourceFile(
                        stored.name(),
                        hdfs.original(entry.raw().get(), entry.bytes()),
                        entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.modified()),
                        entry.parameters(),
                        hdfs.root());
                return trial.of(contract, subject, stored.key(), file, () -> landed(contract, file, entry));
            }
        }
        return trial.withoutRows(contract, subject);
    }

    private LandedFile landed(DatasetContract contract, SourceFile file, LedgerEntry entry) throws IOException {
        LandedFile landed = keepsLayout(contract, entry)
                ? LocalInspection.again(
                        contract, file.name(), file.original(), file.arrivedAt(), file.parameters(), entry.layout())
                : file.landed(contract, inspect(contract, file, entry.allAnswers()));
        return landed.withSender(entry.sender());
    }

    private boolean keepsLayout(DatasetContract contract, LedgerEntry entry) throws IOException {
        try {
            return FormulaTrial.keepsLayouts(contracts.of(contract.dataset(), entry.contractSha256()), contract);
        } catch (InvalidContractException e) { // of a later release that was rolled back
            return false;
        }
    }

    private FormulaPreview ofWaiting(DatasetContract contract, String subject, String source)
            throws InterruptedException, RefusedException {
        Path path = FileNameCodec.path(inbox, source);
        SourceFile file = new SourceFile(
                source.substring(source.indexOf('/') + 1), new LocalFile(path), clock.instant(), Map.of(), hdfs.root());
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
            throw new RefusedException(
                    Message.of("formula.unreadable").with("reason", Order.shortened(String.valueOf(e.getMessage()))));
        }
    }

    private static Inspection inspect(DatasetContract contract, SourceFile file, Map<String, String> answers)
            throws IOException {
        return ContractDraft.assuming(contract, file, answers, Decisions.Asker.ASSUME, found -> found);
    }
}
