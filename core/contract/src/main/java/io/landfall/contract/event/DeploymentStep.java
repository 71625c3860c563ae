package io.landfall.contract.event;

/** How far the deployer is with a {@link DeploymentVerb}. */
public enum DeploymentStep {
    /** The command is accepted. Others are rejected until it has ended. */
    REQUESTED,
    /** All checks that are possible before the job stops have passed. */
    CHECKED,
    /** The job is writing a savepoint. */
    STOPPING,
    /** The job has ended, and its savepoint is complete. */
    STOPPED,
    /** The job is being started. */
    STARTING,
    /** All tasks are running; now the release must prove that it works. */
    RUNNING,
    /** It failed; the previous release is being started from the savepoint. */
    RETURNING,
    /** Ended successfully. */
    KEPT(true),
    /** Ended with a rollback: the previous release is running again. */
    RETURNED(true),
    /** Ended without stopping the job. */
    REFUSED(true);

    private final boolean last;

    DeploymentStep() {
        this(false);
    }

    DeploymentStep(boolean last) {
        this.last = last;
    }

    /** Whether this is a final step. */
    public boolean isLast() {
        return last;
    }
}
