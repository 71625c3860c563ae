package io.landfall.audit;

import io.landfall.format.value.SideWords;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A field of a table, and what the contract stores of it.
 *
 * @param name the header that the contract declares for it; empty if it is not stored
 * @param amount its place among the columns of the statement, or -1
 * @param factor by which the statement converts its cells to the unit of its column
 * @param renamedLines the lines of a form that the contract stores under these names, whatever a file calls them; empty unless the field names lines
 */
public record Field(String name, Type type, int amount, BigDecimal factor, List<String> renamedLines) {

    /** A field that no column reads. */
    public static final Field UNREAD = new Field("", Type.UNREAD, -1, BigDecimal.ONE);

    private static final int SIDE_SAMPLE = 20;

    public Field {
        renamedLines = List.copyOf(renamedLines);
    }

    public Field(String name, Type type, int amount, BigDecimal factor) {
        this(name, type, amount, factor, List.of());
    }

    /** What its column holds. */
    public enum Type {
        UNREAD,
        /** Also booleans and times of day. */
        TEXT,
        FIGURE,
        /** Also timestamps. */
        DATE
    }

    /** Whether it says what a row is about. */
    boolean identifies() {
        return type == Type.TEXT || type == Type.DATE;
    }

    /** The field that says debit or credit in the first rows, or -1. */
    static int ofSides(List<Field> fields, Rows rows) {
        return IntStream.of(where(fields, field -> field.type() == Type.TEXT))
                .filter(field -> SideWords.fill(
                        IntStream.range(0, Math.min(rows.size(), SIDE_SAMPLE)).mapToObj(row -> rows.text(row, field))))
                .findFirst()
                .orElse(-1);
    }

    static int[] where(List<Field> fields, Predicate<Field> test) {
        int[] found = new int[fields.size()];
        int count = 0;
        for (int field = 0; field < found.length; field++) {
            if (test.test(fields.get(field))) {
                found[count++] = field;
            }
        }
        return Arrays.copyOf(found, count);
    }
}
