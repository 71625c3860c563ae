package io.landfall.contract.layout;

/** The names that the deployer and the job share for the migration from Landfall 0.1. Paths are below the HDFS root. */
public final class LegacyLayout {
    /** Name of the migration's job in Flink, and the only argument of the main method that submits it. */
    public static final String JOB = "migrate-from-0.1";

    /** Folder to which everything in the format of 0.1 is moved, under its old path. */
    public static final String ARCHIVE = "archive/0.1";

    /** What the job has done, as lines for the admin. */
    public static final String SUMMARY = ARCHIVE + "/migration/summary.txt";

    /** The deployer moves the summary here when the job has finished, and thus published all its events. */
    public static final String DONE = "control/migrated-from-0.1.txt";

    private LegacyLayout() {}
}
