package io.landfall.deployer.status;

import io.landfall.deployer.Connections;
import io.landfall.deployer.health.ServiceStates.KnownState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Landfall that the commands are for: the local run, or one on a swarm. */
public interface Installation {
    /** How its parts are reached. */
    Connections connections();

    /** Folder of the contracts. */
    Path datasets();

    /** Folder that keeps copies of releases. */
    Path releases();

    /** The release that {@code redeploy} takes without a name; empty: the one in the deployer's image. */
    Optional<Path> builtJob() throws IOException;

    /** Whether a process runs, as far as that is known here. */
    boolean isRunning(String process) throws IOException;

    /** Whether a process has no work, and starts by itself when it gets some. */
    default boolean rests(String process) throws IOException {
        return false;
    }

    /**
     * The processes to show.
     *
     * @param services what is known of the services' state
     */
    List<ProcessStatus> processes(Map<String, KnownState> services) throws IOException;

    /** The inbox, if it can be read here. */
    Optional<Path> inbox();

    /** The outbox, if it can be used here. */
    Optional<Path> outbox();

    /** What is wrong with the folders, the disk and the supervision of this machine, one line each. */
    List<String> machineProblems() throws IOException;

    /** Documents in the outbox, if it can be read here. */
    List<ReportFile> reports() throws IOException;

    String logCommand(String process);
}
