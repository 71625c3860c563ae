package io.landfall.rows.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.csv.CsvParser;
import io.landfall.rows.parsing.SliceBatch;
import java.util.Arrays;

/** Removes quotes and escape characters from CSV fields. */
final class FieldUnquoter {
    private final CsvDialect dialect;

    FieldUnquoter(CsvDialect dialect) {
        this.dialect = dialect;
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
        return CsvParser.unescaped(batch.data(), batch.start(column, row), batch.length(column, row), dialect);
    }
}
