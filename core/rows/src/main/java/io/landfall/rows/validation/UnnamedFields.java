package io.landfall.rows.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.record.Row;
import io.landfall.reading.layout.UnnamedValue;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.util.Optional;

/** Looks for values in the fields of a delimited text that have neither a name nor a column. A batch has no slices for them. */
final class UnnamedFields {
    private final CsvDialect dialect;
    private final int[] fields;

    UnnamedFields(RangeContext context) {
        this.dialect = context.dialect();
        this.fields = UnnamedValue.fields(context.file().header(), context.columnOfField())
                .toArray();
    }

    /** Records of another length, and malformed ones, are rejected whole. */
    Optional<UnnamedValue> firstValue(SliceBatch batch) {
        for (int row = 0; fields.length > 0 && row < batch.rows(); row++) {
            if (batch.fieldCount(row) == batch.context().fields() && !batch.isMalformed(row)) {
                int start = batch.recordStart(row);
                String text = firstText(batch.data(), start, start + batch.recordLength(row));
                if (!text.isEmpty()) {
                    return Optional.of(new UnnamedValue(batch.line(row), text));
                }
            }
        }
        return Optional.empty();
    }

    private String firstText(byte[] data, int start, int end) {
        int at = start;
        int field = 0;
        for (int unnamed : fields) {
            for (; field < unnamed && at < end; field++) {
                at = endOfField(data, at, end) + 1;
            }
            String text = at < end ? text(data, at, endOfField(data, at, end)) : "";
            if (!text.isEmpty()) {
                return text;
            }
        }
        return "";
    }

    private int endOfField(byte[] data, int start, int end) {
        boolean hasQuotes = is(data[start], dialect.quote());
        boolean isQuoted = false;
        for (int at = start; at < end; at++) {
            if (hasQuotes && data[at] == dialect.quote()) {
                isQuoted = !isQuoted;
            } else if (is(data[at], dialect.escape())) {
                at++;
            } else if (!isQuoted && data[at] == dialect.delimiter()) {
                return at;
            }
        }
        return end;
    }

    private static boolean is(byte found, char sign) {
        return sign != CsvDialect.NONE && found == sign;
    }

    private String text(byte[] data, int start, int end) {
        int quotes = end - start > 1 && is(data[start], dialect.quote()) ? 1 : 0;
        int length = end - start - 2 * quotes;
        return length == 0
                ? ""
                : Row.trimmed(new String(data, start + quotes, length, Charset.forName(dialect.charset())));
    }
}
