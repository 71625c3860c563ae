package io.landfall.engine.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.engine.parsing.SliceBatch;
import java.util.Arrays;

/** Removes quotes and escape characters from CSV fields. */
final class FieldUnquoter {
    /** A value that no byte equals. */
    private static final int NO_BYTE = 256;

    private final int quote;
    private final int escape;

    FieldUnquoter(CsvDialect dialect) {
        this.quote = sign(dialect.quote());
        this.escape = sign(dialect.escape());
    }

    private static int sign(char sign) {
        return sign == CsvDialect.NONE ? NO_BYTE : sign;
    }

    /** Returns the text of any field. */
    byte[] of(SliceBatch batch, int column, int row) {
        if (batch.isEscaped(column, row)) {
            return unescaped(batch, column, row);
        }
        int start = batch.start(column, row);
        return Arrays.copyOfRange(batch.data(), start, start + batch.length(column, row));
    }

    /** Returns the text of a field that contains escapes. */
    byte[] unescaped(SliceBatch batch, int column, int row) {
        byte[] data = batch.data();
        int start = batch.start(column, row);
        boolean quoted = start > 0 && data[start - 1] == quote;
        byte[] plain = new byte[batch.length(column, row)];
        int length = 0;
        int end = start + plain.length;
        for (int i = start; i < end; i++) {
            if (data[i] == escape && i + 1 < end) {
                i++;
            } else if (quoted && data[i] == quote) {
                i++; // a doubled quote stands for one
            }
            plain[length++] = data[i];
        }
        return Arrays.copyOf(plain, length);
    }
}
