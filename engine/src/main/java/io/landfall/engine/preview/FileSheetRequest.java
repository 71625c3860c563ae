package io.landfall.engine.preview;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.LocalFile;
import io.landfall.engine.view.ViewSheet;
import io.landfall.engine.worker.NoAnswerException;
import io.landfall.engine.worker.WorkerRequest;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Shows a file as a grid. A file that has landed is read from its raw copy, with the answers that hold for it.
 *
 * @param inInbox the URI of a file that has not landed; unlike a path, it does not depend on the locale of the process
 */
public record FileSheetRequest(FileRef file, Optional<String> inInbox, SheetRequest sheet)
        implements WorkerRequest<SheetView> {
    /** A view opens its file many times, which on HDFS takes longer than reading it. */
    private static final int MAX_BYTES_IN_MEMORY = 16 << 20;

    @Override
    public SheetView carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        if (inInbox.isPresent()) {
            return ViewSheet.of(
                    new LocalFile(Path.of(URI.create(inInbox.get()))), with(lastingAnswers(hdfs, Optional.empty())));
        }
        LedgerEntry entry = entry(new StoredFiles(hdfs));
        Map<String, String> answers = new TreeMap<>(lastingAnswers(hdfs, entry.sender()));
        answers.putAll(entry.allAnswers());
        Instant arrived = entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.modified());
        return ViewSheet.of(
                new SourceFile(file.name(), original(hdfs, entry), arrived, entry.parameters(), hdfs.root()),
                with(answers));
    }

    private Map<String, String> lastingAnswers(Hdfs hdfs, Optional<String> sender) throws IOException {
        return sheet.contract().isEmpty()
                ? Map.of()
                : LastingAnswers.forSender(
                        LastingAnswers.read(hdfs, file.dataset()).forFile(file.name()),
                        sender,
                        ContractReader.read("contract", sheet.contract().getBytes(StandardCharsets.UTF_8))
                                .senders());
    }

    private SheetRequest with(Map<String, String> answers) {
        return new SheetRequest(
                sheet.name(),
                sheet.contract(),
                sheet.proposal(),
                answers,
                sheet.pointings(),
                sheet.sheet(),
                sheet.from(),
                sheet.count());
    }

    /** A renamed or touched file has its bytes in the entry of its version. */
    private LedgerEntry entry(StoredFiles files) throws IOException, NoAnswerException {
        LedgerEntry own = files.find(file)
                .orElseThrow(
                        () -> new NoAnswerException(Message.of("marked.not-yet").with("file", file.name())));
        Optional<Version> version = own.raw().isPresent() ? Optional.empty() : files.versionOf(own);
        if (version.filter(found -> found.status() == Decision.Status.ERASED).isPresent()) {
            throw noCopy();
        }
        return version.isPresent() ? files.entry(version.get().stored().file()) : own;
    }

    private Original original(Hdfs hdfs, LedgerEntry entry) throws IOException, NoAnswerException {
        RawCopy raw = entry.raw().orElseThrow(this::noCopy);
        if (!hdfs.exists(raw.path())) {
            throw noCopy();
        }
        if (entry.bytes() > MAX_BYTES_IN_MEMORY) {
            return hdfs.original(raw, entry.bytes());
        }
        try (InputStream in = hdfs.open(raw, entry.bytes())) {
            return new BytesOriginal(in.readAllBytes());
        }
    }

    private NoAnswerException noCopy() {
        return new NoAnswerException(Message.of("reprocess.no-copy").with("file", file.name()));
    }
}
