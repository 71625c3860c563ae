package io.landfall.drafting.preview;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A file that has landed, with its raw copy.
 *
 * @param entry the one that has its bytes
 */
record KeptFile(FileRef file, LedgerEntry entry, SourceFile source) {
    /** A view opens its file many times, which on HDFS takes longer than reading it. */
    private static final int MAX_BYTES_IN_MEMORY = 16 << 20;

    static KeptFile of(Hdfs hdfs, FileRef file) throws IOException, NoAnswerException {
        LedgerEntry entry = entry(new StoredFiles(hdfs), file);
        return new KeptFile(
                file,
                entry,
                new SourceFile(
                        file.name(), original(hdfs, file, entry), entry.arrivedAt(), entry.parameters(), hdfs.root()));
    }

    /** Its own answers, over the lasting ones of its dataset. */
    Map<String, String> answers(Hdfs hdfs, DatasetContract contract) throws IOException {
        Map<String, String> answers = new TreeMap<>(lastingAnswers(hdfs, file, entry.sender(), contract));
        answers.putAll(entry.allAnswers());
        return answers;
    }

    static Map<String, String> lastingAnswers(
            Hdfs hdfs, FileRef file, Optional<String> sender, DatasetContract contract) throws IOException {
        return LastingAnswers.forSender(
                LastingAnswers.read(hdfs, file.dataset()).forFile(file.name()), sender, contract.senders());
    }

    /** An item of its statement that has places. */
    Statement.Item item(Statement.Kind kind) throws NoAnswerException {
        return entry.statement()
                .flatMap(statement -> statement.item(kind))
                .filter(item -> !item.places().isEmpty())
                .orElseThrow(() -> new NoAnswerException(Message.of("statement.no-lines")));
    }

    /** A renamed or touched file has its bytes in the entry of its version. */
    private static LedgerEntry entry(StoredFiles files, FileRef file) throws IOException, NoAnswerException {
        LedgerEntry own = files.find(file)
                .orElseThrow(
                        () -> new NoAnswerException(Message.of("marked.not-yet").with("file", file.name())));
        Optional<Version> version = own.raw().isPresent() ? Optional.empty() : files.versionOf(own);
        if (version.filter(found -> found.status() == Decision.Status.ERASED).isPresent()) {
            throw noCopy(file);
        }
        return version.isPresent() ? files.entry(version.get().stored().file()) : own;
    }

    private static Original original(Hdfs hdfs, FileRef file, LedgerEntry entry) throws IOException, NoAnswerException {
        RawCopy raw = entry.raw().orElseThrow(() -> noCopy(file));
        if (!hdfs.exists(raw.path())) {
            throw noCopy(file);
        }
        if (entry.bytes() > MAX_BYTES_IN_MEMORY) {
            return hdfs.original(raw, entry.bytes());
        }
        try (InputStream in = hdfs.open(raw, entry.bytes())) {
            return new BytesOriginal(in.readAllBytes());
        }
    }

    private static NoAnswerException noCopy(FileRef file) {
        return new NoAnswerException(Message.of("reprocess.no-copy").with("file", file.name()));
    }
}
