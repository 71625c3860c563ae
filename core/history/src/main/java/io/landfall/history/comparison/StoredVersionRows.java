package io.landfall.history.comparison;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import io.landfall.history.decision.VersionRows;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.check.YearToDateItems;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.Cells;
import io.landfall.rows.stored.DeliveryColumns;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.MonthSums;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The rows of a dataset's versions in their Parquet parts, under one contract. It searches the versions that it {@linkplain #know
 * knows} or was asked about. A version whose parts are missing or damaged has no pairs and no sums, which the {@link #notes} report.
 * It writes nothing. Not safe for several threads.
 */
public final class StoredVersionRows implements VersionRows {
    private static final Pattern NOT_ZERO = Pattern.compile("(?=.*[1-9])-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

    /** A comparison, the indexes and the cached parts may each take this fraction of the heap. */
    private static final int HEAP_SHARE = 6;

    private static final long MAX_PREVIEWED_VALUES = 1_000_000;

    private final DatasetContract contract;
    private final Optional<TimeBase> runTime;
    private final RowShape shape;
    private final StoredBlocks blocks;
    private final Comparisons comparisons;
    private final RowEffects effects;
    private final Resemblance resemblance;
    private final Remarks remarks;
    private final Search search;
    private final StoredCorrections corrections;

    public StoredVersionRows(Hdfs hdfs, RelationRules rules) {
        this(hdfs, rules, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    StoredVersionRows(Hdfs hdfs, RelationRules rules, long memory) {
        this.contract = rules.contract();
        this.runTime = Recording.of(contract).map(Recording::time);
        this.shape = new RowShape(rules);
        this.blocks = new StoredBlocks(hdfs, shape, memory);
        this.comparisons = new Comparisons(shape, blocks, memory);
        this.effects = new RowEffects(shape, blocks, comparisons, memory);
        this.resemblance = new Resemblance(shape, blocks, memory);
        this.remarks = new Remarks(blocks);
        this.corrections = new StoredCorrections(hdfs, rules, memory / 4);
        this.search = new Search(shape, blocks, comparisons, remarks, memory);
    }

    /** Takes the versions of a state, or of a change that was folded into it. It reads nothing, and drops all notes. */
    public void know(Collection<Version> versions) {
        for (Version version : versions) {
            if (version.status() == Decision.Status.ERASED || version.status() == Decision.Status.EXPIRED) {
                search.remove(version.id(), listed -> true);
                blocks.forget(version.stored());
            } else {
                search.add(version);
                search.remove(version.id(), listed -> !listed.hasRowsOf(version));
            }
        }
        blocks.retry();
        remarks.clear();
    }

    /**
     * Takes an entry whose ledger file may not exist yet.
     *
     * @param summary saves reading its parts, if it was made under this contract
     */
    public void arriving(LedgerEntry entry, Optional<RowSummary> summary) {
        blocks.arriving(entry, summary);
        corrections.arriving(entry);
    }

    /** Frees what was kept of the {@link #arriving} entries, whose ledger files exist now. */
    public void sealed() {
        blocks.sealed();
        corrections.sealed();
    }

    /** Empty if no row has a date. */
    public Optional<Span> span(Version.Stored stored) throws IOException {
        return contract.overview().time().isEmpty()
                ? Optional.empty()
                : blocks.summary(stored).times().span();
    }

    /** See {@link Version.Facts#recorded}. Only for such a run it reads the rows. */
    public Optional<Span> recorded(Version.Stored stored) throws IOException {
        return runTime.orElse(null) instanceof TimeBase.Elapsed time && time.since1970()
                ? times(stored, time)
                : Optional.empty();
    }

    /** See {@link Version.Facts#seconds}. */
    public Optional<Double> seconds(Version.Stored stored) throws IOException {
        return runTime.isEmpty()
                ? Optional.empty()
                : times(stored, runTime.get())
                        .map(span -> Duration.between(span.first(), span.last()))
                        .map(length -> ((double) length.toSeconds() * 1e9 + length.toNanosPart()) / 1e9);
    }

    private Optional<Span> times(Version.Stored stored, TimeBase time) throws IOException {
        if (time instanceof TimeBase.Timestamp && contract.overview().time().equals(Optional.of(time.column()))) {
            return span(stored); // known without reading the rows
        }
        RunTimes times = new RunTimes(shape, time);
        blocks.each(stored, times::add);
        return times.span();
    }

    /** Empty if the columns of {@code landfall.delivery} have no values. */
    public Optional<Version.DeliveryValues> delivery(Version.Stored stored) throws IOException {
        return contract.fileRules().delivery().isEmpty()
                ? Optional.empty()
                : blocks.summary(stored).delivery().flatMap(new DeliveryColumns(shape)::values);
    }

    /** Where the comparison of a version was incomplete, since the last {@link #know}. */
    public List<Message> notes(Version version) {
        return remarks.of(version);
    }

    @Override
    public List<Shared> find(Version version, By by, Function<String, Optional<Version>> among, int limit)
            throws IOException {
        search.add(version);
        return search.find(version, by, among, limit);
    }

    @Override
    public List<Shared> closest(Version version, Function<String, Optional<Version>> among) throws IOException {
        return search.closest(version, among);
    }

    @Override
    public Shared compare(Version version, Version other, By by) throws IOException {
        search.add(version);
        search.add(other);
        Shared shared = comparisons.of(version, List.of(other), by).get(0);
        remarks.checkRead(version, List.of(other));
        return shared;
    }

    @Override
    public List<Version> resembling(Version version, List<Version> smaller) throws IOException {
        return resemblance.of(version, smaller);
    }

    @Override
    public List<Message> unusual(Version version) throws IOException {
        return version.stored().unusual()
                ? corrections.notes(version).stream().filter(Unusual::isReason).toList()
                : List.of();
    }

    @Override
    public Optional<List<CorrectedRow>> corrected(Version version, Version other) throws IOException {
        return corrections.of(version, other);
    }

    @Override
    public List<Version> unreadable(Version version) {
        return remarks.unreadable(version);
    }

    @Override
    public boolean isDamaged(Version version) {
        return blocks.damage(version.stored()).isPresent();
    }

    @Override
    public void takeAsLost(Predicate<Version.Stored> rows) {
        blocks.takeAsLost(rows);
    }

    @Override
    public RowSet within(Version version, Span span) throws IOException {
        return comparisons.within(version, Bounds.of(span));
    }

    @Override
    public boolean hasDistinctTexts(Version version) throws IOException {
        return comparisons.areDistinct(version, shape::texts);
    }

    @Override
    public long sharedTexts(Version version, Version other) throws IOException {
        return comparisons.shared(version, other, shape::texts).size();
    }

    @Override
    public RowSet repeatedKeys(Version version, boolean firstCounts) throws IOException {
        return comparisons.repeatedKeys(version, firstCounts);
    }

    @Override
    public Set<FormFigure> figures(Version version) throws IOException {
        List<String> by =
                contract.overview().summaries().form().map(FixedForm::by).orElse(List.of());
        List<String> columns = Stream.concat(
                        by.stream(),
                        contract.columns().stream()
                                .filter(column -> !by.contains(column.name())
                                        && !OverviewColumns.numbers(List.of(column))
                                                .isEmpty())
                                .map(Column::name))
                .toList();
        Set<FormFigure> figures = new HashSet<>();
        texts(version, RowSet.ALL, columns, row -> {
            String line = FixedForm.key(String.join(",", row.subList(0, by.size())));
            IntStream.range(by.size(), columns.size())
                    .filter(at -> NOT_ZERO.matcher(row.get(at)).matches())
                    .forEach(at -> figures.add(
                            new FormFigure(line, columns.get(at), new BigDecimal(row.get(at)).stripTrailingZeros())));
        });
        return figures;
    }

    @Override
    public Map<String, Long> marks(Version version) throws IOException {
        Senders senders = contract.senders();
        List<String> columns = senders.all().stream()
                .flatMap(sender -> sender.mark().stream())
                .map(Sender.Mark::column)
                .distinct()
                .toList();
        Function<List<Optional<String>>, Optional<String>> ofRow = senders.byMarks(columns);
        Map<String, Long> rows = new TreeMap<>();
        texts(
                version,
                RowSet.ALL,
                columns,
                row -> ofRow.apply(row.stream()
                                .map(text -> Optional.of(text).filter(any -> !text.isEmpty()))
                                .toList())
                        .ifPresent(name -> rows.merge(senders.idOf(name), 1L, Long::sum)));
        return rows;
    }

    @Override
    public Effect effect(List<Selection> ending, List<Selection> beginning) throws IOException {
        Effect effect = effects.of(ending, beginning);
        List<Version> damaged = ending.stream()
                .map(Selection::version)
                .filter(old -> blocks.damage(old.stored()).isPresent())
                .toList();
        beginning.forEach(selection -> remarks.checkRead(selection.version(), damaged));
        return effect;
    }

    @Override
    public List<Effect.Difference> totals(List<Selection> selections) throws IOException {
        MonthTotals totals = new MonthTotals(shape, blocks);
        for (Selection each : selections) {
            totals.addRows(each.version(), each.rows());
        }
        List<Effect.Difference> all = new ArrayList<>();
        for (Figure figure : Figure.of(TotalRules.of(contract), totals.totals())) {
            String column = figure.measure().column();
            figure.total()
                    .ifPresent(total ->
                            all.add(new Effect.Difference(column, contract.titleOf(column), figure.unit(), total)));
        }
        return all;
    }

    /** {@link Preview#NONE} if the two are too large, or can't be read. It shows rows of both, even of two senders. */
    public Preview preview(Version version, Version earlier) throws IOException {
        List<String> columns = shape.compared();
        if ((version.stored().rows() + earlier.stored().rows()) * columns.size() > MAX_PREVIEWED_VALUES) {
            return Preview.NONE;
        }
        Shared equal = compare(version, earlier, By.VALUES);
        List<List<String>> before = new ArrayList<>();
        List<List<String>> after = new ArrayList<>();
        texts(earlier, RowSet.ALL.minus(equal.theirs()), columns, before::add);
        texts(version, RowSet.ALL.minus(equal.mine()), columns, after::add);
        if (blocks.damage(version.stored()).isPresent()
                || blocks.damage(earlier.stored()).isPresent()) {
            return Preview.NONE;
        }
        return Preview.of(
                columns.stream().map(contract::titleOf).toList(),
                shape.rules().key().stream().map(columns::indexOf).toList(),
                before,
                after);
    }

    /** The forms in some stored rows; none if these can't be read. */
    public List<FormCells> forms(Version.Stored stored, RowSet rows, FormFormulas formulas) throws IOException {
        StoredForms forms = new StoredForms(shape, formulas);
        blocks.each(stored, rows, forms::add);
        return blocks.damage(stored).isPresent() ? List.of() : forms.result(stored.rejected(), blocks.factors(stored));
    }

    /** The stored rows that have a time and a value of a year to date; none if they can't be read. */
    public List<YearToDateItems.Item> items(Version.Stored stored, RowSet rows, Measure measure) throws IOException {
        List<YearToDateItems.Item> items = new ArrayList<>();
        blocks.each(stored, rows, block -> {
            long[] times = shape.times(block);
            Cells values = shape.cells(block, measure.column());
            List<Cells> units = shape.cells(block, measure.per());
            List<Cells> labels = shape.cells(block, shape.texts());
            IntStream.range(0, block.size())
                    .filter(row -> !values.missing[row] && times[row] != Micros.NONE)
                    .forEach(row -> items.add(new YearToDateItems.Item(
                            Micros.time(times[row]),
                            MonthSums.unit(units, row),
                            labels.stream().map(column -> column.text(row)).toList(),
                            MonthTotals.number(values, row))));
        });
        return blocks.damage(stored).isPresent() ? List.of() : items;
    }

    /** Passes on some columns of stored rows. */
    public void texts(Version version, RowSet rows, List<String> columns, Consumer<List<String>> consumer)
            throws IOException {
        blocks.each(version.stored(), rows, block -> {
            List<Cells> cells = shape.cells(block, columns);
            IntStream.range(0, block.size())
                    .forEach(row -> consumer.accept(
                            cells.stream().map(column -> column.text(row)).toList()));
        });
    }
}
