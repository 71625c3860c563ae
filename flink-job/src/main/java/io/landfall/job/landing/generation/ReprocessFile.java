package io.landfall.job.landing.generation;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claim.Reprocess;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Claims a new generation for a closed file, so that its raw copy is processed again under the present contract. The same
 * command always gives the same generation of a file.
 */
public final class ReprocessFile {
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final FileHistory history;

    public ReprocessFile(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.history = new FileHistory(hdfs);
    }

    /**
     * What a file is processed with.
     *
     * @param contract SHA-256 of the contract
     * @param corrections corrected rows, if there are any
     * @param answers what people answered for this file
     * @param lasting the lasting answers of its folder
     * @param keepsLayout whether it is read by its earlier layout
     * @param by who asked for it; empty for Landfall itself
     */
    public record Terms(
            String contract,
            Optional<KeptCompanion> corrections,
            Map<String, String> answers,
            Map<String, String> lasting,
            boolean keepsLayout,
            String by) {

        /** The same for a person. */
        public Terms askedBy(String person) {
            return new Terms(contract, corrections, answers, lasting, keepsLayout, person);
        }

        /** Those of an entry, with the answer that its unusual file is fine. */
        public static Terms confirming(LedgerEntry entry) {
            Map<String, String> answers = new TreeMap<>(entry.allAnswers());
            answers.put(Unusual.questionId(entry.file()), Unusual.FINE);
            return new Terms(entry.contractSha256(), entry.corrections(), answers, Map.of(), true, "");
        }

        /** For a new search of an entry's layout, with these answers. Its corrections stay. */
        public static Terms anew(
                String contract, LedgerEntry entry, Map<String, String> answers, Map<String, String> lasting) {
            return new Terms(contract, entry.corrections(), answers, lasting, false, "");
        }

        /** Those of an entry, but for the corrections. */
        public static Terms of(LedgerEntry entry, Optional<KeptCompanion> corrections) {
            return new Terms(entry.contractSha256(), corrections, entry.allAnswers(), Map.of(), true, "");
        }
    }

    /**
     * Claims a generation after the newest one of a file.
     *
     * @param commandId names the command; given again, it changes nothing
     * @param terms what it is processed with, by the ledger entry whose raw copy is used
     * @throws RefusedException if there is no such file, it is still on its way, or it has no raw copy
     */
    public Claim claim(String dataset, String fileId, String commandId, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        return claim(dataset, fileId, commandId, this::source, terms);
    }

    /** Claims a generation at the path of a version that reads it again. One command may claim several versions of a path. */
    public Claim claimVersion(Version version, String commandId, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        return commands.once(
                commandId,
                version.id(),
                Claim.class,
                () -> reserveVersion(version, commandId, Optional.empty(), () -> {}, terms));
    }

    /** What must hold once it is known that nothing else works on a path. */
    public interface Precondition {
        void require() throws IOException, RefusedException;
    }

    /**
     * The same without a receipt.
     *
     * @param previous what the command has just claimed at that path; it saves reading all generations once more
     */
    public Claim reserveVersion(
            Version version,
            String commandId,
            Optional<Claim> previous,
            Precondition check,
            Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        LedgerEntry source = history.entry(version.stored().file())
                .filter(entry -> entry.raw().isPresent())
                .orElseThrow(() ->
                        new RefusedException(Message.of("reprocess.erased").with("file", version.name())));
        if (previous.isPresent()) {
            check.require();
            FileRef last = previous.get().files().get(0).file();
            Claim next = claim(
                    new FileRef(last.dataset(), last.fileId(), last.generation() + 1, last.name()),
                    source,
                    terms.apply(source),
                    Optional.of(version),
                    commandId);
            if (take(next)) {
                return next;
            }
        }
        Source checked = known -> {
            check.require();
            return source;
        };
        return reserve(source.file().dataset(), version.path(), Optional.of(version), commandId, checked, terms);
    }

    /** Claims the generation after the newest one of a file, whatever became of that; see {@link #claim}. */
    public Claim claimNext(String dataset, String fileId, String commandId) throws IOException, RefusedException {
        return claim(
                dataset,
                fileId,
                commandId,
                known -> known.newest().orElseThrow(),
                newest -> Terms.of(newest, Optional.empty()));
    }

    /** Claims the generation after this one, which must still be the newest; see {@link #claim}. */
    public Claim claimAfter(FileRef file, String commandId, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        return claim(file.dataset(), file.fileId(), commandId, known -> still(file, known.newest()), terms);
    }

    private static LedgerEntry still(FileRef file, Optional<LedgerEntry> now) throws RefusedException {
        return now.filter(entry -> entry.file().generation() == file.generation())
                .orElseThrow(
                        () -> new RefusedException(Message.of("answer.changed").with("file", file.name())));
    }

    /** Chooses the entry that a new generation goes by. */
    private interface Source {
        LedgerEntry of(FileHistory.OfFile known) throws IOException, RefusedException;
    }

    private Claim claim(
            String dataset, String fileId, String commandId, Source source, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        if (!fileId.matches("[0-9a-f]{16}")) {
            throw new RefusedException(Message.of("reprocess.bad-id").with("fileId", fileId));
        }
        return commands.once(
                commandId,
                fileId,
                Claim.class,
                () -> reserve(dataset, fileId, Optional.empty(), commandId, source, terms));
    }

    private Claim reserve(
            String dataset,
            String fileId,
            Optional<Version> version,
            String commandId,
            Source choice,
            Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        while (true) {
            FileHistory.OfFile known = history.of(dataset, fileId);
            Optional<LedgerEntry> newest = known.newest();
            if (newest.isEmpty()) {
                throw new RefusedException(
                        known.open().isEmpty()
                                ? Message.of("reprocess.unknown-file")
                                        .with("dataset", dataset)
                                        .with("fileId", fileId)
                                : Message.of("reprocess.first-time").with("fileId", fileId));
            }
            String name = newest.get().file().name();
            List<Claim> own = ownClaims(newest.get().file(), known.open(), commandId);
            for (Claim claim : own) {
                if (claim.reprocess()
                        .orElseThrow()
                        .version()
                        .equals(version.map(Version::id).orElse(""))) {
                    return claim;
                }
            }
            if (own.size() < known.open().size()) {
                if (new Reservations(hdfs).releaseUnused(dataset, fileId)) {
                    continue;
                }
                throw new RefusedException(Message.of("reprocess.busy").with("file", name));
            }
            LedgerEntry source = choice.of(known);

            FileRef next = new FileRef(dataset, fileId, known.next(), name);
            Claim claim = claim(next, source, terms.apply(source), version, commandId);
            if (take(claim)) {
                return claim;
            }
        }
    }

    private boolean take(Claim claim) throws IOException {
        if (!hdfs.writeNew(Layout.claim(claim.unit()), Json.bytes(claim))) {
            return false;
        }
        if (history.entry(claim.files().get(0).file()).isEmpty()) {
            return true;
        }
        hdfs.delete(Layout.claim(claim.unit())); // claimed and closed by others since the look
        return false;
    }

    private List<Claim> ownClaims(FileRef file, List<Integer> open, String commandId) throws IOException {
        List<Claim> own = new ArrayList<>();
        for (int generation : open) {
            UnitRef unit = UnitRef.of(new FileRef(file.dataset(), file.fileId(), generation, file.name()));
            LostFile.read(hdfs, Layout.claim(unit), Claim.class)
                    .filter(claim -> claim.reprocess().map(Reprocess::command).equals(Optional.of(commandId)))
                    .ifPresent(own::add);
        }
        return own;
    }

    private static Claim claim(
            FileRef file, LedgerEntry source, Terms terms, Optional<Version> version, String commandId) {
        // The id of this question has the path in it, which a rename changes.
        Map<String, String> answers = new TreeMap<>(terms.answers());
        Optional.ofNullable(answers.remove(Unusual.questionId(source.file())))
                .ifPresent(answer -> answers.putIfAbsent(Unusual.questionId(file), answer));
        String path = source.file().fileId();
        Reprocess reprocess = new Reprocess(
                commandId,
                source.file().generation(),
                terms.corrections(),
                answers,
                terms.keepsLayout(),
                version.map(Version::id).orElse(""),
                path.equals(file.fileId()) ? "" : path,
                terms.by(),
                version.map(Version::status)
                        .filter(status -> status == Decision.Status.ACCEPTED || status == Decision.Status.WAITING)
                        .isPresent());
        ClaimedFile claimed = new ClaimedFile(
                file,
                source.bytes(),
                source.modified(),
                source.arrivedAt(),
                Optional.empty(),
                List.of(),
                terms.lasting());
        return new Claim(
                UnitRef.of(file),
                LocalDate.ofInstant(source.modified(), ZoneOffset.UTC),
                terms.contract(),
                List.of(claimed),
                Optional.of(reprocess));
    }

    /** The entry on the generation whose raw copy is the file's newest content. */
    private LedgerEntry source(FileHistory.OfFile known) throws IOException, RefusedException {
        LedgerEntry newest = known.newest().orElseThrow();
        if (newest.status() == Status.CORRECTION) {
            throw new RefusedException(Message.of("reprocess.correction")
                    .with("file", newest.file().name()));
        }
        for (int i = known.closed().size() - 1; i >= 0; i--) {
            LedgerEntry entry = known.closed().get(i);
            boolean hasContent = entry.status() != Status.DUPLICATE
                    && (entry.status() != Status.WITHDRAWN
                            || (entry.raw().isPresent()
                                    && known.closed().stream()
                                            .noneMatch(other -> other.status() == Status.SEALED
                                                    && other.sha256().equals(entry.sha256()))));
            if (hasContent && !entry.sha256().isEmpty() && hasContentOf(newest, entry)) {
                if (entry.status() == Status.SEALED && entry.raw().isEmpty()) {
                    throw new RefusedException(Message.of("reprocess.erased")
                            .with("file", newest.file().name()));
                }
                return entry;
            }
        }
        if (newest.status() == Status.DUPLICATE) {
            throw new RefusedException(Message.of("reprocess.duplicate")
                    .with("file", newest.file().name())
                    .with("original", newest.duplicateOf().orElseThrow()));
        }
        Optional<RawCopy> raw = newest.raw();
        if (raw.isEmpty() || !hdfs.exists(raw.get().path())) {
            throw new RefusedException(
                    Message.of("reprocess.no-copy").with("file", newest.file().name()));
        }
        return newest;
    }

    /** By the hash; a generation that failed before its hash was known has the content of the same version. */
    private static boolean hasContentOf(LedgerEntry newest, LedgerEntry entry) {
        return newest.sha256().isEmpty()
                ? entry.bytes() == newest.bytes() && entry.modified().equals(newest.modified())
                : entry.sha256().equals(newest.sha256());
    }
}
