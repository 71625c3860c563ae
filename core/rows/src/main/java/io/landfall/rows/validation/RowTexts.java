package io.landfall.rows.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;

/** The fields of rows as texts, as people write them. */
public final class RowTexts {
    private final FieldUnquoter fields;
    private final TextDecoder texts;

    public RowTexts(CsvDialect dialect) {
        this.fields = new FieldUnquoter(dialect);
        this.texts = new TextDecoder(Charset.forName(dialect.charset()));
    }

    /** The whole record as it is written. */
    public String record(SliceBatch batch, int row) {
        return texts.record(batch, row);
    }

    /** The texts of the contract's columns; of a row without fields they are empty. */
    public List<String> of(SliceBatch batch, int row) {
        int[] columnOfField = batch.context().columnOfField();
        boolean hasFields = !batch.isMalformed(row) || batch.malformedRule(row).equals(SliceBatch.QUOTING);
        String[] found = new String[batch.columns()];
        Arrays.fill(found, "");
        for (int field = 0; hasFields && field < Math.min(columnOfField.length, batch.fieldCount(row)); field++) {
            int column = columnOfField[field];
            if (column >= 0) {
                byte[] text = fields.of(batch, column, row);
                found[column] = texts.lenient(text, 0, text.length);
            }
        }
        DatasetContract contract = batch.context().contract();
        contract.reading()
                .unpivot()
                .map(cross -> contract.indexOf(cross.period()))
                .ifPresent(column -> found[column] =
                        texts.lenient(batch.data(), batch.start(column, row), batch.length(column, row)));
        return List.of(found);
    }
}
