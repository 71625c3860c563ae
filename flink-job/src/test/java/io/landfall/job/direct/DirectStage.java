package io.landfall.job.direct;

import io.landfall.job.event.JsonTypeInformation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.functions.DefaultOpenContext;
import org.apache.flink.api.common.functions.util.FunctionUtils;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;
import org.apache.flink.streaming.api.functions.async.CollectionSupplier;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.util.InstantiationUtil;

/** An asynchronous function of the graph, called for one element at a time. */
public final class DirectStage<I, O> {
    private static final int DEADLINE_MINUTES = 5;

    private final AsyncFunction<I, O> function;
    private final Class<O> type;

    public DirectStage(AsyncFunction<I, O> function, Class<O> type) throws Exception {
        this.function = function;
        this.type = type;
        FunctionUtils.openFunction(function, DefaultOpenContext.INSTANCE);
    }

    /** An element as another task gets it: serialised and read again. */
    public static <T> T transferred(T element, Class<T> type) throws IOException {
        TypeSerializer<T> serializer = JsonTypeInformation.of(type).createSerializer(new SerializerConfigImpl());
        return InstantiationUtil.deserializeFromByteArray(
                serializer, InstantiationUtil.serializeToByteArray(serializer, element));
    }

    public List<O> apply(I element) throws Exception {
        CompletableFuture<Collection<O>> done = new CompletableFuture<>();
        function.asyncInvoke(element, new Result<>(done));
        List<O> results = new ArrayList<>();
        for (O result : done.get(DEADLINE_MINUTES, TimeUnit.MINUTES)) {
            results.add(transferred(result, type));
        }
        return results;
    }

    public void stop() {
        try {
            FunctionUtils.closeFunction(function);
        } catch (Exception e) {
            throw new IllegalStateException("a stage can't be closed", e);
        }
    }

    private record Result<T>(CompletableFuture<Collection<T>> done) implements ResultFuture<T> {
        @Override
        public void complete(Collection<T> results) {
            done.complete(results);
        }

        @Override
        public void complete(CollectionSupplier<T> supplier) {
            throw new UnsupportedOperationException("no stage uses it");
        }

        @Override
        public void completeExceptionally(Throwable error) {
            done.completeExceptionally(error);
        }
    }
}
