package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.OlderContracts;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.history.KnownFile;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
    private final Commits commits;
    private final PinnedContracts contracts;
    private final OlderContracts older = new OlderContracts();

    public OutdatedRows(Hdfs hdfs, Commits commits) {
        this.hdfs = hdfs;
        this.commits = commits;
        this.contracts = new PinnedContracts(hdfs);
    }

    /** The counting versions that a contract outdates. */
    public List<Version> under(DatasetContract contract) throws IOException {
        if (!DoubtPolicy.of(contract).rereadsStoredFiles()) {
            return List.of();
        }
        List<Version> candidates = commits.read(
                contract.dataset(),
                state -> state.counting().stream()
                        .filter(version -> !version.stored().contract().equals(contract.sha256()))
                        .filter(version -> !wasOffered(state, version, contract))
                        .toList());
        List<Version> outdated = new ArrayList<>();
        for (List<Version> alike : candidates.stream()
                .collect(Collectors.groupingBy(
                        version -> List.of(version.stored().contract(), version.sender()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()) {
            try {
                if (isOutdated(alike.get(0), contract)) {
                    outdated.addAll(alike);
                }
            } catch (InvalidContractException | FileNotFoundException e) {
                LOG.warn(
                        "{} files of {} keep their rows, since their contract can't be read: {}",
                        alike.size(),
                        contract.dataset(),
                        e.getMessage());
            }
        }
        return outdated;
    }

    /** Those of them that are processed again without a command. */
    public List<Version> readable(String dataset, String contract) throws IOException {
        KnownFiles files = new KnownFiles(hdfs);
        List<Version> readable = new ArrayList<>();
        for (Version version : under(contracts.of(dataset, contract))) {
            if (canBeRead(files, version)) {
                readable.add(version);
            }
        }
        return readable;
    }

    /** Whether its rows under this contract wait for a closed period, or were left out. */
    private static boolean wasOffered(DatasetState state, Version version, DatasetContract contract) {
        return state.versionsAt(version.path()).stream()
                .anyMatch(other -> other.rereads(version)
                        && other.stored().contract().equals(contract.sha256())
                        && (other.status() == Decision.Status.WAITING || other.status() == Decision.Status.LEFT_OUT));
    }

    private boolean isOutdated(Version version, DatasetContract now) throws IOException {
        DatasetContract old = contracts.of(now.dataset(), version.stored().contract());
        older.read(hdfs, now, List.of(version));
        return now.columns().stream()
                        .anyMatch(column -> older.differs(old.sha256(), now, column.name()) || isRetyped(old, column))
                || !senderValues(old, version).containsAll(senderValues(now, version))
                || (storedDate(now).isPresent() && !storedDate(now).equals(storedDate(old)));
    }

    /** Another spelling of dates is for later files, and would only reject the stored ones. */
    private static boolean isRetyped(DatasetContract old, Column now) {
        return old.columns().stream()
                .filter(column -> column.name().equals(now.name()))
                .map(Column::type)
                .anyMatch(type -> type instanceof ColumnType.Decimal
                        ? !type.equals(now.type())
                        : !type.getClass().equals(now.type().getClass()));
    }

    private static List<List<String>> senderValues(DatasetContract contract, Version version) {
        return contract.senders().columns().stream()
                .map(column -> List.of(column, contract.senders().nameOf(version.sender())))
                .toList();
    }

    /** Source and column of a file's date, if finding or storing it needs the file to be read. */
    private static Optional<List<Object>> storedDate(DatasetContract contract) {
        return contract.series()
                .filter(series -> series.dateColumn().isPresent()
                        || series.date() == SeriesRules.DateSource.TITLE
                        || series.date() == SeriesRules.DateSource.SHEET)
                .map(series -> List.of(series.date(), series.dateColumn()));
    }

    /** Claims a generation for the outdated versions at some paths. */
    public List<Claim> claim(DatasetContract contract, Predicate<String> paths) throws IOException {
        LastingAnswers lasting = LastingAnswers.read(hdfs, contract.dataset());
        return claim(
                under(contract).stream()
                        .filter(version -> paths.test(version.path()))
                        .toList(),
                COMMAND,
                (version, entry) -> new Terms(
                        contract.sha256(),
                        entry.corrections(),
                        entry.allAnswers(),
                        lasting.forFile(version.name()),
                        false));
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

    /** Claims a generation with the same rows for versions whose {@linkplain CheckedForms checks} are outdated. */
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
