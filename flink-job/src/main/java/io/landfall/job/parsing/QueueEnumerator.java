package io.landfall.job.parsing;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.job.arrival.PendingSplits;
import io.landfall.job.config.JobSettings;
import io.landfall.job.parsing.LandedFiles.Pointer;
import io.landfall.job.parsing.LandedFiles.QueuedUnit;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Watches the durable queue and hands out the splits of each unit in it. Files of a paused dataset stay in the
 * queue; what was taken before the pause goes on. It also sets the {@link CheckpointPace} of the whole job.
 */
final class QueueEnumerator implements SplitEnumerator<RangeSplit, QueueState> {
    /** Between two listings while there is work. Each costs the NameNode two requests a dataset. */
    private static final long LOOK_MILLIS = 200;

    /** A queue that was empty for so long is listed only when a task signals work, and after {@link #IDLE_LOOK_NANOS}. */
    private static final long IDLE_AFTER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long IDLE_LOOK_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Looks take at most one part in so many of the time: a long queue is listed less often. */
    private static final int REST = 4;

    /** The same without a signal, when a look rarely finds anything; but no longer than {@link #MAX_QUIET_NANOS}. */
    private static final int QUIET_REST = 30;

    private static final long MAX_QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A shorter queue is listed at once when a task signals work. */
    private static final int SHORT_QUEUE = 8;

    /** A reader begins the next split while the parts of the last one are finished. */
    private static final int SPLITS_AHEAD = 2;

    /** Work begins when so many new manifests are read; each further handful of the same look is twice the last. */
    private static final int FIRST_HANDFUL = 2;

    private final SplitEnumeratorContext<RangeSplit> context;
    private final JobSettings settings;
    private final PendingSplits<RangeSplit> pending;
    private final Set<String> taken;
    private final QueueMetrics metrics;
    private final AtomicBoolean signalled = new AtomicBoolean();
    private final CheckpointPace pace = new CheckpointPace(System.nanoTime());

    /** True at first, since Flink keeps the interval that an enumerator chose before a failure, and HDFS its marker. */
    private volatile boolean idle = true;

    private boolean markedIdle = true;

    private volatile Set<String> takenForScan;
    private volatile long lastWork = System.nanoTime();
    private volatile @Nullable LandedFiles landedFiles;
    private volatile @Nullable TakenUnits markers;

    /** Marked units, with the id of the first checkpoint that has them. */
    private final Map<UnitRef, Long> marked = new HashMap<>();

    private final Queue<UnitRef> checkpointed = new ConcurrentLinkedQueue<>();

    /** The look that goes on, known to the one thread that looks. */
    private long lookBegan = System.nanoTime();

    private long nextLook = System.nanoTime();
    private long nextQuietLook = nextLook;
    private int handful;
    private List<Pointer> pointers = List.of();
    private Set<String> paused = Set.of();
    private final Queue<Pointer> unread = new ArrayDeque<>();

    QueueEnumerator(SplitEnumeratorContext<RangeSplit> context, JobSettings settings, QueueState state) {
        this.context = context;
        this.settings = settings;
        this.pending =
                new PendingSplits<>(context, split -> split.unit().dataset(), RangeSplit::manifest, SPLITS_AHEAD);
        this.pending.add(state.pending());
        this.metrics = new QueueMetrics(context.metricGroup(), Clock.systemUTC());
        this.taken = new HashSet<>(state.taken());
        this.takenForScan = Set.copyOf(taken);
    }

    /** Pointers in the queue, the manifests of some that are new, and whether further new ones are to be read. */
    private record Look(
            List<Pointer> pointers,
            Set<String> paused,
            Map<String, QueuedUnit> fresh,
            List<UnitRef> sealedEarlier,
            boolean unfinished) {}

    @Override
    public void start() {
        context.metricGroup().setUnassignedSplitsGauge(() -> (long) pending.size());
        context.callAsync(this::lookIfDue, this::take, 0, LOOK_MILLIS);
    }

    private Optional<Look> lookIfDue() throws IOException {
        if (markedIdle != idle) {
            markedIdle = !markedIdle;
            markers().markIdle(markedIdle);
        }
        while (!checkpointed.isEmpty()) {
            markers().unmark(checkpointed.remove());
        }
        if (unread.isEmpty()) {
            long now = System.nanoTime();
            boolean isDue = signalled.get() ? pointers.size() < SHORT_QUEUE || now >= nextLook : now >= nextQuietLook;
            if (!isDue || (now - lastWork > IDLE_AFTER_NANOS && now - lookBegan < IDLE_LOOK_NANOS)) {
                return Optional.empty();
            }
            signalled.set(false);
            lookBegan = now;
            handful = FIRST_HANDFUL;
            Set<String> known = takenForScan;
            pointers = landed().queue();
            if (pointers.stream().anyMatch(one -> known.contains(one.path()) || !paused.contains(one.dataset()))) {
                lastWork = now;
            }
            pointers.stream().filter(pointer -> !known.contains(pointer.path())).forEach(unread::add);
        }
        Map<String, QueuedUnit> fresh = readHandful();
        for (QueuedUnit queued : fresh.values()) {
            markers().mark(queued.unit());
        }

        Look look = new Look(pointers, paused, fresh, markers().sealedByEarlierJobs(pointers), !unread.isEmpty());
        long end = System.nanoTime();
        nextLook = end + (end - lookBegan) * REST;
        nextQuietLook = Math.max(nextLook, end + Math.min((end - lookBegan) * QUIET_REST, MAX_QUIET_NANOS));
        return Optional.of(look);
    }

    private Map<String, QueuedUnit> readHandful() throws IOException {
        Map<String, QueuedUnit> fresh = new LinkedHashMap<>();
        paused = landed().paused();
        while (fresh.size() < handful && !unread.isEmpty()) {
            Pointer pointer = unread.remove();
            if (!paused.contains(pointer.dataset())) {
                landed().queued(pointer).ifPresent(unit -> fresh.put(pointer.path(), unit));
            }
        }
        handful *= 2;
        return fresh;
    }

    /** Kept from look to look, since connecting costs more than looking. Only one look goes on at a time. */
    private LandedFiles landed() throws IOException {
        LandedFiles known = landedFiles;
        if (known == null) {
            known = new LandedFiles(settings);
            landedFiles = known;
        }
        return known;
    }

    private TakenUnits markers() throws IOException {
        TakenUnits known = markers;
        if (known == null) {
            known = new TakenUnits(Hdfs.connect(settings.hdfs()));
            markers = known;
        }
        return known;
    }

    private void take(Optional<Look> looked, @Nullable Throwable failure) {
        if (failure != null) {
            throw new FlinkRuntimeException("looking at the queue on HDFS failed", failure);
        }
        looked.ifPresent(this::take);
        if (idle != (marked.isEmpty() && pace.isIdle(lastWork, System.nanoTime()))) {
            idle = !idle;
            context.setIsProcessingBacklog(idle);
        }
    }

    private void take(Look look) {
        List<RangeSplit> splits = new ArrayList<>();
        look.fresh().forEach((pointer, unit) -> {
            marked.put(unit.unit(), Long.MAX_VALUE);
            if (taken.add(pointer)) {
                splits.addAll(splits(unit));
            }
        });
        for (UnitRef unit : look.sealedEarlier()) {
            marked.put(unit, Long.MAX_VALUE);
            if (!taken.contains(Layout.queue(unit))) {
                splits.add(RangeSplit.ofSealed(unit));
            }
        }
        taken.retainAll(look.pointers().stream().map(Pointer::path).collect(Collectors.toSet()));
        takenForScan = Set.copyOf(taken);
        pending.add(splits);
        metrics.looked(look.pointers(), look.paused());
        if (look.unfinished()) {
            context.callAsync(this::lookIfDue, this::take);
        }
    }

    private static List<RangeSplit> splits(QueuedUnit queued) {
        List<RangeSplit> splits = new ArrayList<>();
        for (int split = 0; split < queued.splits(); split++) {
            splits.add(new RangeSplit(queued.unit(), queued.manifest(), split));
        }
        return splits;
    }

    @Override
    public void handleSplitRequest(int subtask, @Nullable String host) {
        pending.request(subtask);
    }

    @Override
    public void handleSourceEvent(int subtask, SourceEvent working) {
        signalled.set(true);
        lastWork = System.nanoTime();
        context.callAsync(this::lookIfDue, this::take);
    }

    @Override
    public void addSplitsBack(List<RangeSplit> splits, int subtask) {
        pending.addBack(splits, subtask);
    }

    @Override
    public void addReader(int subtask) {
        lastWork = System.nanoTime(); // signals are lost while no reader runs
        pending.begin(subtask); // readers ask when they have nothing to do
    }

    @Override
    public QueueState snapshotState(long checkpoint) {
        pace.began(checkpoint, System.nanoTime());
        marked.replaceAll((unit, first) -> Math.min(first, checkpoint));
        return new QueueState(List.copyOf(taken), pending.snapshot());
    }

    @Override
    public void notifyCheckpointComplete(long checkpoint) {
        pace.completed(checkpoint);
        for (Map.Entry<UnitRef, Long> unit : Map.copyOf(marked).entrySet()) {
            if (unit.getValue() <= checkpoint) {
                marked.remove(unit.getKey());
                checkpointed.add(unit.getKey());
            }
        }
    }

    @Override
    public void close() {
        // the context owns the threads
    }
}
