package io.landfall.job.event;

/**
 * The names of operators' state in savepoints and checkpoints. They never change: under a new name an operator starts empty,
 * and Flink reports no error.
 */
public final class StateNames {
    /** The finished splits of a unit that is not sealed yet. */
    public static final String FINISHED_SPLITS = "splits";

    /** The event time of each partition of a window's topic. */
    public static final String TOPIC_CLOCK = "clock";

    /** The number of rows that arrived after their window had ended. */
    public static final String LATE_ROWS = "rows";

    private StateNames() {}
}
