package io.landfall.job.parsing;

import io.landfall.engine.parsing.SliceBatch;
import io.landfall.job.landing.QueueSignal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.core.io.InputStatus;

/** Flink's reader of files, which also passes each {@link QueueSignal} on to the enumerator in the JobManager. */
@SuppressWarnings("try") // close() is declared by Flink
final class SignallingReader implements SourceReader<SliceBatch, RangeSplit> {
    private final SourceReader<SliceBatch, RangeSplit> reader;
    private final Runnable listener;

    /** There is a new unit in the queue. */
    record Queued() implements SourceEvent {}

    SignallingReader(SourceReader<SliceBatch, RangeSplit> reader, SourceReaderContext context) {
        this.reader = reader;
        this.listener = () -> context.sendSourceEventToCoordinator(new Queued());
    }

    @Override
    public void start() {
        reader.start();
        QueueSignal.subscribe(listener);
    }

    @Override
    public InputStatus pollNext(ReaderOutput<SliceBatch> output) throws Exception {
        return reader.pollNext(output);
    }

    @Override
    public List<RangeSplit> snapshotState(long checkpoint) {
        return reader.snapshotState(checkpoint);
    }

    @Override
    public CompletableFuture<Void> isAvailable() {
        return reader.isAvailable();
    }

    @Override
    public void addSplits(List<RangeSplit> splits) {
        reader.addSplits(splits);
    }

    @Override
    public void notifyNoMoreSplits() {
        reader.notifyNoMoreSplits();
    }

    @Override
    public void close() throws Exception {
        QueueSignal.unsubscribe(listener);
        reader.close();
    }
}
