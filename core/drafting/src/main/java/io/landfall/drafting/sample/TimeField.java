package io.landfall.drafting.sample;

import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.drafting.value.CleanNames;
import io.landfall.drafting.value.ClockParts;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.drafting.value.NumberProfile;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A field of a table whose times run forward.
 *
 * @param date the field with the day of a time of day
 * @param isClock false for numbers
 * @param parts the fields of {@link ClockParts}, of which {@code column} is the first; empty if the time has one field
 */
public record TimeField(
        ColumnProfile column,
        Optional<ColumnProfile> date,
        Readings times,
        boolean isClock,
        List<ColumnProfile> parts) {
    /** Seconds since 1970 from 2001 to 2039. */
    private static final double LEAST_EPOCH = 1.0e9;

    private static final double MOST_EPOCH = 2.2e9;

    /** A number that stays for so many rows is rather an hour meter than the time of the rows. */
    private static final int COARSE = 30;

    /** Fewer durations may rise in equal steps by chance. */
    private static final int MIN_TICKS = 10;

    /** The S of a serial number, as in {@code S/No}, is no unit. */
    private static final Pattern SERIAL = Pattern.compile("(?i)s[\\W_]*(n[or]?|num|number|[#№])\\W*");

    private TimeField(ColumnProfile column, Optional<ColumnProfile> date, Readings times, boolean isClock) {
        this(column, date, times, isClock, List.of());
    }

    /**
     * Of several such fields, one that never goes back and has about the finest steps: a whole time before one in parts, a clock before
     * numbers, and a counter last.
     */
    static Optional<TimeField> in(List<ColumnProfile> columns, List<Row> rows) {
        Optional<TimeField> inParts = inParts(columns, rows);
        Stream<TimeField> whole = columns.stream()
                .filter(column ->
                        inParts.filter(clock -> clock.parts.contains(column)).isEmpty())
                .flatMap(column -> of(column, columns, rows).stream());
        List<TimeField> all = Stream.concat(whole, inParts.stream())
                .filter(field -> field.times.advances() && 2 * field.times.size() > rows.size())
                .toList();
        boolean hasSteady = all.stream().anyMatch(field -> field.times.falls() == 0);
        List<TimeField> steady = all.stream()
                .filter(field -> !hasSteady || field.isClock || field.times.falls() == 0)
                .toList();
        long finest =
                steady.stream().mapToLong(field -> field.times.rises()).max().orElse(0);
        Optional<TimeField> first = Optional.of(columns.get(0))
                .filter(any -> finest > 0 && COARSE * finest < rows.size())
                .filter(any -> steady.stream().allMatch(TimeField::isUnitGuessed))
                .flatMap(column -> unnamed(column, rows))
                .filter(field -> field.times.rises() > finest);
        return first.isPresent()
                ? first
                : steady.stream()
                        .filter(field -> 10 * field.times.rises() >= 9 * finest)
                        .max(Comparator.comparing((TimeField field) -> !field.countsRows())
                                .thenComparing(field -> field.parts.isEmpty())
                                .thenComparing(TimeField::isClock)
                                .thenComparing(field -> field.column.count(Sign.TIMESTAMP) > 0)
                                .thenComparing(field -> !field.isClock && namesTime(field.column.header)));
    }

    /** Such as {@code Time step}, with the values 1, 2, 3. */
    private boolean countsRows() {
        return isUnitGuessed() && times.isCounter() && Vocabulary.occursIn(Meaning.COUNTER, column.header);
    }

    private static Optional<TimeField> inParts(List<ColumnProfile> columns, List<Row> rows) {
        return ClockParts.in(columns, rows)
                .map(clock -> new TimeField(
                        clock.fields().get(0),
                        columns.stream().filter(TimeField::isDate).findFirst(),
                        Readings.ofClock(rows, clock),
                        true,
                        clock.fields()));
    }

    private static Optional<TimeField> of(ColumnProfile column, List<ColumnProfile> columns, List<Row> rows) {
        if (!column.elapsed.format().isEmpty()
                || (column.count(Sign.CLOCK) + column.count(Sign.TIMESTAMP) > 0
                        && ColumnTypes.kind(column) == CellKind.TIME)) {
            Optional<ColumnProfile> date = columns.stream()
                    .filter(other -> column.count(Sign.TIMESTAMP) == 0 && isDate(other))
                    .findFirst();
            return Optional.of(new TimeField(column, date, Readings.ofClock(rows, column, date), true));
        }
        boolean isCalledSo = namesTime(column.header)
                || (column.field == 0
                        && !SERIAL.matcher(column.header.strip()).matches()
                        && (statedUnit(column)
                                        .filter(unit -> unit.factor() == 1)
                                        .isPresent()
                                || CleanNames.Heading.of(column.header).name().equals("t")));
        String unit = DraftChannels.unit(column);
        return (isCalledSo || ticksInUnitOfTime(column, columns, rows))
                        && DraftChannels.hasNumbers(column)
                        && ColumnTypes.kind(column) != CellKind.TIME
                        && (unit.isEmpty() || Unit.of(unit).isPresent() || !Vocabulary.isUnit(unit))
                ? Optional.of(new TimeField(column, Optional.empty(), Readings.ofNumbers(rows, column), false))
                        .filter(field -> !field.mayBeCalendar())
                : Optional.empty();
    }

    /**
     * In any language and place, a field with a unit of time that rises in equal steps is a time. Durations do not rise so, but an hour
     * meter in a log of days does.
     */
    private static boolean ticksInUnitOfTime(ColumnProfile column, List<ColumnProfile> columns, List<Row> rows) {
        return Unit.of(DraftChannels.unit(column))
                .filter(unit -> unit.factor() == 1 || columns.stream().noneMatch(TimeField::isDate))
                .map(any -> Readings.ofNumbers(rows, column))
                .filter(times -> times.size() >= MIN_TICKS && times.isRegular())
                .isPresent();
    }

    /** A field that behaves like a time, whatever it is called. */
    private static Optional<TimeField> unnamed(ColumnProfile column, List<Row> rows) {
        return Optional.of(Readings.ofNumbers(rows, column))
                .filter(times -> times.advances() && times.isRegular() && !times.isCounter())
                .filter(any -> DraftChannels.isMeasured(column) && !DraftChannels.isPhysical(column))
                .map(times -> new TimeField(column, Optional.empty(), times, false));
    }

    static boolean namesTime(String header) {
        return Vocabulary.occursIn(Meaning.ELAPSED, header);
    }

    static boolean isDate(ColumnProfile column) {
        return column.count(Sign.DATE) > 0
                && column.count(Sign.TIMESTAMP) == 0
                && ColumnTypes.kind(column) == CellKind.TIME;
    }

    /** Statistics call their years and months "time", too. */
    private boolean mayBeCalendar() {
        NumberProfile sizes = column.sizes();
        return statedUnit(column).isEmpty()
                && (Vocabulary.occursIn(Meaning.PERIOD, column.header)
                        || DoubleStream.of(1, 100, 10_000)
                                .anyMatch(scale -> sizes.least >= 1_700 * scale && sizes.most <= 2_101 * scale));
    }

    private static Optional<Unit> statedUnit(ColumnProfile column) {
        return Stream.concat(
                        Stream.of(DraftChannels.unit(column)),
                        Stream.of(Vocabulary.wordsOf(column.header).split(" ", -1)))
                .flatMap(word -> Unit.of(word).stream())
                .findFirst();
    }

    /** The unit in which its numbers are times of these decades. A logger's microseconds get there in 17 minutes, but in large steps. */
    private Optional<Unit> epochUnit() {
        return Stream.of(Unit.values())
                .filter(unit -> unit.factor() == 1 && statedUnit(column).orElse(unit) == unit)
                .filter(unit ->
                        unit.toSeconds(times.last()) >= LEAST_EPOCH && unit.toSeconds(times.last()) <= MOST_EPOCH)
                .filter(unit -> unit.toSeconds(times.step()) < 1_000 || unit.toSeconds(times.step()) % 900 == 0)
                .findFirst();
    }

    public boolean isSince1970() {
        return !isClock && epochUnit().isPresent();
    }

    /** Whether neither its header nor its values say what it counts. */
    public boolean isUnitGuessed() {
        return !isClock && statedUnit(column).or(this::epochUnit).isEmpty() && times.step() >= 1;
    }

    /** Without other evidence, the unit that gives a usual rate. */
    public Unit unit() {
        double step = times.step();
        Unit likely = step < 4 || step == 30 || step == 60
                ? Unit.SECONDS
                : step < 2_000 ? Unit.MILLISECONDS : Unit.MICROSECONDS;
        return isClock ? Unit.SECONDS : statedUnit(column).or(this::epochUnit).orElse(likely);
    }

    double secondsPerStep() {
        return unit().toSeconds(times.step());
    }
}
