package io.landfall.deployer.flink;

/** A process could not be started, ended by itself, or did not become ready in time. The message says why. */
public final class StartException extends Exception {
    public StartException(String message) {
        super(message);
    }

    /** Takes what the admin should read, and what caused it. */
    public StartException(String message, Throwable cause) {
        super(message, cause);
    }
}
