package org.apache.cassandra.security;

import org.apache.cassandra.config.DatabaseDescriptor;

/**
 * Replaces Cassandra's class of this name, so it comes first on the class path. Cassandra 5.0 installs a security
 * manager at each start, which Java refuses since version 24 (JEP 486). That manager only confines user-defined
 * functions, and they are disabled on this node. Delete this class when a release of Cassandra starts without it.
 */
public final class ThreadAwareSecurityManager {
    private ThreadAwareSecurityManager() {}

    /** Called by {@code CassandraDaemon}. Refuses a configuration that would need the security manager. */
    public static void install() {
        if (DatabaseDescriptor.enableUserDefinedFunctions()) {
            throw new IllegalStateException(
                    "This Java cannot confine user-defined functions; set user_defined_functions_enabled to false");
        }
    }
}
