package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises the rows between header and data: units, a logger's kinds of processing, and the numbers of the columns. */
public final class UnitRows {
    private static final int MAX_ROWS = 3;
    private static final int MAX_UNIT_LENGTH = 16;
    private static final Pattern COLUMN_NUMBER = Pattern.compile("[(\\[]?([1-9]\\d{0,4})(\\p{Ll}?)[)\\]]?");

    private static final Pattern SCALE = Pattern.compile("\\((1([,. ]000)+( .*)?|\\p{Ll}{3}.*|\\p{Lu}\\p{Ll}{2}.*)\\)");
    private static final int FIRST_YEAR = 1900;
    private static final int LAST_YEAR = 2100;

    /** Statistical forms give letters to the columns that name a row. */
    private static final List<String> LETTERS = List.of("А", "Б", "В", "Г");

    private UnitRows() {}

    /** How many of the first rows are such. */
    public static int count(List<Row> rows, RowShape shape) {
        int count = 0;
        while (count < Math.min(MAX_ROWS, rows.size() - 1) && matches(rows.get(count), shape)) {
            count++;
        }
        return count;
    }

    public static boolean matches(Row row, RowShape shape) {
        if (isNumbering(row)) {
            return shape.identifying().stream().anyMatch(field -> !row.isBlank(field))
                    && (shape.hasTypes() || row.isOfSheet());
        }
        if (hasOnlyScales(row, shape)) {
            return true;
        }
        int known = 0;
        int unknown = 0;
        boolean isIdentified = false;
        for (int field = 0; field < Math.min(row.size(), shape.width()); field++) {
            String text = row.text(field);
            CellKind kind = CellKind.of(text);
            if (kind == CellKind.EMPTY || text.equals("1")) {
                continue;
            }
            if (kind != CellKind.TEXT || row.type(field).isFaulty()) {
                return false;
            }
            boolean isUnit = Vocabulary.isUnit(text) || text.matches("[\\[(].*[])]");
            if (shape.kinds().get(field) == CellKind.NUMBER) {
                known += isUnit ? 1 : 0;
                unknown += !isUnit && text.length() <= MAX_UNIT_LENGTH ? 1 : 0;
            } else {
                isIdentified |= !isUnit && shape.kinds().get(field) == CellKind.TEXT;
            }
        }
        if (isIdentified) {
            return known >= 2 && unknown == 0;
        }
        return (known > 0 && 2 * known >= unknown)
                || ((unknown > 0 || row.texts().contains("-"))
                        && row.extent() > 1
                        && !shape.identifying().isEmpty()
                        && row.text(shape.identifying().get(0)).isEmpty());
    }

    /** Whether several fields of numbers have units in brackets, of which some read as numbers: {@code (1,000)}. */
    private static boolean hasOnlyScales(Row row, RowShape shape) {
        List<String> cells = IntStream.range(0, shape.width())
                .filter(field -> shape.kinds().get(field) == CellKind.NUMBER && !row.isBlank(field))
                .mapToObj(row::text)
                .toList();
        return cells.size() > 1
                && cells.stream().allMatch(text -> SCALE.matcher(text).matches());
    }

    public static boolean isYear(double number) {
        return number >= FIRST_YEAR && number <= LAST_YEAR && number == Math.rint(number);
    }

    /** Whether a row is 1, 2, 3 and so on. */
    public static boolean isNumbering(Row row) {
        List<String> cells = row.texts();
        int letters = (int) IntStream.range(0, Math.min(cells.size(), LETTERS.size()))
                .takeWhile(field -> cells.get(field).equals(LETTERS.get(field)))
                .count();
        // A long form keeps its numbers when it drops a column.
        int maxStep = row.isOfSheet() && cells.size() > 4 ? 2 : 1;
        int last = 0;
        for (String cell : cells.subList(letters, cells.size())) {
            Matcher digits = COLUMN_NUMBER.matcher(cell);
            int number = digits.matches() ? Integer.parseInt(digits.group(1)) : 0;
            // A column that was added later has a letter, as in 1, 1a, 2.
            if (number < last + (number > 0 && !digits.group(2).isEmpty() ? 0 : 1)
                    || number > last + (last == 0 ? 1 : maxStep)) {
                return false;
            }
            last = number;
        }
        return cells.size() >= 3 && cells.size() - letters >= 2;
    }
}
