package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.history.file.KnownFile;
import io.landfall.history.file.OutdatedVersions;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the versions of a series processed again if their rows mean something else under the contract in force. Totals have a remark as long as such rows count.
 * A file that failed or asks is left to a person, and so is one without a raw copy.
 */
public final class OutdatedRows {
    private static final Logger LOG = LoggerFactory.getLogger(OutdatedRows.class);

    /** The same for all contracts, so that a claim that a lost process has left is found again. */
    private static final String COMMAND = "follows the contract";

    /** So many claims fit into one record. The janitor starts the next ones. */
    private static final int MAX_VERSIONS = 10_000;

    private final Hdfs hdfs;

    public OutdatedRows(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** The versions whose new rows are accepted with a held contract. Without a series, rows that were outdated before are kept. */
    public List<Version> readable(String dataset, HeldChange held) throws IOException {
        KnownFiles files = new KnownFiles(hdfs);
        PinnedContracts contracts = new PinnedContracts(hdfs);
        DatasetContract pinned = contracts.of(dataset, held.subject());
        Set<Version> kept = pinned.rereadsStoredFiles()
                ? Set.of()
                : Set.copyOf(new OutdatedVersions(hdfs).all(contracts.of(dataset, held.contract()), files));
        List<Version> readable = new ArrayList<>();
        for (Version version : new OutdatedVersions(hdfs).all(pinned, files)) {
            if (!kept.contains(version) && canBeRead(files, version)) {
                readable.add(version);
            }
        }
        return readable;
    }

    /** Claims a generation for the outdated versions at some paths. */
    public List<Claim> claim(DatasetContract contract, Predicate<String> paths) throws IOException {
        LastingAnswers lasting = LastingAnswers.read(hdfs, contract.dataset());
        return claim(
                new OutdatedVersions(hdfs)
                        .under(contract, new KnownFiles(hdfs)).stream()
                                .filter(version -> paths.test(version.path()))
                                .toList(),
                COMMAND,
                (version, entry) ->
                        Terms.anew(contract.sha256(), entry, entry.allAnswers(), lasting.forFile(version.name())));
    }

    private List<Claim> claim(List<Version> versions, String command, BiFunction<Version, LedgerEntry, Terms> terms)
            throws IOException {
        List<Claim> claims = new ArrayList<>();
        KnownFiles files = new KnownFiles(hdfs);
        ReadAgain reading = new ReadAgain(hdfs, command);
        for (Version version : versions) {
            try {
                if (claims.size() < MAX_VERSIONS && canBeRead(files, version)) {
                    claims.add(reading.claim(version, false, entry -> terms.apply(version, entry)));
                }
            } catch (RefusedException | FileNotFoundException | UncheckedIOException e) {
                LOG.warn(
                        "the version {} of {} is not processed again for now: {}",
                        version.id(),
                        version.stored().file().dataset(),
                        e.getMessage());
            }
        }
        return claims;
    }

    /** Claims a generation with the same rows for versions whose checks are outdated. */
    List<Claim> claimForChecks(List<Version> versions) throws IOException {
        return claim(
                versions,
                Reprocessing.FOLLOWS + "of other forms",
                (version, entry) -> Terms.of(entry, entry.corrections()));
    }

    private boolean canBeRead(KnownFiles files, Version version) throws IOException {
        FileRef stored = version.stored().file();
        Optional<RawCopy> raw = files.entry(stored).raw();
        return files.of(stored.dataset(), version.path())
                        .filter(KnownFile::isUnread)
                        .isEmpty()
                && raw.isPresent()
                && hdfs.exists(raw.get().path());
    }
}
