package io.landfall.drafting.value;

import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The numbers or times of one field in the order of their rows, without its empty cells. */
public final class Readings {
    private static final int DAY = 86_400;
    private static final int MIN_FOR_SHAPE = 10;
    private static final Pattern CLOCK =
            Pattern.compile("(?i)(\\d{1,2}):(\\d\\d?)(?::(\\d\\d?))?(?:[.,:](\\d{1,9}))?(?: ?([ap])\\.?m)?");

    private final double[] values;
    private final double[] steps;

    private Readings(DoubleStream all) {
        values = all.filter(Double::isFinite).toArray();
        steps = IntStream.range(1, values.length)
                .mapToDouble(i -> values[i] - values[i - 1])
                .toArray();
    }

    public static Readings ofNumbers(List<Row> rows, ColumnProfile column) {
        return new Readings(rows.stream().mapToDouble(row -> number(row, column)));
    }

    /** NaN if the cell has none. */
    public static double number(Row row, ColumnProfile column) {
        return number(row, column.field, column);
    }

    /** The number in a field that is spelled like a column. */
    public static double number(Row row, int field, ColumnProfile column) {
        String text = row.text(field);
        CellType type = row.type(field);
        return (type == CellType.NUMBER || type == CellType.PERCENT
                        ? Optional.of(new WrittenNumber(text, text, ""))
                        : WrittenNumber.amongFigures(text))
                .flatMap(number -> number.value(column.decimal.isEmpty() ? "." : column.decimal))
                .map(BigDecimal::doubleValue)
                .orElse(Double.NaN);
    }

    /** In seconds. Each other date counts as the next day, since the order of day and month may still be open. */
    public static Readings ofClock(List<Row> rows, ColumnProfile column, Optional<ColumnProfile> date) {
        DoubleStream.Builder times = DoubleStream.builder();
        boolean areMinutes = !column.elapsed.format().isEmpty();
        String lastDay = "";
        double last = 0;
        double midnight = 0;
        for (Row row : rows) {
            String text = row.text(column.field);
            Matcher clock = CLOCK.matcher(text);
            if (clock.find()) {
                String day = date.map(field -> row.text(field.field)).orElse(text.substring(0, clock.start()));
                double seconds = seconds(clock, areMinutes);
                midnight += !day.equals(lastDay) || last - seconds > DAY / 2.0 ? DAY : 0;
                times.add(midnight + seconds);
                lastDay = day;
                last = seconds;
            }
        }
        return new Readings(times.build());
    }

    /** In seconds, which go on after midnight. */
    public static Readings ofClock(List<Row> rows, ClockParts clock) {
        double[] times = rows.stream()
                .mapToDouble(clock::seconds)
                .filter(Double::isFinite)
                .toArray();
        for (int i = 1; i < times.length; i++) {
            times[i] += DAY * Math.max(0, Math.rint((times[i - 1] - times[i]) / DAY));
        }
        return new Readings(DoubleStream.of(times));
    }

    private static double seconds(Matcher clock, boolean areMinutes) {
        int first = Integer.parseInt(clock.group(1));
        if (clock.group(5) != null) {
            first = first % 12 + (clock.group(5).equalsIgnoreCase("p") ? 12 : 0);
        }
        int two = 60 * first + Integer.parseInt(clock.group(2));
        int whole = clock.group(3) != null ? 60 * two + Integer.parseInt(clock.group(3)) : areMinutes ? two : 60 * two;
        return whole + (clock.group(4) == null ? 0 : Double.parseDouble("0." + clock.group(4)));
    }

    public int size() {
        return values.length;
    }

    public double last() {
        return values[values.length - 1];
    }

    public long rises() {
        return DoubleStream.of(steps).filter(step -> step > 0).count();
    }

    public long falls() {
        return DoubleStream.of(steps).filter(step -> step < 0).count();
    }

    public long distinct() {
        return DoubleStream.of(values).distinct().count();
    }

    /** Whether it runs forward. A clock may be set back now and then. */
    public boolean advances() {
        return rises() > 20 * falls();
    }

    /** The median of the steps forward; 0 if there are none. */
    public double step() {
        return DoubleStream.of(steps)
                .filter(step -> step > 0)
                .sorted()
                .skip(rises() / 2)
                .findFirst()
                .orElse(0);
    }

    /** Whether most steps forward are about the same. Of events that come by chance, a fifth are. */
    public boolean isRegular() {
        return 3 * stepsNearMedian(0.3) >= 2 * rises();
    }

    /** Whether it counts rows or ticks; it may begin again. */
    public boolean isCounter() {
        return size() >= MIN_FOR_SHAPE
                && DoubleStream.of(values).allMatch(value -> value == Math.rint(value))
                && 10 * stepsNearMedian(0.05) >= 7L * steps.length;
    }

    private long stepsNearMedian(double share) {
        double usual = step();
        return DoubleStream.of(steps)
                .filter(step -> step > 0 && Math.abs(step - usual) <= share * usual)
                .count();
    }

    /** Whether neighbours are much nearer to each other than to the mean, as in a curve. */
    public boolean isSmooth() {
        double mean = DoubleStream.of(values).average().orElse(0);
        return size() >= MIN_FOR_SHAPE
                && 2 * DoubleStream.of(steps).map(Math::abs).sum()
                        < DoubleStream.of(values)
                                .map(value -> Math.abs(value - mean))
                                .sum();
    }

    /**
     * Whether each value depends on the one before. By von Neumann's ratio, their correlation is above 0.3, and above four standard
     * errors of independent values.
     */
    public boolean isCorrelated() {
        double mean = DoubleStream.of(values).average().orElse(0);
        double spread =
                DoubleStream.of(values).map(value -> Math.pow(value - mean, 2)).sum();
        double jumps = DoubleStream.of(steps).map(step -> step * step).sum();
        return 1 - jumps / (2 * spread) > Math.max(0.3, 4 / Math.sqrt(size()));
    }
}
