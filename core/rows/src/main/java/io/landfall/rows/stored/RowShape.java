package io.landfall.rows.stored;

import io.landfall.audit.folder.FolderRows;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How a contract sees stored rows: their types, key, compared values, time and sums. */
public final class RowShape {
    private static final Retyping DERIVED = new Retyping(new ColumnType.Text(), ZoneOffset.UTC, false);
    private static final Retyping DERIVED_KEY = new Retyping(new ColumnType.Text(), ZoneOffset.UTC, true);
    private static final int MAX_PROBED = 8;
    private static final long YEAR_SEED = RowHashes.mix(-1);
    private static final Pattern ROW_NUMBER = Pattern.compile("(?iu)(#|№|(№ ?)?п/?п|no|(lfd\\.? ?)?nr|pos|row)\\.?");

    private final RelationRules rules;
    private final DatasetContract contract;
    private final Map<String, Retyping> declared = new LinkedHashMap<>();
    private final List<String> names;
    private final List<String> compared;
    private final List<String> probed;
    private final List<Measure> sums;
    private final List<String> numberedLabels;
    private final List<String> labels;
    private final Optional<String> time;

    public RowShape(RelationRules rules) {
        this.rules = rules;
        this.contract = rules.contract();
        TotalRules totals = TotalRules.of(contract);
        for (Column column : contract.columns()) {
            ZoneId zone = CellType.of(column.type()).hasDate() ? totals.zoneOf(column.name()) : ZoneOffset.UTC;
            declared.put(
                    column.name(), new Retyping(column.type(), zone, rules.key().contains(column.name())));
        }
        Set<String> added = new HashSet<>(contract.reading().fromSheet());
        added.addAll(contract.reading().fromGroup().keySet());
        added.addAll(contract.senders().columns());
        added.addAll(contract.evaluation().computed());
        contract.series().flatMap(SeriesRules::dateColumn).ifPresent(added::add);
        rules.key().forEach(added::remove);
        this.names = List.copyOf(declared.keySet());
        this.compared = Stream.concat(names.stream(), rules.key().stream())
                .distinct()
                .filter(name -> !added.contains(name))
                .toList();
        this.probed = spread(compared, MAX_PROBED);
        this.sums = totals.measures().stream()
                .filter(measure -> measure.summary() == Measure.Summary.SUM)
                .toList();
        this.time = totals.time();
        List<String> figures = figures(totals);
        this.numberedLabels = compared.stream()
                .filter(name -> !figures.contains(name)
                        && !(totals.isSnapshots() && totals.time().equals(Optional.of(name))))
                .toList();
        this.labels = numberedLabels.stream().filter(name -> !numbersRows(name)).toList();
    }

    /** Each file may number its rows anew, so such a first column is no part of an identity that has a text. */
    private boolean numbersRows(String name) {
        return rules.key().isEmpty()
                && contract.columns().stream()
                        .limit(1)
                        .anyMatch(first -> first.name().equals(name)
                                && first.type() instanceof ColumnType.Int64
                                && ROW_NUMBER.matcher(first.source()).matches())
                && numberedLabels.stream()
                        .anyMatch(other -> !other.equals(name) && !type(other).hasDate());
    }

    /** The ways to hash a row's identity, the strictest first. Row numbers distinguish rows with equal labels. */
    public List<Function<Block, RowHashes>> identities() {
        return Stream.of(numberedLabels, labels)
                .distinct()
                .<Function<Block, RowHashes>>map(columns -> block -> partly(block, columns))
                .toList();
    }

    /** An integer may be a code, unless it has a total or ends the row. */
    private static List<String> figures(TotalRules totals) {
        List<Column> columns = totals.contract().columns().stream()
                .filter(column -> !column.isComputed())
                .toList();
        return OverviewColumns.numbers(columns).stream()
                .filter(column -> !(column.type() instanceof ColumnType.Int64)
                        || totals.measure(column.name()).summary() != Measure.Summary.NONE
                        || (columns.size() > 1 && column.equals(columns.get(columns.size() - 1))))
                .map(Column::name)
                .toList();
    }

    /** Whether rows with equal {@link #labels} are one row with other figures. Without a time, they may be those of another month. */
    public boolean labelsIdentify() {
        return rules.is(SeriesRules.Kind.SNAPSHOTS) || pairsShareTime(By.VALUES);
    }

    /** What a row is about: its values without the figures, and without the time of a snapshot. */
    private RowHashes labels(Block block) {
        return partly(block, labels);
    }

    /** The labels that are no dates. */
    public List<String> texts() {
        return labels.stream().filter(name -> !type(name).hasDate()).toList();
    }

    public RowHashes texts(Block block) {
        return partly(block, texts());
    }

    public boolean hasLabels() {
        return !labels.isEmpty();
    }

    /** Whether {@link #timeAndFigures} can recognise a row whose texts have changed. */
    public boolean hasTimeAndFigures() {
        return pairsShareTime(By.LABELS) && labels.size() > 1 && numberedLabels.size() < compared.size();
    }

    public RowHashes timeAndFigures(Block block) {
        return partly(
                block,
                compared.stream()
                        .filter(name -> !numberedLabels.contains(name) || time.equals(Optional.of(name)))
                        .toList());
    }

    private RowHashes partly(Block block, List<String> columns) {
        return contract.sql().isPresent() && !block.names().containsAll(columns)
                ? hashes(block, By.VALUES)
                : hashes(block, columns);
    }

    public boolean hasTime() {
        return time.isPresent();
    }

    public RelationRules rules() {
        return rules;
    }

    public List<Measure> sums() {
        return sums;
    }

    public List<String> labels() {
        return labels;
    }

    /** The columns of {@link By#VALUES}. */
    public List<String> compared() {
        return compared;
    }

    /** Rows for the audit of a folder, given the cells of each {@linkplain #compared compared} column. */
    public FolderRows forAudit(Function<String, long[]> cells, long[] days, double[] amounts, BitSet ended) {
        Predicate<String> isTime = name -> time.equals(Optional.of(name));
        // Two rigs may record at the same time, so only all its values identify a reading.
        boolean areReadings = Recording.of(contract).isPresent();
        List<String> others = (areReadings ? compared : labels)
                .stream().filter(isTime.negate()).toList();
        BitSet integers = new BitSet();
        IntStream.range(0, others.size())
                .filter(at -> !areReadings && mayBeCount(others.get(at)))
                .forEach(integers::set);
        return new FolderRows(
                days,
                rules.key().stream().map(cells).toList(),
                labels.stream().filter(isTime).map(cells).toList(),
                others.stream().map(cells).toList(),
                integers,
                compared.stream()
                        .filter(name -> !areReadings && !numberedLabels.contains(name) && !isTime.test(name))
                        .map(cells)
                        .toList(),
                amounts,
                ended);
    }

    private boolean mayBeCount(String name) {
        return contract.columns().stream()
                .anyMatch(column -> column.name().equals(name)
                        && column.type() instanceof ColumnType.Int64
                        && !SummedHeaders.isCode(column.source()));
    }

    /** A few of the compared columns. Rows that differ in these are not equal. */
    public List<String> probed() {
        return probed;
    }

    /** At most so many columns, from the first on at equal distances. */
    public static List<String> spread(List<String> columns, int max) {
        int count = Math.min(max, columns.size());
        return IntStream.range(0, count)
                .mapToObj(n -> columns.get(n * columns.size() / count))
                .toList();
    }

    public CellType type(String column) {
        return retyping(column).type();
    }

    private Retyping retyping(String column) {
        return declared.getOrDefault(column, rules.key().contains(column) ? DERIVED_KEY : DERIVED);
    }

    /** Whether the rows of a pair have the same time. */
    public boolean pairsShareTime(By by) {
        List<String> columns = switch (by) {
            case KEY -> rules.key();
            case VALUES -> compared;
            case LABELS -> labels;
        };
        return time.filter(columns::contains).isPresent();
    }

    /** Where keys hold for a year and rows have no time, the dates of the versions give the years. */
    public boolean mayPair(Version one, Version other, By by) {
        return by != By.KEY
                || (!rules.key().isEmpty()
                        && (!isKeyPerYear()
                                || time.isPresent()
                                || rules.day(one).getYear() == rules.day(other).getYear()));
    }

    private boolean isKeyPerYear() {
        return contract.series()
                .filter(series -> series.keyScope() == SeriesRules.KeyScope.YEAR)
                .isPresent();
    }

    /** The rows of a batch that would be stored. */
    public Block block(TypedBatch batch) {
        return block(batch, batch.selection(), batch.selected());
    }

    /** The first so many of some rows of a batch. */
    Block block(TypedBatch batch, int[] rows, int size) {
        return new Block(
                size, declared.keySet(), name -> Cells.of(type(name), batch.column(names.indexOf(name)), rows, size));
    }

    public Cells cells(Block block, String column) {
        return retyping(column).apply(block.column(column));
    }

    public List<Cells> cells(Block block, Collection<String> columns) {
        return columns.stream().map(column -> cells(block, column)).toList();
    }

    /** The local time of each row, or {@link Micros#NONE}. */
    public long[] times(Block block) {
        return times(block, time.orElse(""));
    }

    public long[] times(Block block, String column) {
        if (type(column).hasDate()) {
            return retyping(column).times(block.column(column));
        }
        Cells derived = block.column(column);
        return derived.type.hasDate()
                ? Micros.local(derived, TotalRules.of(contract).zoneOf(column))
                : Micros.local(Cells.absent(block.size()), ZoneOffset.UTC);
    }

    public RowHashes hashes(Block block, By by) {
        return switch (by) {
            case KEY -> addKey(block, new RowHashes(block.size()));
            case VALUES -> addValues(block, new RowHashes(block.size()), false);
            case LABELS -> labels(block);
        };
    }

    public RowHashes hashes(Block block, List<String> columns) {
        RowHashes hashes = new RowHashes(block.size());
        columns.forEach(name -> hashes.add(name, cells(block, name), false));
        return hashes;
    }

    /** A hash of each value. Columns that SQL leaves out must not make all rows alike, so the whole row stands for them. */
    public long[] likeness(Block block, String column) {
        boolean isLeftOut = contract.sql().isPresent() && !block.names().contains(column);
        return (isLeftOut ? hashes(block, By.VALUES) : hashes(block, List.of(column))).high;
    }

    private RowHashes addKey(Block block, RowHashes hashes) {
        rules.key().forEach(name -> hashes.add(name, cells(block, name), true));
        if (isKeyPerYear()) {
            long[] times = times(block);
            for (int row = 0; row < times.length; row++) {
                hashes.add(row, YEAR_SEED, Micros.month(times[row]) / 100);
            }
        }
        return hashes;
    }

    /**
     * Adds the compared values. What SQL derives may depend on the other rows of the file, so it counts only on demand, or if it
     * stands in place of declared columns. The headings of groups count on demand too.
     */
    public RowHashes addValues(Block block, RowHashes hashes, boolean withDerived) {
        compared.forEach(name -> hashes.add(name, cells(block, name), false));
        if (withDerived) {
            contract.evaluation().computed().forEach(name -> hashes.add(name, cells(block, name), false));
            contract.reading().fromGroup().keySet().stream()
                    .filter(name -> !compared.contains(name))
                    .forEach(name -> hashes.add(name, cells(block, name), false));
        }
        if (contract.sql().isPresent() && (withDerived || !block.names().containsAll(compared))) {
            for (String name : block.names()) {
                if (!declared.containsKey(name) && !compared.contains(name)) {
                    hashes.add(name, block.column(name), false);
                }
            }
        }
        return hashes;
    }

    /** Whether {@link #addValues} may add more on demand. */
    public boolean hasDerived() {
        return contract.sql().isPresent()
                || !contract.evaluation().computed().isEmpty()
                || !compared.containsAll(contract.reading().fromGroup().keySet());
    }

    /** A number for each key. Equal keys have equal numbers, and keys that count up have growing ones, also within a text. */
    long[] keyNumbers(Block block) {
        if (pairsShareTime(By.KEY)) {
            return times(block);
        }
        long[] numbers = new long[block.size()];
        for (String name : rules.key()) {
            Cells cells = cells(block, name);
            for (int row = 0; row < numbers.length; row++) {
                numbers[row] += cells.missing[row] ? 0 : number(cells, row);
            }
        }
        return numbers;
    }

    private static long number(Cells cells, int row) {
        if (!cells.isText(row)) {
            return cells.type.kind() == CellType.Kind.DOUBLE
                    ? (long) Double.longBitsToDouble(cells.numbers[row])
                    : cells.numbers[row];
        }
        long digits = 0;
        for (byte next : cells.bytes(row)) {
            digits = next >= '0' && next <= '9' ? 10 * digits + next - '0' : digits;
        }
        return digits;
    }
}
