package io.landfall.job.event;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SourceSplit;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * What the enumerator of a source has saved, or why that can't be read. When a state can't be read, Flink only writes an
 * error into its log and lets the job run without the source. With this the job fails at once, so that the release before
 * is back within seconds.
 */
public final class SavedState<T> {
    private final @Nullable T state;
    private final @Nullable Exception problem;

    private SavedState(@Nullable T state, @Nullable Exception problem) {
        this.state = state;
        this.problem = problem;
    }

    public static <T> SavedState<T> of(T state) {
        return new SavedState<>(state, null);
    }

    /** Writes such states in the format of another serializer. */
    public static <T> SimpleVersionedSerializer<SavedState<T>> serializer(SimpleVersionedSerializer<T> format) {
        return new Serializer<>(format);
    }

    /** An enumerator that goes on from this state, or fails the job when it starts. */
    public <S extends SourceSplit> SplitEnumerator<S, SavedState<T>> enumerator(
            Function<T, SplitEnumerator<S, T>> restore) {
        if (state == null) {
            return new Unrestored<>(problem);
        }
        try {
            return new Restored<>(restore.apply(state));
        } catch (RuntimeException e) {
            return new Unrestored<>(e);
        }
    }

    private record Serializer<T>(SimpleVersionedSerializer<T> format)
            implements SimpleVersionedSerializer<SavedState<T>> {
        @Override
        public int getVersion() {
            return format.getVersion();
        }

        @Override
        public byte[] serialize(SavedState<T> saved) throws IOException {
            if (saved.state == null) {
                throw new IOException("a state that could not be read can't be written", saved.problem);
            }
            return format.serialize(saved.state);
        }

        @Override
        public SavedState<T> deserialize(int version, byte[] serialized) {
            try {
                return of(format.deserialize(version, serialized));
            } catch (IOException | RuntimeException e) {
                return new SavedState<>(null, e);
            }
        }
    }

    private record Restored<S extends SourceSplit, T>(SplitEnumerator<S, T> enumerator)
            implements SplitEnumerator<S, SavedState<T>> {
        @Override
        public void start() {
            enumerator.start();
        }

        @Override
        public void handleSplitRequest(int subtask, @Nullable String host) {
            enumerator.handleSplitRequest(subtask, host);
        }

        @Override
        public void addSplitsBack(List<S> splits, int subtask) {
            enumerator.addSplitsBack(splits, subtask);
        }

        @Override
        public void addReader(int subtask) {
            enumerator.addReader(subtask);
        }

        @Override
        public void handleSourceEvent(int subtask, SourceEvent event) {
            enumerator.handleSourceEvent(subtask, event);
        }

        @Override
        public SavedState<T> snapshotState(long checkpoint) throws Exception {
            return of(enumerator.snapshotState(checkpoint));
        }

        @Override
        public void notifyCheckpointComplete(long checkpoint) throws Exception {
            enumerator.notifyCheckpointComplete(checkpoint);
        }

        @Override
        public void close() throws IOException {
            enumerator.close();
        }
    }

    private record Unrestored<S extends SourceSplit, T>(
            @Nullable Exception problem) implements SplitEnumerator<S, SavedState<T>> {
        @Override
        public void start() {
            throw new FlinkRuntimeException("the state of this source can't be read", problem);
        }

        @Override
        public void handleSplitRequest(int subtask, @Nullable String host) {
            // The job is failing.
        }

        @Override
        public void addSplitsBack(List<S> splits, int subtask) {
            // The job is failing.
        }

        @Override
        public void addReader(int subtask) {
            // The job is failing.
        }

        @Override
        public SavedState<T> snapshotState(long checkpoint) {
            return new SavedState<>(null, problem); // which can't be written, so that the checkpoint fails
        }

        @Override
        public void close() {
            // There is nothing to close.
        }
    }
}
