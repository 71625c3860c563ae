package io.landfall.job.arrival;

import io.landfall.contract.schedule.SteadyTime;
import io.landfall.job.arrival.folder.MountedInbox;
import io.landfall.job.arrival.pace.AnnouncedFiles;
import io.landfall.job.arrival.pace.PaceByMount;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonTypeInformation;
import io.landfall.job.event.JsonVersionedSerializer;
import io.landfall.job.event.SavedState;
import io.landfall.job.upgrade.HistoriesInForce;
import java.nio.file.Path;
import java.time.Clock;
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
 * An unbounded Flink source of {@link ArrivalNotice}s from the inbox. It uses the splits and reader of
 * flink-connector-files with an enumerator of its own, because the standard one never forgets a path and does not
 * notice changed files.
 */
public final class InboxSource
        implements Source<ArrivalNotice, InboxSplit, SavedState<InboxState>>, ResultTypeQueryable<ArrivalNotice> {
    private static final long serialVersionUID = 1L;

    private final JobSettings settings;
    private final JobContracts contracts;

    /** Watches the inbox for files that match the contracts in force. */
    public InboxSource(JobSettings settings, JobContracts contracts) {
        this.settings = settings;
        this.contracts = contracts;
    }

    @Override
    public Boundedness getBoundedness() {
        return Boundedness.CONTINUOUS_UNBOUNDED;
    }

    @Override
    public SplitEnumerator<InboxSplit, SavedState<InboxState>> createEnumerator(
            SplitEnumeratorContext<InboxSplit> context) {
        return restoreEnumerator(context, SavedState.of(InboxState.EMPTY));
    }

    @Override
    public SplitEnumerator<InboxSplit, SavedState<InboxState>> restoreEnumerator(
            SplitEnumeratorContext<InboxSplit> context, SavedState<InboxState> saved) {
        return saved.enumerator(state -> enumerator(context, state));
    }

    private SplitEnumerator<InboxSplit, InboxState> enumerator(
            SplitEnumeratorContext<InboxSplit> context, InboxState state) {
        InboxMemory memory = InboxEnumerator.memory(state);
        Clock clock = Clock.systemUTC();
        AnnouncedFiles uploads = new AnnouncedFiles(settings.hdfs());
        CurrentRules rules = new CurrentRules(contracts);
        InboxWatch watch = new InboxWatch(
                new MountedInbox(Path.of(settings.inbox()), settings.sentinel()),
                new InboxWatch.Names(settings.inbox(), settings.sentinel()),
                rules,
                memory,
                new PresenceSchedule(new HistoriesInForce(settings.hdfs())),
                new InboxScan.Patience(settings.settle(), settings.waitLimit(), SteadyTime::now, uploads),
                clock,
                state.sentinelSeen());
        watch.paceBy(new PaceByMount(settings, uploads));
        FormUnits units = new FormUnits(watch::maxFilesInUnit);
        return new InboxEnumerator(context, watch, rules::number, memory, units, settings.scanInterval(), clock, state);
    }

    @Override
    public SourceReader<ArrivalNotice, InboxSplit> createReader(SourceReaderContext context) {
        return new FileSourceReader<>(context, new NoticeFormat(), context.getConfiguration());
    }

    @Override
    public SimpleVersionedSerializer<InboxSplit> getSplitSerializer() {
        return new JsonVersionedSerializer<>(InboxSplit.class);
    }

    @Override
    public SimpleVersionedSerializer<SavedState<InboxState>> getEnumeratorCheckpointSerializer() {
        return SavedState.serializer(new InboxStateSerializer());
    }

    @Override
    public TypeInformation<ArrivalNotice> getProducedType() {
        return JsonTypeInformation.of(ArrivalNotice.class);
    }
}
