package io.landfall.job.parsing;

import io.landfall.job.event.WorkSignal;
import io.landfall.rows.parsing.SliceBatch;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.core.io.InputStatus;

/** Flink's reader of files, which also passes each {@link WorkSignal} on to the enumerator in the JobManager. */
@SuppressWarnings("try") // close() is declared by Flink
final class SignallingReader implements SourceReader<SliceBatch, RangeSplit> {
    private final SourceReader<SliceBatch, RangeSplit> reader;
    private final Runnable listener;

    /** The job has work, such as a new unit in the queue. */
    record Working() implements SourceEvent {}

    SignallingReader(SourceReader<SliceBatch, RangeSplit> reader, SourceReaderContext context) {
        this.reader = reader;
        this.listener = () -> context.sendSourceEventToCoordinator(new Working());
    }

    @Override
    public void start() {
        reader.start();
        WorkSignal.subscribe(listener);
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
        WorkSignal.unsubscribe(listener);
        reader.close();
    }
}
