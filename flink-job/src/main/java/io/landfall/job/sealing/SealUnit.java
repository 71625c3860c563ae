package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.FileProgress;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.rows.RowSummary;
import io.landfall.engine.manifest.Manifest;
import io.landfall.engine.storage.FileResult;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonTypeInformation;
import io.landfall.job.event.StateNames;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.commit.CatchUp;
import io.landfall.job.landing.commit.FailUnit;
import io.landfall.job.landing.commit.WriteLedger;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.unit.LandUnit;
import io.landfall.job.storage.SplitDone;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.typeutils.ResultTypeQueryable;
import org.apache.flink.streaming.api.TimerService;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;

/**
 * Collects the results of a unit's splits and seals its files when the last one is there. Its state is the splits of units on
 * their way.
 */
public final class SealUnit extends KeyedProcessFunction<String, SplitDone, StageEvent>
        implements ResultTypeQueryable<StageEvent> {
    private static final long serialVersionUID = 1L;

    /** How long to wait until the next look at what SQL makes of a file, or at an earlier generation. */
    private static final long LOOK_AGAIN_MILLIS = 50;

    private final JobSettings settings;
    private transient MapState<Integer, SplitDone> splits;
    private transient Hdfs hdfs;
    private transient JudgeFiles files;
    private transient WriteLedger ledger;
    private transient FailUnit failing;
    private transient LandUnit landing;
    private transient SqlInBackground sql;

    /** Seals below the root of these settings. */
    @SuppressWarnings("NullAway.Init") // open() fills the transient fields
    public SealUnit(JobSettings settings) {
        this.settings = settings;
    }

    @Override
    public void open(OpenContext context) throws IOException {
        splits = getRuntimeContext()
                .getMapState(new MapStateDescriptor<>(
                        StateNames.FINISHED_SPLITS, Types.INT, JsonTypeInformation.of(SplitDone.class)));
        Clock clock = Clock.systemUTC();
        hdfs = Hdfs.connect(settings.hdfs());
        files = new JudgeFiles(hdfs);
        ledger = new WriteLedger(hdfs, clock);
        failing = new FailUnit(hdfs, clock);
        landing = new LandUnit(settings, hdfs, clock);
        sql = new SqlInBackground(hdfs, settings);
    }

    @Override
    @SuppressWarnings("NullAway") // open() may have failed
    public void close() {
        if (sql != null) {
            sql.close();
        }
    }

    @Override
    public void processElement(SplitDone done, Context context, Collector<StageEvent> out) throws Exception {
        if (done.failure().isPresent()) {
            fail(done.unit(), done.failure().get(), out);
            splits.clear();
            return;
        }
        splits.put(done.split(), done);
        List<SplitDone> known = new ArrayList<>();
        splits.values().forEach(known::add);
        boolean waits = known.size() < done.splits() && !done.files().isEmpty();
        // An admin may have failed the file: then no other split may ever come, and nothing must be kept for it.
        if (waits && hdfs.ledger().entries(done.unit()).isEmpty()) {
            if (isTyped(done)) {
                sql.prepare();
            }
            if (!done.unit().isOfMany()) {
                out.collect(progress(done, known));
            }
            return;
        }
        seal(done, known, context, out);
    }

    @Override
    public void onTimer(long time, OnTimerContext context, Collector<StageEvent> out) throws Exception {
        List<SplitDone> known = new ArrayList<>();
        splits.values().forEach(known::add);
        if (!known.isEmpty()) {
            seal(known.get(0), known, context, out);
        }
    }

    private void seal(SplitDone done, List<SplitDone> known, Context context, Collector<StageEvent> out)
            throws IOException {
        Optional<Claims> sealed;
        try {
            Optional<List<LedgerEntry>> before = hdfs.ledger().entries(done.unit());
            if (before.isPresent()) {
                WriteLedger.leaveQueue(hdfs, done.unit(), before.get());
                WriteLedger.events(before.get()).forEach(out::collect);
            }
            sealed = before.isPresent()
                    ? Optional.of(CatchUp.one(hdfs, done.unit().dataset()))
                    : sealIfReady(done, known);
        } catch (IOException | RuntimeException e) {
            fail(done.unit(), LostFile.failure("sealing", e), out);
            splits.clear();
            return;
        }
        if (sealed.isEmpty()) {
            lookAgain(context);
            return;
        }
        landing.landAll(sealed.get()).forEach(out::collect);
        splits.clear();
    }

    private Optional<Claims> sealIfReady(SplitDone done, List<SplitDone> known) throws IOException {
        if (new FileHistory(hdfs).awaitsEarlier(done.unit())) {
            return Optional.empty();
        }
        Manifest manifest = RecentManifests.read(hdfs, done.manifest());
        DatasetContract contract = files.contract(manifest);
        Map<String, FileResult> results = results(known);
        if (contract.sql().isPresent()) {
            Optional<Map<String, FileResult>> computed = sql.results(manifest, contract, results);
            if (computed.isEmpty()) {
                return Optional.empty();
            }
            computed.get()
                    .forEach((id, after) -> results.merge(
                            id,
                            after,
                            (typed, any) -> after.plus(typed.findings()).plusFigures(typed.figures())));
        }
        Map<String, RowSummary> summaries = new HashMap<>();
        results.forEach((id, result) -> result.summary().ifPresent(summary -> summaries.put(id, summary)));
        Claims sealed = ledger.seal(done.unit(), files.entries(manifest, results), summaries);
        if (contract.sql().isPresent()) {
            removeTyped(known);
        }
        return Optional.of(sealed);
    }

    private void lookAgain(Context context) {
        TimerService timers = context.timerService();
        timers.registerProcessingTimeTimer(timers.currentProcessingTime() + LOOK_AGAIN_MILLIS);
    }

    /** Typed rows are of no use once SQL went over them. What a failure leaves of them here, the janitor removes. */
    private void removeTyped(List<SplitDone> known) throws IOException {
        for (SplitDone split : known) {
            if (isTyped(split)) {
                hdfs.delete(typed(split));
            }
        }
    }

    private static String typed(SplitDone split) {
        return Layout.typed(split.unit(), split.date(), split.split());
    }

    /** Whether SQL still has to go over its rows. */
    private static boolean isTyped(SplitDone split) {
        return split.files().stream()
                .flatMap(file -> file.ranges().stream())
                .flatMap(range -> range.parts().stream())
                .anyMatch(part -> part.path().equals(typed(split)));
    }

    private void fail(UnitRef unit, Failure why, Collector<StageEvent> out) throws IOException {

        WriteLedger.events(failing.fail(unit, why)).forEach(out::collect);
        landing.landAll(CatchUp.one(hdfs, unit.dataset())).forEach(out::collect);
    }

    /** Results by file; those of a file in several splits come together. */
    private static Map<String, FileResult> results(List<SplitDone> known) {
        known.sort(Comparator.comparingInt(SplitDone::split));
        Map<String, FileResult> results = new HashMap<>();
        for (SplitDone split : known) {
            for (FileResult file : split.files()) {
                results.merge(file.file().fileId(), file, FileResult::followedBy);
            }
        }
        return results;
    }

    private static StageEvent progress(SplitDone done, List<SplitDone> known) {
        FileRef file = done.files().get(0).file();
        long rows = known.stream()
                .flatMap(split -> split.files().stream())
                .flatMap(of -> of.ranges().stream())
                .mapToLong(range -> range.rows().read())
                .sum();
        return new StageEvent(
                file.key() + "-progress-" + known.size(),
                file.fileId(),
                StageEvent.FLINK_JOB,
                Clock.systemUTC().instant(),
                EventType.FILE_PROGRESS.sequence(),
                new FileProgress(file, known.size(), done.splits(), rows));
    }

    @Override
    public TypeInformation<StageEvent> getProducedType() {
        return JsonTypeInformation.of(StageEvent.class);
    }
}
