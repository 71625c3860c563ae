package org.apache.flink.core.security;

import org.apache.flink.configuration.ClusterOptions;
import org.apache.flink.configuration.ClusterOptions.UserSystemExitMode;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.IllegalConfigurationException;

/**
 * Replaces Flink's class of this name, which {@code deploy/images/flink} removes from its jar. Flink 2.3 resets the security
 * manager before each exit, and Java refuses that since version 24 (JEP 486). So a JobManager or TaskManager would stay alive
 * after a fatal error, and never be restarted. Delete this class when a release of Flink exits without that call.
 */
public final class FlinkSecurityManager {
    private static volatile boolean halts;

    private FlinkSecurityManager() {}

    /** Refuses a configuration that would need the security manager. */
    public static void setFromConfiguration(Configuration configuration) {
        if (configuration.get(ClusterOptions.INTERCEPT_USER_SYSTEM_EXIT) != UserSystemExitMode.DISABLED) {
            throw new IllegalConfigurationException(
                    "This Java cannot intercept an exit; remove " + ClusterOptions.INTERCEPT_USER_SYSTEM_EXIT.key());
        }
        halts = configuration.get(ClusterOptions.HALT_ON_FATAL_ERROR);
    }

    /** Flink calls this before the code of a job. Exits are not intercepted, so there is nothing to do. */
    public static void monitorUserSystemExitForCurrentThread() {}

    /** Flink calls this after the code of a job. */
    public static void unmonitorUserSystemExitForCurrentThread() {}

    public static void forceProcessExit(int exitCode) {
        if (halts) {
            Runtime.getRuntime().halt(exitCode);
        }
        System.exit(exitCode);
    }
}
