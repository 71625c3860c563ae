package io.landfall.bot.state.totals;

import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.totals.remark.CountedFiles;
import io.landfall.totals.remark.Remark;
import io.landfall.totals.remark.TotalRemarks;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Takes the remarks on totals from the states of the datasets. */
public final class DatasetRemarks {

    private final Histories histories;
    private final LedgerFiles hdfs;
    private final OlderContracts contracts = new OlderContracts();

    public DatasetRemarks(Histories histories, LedgerFiles hdfs) {
        this.histories = histories;
        this.hdfs = hdfs;
    }

    /** Changes whenever the state does. Never waits. */
    public String stamp(String dataset) {
        return histories.read(dataset, DatasetRemarks::stampOf).orElse("");
    }

    /** Changes whenever a dataset does in which the formulas look values up. Never waits. */
    public String lookupStamp(DatasetContract contract) {
        return contract.evaluation().datasets().stream()
                .map(other -> "." + stamp(other))
                .collect(Collectors.joining());
    }

    /** A state without a number is made anew for each change. */
    static String stampOf(DatasetState state) {
        return state.number() > 0 || state.places().isEmpty()
                ? Long.toString(state.number())
                : "0." + System.identityHashCode(state);
    }

    /** Reads a state; asks HDFS only if it was never followed. */
    public <T> T read(String dataset, Function<DatasetState, T> reader) throws IOException {
        Optional<T> known = histories.read(dataset, reader);
        return known.isPresent() ? known.get() : histories.readNewest(dataset, reader);
    }

    /** The remarks on the totals of some numbers in PostgreSQL, of a dataset or of one generation of a file. */
    public List<Message> on(PublishedTable table, Optional<FileRef> file, Days days, List<String> numbers)
            throws IOException, SQLException {
        DatasetContract contract = table.rules().contract();
        Map<String, Boolean> listed = file.isPresent()
                ? Map.of(file.get().key(), true)
                : PublishedFiles.listed(table.queries(), contract.dataset());
        return of(
                        contract,
                        file,
                        version -> !listed.getOrDefault(version.stored().file().key(), false))
                .on(days, table.rules().columnsOf(numbers))
                .stream()
                .map(Remark::text)
                .toList();
    }

    /** The same for a selection of rows, without those on what PostgreSQL lacks. */
    public List<Message> on(DatasetContract contract, RowSelection selection, List<String> numbers) throws IOException {
        Optional<String> id = selection.get(RowSelection.Key.VERSION);
        Optional<FileRef> file = read(
                contract.dataset(),
                state -> id.flatMap(wanted -> state.versions().stream()
                        .filter(version -> version.id().equals(wanted)
                                || version.stored().file().key().equals(wanted))
                        .map(version -> version.stored().file())
                        .findFirst()));
        TotalRemarks all = of(contract, file, any -> false);
        return selection
                .get(RowSelection.Key.SENDER)
                .map(contract.senders()::nameOf)
                .map(all::ofSender)
                .orElse(all)
                .on(selection.days(), all.rules().columnsOf(numbers))
                .stream()
                .map(Remark::text)
                .toList();
    }

    /** For any totals, given which versions they lack. */
    TotalRemarks of(DatasetContract contract, Optional<FileRef> file, Predicate<Version> isLacking) throws IOException {
        CountedFiles all = read(contract.dataset(), CountedFiles::of);
        CountedFiles files = file.map(
                        one -> all.only(version -> version.stored().file().key().equals(one.key()), any -> false))
                .orElse(all);
        contracts.readWithLookups(hdfs, contract, files.counting());
        Set<String> lacking =
                files.counting().stream().filter(isLacking).map(Version::id).collect(Collectors.toSet());
        return new TotalRemarks(TotalRules.of(contract), files, contracts, lacking, file.isEmpty());
    }
}
