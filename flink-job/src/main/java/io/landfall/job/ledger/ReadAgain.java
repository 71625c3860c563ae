package io.landfall.job.ledger;

import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.history.file.KnownFile;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Claims new generations for one command. Each reads a source again: the generation with the rows of a version, or the newest one of a path.
 * Safe for several threads if each path is claimed by one.
 */
public final class ReadAgain {
    private final String command;
    private final Hdfs hdfs;
    private final CommandLog receipts;
    private final KnownFiles files;
    private final ReprocessFile reprocess;
    private final Map<String, Claim> lastByPath = new ConcurrentHashMap<>();

    public ReadAgain(Hdfs hdfs, String command) {
        this.command = command;
        this.hdfs = hdfs;
        this.receipts = new CommandLog(hdfs);
        this.files = new KnownFiles(hdfs);
        this.reprocess = new ReprocessFile(hdfs);
    }

    /**
     * Gives the same claim whenever the command comes.
     *
     * @param asksAgain whether the command processes the unread generation of a path too, so that its question is not lost
     */
    public Claim claim(FileRef source, Predicate<String> asksAgain, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        Optional<Claim> ofPath = receipts.read(command, source.fileId(), Claim.class)
                .filter(claim -> claim.reprocess().orElseThrow().generation() == source.generation());
        Optional<Claim> before = ofPath.isPresent() ? ofPath : receipts.read(command, source.key(), Claim.class);
        if (before.isPresent()) {
            return before.get();
        }
        Optional<Version> stored = files.versionOf(files.entry(source))
                .filter(version -> version.stored().file().key().equals(source.key()));
        if (stored.isEmpty()) {
            return reprocess.claimAfter(source, command, terms);
        }
        return receipts.keep(
                command,
                source.key(),
                claim(stored.get(), asksAgain.test(stored.get().path()), terms),
                Claim.class);
    }

    /** Keeps no receipt: it gives the same claim only while that is open. */
    Claim claim(Version version, boolean asksAgain, Function<LedgerEntry, Terms> terms)
            throws IOException, RefusedException {
        Claim claim = reprocess.reserveVersion(
                version,
                command,
                Optional.ofNullable(lastByPath.get(version.path())),
                () -> require(version, asksAgain),
                entry -> withSender(version, entry, terms.apply(entry)));
        lastByPath.put(version.path(), claim);
        return claim;
    }

    /** Claims a generation that differs from its source only in its corrections. */
    public Claim corrected(FileRef source, KeptCompanion corrections, String by) throws IOException, RefusedException {
        return claim(
                source,
                path -> false,
                entry -> Terms.of(entry, Optional.of(corrections)).askedBy(by));
    }

    private void require(Version version, boolean asksAgain) throws IOException, RefusedException {
        KnownFile file =
                files.of(version.stored().file().dataset(), version.path()).orElseThrow();
        if (file.with(version.status()).stream().noneMatch(now -> now.stored().equals(version.stored()))) {
            throw new RefusedException(Message.of("answer.changed").with("file", version.name()));
        }
        // Release 1.1 finds every question in the newest entry of a path.
        boolean hidesQuestion = file.place().outcome() == Place.Outcome.ASKS
                || (file.status() == FileStatus.WAITS
                        && !file.place().version().equals(version.id())
                        && !Upgrade.isFinished(hdfs));
        if (hidesQuestion && !asksAgain) {
            throw new RefusedException(Message.of("answer.first").with("file", version.name()));
        }
    }

    /** A renamed version keeps its sender, whom the new name may not show. */
    private static Terms withSender(Version version, LedgerEntry entry, Terms terms) {
        if (version.id().startsWith(version.path()) || entry.sender().isEmpty()) {
            return terms;
        }
        Map<String, String> lasting = new TreeMap<>(terms.lasting());
        lasting.putIfAbsent(Senders.QUESTION, entry.sender().get());
        return new Terms(
                terms.contract(), terms.corrections(), terms.answers(), lasting, terms.keepsLayout(), terms.by());
    }
}
