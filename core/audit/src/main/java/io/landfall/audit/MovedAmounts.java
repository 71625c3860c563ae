package io.landfall.audit;

import io.landfall.contract.message.Message;
import io.landfall.format.record.Row;
import io.landfall.format.value.WrittenNumber;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the place from which a table has its amounts in another column, as when an export with one column less was pasted below
 * the first. Such rows are valid, and their amounts are missing from the total.
 */
final class MovedAmounts {

    /** So many rows before a place, and after it, show a change of the columns. Fewer may end the table. */
    private static final int ROWS_BEFORE = 5;

    private static final int ROWS_AFTER = 3;

    /** Without a header, amounts are looked for so many fields away. */
    private static final int MAX_DISTANCE = 3;

    private final Rows rows;
    private final List<Field> fields;
    private final int amount;
    private final double[] amounts;

    private MovedAmounts(Rows rows, List<Field> fields, int amount) {
        this.rows = rows;
        this.fields = fields;
        this.amount = amount;
        this.amounts = rows.numbers(amount);
    }

    /** Among the rows, of which a rejected one may be the second header. */
    static Optional<Finding> in(Rows rows, List<Field> fields) {
        return amountFields(fields)
                .mapToObj(field -> new MovedAmounts(rows, fields, field).find())
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Below a line that is left out between two rows. */
    static Optional<Finding> below(Row line, List<Field> fields) {
        return amountFields(fields)
                .filter(amount -> isAnotherHeader(line::text, fields, amount))
                .mapToObj(amount -> finding(line.line(), fields.get(amount)))
                .findFirst();
    }

    private static IntStream amountFields(List<Field> fields) {
        return IntStream.of(Twice.columns(fields))
                .filter(field -> fields.get(field).amount() >= 0);
    }

    private static Finding finding(long line, Field amount) {
        Message text = Message.of("audit.moved").with("line", line).with("column", Cells.shown(amount.name()));
        return new Finding(Finding.Kind.MOVED, List.of(line), text);
    }

    private Optional<Finding> find() {
        int withAmounts = 0;
        for (int row = 0, size = rows.size(); row < size; row++) {
            if (!Double.isNaN(amounts[row])) {
                withAmounts++;
                continue;
            }
            if (isRejectedHeader(row) || (withAmounts >= ROWS_BEFORE && areTextsFrom(row))) {
                return Optional.of(finding(rows.line(row), fields.get(amount)));
            }
            withAmounts = 0;
        }
        return Optional.empty();
    }

    private boolean isRejectedHeader(int row) {
        return rows.isRejected(row) && isAnotherHeader(field -> rows.rejectedCell(row, field), fields, amount);
    }

    /** Whether a line has the name of an amount in another field, and that of a second column too. */
    private static boolean isAnotherHeader(IntFunction<String> cells, List<Field> fields, int amount) {
        String own = cells.apply(amount);
        if (isNumber(own) || isName(own, fields.get(amount))) {
            return false;
        }
        List<String> texts = IntStream.range(0, fields.size()).mapToObj(cells).toList();
        Predicate<Field> isNamed = field -> texts.stream().anyMatch(text -> isName(text, field));
        return isNamed.test(fields.get(amount))
                && fields.stream().filter(isNamed).count() > 1;
    }

    private static boolean isName(String cell, Field field) {
        return !cell.isBlank() && cell.strip().equalsIgnoreCase(field.name());
    }

    /** Whether the amounts end before a row, and a column nearby changes from words to numbers. That row may be a header. */
    private boolean areTextsFrom(int row) {
        int end = Math.min(rows.size(), row + 1 + ROWS_AFTER);
        int first = Math.min(row + 1, end - 1);
        if (!IntStream.range(first, end).allMatch(after -> Double.isNaN(amounts[after]))) {
            return false;
        }
        return IntStream.range(Math.max(0, amount - MAX_DISTANCE), Math.min(fields.size(), amount + MAX_DISTANCE + 1))
                .filter(field -> fields.get(field).type() == Field.Type.TEXT)
                .anyMatch(field -> IntStream.range(first, end).allMatch(after -> isNumber(rows.text(after, field)))
                        && IntStream.range(row - ROWS_BEFORE, row)
                                .mapToObj(before -> rows.text(before, field))
                                .noneMatch(text -> text.isBlank() || isNumber(text)));
    }

    private static boolean isNumber(String text) {
        return WrittenNumber.of(text.strip()).isPresent();
    }
}
