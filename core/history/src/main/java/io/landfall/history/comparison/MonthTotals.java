package io.landfall.history.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Cells;
import io.landfall.rows.stored.ExactSum;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.MonthSums;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Adds up the rows that count by month, as {@link TotalRules} says. Plain sums of whole files need only their summaries. */
public final class MonthTotals {
    private final TotalRules rules;
    private final RowShape shape;
    private final StoredBlocks blocks;
    private final List<Measure> further;
    private final Map<String, Long> rows = new TreeMap<>();
    private final Map<Key, Total> totals = new HashMap<>();

    /** By month, without values: a snapshot ends those before it, also for a unit that it lacks. */
    private final Map<String, Total> snapshots = new HashMap<>();

    /**
     * The rows of one total.
     *
     * @param month such as {@code 2026-03}; empty for rows without a date
     * @param unit as it is written; empty if there is none
     */
    public record Key(String column, String month, String unit) {}

    public MonthTotals(Hdfs hdfs, DatasetContract contract) {
        this(hdfs, contract, List.of());
    }

    /** Also adds up further columns, which have no total. That reads all rows. */
    public MonthTotals(Hdfs hdfs, DatasetContract contract, List<String> further) {
        this.rules = TotalRules.of(contract);
        this.further = further.stream().map(rules::measure).toList();
        this.shape = new RowShape(new RelationRules(contract));
        this.blocks = new StoredBlocks(hdfs, shape, Runtime.getRuntime().maxMemory() / 6);
    }

    MonthTotals(RowShape shape, StoredBlocks blocks) {
        this.rules = TotalRules.of(shape.rules().contract());
        this.further = List.of();
        this.shape = shape;
        this.blocks = blocks;
    }

    /** Begins again with no rows, which is cheaper than a new instance. */
    public void clear() {
        rows.clear();
        totals.clear();
        snapshots.clear();
    }

    /** Adds the rows of a version that have not ended. Its summary saves reading them. */
    public void add(Version version, LedgerEntry entry, RowSet ended, Optional<RowSummary> summary) throws IOException {
        blocks.arriving(entry, summary);
        addRows(version, RowSet.ALL.minus(ended));
        Optional<String> damage = blocks.damage(version.stored());
        if (damage.isPresent()) {
            throw new IOException("the rows of " + version.name() + " can't be read: " + damage.get());
        }
    }

    void addRows(Version version, RowSet counting) throws IOException {
        if (rules.isSnapshots()) {
            Total.Part nothing = new Total.Part(rules.day(version).toEpochDay(), 0, BigDecimal.ZERO, BigDecimal.ZERO);
            snapshots.merge(
                    month(version, Micros.NONE), rules.total(Measure.ROWS, version.sender(), nothing), Total::plus);
        }
        // The sum of a month would add the balances of its weeks.
        boolean isForm = rules.form().isPresent();
        for (RowSummary.Month month : sums(version, counting)) {
            rows.merge(month(version, month.times().last()), month.rows(), Long::sum);
            for (RowSummary.Sum sum : isForm ? List.<RowSummary.Sum>of() : month.sums()) {
                add(
                        version,
                        rules.measure(sum.column()),
                        sum.unit(),
                        month.times().last(),
                        sum.amount(),
                        BigDecimal.ZERO);
            }
        }
        List<Measure> others = rules.measures().stream()
                .filter(measure -> isForm || !shape.sums().contains(measure))
                .toList();
        if (!others.isEmpty()) {
            blocks.each(version.stored(), counting, block -> others.forEach(measure -> add(version, measure, block)));
        }
    }

    private List<RowSummary.Month> sums(Version version, RowSet counting) throws IOException {
        if (counting.equals(RowSet.ALL) && further.isEmpty()) {
            return blocks.summary(version.stored()).months();
        }
        MonthSums sums = new MonthSums(
                shape, Stream.concat(shape.sums().stream(), further.stream()).toList());
        blocks.each(version.stored(), counting, sums::add);
        return sums.result();
    }

    /** For forms, means, and first and last values. */
    private void add(Version version, Measure measure, Block block) {
        long[] times = shape.times(block);
        Cells values = shape.cells(block, measure.column());
        Optional<Cells> weights = measure.weight().map(column -> shape.cells(block, column));
        List<Cells> units =
                measure.per().stream().map(column -> shape.cells(block, column)).toList();
        for (int row = 0; row < block.size(); row++) {
            if (!values.missing[row]) {
                BigDecimal weight = weights.isPresent() ? number(weights.get(), row) : BigDecimal.ZERO;
                BigDecimal value = weights.isPresent() ? number(values, row).multiply(weight) : number(values, row);
                add(version, measure, MonthSums.unit(units, row), times[row], value, weight);
            }
        }
    }

    private void add(Version version, Measure measure, String unit, long time, BigDecimal sum, BigDecimal weight) {
        long asOf = rules.isSnapshots() ? rules.day(version).toEpochDay() : time;
        totals.merge(
                new Key(measure.column(), month(version, time), unit),
                rules.total(measure, unit, version.sender(), new Total.Part(asOf, 0, sum, weight)),
                Total::plus);
    }

    static BigDecimal number(Cells cells, int row) {
        ExactSum one = new ExactSum();
        one.add(cells, row);
        return one.value();
    }

    private String month(Version version, long time) {
        return rules.isSnapshots()
                ? YearMonth.from(rules.day(version)).toString()
                : Micros.monthName(Micros.month(time));
    }

    /** How many rows each month has, in the order of the months. */
    public Map<String, Long> rows() {
        return Collections.unmodifiableMap(rows);
    }

    /** The totals. They don't count their rows. */
    public Map<Key, Total> totals() {
        Map<Key, Total> all = new HashMap<>(totals);
        totals.keySet().stream()
                .map(key -> new Key(key.column(), "", key.unit()))
                .distinct()
                .forEach(key -> snapshots.forEach(
                        (month, empty) -> all.merge(new Key(key.column(), month, key.unit()), empty, Total::plus)));
        return all;
    }
}
