package io.landfall.job;

import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.testutils.MiniClusterResource;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.jspecify.annotations.Nullable;

/** One TaskManager for all tests of a JVM. It starts at its first use. */
final class SharedFlink {
    /** A job takes two. The others keep a job that a failed test has left from blocking later tests. */
    private static final int SLOTS = 6;

    private static @Nullable MiniCluster cluster;

    private SharedFlink() {}

    static synchronized MiniCluster cluster() throws Exception {
        if (cluster == null) {
            MiniClusterResource flink = new MiniClusterResource(new MiniClusterResourceConfiguration.Builder()
                    .setNumberTaskManagers(1)
                    .setNumberSlotsPerTaskManager(SLOTS)
                    .build());
            flink.before();
            Runtime.getRuntime().addShutdownHook(new Thread(flink::after));
            cluster = flink.getMiniCluster();
        }
        return cluster;
    }
}
