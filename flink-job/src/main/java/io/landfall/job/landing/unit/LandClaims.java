package io.landfall.job.landing.unit;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.job.blocking.BlockingAsyncFunction;
import io.landfall.job.config.JobSettings;
import io.landfall.job.correction.LandCorrection;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.SplitHandOver;
import java.time.Clock;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;

/** The landing stage: lands each claimed unit, or the files that it corrects. */
public final class LandClaims {
    private static final int UNITS_AT_ONCE = 4;

    private LandClaims() {}

    /** The stage's function for the graph. Datasets take turns. */
    public static AsyncFunction<Claim, StageEvent> land(JobSettings settings, SplitHandOver handOver) {
        return new BlockingAsyncFunction<>(
                settings, UNITS_AT_ONCE, (Claim claim) -> claim.unit().dataset(), hdfs -> {
                    LandUnit units = new LandUnit(settings, hdfs, Clock.systemUTC(), handOver);
                    LandCorrection corrections = new LandCorrection(settings, hdfs, Clock.systemUTC(), units::land);
                    return claim -> isCorrection(claim) ? corrections.land(claim) : units.land(claim);
                });
    }

    /** Spreads the units of a dataset over the tasks. The same unit, and all generations of a single file, meet in one. */
    public static String key(Claim claim) {
        return claim.unit().isOfMany() ? claim.unit().id() : claim.unit().file().fileId();
    }

    private static boolean isCorrection(Claim claim) {
        return !claim.unit().isOfMany()
                && CorrectionName.matches(
                        claim.about(), claim.files().get(0).file().name());
    }
}
