package io.landfall.history.unusual;

import io.landfall.contract.message.Message;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * One way in which a file differs from its usual neighbours.
 *
 * @param isSharedBy whether another file differs from them in the same way
 * @param mayBeCut whether it lacks rows or days that its neighbours steadily have
 */
record Finding(Message reason, Predicate<Profile> isSharedBy, boolean mayBeCut) {
    private static final double MIN_SHARED_PART = 0.7;

    Finding(Message reason, Predicate<Profile> isSharedBy) {
        this(reason, isSharedBy, false);
    }

    /**
     * A finding that other files share if they go most of the way from the usual figure to the file's.
     *
     * @param figure NaN for a file that lacks it
     */
    static Finding of(Message reason, Profile file, ToDoubleFunction<Profile> figure, double usual) {
        double difference = figure.applyAsDouble(file) - usual;
        return new Finding(reason, other -> (figure.applyAsDouble(other) - usual) / difference >= MIN_SHARED_PART);
    }

    Finding cutIf(boolean isShort) {
        return new Finding(reason, isSharedBy, isShort);
    }

    /** Equal for reasons of one check and column. */
    static String kindOf(Message reason) {
        return reason.code() + ":" + reason.values().getOrDefault("column", "");
    }

    /** Whether a file in doubt was marked for the same difference. */
    boolean isReasonOf(Doubted other) {
        return other.kinds().contains(kindOf(reason)) && isSharedBy.test(other.profile());
    }
}
