package io.landfall.report.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.totals.report.OtherRows;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The other datasets that the figures of one report read. Each is read once: as it is now, or as it was for a report of an earlier change. */
public final class OtherDatasets {
    private final Optional<Instant> time;
    private final List<OtherRows> original;
    private final Map<String, DatasetFiles> files = new HashMap<>();
    private final List<OtherRows> read = new ArrayList<>();

    /** Takes the time of the report's change if that is an earlier one, and what the report that was made then has read. */
    public OtherDatasets(Optional<Instant> time, List<OtherRows> original) {
        this.time = time;
        this.original = original;
    }

    /** Empty if none was read. */
    public Optional<List<OtherRows>> read() {
        return Optional.of(List.copyOf(read)).filter(all -> !all.isEmpty());
    }

    /** Today's contracts, with those of the original report in their places. */
    public List<DatasetContract> contracts(LedgerFiles hdfs, List<DatasetContract> today) throws IOException {
        List<DatasetContract> all = new ArrayList<>(today);
        for (OtherRows then : original) {
            if (all.removeIf(contract -> contract.dataset().equals(then.dataset()))) {
                all.add(EarlierState.contract(hdfs, then.dataset(), then.contract(), then.change()));
            }
        }
        return all;
    }

    private Optional<OtherRows> original(String dataset) {
        return original.stream().filter(rows -> rows.dataset().equals(dataset)).findFirst();
    }

    /** The files of one of them, for a report of some days of its own dataset. */
    public DatasetFiles files(LedgerFiles hdfs, DatasetContract other, DatasetContract own, Days days)
            throws IOException {
        String name = other.dataset();
        if (files.containsKey(name)) {
            return files.get(name);
        }
        FollowedDataset followed = new FollowedDataset(hdfs, name);
        History history = followed.read(now -> now);
        Days matched = matched(TotalRules.of(other), TotalRules.of(own), days);
        long change = change(history, name);
        DatasetState state = new DatasetState();
        DatasetFiles found = DatasetFiles.of(other, List.of());
        if (time.isEmpty() || history.state().number() == 0) {
            found = followed.all(other);
            state = history.state();
        } else if (change > 0) {
            EarlierState earlier = new EarlierState(hdfs, name, history.state(), change);
            earlier.require(version -> matched.mayHave(version.facts().span()));
            found = earlier.files(other);
            state = earlier.state();
        }
        read.add(new OtherRows(
                name,
                other.title(),
                state.number(),
                other.sha256(),
                matched.first(),
                matched.last(),
                OtherRows.counted(state, matched)));
        files.put(name, found);
        return found;
    }

    /** That of the original report, or else the last one until the time. */
    private long change(History history, String dataset) throws IOException {
        long number =
                original(dataset).map(OtherRows::change).orElse(history.state().number());
        while (original(dataset).isEmpty()
                && time.isPresent()
                && history.change(number)
                        .filter(change -> change.cause().at().isAfter(time.get()))
                        .isPresent()) {
            number--;
        }
        return number;
    }

    /** The dates of the rows that figures of some days may read. A form counts whole, wherever its date is in its months. */
    private static Days matched(TotalRules other, TotalRules own, Days days) {
        if (other.isSnapshots()
                || other.time().isEmpty()
                || !ReportPlan.timeOf(other.contract()).equals(other.time())) {
            return Days.ALL; // the spans of its files do not date its rows
        }
        int more = furtherMonths(other) + furtherMonths(own);
        return new Days(
                days.first().equals(LocalDate.MIN)
                        ? days.first()
                        : YearMonth.from(days.first()).minusMonths(more).atDay(1),
                days.last().equals(LocalDate.MAX)
                        ? days.last()
                        : YearMonth.from(days.last()).plusMonths(more).atEndOfMonth());
    }

    private static int furtherMonths(TotalRules rules) {
        return Math.max(0, rules.form().map(FixedForm::months).orElse(0) - 1);
    }
}
