package io.landfall.reading.line;

import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads numbers before the spellings of their columns are decided. It only matters that the numbers of a column have one scale. */
final class CellNumbers {
    private static final int MAX_DIGITS = 15;

    private final List<Row> examples;
    private final Map<Integer, String> decimals = new HashMap<>();

    CellNumbers(List<Row> examples) {
        this.examples = examples;
    }

    /** NaN if the cell has no number. */
    double read(Row row, int field) {
        double stored = row.plainNumber(field);
        if (!Double.isNaN(stored)) {
            return stored;
        }
        String text = row.text(field);
        boolean isTyped = row.type(field) == CellType.NUMBER;
        double plain = plain(text, isTyped);
        if (!Double.isNaN(plain)) {
            return plain;
        }
        double value = isTyped
                ? Double.parseDouble(text)
                : WrittenNumber.amongFigures(text)
                        .flatMap(number -> number.value(
                                number.isAmbiguous() ? decimals.computeIfAbsent(field, this::decimal) : "."))
                        .map(Number::doubleValue)
                        .orElse(Double.NaN);
        return Double.isFinite(value) ? value : Double.NaN;
    }

    /** The quick way for digits with a point. As a text, {@code 1.200} has two meanings. */
    private static double plain(String text, boolean isTyped) {
        int from = text.startsWith("-") ? 1 : 0;
        long digits = 0;
        long divisor = 0;
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c >= '0' && c <= '9' && at <= MAX_DIGITS) {
                digits = 10 * digits + (c - '0');
                divisor *= 10;
            } else if (c == '.' && divisor == 0 && at > from && at < text.length() - 1) {
                divisor = 1;
            } else {
                return Double.NaN;
            }
        }
        return text.length() == from || (divisor == 1_000 && !isTyped)
                ? Double.NaN
                : (double) (from == 0 ? digits : -digits) / (double) Math.max(1, divisor);
    }

    /** By the column, or else by the table. Where neither shows it, {@code 1.200} beside {@code 800} is a whole number. */
    private String decimal(int field) {
        List<WrittenNumber> own = numbers(field).toList();
        return proven(own.stream())
                .or(() -> proven(IntStream.range(
                                0, examples.stream().mapToInt(Row::size).max().orElse(0))
                        .boxed()
                        .flatMap(this::numbers)))
                .orElseGet(() -> {
                    boolean hasPoints = own.stream()
                            .anyMatch(number ->
                                    number.isAmbiguous() && number.withPoint().contains("."));
                    return hasPoints && own.stream().anyMatch(number -> !number.isAmbiguous()) ? "," : ".";
                });
    }

    private Stream<WrittenNumber> numbers(int field) {
        return examples.stream()
                .filter(row -> row.type(field).isWritten())
                .flatMap(row -> WrittenNumber.amongFigures(row.text(field)).stream());
    }

    private static Optional<String> proven(Stream<WrittenNumber> numbers) {
        return numbers.filter(number ->
                        number.withPoint().isEmpty() || number.withComma().isEmpty())
                .findFirst()
                .map(number -> number.withPoint().isEmpty() ? "," : ".");
    }
}
