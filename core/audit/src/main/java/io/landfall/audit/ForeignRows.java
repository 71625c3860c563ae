package io.landfall.audit;

import io.landfall.format.value.WrittenNumber;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds stored rows that are a header: they repeat the names of their columns, or fit almost none of them. */
final class ForeignRows {

    /** The further lines of a header are among so many first rows. */
    private static final int FIRST_ROWS = 6;

    private static final int SAMPLE = 200;
    private static final int MIN_SAMPLE = 8;

    private ForeignRows() {}

    /** Their lines, in order. */
    static List<Long> in(Rows rows, List<Field> fields, boolean isFirst) {
        int[] texts = Field.where(fields, field -> field.type() == Field.Type.TEXT);
        IntStream first = IntStream.range(0, isFirst ? Math.min(rows.size(), FIRST_ROWS) : 0)
                .filter(row -> !rows.isRejected(row));
        IntStream headers = IntStream.concat(
                        first,
                        IntStream.of(texts)
                                .limit(1)
                                .flatMap(field ->
                                        rows.rowsWith(field, fields.get(field).name())))
                .filter(row -> repeatsNames(rows, row, fields));
        IntStream misfits = IntStream.range(0, isFirst && rows.size() >= MIN_SAMPLE ? FIRST_ROWS : 0)
                .filter(row -> !rows.isRejected(row) && hasOnlyTexts(rows, row, fields) && misfits(rows, row, texts));
        return IntStream.concat(headers, misfits)
                .sorted()
                .distinct()
                .mapToObj(rows::line)
                .toList();
    }

    /** Whether most of its values are the names of their columns, or a line of them. A year may be such a name. */
    private static boolean repeatsNames(Rows rows, int row, List<Field> fields) {
        int names = 0;
        int others = 0;
        for (int field : Field.where(fields, each -> each.type() != Field.Type.UNREAD)) {
            if (!rows.isMissing(row, field)) {
                String value = fields.get(field).type() == Field.Type.TEXT
                        ? rows.text(row, field)
                        : String.valueOf((long) rows.numbers(field)[row]);
                boolean isName = Cells.isPartOf(value, fields.get(field).name());
                names += isName ? 1 : 0;
                others += isName ? 0 : 1;
            }
            if (others > 1 + names) {
                return false;
            }
        }
        return fields.size() > 1 && names > 2 * others && (names > 1 || hasOnlyTexts(rows, row, fields));
    }

    private static boolean hasOnlyTexts(Rows rows, int row, List<Field> fields) {
        return IntStream.of(Field.where(
                        fields, field -> field.type() == Field.Type.FIGURE || field.type() == Field.Type.DATE))
                .allMatch(field -> rows.isMissing(row, field));
    }

    /** Whether it has words of its own in most of the columns whose other cells are numbers, or come from a short list. */
    private static boolean misfits(Rows rows, int row, int[] texts) {
        int fits = 0;
        int misfits = 0;
        for (int field : texts) {
            String own = rows.text(row, field);
            List<String> others = IntStream.range(FIRST_ROWS, Math.min(rows.size(), SAMPLE))
                    .mapToObj(other -> rows.text(other, field))
                    .filter(text -> !text.isEmpty())
                    .toList();
            boolean areNumbers =
                    10 * others.stream().filter(ForeignRows::isNumber).count() >= 9L * others.size();
            boolean areFew = 3 * Set.copyOf(others).size() <= others.size();
            if (!own.isEmpty() && others.size() > 2 && (areNumbers || areFew)) {
                boolean isOdd = !others.contains(own) && !(areNumbers && isNumber(own));
                misfits += isOdd ? 1 : 0;
                fits += isOdd ? 0 : 1;
            }
        }
        return misfits > 2 && misfits > 4 * fits;
    }

    private static boolean isNumber(String text) {
        return WrittenNumber.amongFigures(text.strip()).isPresent();
    }
}
