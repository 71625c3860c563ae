package io.landfall.job.preprocessing;

import io.landfall.job.parsing.ByReferenceTypeInfo;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.preprocessing.Preprocessing;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.java.typeutils.ResultTypeQueryable;

/** Applies the contract's preprocessing steps, in order, to the valid rows of a batch. */
public final class PreprocessRows implements MapFunction<TypedBatch, TypedBatch>, ResultTypeQueryable<TypedBatch> {
    private static final long serialVersionUID = 1L;

    @Override
    public TypedBatch map(TypedBatch batch) {
        return new Preprocessing().apply(batch);
    }

    @Override
    public TypeInformation<TypedBatch> getProducedType() {
        return ByReferenceTypeInfo.of(TypedBatch.class);
    }
}
