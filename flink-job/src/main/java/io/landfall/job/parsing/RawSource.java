package io.landfall.job.parsing;

import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonVersionedSerializer;
import io.landfall.job.event.SavedState;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.rows.parsing.SliceBatch;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.Source;
import org.apache.flink.api.connector.source.SourceReader;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.api.java.typeutils.ResultTypeQueryable;
import org.apache.flink.connector.file.src.impl.FileSourceReader;
import org.apache.flink.core.io.SimpleVersionedSerializer;

/**
 * Landed files as an unbounded source of {@link SliceBatch}. Works from the queue on HDFS alone: with no Flink state, or
 * an old one, it reads again what is not sealed, and nothing else.
 */
public final class RawSource
        implements Source<SliceBatch, RangeSplit, SavedState<QueueState>>, ResultTypeQueryable<SliceBatch> {
    private static final long serialVersionUID = 1L;

    private final JobSettings settings;
    private final SplitHandOver handOver;

    /** Reads what landing queued below the root of these settings, except the splits that it handed over. */
    public RawSource(JobSettings settings, SplitHandOver handOver) {
        this.settings = settings;
        this.handOver = handOver;
    }

    @Override
    public Boundedness getBoundedness() {
        return Boundedness.CONTINUOUS_UNBOUNDED;
    }

    @Override
    public SplitEnumerator<RangeSplit, SavedState<QueueState>> createEnumerator(
            SplitEnumeratorContext<RangeSplit> context) {
        return restoreEnumerator(context, SavedState.of(QueueState.EMPTY));
    }

    @Override
    public SplitEnumerator<RangeSplit, SavedState<QueueState>> restoreEnumerator(
            SplitEnumeratorContext<RangeSplit> context, SavedState<QueueState> saved) {
        return saved.enumerator(state -> new QueueEnumerator(context, settings, state));
    }

    @Override
    public SourceReader<SliceBatch, RangeSplit> createReader(SourceReaderContext context) {
        return new SignallingReader(
                new FileSourceReader<>(context, new RangeFormat(settings, handOver), context.getConfiguration()),
                context);
    }

    @Override
    public SimpleVersionedSerializer<RangeSplit> getSplitSerializer() {
        return new JsonVersionedSerializer<>(RangeSplit.class);
    }

    @Override
    public SimpleVersionedSerializer<SavedState<QueueState>> getEnumeratorCheckpointSerializer() {
        return SavedState.serializer(new JsonVersionedSerializer<>(QueueState.class));
    }

    @Override
    public TypeInformation<SliceBatch> getProducedType() {
        return ByReferenceTypeInfo.of(SliceBatch.class);
    }
}
