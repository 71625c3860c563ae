package io.landfall.contract.internal.total;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.Summaries;
import io.landfall.contract.internal.weight.PriceWeights;
import io.landfall.contract.schedule.DeliveryRules;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How each number of a dataset is totalled: sales are added, a headcount takes the last value, and a price takes a mean. Every total
 * comes from here. A "unit" separates totals that must not be added: kg and pieces, or the lines of a fixed form.
 */
public final class TotalRules {

    private static final long MICROS_PER_DAY = 86_400_000_000L;

    private final DatasetContract contract;
    private final ZoneId zone;

    /** By column. Finding the column of units searches all titles, which is too slow to repeat for each file. */
    private final Map<String, Measure> measures = new ConcurrentHashMap<>();

    private volatile @Nullable UnitColumns unitColumns;

    private TotalRules(DatasetContract contract) {
        this.contract = contract;
        this.zone = zoneOf(contract.overview().time().orElse(""));
    }

    public static TotalRules of(DatasetContract contract) {
        return new TotalRules(contract);
    }

    public DatasetContract contract() {
        return contract;
    }

    /** The column that dates a row, unless the files are {@linkplain #isSnapshots snapshots}. */
    public Optional<String> time() {
        return contract.overview().time();
    }

    /** Where an instant has its day: a timestamp with a zone, or a time of modification. Other times stay as written. */
    public ZoneId zone() {
        return zone;
    }

    /** The same for any column: its own zone, or else that of the deliveries, or else UTC. */
    public ZoneId zoneOf(String column) {
        int place = contract.indexOf(column);
        return place >= 0
                        && contract.columns().get(place).type() instanceof ColumnType.Timestamp time
                        && !time.zone().isEmpty()
                ? ZoneId.of(time.zone())
                : contract.arrival().deliveries().orElse(DeliveryRules.MONTHLY).zone();
    }

    /** The zone of the months, if the rows have instants. It is named beside their totals. */
    public Optional<ZoneId> zoneOfRows() {
        return time().filter(column -> !isSnapshots()).map(zonesOfInstants()::get);
    }

    /** The zones of the declared timestamps that have one, by name. */
    public Map<String, ZoneId> zonesOfInstants() {
        return contract.columns().stream()
                .filter(column -> column.type() instanceof ColumnType.Timestamp time
                        && !time.zone().isEmpty())
                .collect(Collectors.toMap(Column::name, column -> zoneOf(column.name())));
    }

    /** Whether rows have the {@link #day} of their version, and a total takes only each sender's last day in its period. */
    public boolean isSnapshots() {
        return contract.series()
                .filter(series -> series.kind() == SeriesRules.Kind.SNAPSHOTS)
                .isPresent();
    }

    /** Present if nothing is added across the lines of its files. */
    public Optional<FixedForm> form() {
        return contract.overview().summaries().form();
    }

    /** Joins the spellings of each unit. The largest comes first, but the lines of a form keep their order. */
    public UnitTotals units(List<Map.Entry<String, BigDecimal>> sums) {
        if (form().isEmpty() || sums.size() > UnitTotals.MAX_UNITS) {
            return UnitTotals.of(sums);
        }
        Map<String, BigDecimal> bySpelling =
                sums.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, BigDecimal::add));
        return new UnitTotals(form().get().inOrder(bySpelling.keySet()).stream()
                .map(line -> new UnitTotals.Part(
                        line,
                        line.stream()
                                .map(spelling -> bySpelling.getOrDefault(spelling, BigDecimal.ZERO))
                                .reduce(BigDecimal.ZERO, BigDecimal::add)))
                .toList());
    }

    public LocalDate day(Version version) {
        return version.date(zone).toLocalDate();
    }

    /** The numbers that have a total, the dataset's total first. */
    public List<Measure> measures() {
        OverviewColumns overview = contract.overview();
        List<String> columns = Stream.of(
                        overview.sums().stream(),
                        overview.summaries().averaged().stream(),
                        overview.summaries().last().stream(),
                        overview.summaries().first().stream(),
                        contract.columns().stream()
                                .map(Column::name)
                                .filter(overview.summaries().means()::containsKey))
                .flatMap(Function.identity())
                .distinct()
                .toList();
        return Stream.concat(form().flatMap(form -> headline(form, columns)).stream(), columns.stream())
                .distinct()
                .map(this::measure)
                .toList();
    }

    /** The chosen column, or else the first one that the chosen line has. */
    private Optional<String> headline(FixedForm form, List<String> columns) {
        Optional<String> line = form.headlineLine();
        return Stream.concat(Stream.of(form.headline().column()).filter(columns::contains), columns.stream())
                .filter(column -> line.isEmpty()
                        || contract.get(ContractKeys.FORM_SECTIONS).has(line.get(), column))
                .findFirst();
    }

    /** The column of the dataset's total. */
    public Optional<String> total() {
        return measures().stream().map(Measure::column).findFirst();
    }

    /** The total of some rows of one file. If {@link #takesOneTime}, they must have one time. */
    public Total total(Measure measure, String sender, Total.Part rows) {
        return total(measure, "", sender, rows);
    }

    /** The same for the rows of one unit, which may be a line of a form with a rule of its own. */
    public Total total(Measure measure, String unit, String sender, Total.Part rows) {
        if (measure.isYearToDate() && rows.asOf() == Long.MIN_VALUE) {
            return Total.NONE; // rows without a time are in no year
        }
        if (neverAdds(unit)) {
            return Total.single(rows);
        }
        if (averages(measure, unit)) {
            return Total.ofPeriod(periodOf(rows.asOf()), rows);
        }
        if (takesFirst(measure, unit)) {
            return Total.first(measure, sender, rows);
        }
        return takesLast(measure, unit)
                ? new Total(measure.summary() == Measure.Summary.MEAN, Map.of(groupOfLast(measure, sender, rows), rows))
                : Total.plain(measure, rows);
    }

    /** What some rows add to the total of another line: nothing but a period, if that line takes the mean over periods. */
    public Total periodFor(Measure measure, String line, LocalDate day) {
        return averages(measure, line) ? Total.ofPeriod(periodOf(day), Total.Part.ZERO) : Total.NONE;
    }

    /** Equal for the dates of the forms of one period. */
    public long periodOf(LocalDate day) {
        return form().filter(form -> form.months() > 0).isPresent()
                ? day.withDayOfMonth(1).toEpochDay()
                : day.toEpochDay();
    }

    private long periodOf(long micros) {
        return micros == Long.MIN_VALUE
                ? periodOf(LocalDate.MIN)
                : periodOf(LocalDate.ofEpochDay(Math.floorDiv(micros, MICROS_PER_DAY)));
    }

    /** Of the rows in a group, only the last count: those of a sender, and of one year for a year to date. Its time is in microseconds. */
    private static String groupOfLast(Measure measure, String sender, Total.Part rows) {
        if (!measure.isYearToDate()) {
            return sender;
        }
        return sender + "\n"
                + LocalDate.ofEpochDay(Math.floorDiv(rows.asOf(), MICROS_PER_DAY))
                        .getYear();
    }

    /** Whether a unit is a line of a form that has no total. */
    public boolean neverAdds(String unit) {
        return form().filter(form -> form.neverAdds(unit)).isPresent();
    }

    /** The columns that the totals of some numbers depend on. */
    public List<String> columnsOf(List<String> numbers) {
        return Stream.concat(numbers.stream().flatMap(number -> measure(number).columns().stream()), time().stream())
                .distinct()
                .toList();
    }

    public int digitsOfMean(Measure measure) {
        ColumnType type =
                contract.columns().get(contract.indexOf(measure.column())).type();
        if (type instanceof ColumnType.Decimal decimal) {
            return Math.max(2, decimal.scale());
        }
        return type instanceof ColumnType.Int64 ? 2 : 4;
    }

    /** Whether a number is not added over time: only each sender's first or last time counts. */
    public boolean takesOneTime(Measure measure) {
        return isSnapshots() || measure.summary() == Measure.Summary.LAST || measure.summary() == Measure.Summary.FIRST;
    }

    /** Whether only each sender's last time counts in a unit. */
    public boolean takesLast(Measure measure, String unit) {
        return !takesFirst(measure, unit)
                && (takesOneTime(measure)
                        || (followsLines(measure)
                                && form().filter(form -> form.takesLast(unit)).isPresent()));
    }

    /** The same for the first time. A column's rule comes before a line's: the cash at the start of a quarter is that of its first month. */
    public boolean takesFirst(Measure measure, String unit) {
        return takesOneTime(measure)
                ? measure.summary() == Measure.Summary.FIRST
                : followsLines(measure)
                        && form().filter(form -> form.takesFirst(unit)).isPresent();
    }

    public boolean hasMeansOverPeriods() {
        return !contract.overview().summaries().averaged().isEmpty()
                || form().filter(form -> !form.averaged().isEmpty()).isPresent();
    }

    /** Whether a number takes the mean over periods in a line of a form. */
    public boolean averages(Measure measure, String line) {
        return hasMeansOverPeriods() && overTime(measure, line) == Measure.Summary.AVERAGED;
    }

    /** The rule of a number in a line of a form: that of its column, unless this is a plain sum. */
    public Measure.Summary overTime(Measure measure, String line) {
        if (neverAdds(line)) {
            return Measure.Summary.NONE;
        }
        if (takesFirst(measure, line)) {
            return Measure.Summary.FIRST;
        }
        if (takesLast(measure, line)) {
            return Measure.Summary.LAST;
        }
        return measure.summary() == Measure.Summary.SUM
                        && time().isPresent()
                        && !measure.equals(Measure.ROWS)
                        && form().filter(form -> form.averages(line)).isPresent()
                ? Measure.Summary.AVERAGED
                : measure.summary();
    }

    /** The lines of a form in which a number is added over time only because a draft assumed so. */
    public List<String> assumedSums(Measure measure) {
        return form().filter(form -> form.assumed().columns().contains(measure.column())).stream()
                .flatMap(form -> form.assumed().lines().stream())
                .filter(line -> overTime(measure, line) == Measure.Summary.SUM && !isSnapshots())
                .filter(line -> contract.get(ContractKeys.FORM_SECTIONS).has(line, measure.column()))
                .toList();
    }

    private boolean followsLines(Measure measure) {
        return time().isPresent() && measure.summary() != Measure.Summary.AVERAGED;
    }

    public Measure measure(String column) {
        return measures.computeIfAbsent(column, this::findMeasure);
    }

    private UnitColumns unitColumns() {
        UnitColumns found = Objects.requireNonNullElseGet(unitColumns, () -> new UnitColumns(contract));
        unitColumns = found;
        return found;
    }

    private Measure findMeasure(String column) {
        Summaries declared = contract.overview().summaries();
        List<String> per = form().map(FixedForm::by)
                .or(() -> Optional.ofNullable(declared.per().get(column)))
                .orElseGet(() ->
                        unitColumns().find(column).map(Column::name).stream().toList());
        return new Measure(
                column,
                summary(column, declared),
                PriceWeights.of(contract, column),
                per,
                !isSnapshots() && declared.yearToDate().contains(column));
    }

    private Measure.Summary summary(String column, Summaries declared) {
        if (declared.means().containsKey(column)) {
            return Measure.Summary.MEAN;
        }
        if (declared.averaged().contains(column)) {
            return isSnapshots() || time().isEmpty() ? Measure.Summary.SUM : Measure.Summary.AVERAGED;
        }
        if (declared.first().contains(column)) {
            return isSnapshots() ? Measure.Summary.SUM : Measure.Summary.FIRST;
        }
        if (declared.last().contains(column)) {
            return isSnapshots() ? Measure.Summary.SUM : Measure.Summary.LAST;
        }
        return contract.overview().sums().contains(column) ? Measure.Summary.SUM : Measure.Summary.NONE;
    }

    /**
     * Whether a file is a delivery for a period in which it has so many rows. A few rows of another period's file are none, unless
     * files are meant to span periods.
     *
     * @param largest its rows in the period in which it has most
     */
    public boolean delivers(long rows, long largest) {
        return 5 * rows >= largest
                || contract.series()
                        .filter(series -> series.kind() != SeriesRules.Kind.ADDITIONS)
                        .isPresent();
    }

    /** Whether a version may have rows in some days. */
    public boolean touches(Version version, Days days) {
        return isSnapshots()
                ? days.contains(day(version))
                : days.mayHave(version.facts().span());
    }

    /** Those of some counting versions that a total of some days reads; of snapshots, those of each sender's last day. */
    public List<Version> taken(Collection<Version> counting, Days days) {
        List<Version> within = counting.stream()
                .filter(version -> version.stored().rows() > 0 && touches(version, days))
                .toList();
        if (!isSnapshots()) {
            return within;
        }
        Map<String, LocalDate> last = lastDays(within);
        return within.stream()
                .filter(version -> day(version).equals(last.get(version.sender())))
                .toList();
    }

    /** The last day of each sender's snapshots, by the sender's id. */
    public Map<String, LocalDate> lastDays(Collection<Version> versions) {
        Map<String, LocalDate> last = new TreeMap<>();
        versions.forEach(version ->
                last.merge(version.sender(), day(version), (one, other) -> one.isAfter(other) ? one : other));
        return last;
    }
}
