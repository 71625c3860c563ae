package io.landfall.bot.page.campaign;

import io.landfall.bot.page.picture.RunLimits;
import io.landfall.contract.internal.formula.Value;

/** The highest and lowest reading of a channel in a run, a named figure of the run, or why they are not shown. */
public sealed interface Extremes {
    /** Of equal readings, the first one counts. */
    record Found(double max, RunLimits.When maxAt, double min, RunLimits.When minAt) implements Extremes {}

    /** The value of a named figure. */
    record Calculated(Value value) implements Extremes {}

    /** Each has a text {@code campaign.lacking.<name>}. */
    enum Lacking implements Extremes {
        NO_READINGS,
        /** Its values had another formula or unit. */
        OUTDATED,
        /** The publisher has not dealt with the run yet. */
        AWAITED,
        /** The next request goes on with it. */
        LATER,
        UNPUBLISHED,
        TOO_LARGE
    }
}
