package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;

/** Checks a column of texts. They stay slices of the batch until one needs unquoting or another charset; then all are copied. */
final class TextValues extends ColumnValidator {
    private final ColumnRules rules;
    private final TextSet allowed;
    private final TextCopier copier;
    private final boolean hasPattern;
    private final boolean isSpelled;

    /** Whether a field with escapes has only doubled quotes, and can break no rule but that of its charset. */
    private final boolean takesEscaped;

    TextValues(ColumnRules rules, FieldUnquoter fields, WrittenColumn written) {
        super(rules, fields, written.dialect());
        Column column = written.column();
        CsvDialect dialect = written.dialect();
        Charset charset = Charset.forName(dialect.charset());
        this.rules = rules;
        this.allowed = new TextSet(column.allowed(), charset);
        this.copier = new TextCopier(charset, dialect.quote());
        this.hasPattern = column.pattern().isPresent();
        this.isSpelled = written.spelling().isPresent();
        this.takesEscaped = dialect.escape() == CsvDialect.NONE
                && allowed.isEmpty()
                && !hasPattern
                && dialect.nullWords().stream().noneMatch(word -> word.indexOf(dialect.quote()) >= 0);
    }

    @Override
    int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
        ColumnVector.Texts target = (ColumnVector.Texts) vector;
        long[] slices = batch.slices(column);
        int row = from;
        while (target.isShared() && !isSpelled) {
            int end = unchangedUntil(batch, slices, row, broken);
            target.setAll(batch.data(), slices, row, end);
            if (end == batch.rows() || !broken.contains(end)) {
                return copyUntil(batch, slices, end, target, broken);
            }
            row = end + 1;
        }
        return copyUntil(batch, slices, row, target, broken);
    }

    /** The first row that has a violation, or whose text must be changed or checked further. */
    private int unchangedUntil(SliceBatch batch, long[] slices, int from, RowViolations broken) {
        byte[] data = batch.data();
        int checked = batch.endOfUtf8();
        int rows = batch.rows();
        for (int row = from; row < rows; row++) {
            long slice = slices[row];
            int start = SliceBatch.start(slice);
            int length = SliceBatch.length(slice);
            boolean usual = !broken.contains(row)
                    && !SliceBatch.isEscaped(slice)
                    && keepsRules(data, start, length)
                    && (start + length <= checked || copier.needsNoCopy(data, start, start + length));
            if (!usual) {
                return row;
            }
        }
        return rows;
    }

    private boolean keepsRules(byte[] data, int start, int length) {
        return length > 0
                && !isNullWord(data, start, length)
                && (allowed.isEmpty() || allowed.contains(data, start, length))
                && (!hasPattern || rules.matchesPattern(data, start, length));
    }

    /** Copies texts into the vector. Returns the first row that must be checked further. */
    private int copyUntil(SliceBatch batch, long[] slices, int from, ColumnVector.Texts target, RowViolations broken) {
        byte[] data = batch.data();
        int checked = batch.endOfUtf8();
        int rows = batch.rows();
        for (int row = from; row < rows; row++) {
            if (!broken.contains(row)) {
                long slice = slices[row];
                boolean usual = SliceBatch.isEscaped(slice)
                        ? takesEscaped
                        : keepsRules(data, SliceBatch.start(slice), SliceBatch.length(slice));
                if (!usual
                        || !copier.copy(data, slice, checked, target, row)
                        || (isSpelled && mayBeWrapped(target, row))) {
                    return row;
                }
            }
        }
        return rows;
    }

    /** Whether a text may begin or end with a space of any kind, or be a formula. A spelling may remove these. */
    private static boolean mayBeWrapped(ColumnVector.Texts texts, int row) {
        byte[] bytes = texts.bytes();
        int first = texts.start(row);
        int last = first + texts.length(row) - 1;
        while ((bytes[last] & 0xC0) == 0x80) {
            last--;
        }
        return bytes[first] == '=' || mayStartSpace(bytes[first] & 0xFF) || mayStartSpace(bytes[last] & 0xFF);
    }

    /** The first bytes of U+00A0, U+2000 to U+202F and U+FEFF, and control characters. */
    private static boolean mayStartSpace(int lead) {
        return lead <= ' ' || lead == 0xC2 || lead == 0xE2 || lead == 0xEF;
    }
}
