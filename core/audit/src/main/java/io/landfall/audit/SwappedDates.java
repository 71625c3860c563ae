package io.landfall.audit;

import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds a column in which only the dates with a day up to 12 stray from the months of the others, and would not if day and month were swapped. */
final class SwappedDates {

    private static final int MAX_ROWS = 5_000;
    private static final int MONTHS = 12;
    private static final int SHORTEST_MONTH = 28;

    /** How often all strays may fall into the months of the others by chance, when they are swapped. */
    private static final double CHANCE = 0.01;

    /** Days from 1970 that {@link LocalDate} can hold with ease. */
    private static final double MAX_DAY = 1e6;

    private SwappedDates() {}

    static Optional<Finding> in(Rows rows, List<Field> fields) {
        return IntStream.of(Field.where(fields, field -> field.type() == Field.Type.DATE))
                .mapToObj(
                        field -> in(rows, rows.numbers(field), fields.get(field).name()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Finding> in(Rows rows, double[] days, String name) {
        int size = Math.min(rows.size(), MAX_ROWS);
        DoubleSummaryStatistics span = Arrays.stream(days, 0, size)
                .filter(day -> Math.abs(day) < MAX_DAY)
                .summaryStatistics();
        if (span.getMax() - span.getMin() < SHORTEST_MONTH) {
            return Optional.empty();
        }
        Map<LocalDate, Long> firstLines = new TreeMap<>();
        for (int row = 0; row < size; row++) {
            if (Math.abs(days[row]) < MAX_DAY && (row == 0 || days[row] != days[row - 1])) {
                firstLines.putIfAbsent(LocalDate.ofEpochDay((long) days[row]), rows.line(row));
            }
        }
        List<LocalDate> clear = firstLines.keySet().stream()
                .filter(day -> day.getDayOfMonth() > MONTHS)
                .toList();
        if (clear.isEmpty()) {
            return Optional.empty();
        }
        Predicate<LocalDate> isInside = day -> !YearMonth.from(day).isBefore(YearMonth.from(clear.get(0)))
                && !YearMonth.from(day).isAfter(YearMonth.from(clear.get(clear.size() - 1)));
        List<LocalDate> strays =
                firstLines.keySet().stream().filter(isInside.negate()).toList();
        long months = 1
                + ChronoUnit.MONTHS.between(YearMonth.from(clear.get(0)), YearMonth.from(clear.get(clear.size() - 1)));
        // Dates that run on into the next month are no strays.
        boolean areSwapped = strays.stream().map(YearMonth::from).distinct().count() > 1
                && strays.stream()
                        .allMatch(day ->
                                isInside.test(LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue())))
                && 3 * strays.size() >= firstLines.size() - clear.size()
                && Math.pow((double) months / MONTHS, strays.size()) < CHANCE;
        if (!areSwapped) {
            return Optional.empty();
        }
        List<Long> lines = strays.stream().map(firstLines::get).sorted().toList();
        return Optional.of(new Finding(
                Finding.Kind.DATES,
                lines,
                Message.of("audit.dates").with("column", Cells.shown(name)).with("lines", Cells.lines(lines))));
    }
}
