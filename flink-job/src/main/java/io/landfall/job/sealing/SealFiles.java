package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.CatchUp;
import io.landfall.job.ledger.FailUnit;
import io.landfall.job.ledger.WriteLedger;
import io.landfall.job.storage.SplitDone;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Seals the files of a unit whose splits are stored, or fails them. Not safe for several threads. */
public final class SealFiles implements AutoCloseable {
    private final Hdfs hdfs;
    private final JudgeFiles files;
    private final WriteLedger ledger;
    private final FailUnit failing;
    private final SqlInBackground sql;
    private final KeysInBackground keys;
    private final Consumer<FileResult> onResult;

    /** Also passes on the final result of each file, before it is judged. */
    public SealFiles(JobSettings settings, Hdfs hdfs, Clock clock, Consumer<FileResult> onResult) {
        this.onResult = onResult;
        this.keys = new KeysInBackground(hdfs);
        this.hdfs = hdfs;
        this.files = new JudgeFiles(hdfs);
        this.ledger = new WriteLedger(hdfs, clock);
        this.failing = new FailUnit(hdfs, clock);
        this.sql = new SqlInBackground(hdfs, settings);
    }

    /** Prepares for the unit of a split, while its others are on their way. */
    void expect(SplitDone done) {
        if (!typed(done).isEmpty()) {
            sql.prepare(done.unit().dataset());
        }
    }

    /**
     * Seals the unit of a split.
     *
     * @param known all of its splits
     * @return its events, and the claims that follow; empty while its keys are compared, its SQL runs or an earlier generation is open
     */
    public Optional<Claims> seal(SplitDone done, List<SplitDone> known) throws IOException {
        if (sql.isBusyWith(done.unit())) {
            return Optional.empty(); // each unit of a backlog asks many times a second, which HDFS must not notice
        }
        try {
            Optional<List<LedgerEntry>> before = hdfs.ledger().entries(done.unit());
            if (before.isEmpty()) {
                return sealIfReady(done, known);
            }
            WriteLedger.leaveQueue(hdfs, done.unit(), before.get());
            return Optional.of(closed(done.unit(), before.get()));
        } catch (IOException | RuntimeException e) {
            return Optional.of(fail(done.unit(), LostFile.failure("sealing", e)));
        }
    }

    /** Fails the files of a unit; returns their events, and the claims that follow. */
    public Claims fail(UnitRef unit, Failure why) throws IOException {
        return closed(unit, failing.fail(unit, why));
    }

    private Claims closed(UnitRef unit, List<LedgerEntry> entries) throws IOException {
        keys.forget(unit);
        Claims following = CatchUp.one(hdfs, unit.dataset());
        return new Claims(
                following.claims(),
                Stream.concat(WriteLedger.events(entries).stream(), following.events().stream())
                        .toList());
    }

    private Optional<Claims> sealIfReady(SplitDone done, List<SplitDone> known) throws IOException {
        if (new FileHistory(hdfs).awaitsEarlier(done.unit())) {
            return Optional.empty();
        }
        Manifest manifest = RecentManifests.read(hdfs, done.manifest());
        DatasetContract contract = files.contract(manifest);
        Optional<List<SplitDone>> checked = keys.checked(manifest, contract, known);
        if (checked.isEmpty()) {
            return Optional.empty();
        }
        Map<String, FileResult> results = results(checked.get());
        Map<String, FileResult> forSql = new HashMap<>(results);
        forSql.values().removeIf(result -> manifest.sql().isEmpty() && !result.mayBreakRules());
        if (!forSql.isEmpty()) {
            Optional<Map<String, FileResult>> computed = sql.results(manifest, contract, forSql);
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
        results.forEach(
                (id, result) -> result.summary().ifPresent(summary -> summaries.put(id, summary.validated(contract))));
        results.values().forEach(onResult);
        Claims sealed = ledger.seal(done.unit(), files.entries(manifest, results), summaries);
        removeTyped(checked.get());
        keys.forget(done.unit());
        return Optional.of(sealed);
    }

    /** Typed rows are of no use once SQL went over them. What a failure leaves of them here, the janitor removes. */
    private void removeTyped(List<SplitDone> known) throws IOException {
        for (SplitDone split : known) {
            for (String part : typed(split)) {
                hdfs.delete(part);
            }
        }
    }

    /** The parts that SQL still has to go over. Only they have {@linkplain Layout#typed temporary names}. */
    private static List<String> typed(SplitDone split) {
        return split.parts().filter(path -> path.endsWith(".tmp")).toList();
    }

    /** Results by file; those of a file in several splits come together. */
    static Map<String, FileResult> results(List<SplitDone> known) {
        known.sort(Comparator.comparingInt(SplitDone::split));
        Map<String, FileResult> results = new HashMap<>();
        for (SplitDone split : known) {
            for (FileResult file : split.files()) {
                results.merge(file.file().fileId(), file, FileResult::followedBy);
            }
        }
        return results;
    }

    @Override
    public void close() {
        keys.close();
        sql.close();
    }
}
