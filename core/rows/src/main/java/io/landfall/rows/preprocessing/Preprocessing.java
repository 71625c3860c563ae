package io.landfall.rows.preprocessing;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.validation.AuditBatch;
import io.landfall.rows.validation.SignedAmount;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Applies the contract's signs and then its preprocessing steps, in order, to the valid rows of a batch. */
public final class Preprocessing {

    /** The result is valid until the next call. */
    public TypedBatch apply(TypedBatch batch) {
        DatasetContract contract = batch.context().contract();
        List<SignedAmount> signs = SignedAmount.of(contract);
        if (!signs.isEmpty() || !contract.preprocess().isEmpty()) {
            signs.forEach(amount -> amount.apply(batch));
            runSteps(batch, contract);
            AuditBatch.recount(batch);
        }
        return batch;
    }

    private static void runSteps(TypedBatch batch, DatasetContract contract) {
        List<String> names = contract.columns().stream().map(Column::name).toList();
        for (PreprocessStep step : contract.preprocess()) {
            ColumnVector column = batch.column(names.indexOf(step.column()));
            if (step instanceof PreprocessStep.SkipRows skip) {
                skipRows(batch, (ColumnVector.Texts) column, skip.equalTo().getBytes(StandardCharsets.UTF_8));
            } else if (step instanceof PreprocessStep.Scale scale) {
                scale(batch, (ColumnVector.Doubles) column, scale);
            }
        }
    }

    private static void skipRows(TypedBatch batch, ColumnVector.Texts column, byte[] unwanted) {
        batch.keep(row -> column.isMissing(row)
                || !Arrays.equals(
                        column.bytes(),
                        column.start(row),
                        column.start(row) + column.length(row),
                        unwanted,
                        0,
                        unwanted.length));
    }

    private static void scale(TypedBatch batch, ColumnVector.Doubles column, PreprocessStep.Scale scale) {
        LinearScale scaled = new LinearScale(scale.factor(), scale.offset());
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            if (!column.isMissing(row)) {
                column.set(row, scaled.of(column.value(row)));
            }
        }
    }
}
