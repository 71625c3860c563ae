package io.landfall.engine.layout.header;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.row.Totals;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.format.record.Row;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognises a header of numbers, such as years, months or sizes: they are in order, and those of the rows below are not. */
final class NumberedHeader {
    private static final int FIRST_YEAR = 1900;
    private static final int LAST_YEAR = 2100;

    /** So many numbers are not in order by chance. */
    private static final int MANY = 8;

    private NumberedHeader() {}

    /** Whether a row has years, even steps, or integers in order above fractions. */
    static boolean isCertain(List<Row> rows, int at, RowShape shape) {
        List<BigDecimal> numbers = numbers(rows.get(at), shape);
        if (!isOrdered(numbers)) {
            return false;
        }
        if (isUnusual(rows, at, shape, each -> each.stream().allMatch(NumberedHeader::isYear))) {
            return true;
        }
        return namesAColumn(rows.get(at), shape)
                || (isPossible(rows, at, shape)
                        && shape.kinds().get(0) != CellKind.TIME
                        && CellKind.of(rows.get(at).text(0)) != CellKind.NUMBER
                        && (isUnusual(rows, at, shape, each -> each.stream().allMatch(number -> number.scale() == 0))
                                || numbers.size() >= MANY
                                || (numbers.size() > 3 && steps(numbers).size() == 1)));
    }

    /** Whether a row has a word above a column of times, and numbers in order, as the depths of a profile are. */
    static boolean namesAColumn(Row row, RowShape shape) {
        int time = shape.kinds().indexOf(CellKind.TIME);
        String name = time < 0 ? "" : row.text(time);
        return Vocabulary.occursIn(Meaning.TIME, name)
                && !name.endsWith(":")
                && row.filled() >= shape.used()
                && isOrdered(numbers(row, shape));
    }

    /** Whether a row without a time has three numbers or more in order, unlike the rows below. */
    static boolean isPossible(List<Row> rows, int at, RowShape shape) {
        Row row = rows.get(at);
        return numbers(row, shape).size() >= 3
                && row.texts().stream().noneMatch(text -> CellKind.of(text) == CellKind.TIME)
                && (isUnusual(rows, at, shape, NumberedHeader::isOrdered) || isScale(rows, at, shape));
    }

    /** The values of a spectrum may be in order too, but they lie far from its wavelengths. */
    private static boolean isScale(List<Row> rows, int at, RowShape shape) {
        List<BigDecimal> numbers = numbers(rows.get(at), shape);
        double least = numbers.stream()
                .mapToDouble(number -> Math.abs(number.doubleValue()))
                .min()
                .orElse(0);
        return isOrdered(numbers)
                && Totals.labelField(rows.get(at)) < 0
                && (isUnusual(rows, at, shape, each -> each.stream().allMatch(number -> number.scale() == 0))
                        || isUnusual(
                                rows,
                                at,
                                shape,
                                each -> each.stream()
                                        .anyMatch(number -> 100 * Math.abs(number.doubleValue()) > least)));
    }

    private static boolean isUnusual(List<Row> rows, int at, RowShape shape, Predicate<List<BigDecimal>> property) {
        List<List<BigDecimal>> below = RowShape.spread(rows.subList(at + 1, rows.size())).stream()
                .map(row -> numbers(row, shape))
                .filter(numbers -> !numbers.isEmpty())
                .toList();
        return property.test(numbers(rows.get(at), shape))
                && 2 * below.stream().filter(property).count() < below.size();
    }

    private static List<BigDecimal> numbers(Row row, RowShape shape) {
        return IntStream.range(0, shape.width())
                .filter(field -> shape.kinds().get(field) == CellKind.NUMBER)
                .mapToObj(field -> WrittenNumber.of(row.text(field)).flatMap(number -> number.value(".")))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isYear(BigDecimal number) {
        return number.scale() == 0 && number.doubleValue() >= FIRST_YEAR && number.doubleValue() <= LAST_YEAR;
    }

    private static boolean isOrdered(List<BigDecimal> numbers) {
        SortedSet<BigDecimal> steps = steps(numbers);
        return !steps.isEmpty() && steps.first().signum() * steps.last().signum() > 0;
    }

    private static SortedSet<BigDecimal> steps(List<BigDecimal> numbers) {
        return IntStream.range(1, numbers.size())
                .mapToObj(i -> numbers.get(i).subtract(numbers.get(i - 1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
