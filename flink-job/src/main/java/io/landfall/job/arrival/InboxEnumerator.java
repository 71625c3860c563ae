package io.landfall.job.arrival;

import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.internal.runtime.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.util.FlinkRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Turns what the watch finds into splits. The watch has a thread of its own, because a mount may hang for ever: Flink
 * waits for its own threads when it closes a source, and the coordinator's thread must go on with checkpoints.
 */
final class InboxEnumerator implements SplitEnumerator<InboxSplit, InboxState> {
    /** No more notices are made while so many wait for a reader; the rest waits in the inbox. */
    static final int MOST_PENDING = 10_000;

    private static final long TICK_MILLIS = 1000;
    private static final Duration LONGEST_REST = Duration.ofMinutes(1);

    private final SplitEnumeratorContext<InboxSplit> context;
    private final InboxWatch watch;
    private final IntSupplier contracts;
    private final InboxMemory memory;
    private final FormUnits units;
    private final Duration scanInterval;
    private final Clock clock;
    private final MountStateTracker mount;
    private final PendingSplits<InboxSplit> pending;
    private final Instant started;
    private final ExecutorService scanner = Executors.newSingleThreadExecutor(Daemons.named("scan the inbox"));
    private volatile @Nullable ScanReport last;
    private final AtomicLong errors = new AtomicLong();
    private volatile @Nullable Throwable failure;
    private long nextSplit;
    private int reportedContracts;

    InboxEnumerator(
            SplitEnumeratorContext<InboxSplit> context,
            InboxWatch watch,
            IntSupplier contracts,
            InboxMemory memory,
            FormUnits units,
            Duration scanInterval,
            Clock clock,
            InboxState state) {
        this.context = context;
        this.watch = watch;
        this.contracts = contracts;
        this.memory = memory;
        this.units = units;
        this.scanInterval = scanInterval;
        this.clock = clock;
        this.started = clock.instant();
        this.mount = new MountStateTracker(scanInterval, state.mount());
        this.pending = new PendingSplits<>(
                context, split -> Math.max(1, split.notice().settled().size()));
        this.pending.keep(state.pending());
        this.nextSplit = state.nextSplit();
        memory.handedOut(pending.weight());
    }

    static InboxMemory memory(InboxState state) {
        InboxMemory memory = new InboxMemory(MOST_PENDING);
        try {
            memory.restore(state.files().thaw());
        } catch (IOException e) {
            throw new UncheckedIOException("the state of the inbox is damaged; restore another checkpoint", e);
        }
        return memory;
    }

    @Override
    public void start() {
        MetricGroup metrics = context.metricGroup();
        // Metric mountState: The state of the inbox: 0 LIVE, 1 STALE, 2 EMPTY, 3 DEAD, -1 not known yet.
        gauge(
                metrics,
                "mountState",
                () -> mount.reported().map(InboxEnumerator::number).orElse(-1));
        // Metric scanAgeMillis: The time since the last scan.
        gauge(metrics, "scanAgeMillis", () -> age().toMillis());
        // Metric scanDurationMillis: How long the last scan took.
        gauge(
                metrics,
                "scanDurationMillis",
                () -> reported(report -> report.took().toMillis()));
        // Metric scanErrors: What could not be read, in all scans.
        gauge(metrics, "scanErrors", errors::get);
        // Metric filesPresent: Files in the inbox.
        gauge(metrics, "filesPresent", () -> reported(ScanReport::present));
        // Metric filesWaiting: Files in the inbox that are not complete.
        gauge(metrics, "filesWaiting", () -> reported(ScanReport::waiting));
        // Metric longestWaitMillis: The longest wait of such a file.
        gauge(
                metrics,
                "longestWaitMillis",
                () -> reported(report -> report.longestWait().toMillis()));
        context.metricGroup().setUnassignedSplitsGauge(() -> (long) pending.size());
        scanner.execute(this::scan);
        context.callAsync(clock::instant, this::tick, TICK_MILLIS, TICK_MILLIS);
    }

    private static void gauge(MetricGroup metrics, String name, Gauge<Number> value) {
        metrics.gauge(name, value);
    }

    private static int number(MountState state) {
        return switch (state) {
            case LIVE -> 0;
            case STALE -> 1;
            case EMPTY -> 2;
            case DEAD -> 3;
        };
    }

    private long reported(ToLongFunction<ScanReport> number) {
        ScanReport report = last;
        return report == null ? 0 : number.applyAsLong(report);
    }

    private Duration age() {
        ScanReport report = last;
        return Duration.between(report == null ? started : report.at(), clock.instant());
    }

    /** In the scanner's thread. */
    private void scan() {
        try {
            ScanReport report = watch.scan();
            last = report;
            errors.addAndGet(report.errors());
            context.runInCoordinatorThread(() -> scanned(report));
            watch.pause(rest(report));
            scanner.execute(this::scan);
        } catch (InterruptedException | CancellationException | RejectedExecutionException e) {
            scanner.shutdown(); // the job is ending
        } catch (RuntimeException | Error e) {
            failure = e; // thrown by the next tick, in the thread whose failure ends the job
        }
    }

    /** After a long scan the pause is as long, so that watching takes no more than half of a processor. */
    private Duration rest(ScanReport report) {
        Duration took = report.took().compareTo(LONGEST_REST) < 0 ? report.took() : LONGEST_REST;
        return took.compareTo(scanInterval) > 0 ? took : scanInterval;
    }

    private void scanned(ScanReport report) {
        mount.scanned(report).ifPresent(this::report);
        int number = contracts.getAsInt();
        if (number > reportedContracts) {
            reportedContracts = number;
            report(new ArrivalNotice.ContractsSeen(number));
        }
        handOut();
    }

    private void tick(Instant now, @Nullable Throwable clockFailure) {
        Throwable broken = clockFailure == null ? failure : clockFailure;
        if (broken != null) {
            throw new FlinkRuntimeException("watching the inbox failed", broken);
        }
        mount.tick(watch.lastAnswer(), now).ifPresent(this::report);
        handOut();
    }

    private void report(ArrivalNotice notice) {
        pending.add(splits(List.of(notice)));
    }

    private void handOut() {
        pending.add(splits(units.form(memory.take())));
        memory.handedOut(pending.weight());
    }

    private Collection<InboxSplit> splits(List<ArrivalNotice> notices) {
        List<InboxSplit> splits = new ArrayList<>(notices.size());
        for (ArrivalNotice notice : notices) {
            splits.add(new InboxSplit("inbox-" + nextSplit++, notice));
        }
        return splits;
    }

    @Override
    public void handleSplitRequest(int subtask, @Nullable String host) {
        pending.request(subtask);
        memory.handedOut(pending.weight());
    }

    @Override
    public void addSplitsBack(List<InboxSplit> splits, int subtask) {
        pending.addBack(splits, subtask);
        memory.handedOut(pending.weight());
    }

    @Override
    public void addReader(int subtask) {
        // readers ask when they have nothing to do
    }

    @Override
    public InboxState snapshotState(long checkpoint) {
        InboxMemory.Snapshot moment = memory.freeze();
        pending.keep(splits(units.form(moment.notices())));
        memory.handedOut(pending.weight());
        Optional<MountState> reported = mount.reported();
        return new InboxState(moment.files(), pending.snapshot(), nextSplit, reported, watch.sentinelSeen());
    }

    @Override
    public void close() {
        scanner.shutdownNow(); // not waited for: it may hang in a dead mount
        watch.close();
    }
}
