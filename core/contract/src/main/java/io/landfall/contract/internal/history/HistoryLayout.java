package io.landfall.contract.internal.history;

/** Where histories are, below the HDFS root. */
public final class HistoryLayout {
    public static final String FOLDER = "history";

    /** HDFS limits the number of files in a folder. */
    private static final int CHANGES_PER_FOLDER = 10_000;

    private HistoryLayout() {}

    public static String change(String dataset, long number) {
        return FOLDER + "/" + dataset + "/changes/" + number / CHANGES_PER_FOLDER + "/" + number + ".json";
    }

    public static String snapshots(String dataset) {
        return FOLDER + "/" + dataset + "/snapshots";
    }
}
