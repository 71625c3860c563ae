package io.landfall.history.file;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the versions whose rows mean something else under another contract. */
public final class OutdatedVersions {
    private static final Logger LOG = LoggerFactory.getLogger(OutdatedVersions.class);

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private final OlderContracts older = new OlderContracts();

    public OutdatedVersions(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
    }

    /** The counting versions that a contract outdates, and that are read again without a command. */
    public List<Version> under(DatasetContract contract, FileLookup files) throws IOException {
        if (contract.rereadsStoredFiles()) {
            return all(contract, files);
        }
        Set<String> accepted = files.read(
                contract.dataset(),
                state -> state.closed().stream()
                        .flatMap(period -> period.rereading().stream())
                        .flatMap(open -> open.versions().stream())
                        .collect(Collectors.toSet()));
        return accepted.isEmpty()
                ? List.of()
                : all(contract, files).stream()
                        .filter(version -> accepted.contains(version.id()))
                        .toList();
    }

    /** All counting versions that a contract outdates. */
    public List<Version> all(DatasetContract contract, FileLookup files) throws IOException {
        List<Version> candidates = files.read(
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
                || old.get(ContractKeys.FORM_SECTIONS).all().size()
                        != now.get(ContractKeys.FORM_SECTIONS).all().size()
                || !senderValues(old, version).containsAll(senderValues(now, version))
                || mayHaveMergedName(old, now, version)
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

    /** Rows have their sender's name as the title spells it, which a merge replaces. */
    private static boolean mayHaveMergedName(DatasetContract old, DatasetContract now, Version version) {
        return old.senders().all().stream()
                .anyMatch(sender -> !sender.id().equals(version.sender())
                        && now.senders().idOf(sender.name()).equals(version.sender())
                        && sender.mark()
                                .filter(mark -> now.reading().fromTitle().containsKey(mark.column()))
                                .isPresent());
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
}
