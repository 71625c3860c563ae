package io.landfall.job.landing.copy;

import io.landfall.contract.dataset.ArrivalRules.After;
import io.landfall.contract.event.EventData.FileCleared;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Takes a file out of the inbox when the ledger has closed it well and its contract says so. Only the very version that
 * was sealed goes; what lies there under its name since then stays.
 */
public final class ClearInbox {
    /** Files of a closed generation that are archived lie here in the inbox; a hidden folder is never watched. */
    static final String ARCHIVE = ".archive";

    private final JobContracts contracts;
    private final FileHistory history;
    private final Path inbox;
    private final InboxReader reader;

    public ClearInbox(JobContracts contracts, Hdfs hdfs, String inbox) {
        this.contracts = contracts;
        this.history = new FileHistory(hdfs);
        this.inbox = Path.of(inbox);
        this.reader = new InboxReader(inbox, hdfs);
    }

    /** A file as it was when its generation was claimed. */
    private record Version(String name, long bytes, Instant modified, String sha256) {}

    /** Clears what a closed generation left in the inbox; returns its event, unless nothing was to be done. */
    public Optional<StageEvent> clear(FileRef file) throws IOException {
        Optional<After> policy = contracts
                .of(file.dataset())
                .map(contract -> contract.arrival().after())
                .filter(after -> after != After.KEEP);
        if (policy.isEmpty()) {
            return Optional.empty();
        }
        Optional<LedgerEntry> entry = history.entry(file);
        if (entry.isEmpty() || entry.get().status() == Status.FAILED) {
            return Optional.empty();
        }
        Instant closed = entry.get().sealedAt();
        List<Version> versions = new ArrayList<>();
        versions.add(new Version(
                file.name(),
                entry.get().bytes(),
                entry.get().modified(),
                entry.get().sha256()));
        for (KeptCompanion companion : entry.get().companions()) {
            versions.add(
                    new Version(companion.fileName(), companion.bytes(), companion.modified(), companion.sha256()));
        }
        try {
            for (Version version : versions) {
                reader.patiently(() -> clear(file, version, policy.get()));
            }
        } catch (InaccessibleException e) {
            return Optional.of(
                    event(file, closed, "kept", Message.of("inbox.kept").with("reason", e.coded())));
        }
        return Optional.of(
                policy.get() == After.ARCHIVE
                        ? event(
                                file,
                                closed,
                                "archived",
                                Message.of("inbox.archived").with("folder", ARCHIVE + "/" + file.dataset()))
                        : event(file, closed, "deleted", Message.of("inbox.deleted")));
    }

    private boolean clear(FileRef file, Version version, After policy) throws IOException, InaccessibleException {
        Path source = reader.path(file.dataset(), version.name());
        if (!Files.exists(source) || !isSealed(file, version)) {
            return false; // done before, or another version lies there
        }
        if (policy == After.DELETE) {
            Files.deleteIfExists(source);
            return true;
        }
        String suffix = file.generation() == 1 ? "" : ".g" + file.generation();
        Path target = inbox.resolve(ARCHIVE).resolve(file.dataset()).resolve(version.name() + suffix);
        Files.createDirectories(target.getParent());
        Files.move(source, target, StandardCopyOption.REPLACE_EXISTING);
        return true;
    }

    /** The same content under another time stays while a later generation may still have to copy it. */
    private boolean isSealed(FileRef file, Version version) throws IOException, InaccessibleException {
        Input input = new Input(file.dataset(), version.name(), version.bytes(), version.modified());
        return reader.isUnchanged(input)
                || (reader.isLanded(input, version.sha256())
                        && history.of(file.dataset(), file.fileId()).open().isEmpty());
    }

    private static StageEvent event(FileRef file, Instant closed, String action, Message detail) {
        return StageEvent.ofFile(file, closed, new FileCleared(file, action, detail));
    }
}
