package io.landfall.engine.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.engine.inspection.LandedFile;
import io.landfall.engine.parsing.SliceBatch;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates each batch against the contract of its file. */
public final class Validation {

    private @Nullable RulesKey currentKey;
    private @Nullable RowValidator validator;

    /** Key of a compiled validator: everything that the rules of a file depend on. */
    private record RulesKey(String contractSha256, String charset, Map<String, String> parameters, long arrival) {}

    /** The result is valid until the next call. */
    public TypedBatch validate(SliceBatch batch) {
        RowValidator current = validator;
        LandedFile landed = batch.context().file();
        RulesKey file = new RulesKey(
                batch.context().contract().sha256(),
                landed.textCharset(),
                landed.parameters(),
                arrival(batch.context().contract(), landed));
        if (current == null || !file.equals(currentKey)) {
            currentKey = file;
            current = new RowValidator(
                    batch.context().columns(),
                    batch.context().dialect(),
                    batch.context().contract().fileRules().keys());
            validator = current;
        }
        return current.validate(batch);
    }

    /** What the rules take from the file's arrival: only the year, unless a column says more. */
    private static long arrival(DatasetContract contract, LandedFile file) {
        return contract.columns().stream().anyMatch(Column::isLimitedByArrival)
                ? file.arrivedAt().toEpochMilli()
                : file.arrivalYear();
    }
}
