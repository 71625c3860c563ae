package io.landfall.job.event;

import org.apache.flink.api.common.serialization.SerializerConfig;
import org.apache.flink.api.common.typeutils.TypeSerializer;

/**
 * Serialises immutable records as JSON on Flink streams and in state, so that later versions of the job can read old
 * savepoints. For records per file or range; rows are never serialised.
 */
public final class JsonTypeInformation<T> extends ImmutableType<T> {
    private static final long serialVersionUID = 1L;

    private JsonTypeInformation(Class<T> type) {
        super(type);
    }

    public static <T> JsonTypeInformation<T> of(Class<T> type) {
        return new JsonTypeInformation<>(type);
    }

    @Override
    public TypeSerializer<T> createSerializer(SerializerConfig config) {
        return new JsonSerializer<>(getTypeClass());
    }
}
