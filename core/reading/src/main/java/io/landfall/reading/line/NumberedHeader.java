package io.landfall.reading.line;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.UnitRows;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognises a header of numbers, such as years, months or sizes: they are in order, and those of the rows below are not. */
public final class NumberedHeader {
    /** So many numbers are not in order by chance. */
    private static final int MANY = 8;

    private static final int MIN_YEARS = 4;

    private NumberedHeader() {}

    /** Whether a row has only years, unlike the rows below: many in any order, or any below an empty corner. */
    public static boolean hasYears(List<Row> rows, int at, RowShape shape) {
        Row row = rows.get(at);
        List<BigDecimal> numbers = numbers(row, shape);
        boolean isNameless =
                !shape.identifying().isEmpty() && shape.identifying().stream().allMatch(row::isBlank);
        return numbers.size() >= (isNameless ? 1 : MIN_YEARS)
                && Remarks.labelField(row) != 0
                && !row.hasSum()
                && isUnusual(rows, at, shape, each -> each.stream().allMatch(NumberedHeader::isYear));
    }

    /** Whether a row has years, even steps, or integers in order above fractions. */
    public static boolean isCertain(List<Row> rows, int at, RowShape shape) {
        List<BigDecimal> numbers = numbers(rows.get(at), shape);
        if (!isOrdered(numbers)) {
            return false;
        }
        if (isUnusual(rows, at, shape, each -> each.stream().allMatch(NumberedHeader::isYear))) {
            return true;
        }
        return isScale(rows, at, shape)
                || (isOrderedAlone(rows, at, shape)
                        && shape.kinds().get(0) != CellKind.TIME
                        && CellKind.of(rows.get(at).text(0)) != CellKind.NUMBER
                        && (isUnusual(rows, at, shape, each -> each.stream().allMatch(number -> number.scale() == 0))
                                || (numbers.size() > 3 && steps(numbers).size() == 1)));
    }

    /**
     * Whether a row at the top of a table has depths or wavelengths. The values below may be in order too, so it must name the column
     * of times, be the only long one in order, or lie far from these values.
     */
    public static boolean isScale(List<Row> rows, int at, RowShape shape) {
        Row row = rows.get(at);
        List<BigDecimal> numbers = numbers(row, shape);
        boolean isOnTop = at == 0
                || Frame.lineAfter(rows.get(at - 1)) < row.line()
                || 2 * rows.get(at - 1).filled() <= row.filled();
        if (!isOnTop
                || !isOrdered(numbers)
                || Remarks.labelField(row) >= 0
                || UnitRows.isNumbering(row)
                || row.text(0).endsWith(":")
                || row.filled() < shape.used() - 1) {
            return false;
        }
        int time = shape.kinds().indexOf(CellKind.TIME);
        if (time >= 0) {
            return CellKind.of(row, time) == CellKind.TEXT && Vocabulary.occursIn(Meaning.TIME, row.text(time));
        }
        double least = numbers.stream()
                .mapToDouble(number -> Math.abs(number.doubleValue()))
                .min()
                .orElse(0);
        return numbers.size() >= 3
                && CellKind.of(row, 0) != CellKind.NUMBER
                && (isUnusual(rows, at, shape, each -> each.size() >= MANY && isOrdered(each))
                        || isUnusual(
                                rows,
                                at,
                                shape,
                                each -> 2
                                                * each.stream()
                                                        .filter(number -> 100 * Math.abs(number.doubleValue()) >= least)
                                                        .count()
                                        > each.size()));
    }

    /** Whether a row is in order unlike the rows below, or has integers in order above fractions. */
    public static boolean isPossible(List<Row> rows, int at, RowShape shape) {
        return isOrderedAlone(rows, at, shape)
                || (!shape.kinds().contains(CellKind.TIME)
                        && isUnusual(
                                rows,
                                at,
                                shape,
                                each -> each.size() >= 3
                                        && isOrdered(each)
                                        && each.stream().allMatch(number -> number.scale() == 0)));
    }

    /** Whether a row without a time has three numbers or more in order, unlike the rows below. */
    private static boolean isOrderedAlone(List<Row> rows, int at, RowShape shape) {
        Row row = rows.get(at);
        return numbers(row, shape).size() >= 3
                && row.texts().stream().noneMatch(text -> CellKind.of(text) == CellKind.TIME)
                && isUnusual(rows, at, shape, NumberedHeader::isOrdered);
    }

    /** Whether a row counts from 1 directly below a line of words. A form may have a number twice. */
    public static boolean numbersColumns(List<Row> rows, int at) {
        List<String> cells = rows.get(at).texts().stream().distinct().toList();
        return at > 0
                && cells.size() >= MANY
                && Frame.lineAfter(rows.get(at - 1)) == rows.get(at).line()
                && rows.get(at - 1).filled() > 1
                && rows.get(at - 1).texts().stream().anyMatch(text -> CellKind.of(text) == CellKind.TEXT)
                && rows.get(at).filled() <= cells.size() + 1
                && IntStream.range(0, cells.size())
                        .allMatch(index -> cells.get(index).equals(String.valueOf(index + 1)));
    }

    /** Even steps distinguish a scale from a large first row below its header. */
    public static boolean isEvenScale(List<Row> rows, int at, RowShape shape) {
        return isScale(rows, at, shape) && steps(numbers(rows.get(at), shape)).size() == 1;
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
        return UnitRows.isYear(number.doubleValue());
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
