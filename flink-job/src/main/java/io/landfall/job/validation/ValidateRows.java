package io.landfall.job.validation;

import io.landfall.job.parsing.ByReferenceTypeInfo;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.Validation;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.java.typeutils.ResultTypeQueryable;
import org.jspecify.annotations.Nullable;

/** Flink function that validates each batch against the contract of its file. */
public final class ValidateRows implements MapFunction<SliceBatch, TypedBatch>, ResultTypeQueryable<TypedBatch> {
    private static final long serialVersionUID = 1L;

    private transient @Nullable Validation validation;

    @Override
    public TypedBatch map(SliceBatch batch) {
        if (validation == null) {
            validation = new Validation();
        }
        return validation.validate(batch);
    }

    @Override
    public TypeInformation<TypedBatch> getProducedType() {
        return ByReferenceTypeInfo.of(TypedBatch.class);
    }
}
