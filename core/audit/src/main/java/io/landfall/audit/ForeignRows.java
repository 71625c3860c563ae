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
        IntStream headers = IntStream.of(texts)
                .limit(2)
                .flatMap(field -> rows.rowsWith(field, fields.get(field).name()))
                .filter(row -> repeatsNames(rows, row, fields));
        IntStream misfits = IntStream.range(0, isFirst && rows.size() >= MIN_SAMPLE ? FIRST_ROWS : 0)
                .filter(row -> !rows.isRejected(row) && hasOnlyTexts(rows, row, fields) && misfits(rows, row, texts));
        return IntStream.concat(headers, misfits)
                .sorted()
                .distinct()
                .mapToObj(rows::line)
                .toList();
    }

    private static boolean repeatsNames(Rows rows, int row, List<Field> fields) {
        int[] texts = Field.where(fields, field -> field.type() == Field.Type.TEXT);
        long names = IntStream.of(texts)
                .filter(field -> Cells.key(rows.text(row, field))
                        .equals(Cells.key(fields.get(field).name())))
                .count();
        return fields.size() > 1 && 2 * names > texts.length && (names > 2 || hasOnlyTexts(rows, row, fields));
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
