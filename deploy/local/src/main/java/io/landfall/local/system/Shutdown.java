package io.landfall.local.system;

import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.process.ProcessSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stops the streaming job with its state kept, then ends every process, the last of the data's way first. */
public final class Shutdown {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final LandfallSystem system;
    private final Terminal terminal;

    public Shutdown(LandfallSystem system, Terminal terminal) {
        this.system = system;
        this.terminal = terminal;
    }

    /** Ends whatever runs, be it all, half or nothing of the system. */
    public void down() throws IOException, InterruptedException {
        // Under systemd, the end of the supervisor kills whatever is left.
        reportEnd(endSupervised() + end(LandfallSystem.SUPERVISOR));
    }

    /** Ends everything but the supervisor, which calls this. */
    public void downAsSupervisor() throws IOException, InterruptedException {
        int ended = endSupervised();
        if (ended > 0) {
            reportEnd(ended);
        }
        system.table().forget(LandfallSystem.SUPERVISOR);
    }

    private int endSupervised() throws IOException, InterruptedException {
        // First, since it would start the job again.
        int ended = end(LandfallSystem.DEPLOYER);
        stopJob();
        List<ProcessSpec> processes = system.everyProcess();
        for (int i = processes.size() - 1; i >= 0; i--) {
            if (!processes.get(i).name().equals(LandfallSystem.SUPERVISOR)) {
                ended += end(processes.get(i).name());
                system.table().removeTemporaryFiles(processes.get(i));
            }
        }
        return ended;
    }

    private void reportEnd(int ended) {
        terminal.say(
                ended == 0
                        ? "nothing was running"
                        : "everything has ended; the data stay in "
                                + system.settings().var());
    }

    public void down(List<String> processes) throws IOException, InterruptedException {
        if (processes.contains(LandfallSystem.SUPERVISOR)) {
            throw Refusal.wrongInput("the supervisor ends only together with all processes: ./landfall down");
        }
        for (String process : processes) {
            if (end(process) == 0) {
                terminal.say("%s does not run".formatted(terminal.strong("%-12s".formatted(process))));
            }
        }
    }

    /** Ends a process. Returns how many ran: one or none. */
    private int end(String name) throws IOException, InterruptedException {
        boolean ran = system.table().find(name).isPresent();
        boolean graceful = name.equals(LandfallSystem.MOUNT)
                ? endMount(ran)
                : system.table().stop(name, PATIENCE);
        if (ran) {
            terminal.say("%s %s"
                    .formatted(
                            terminal.strong("%-12s".formatted(name)),
                            graceful
                                    ? "ended"
                                    : terminal.busy(
                                            "ended by force: it did not end within " + PATIENCE.toSeconds() + " s")));
        }
        return ran ? 1 : 0;
    }

    private boolean endMount(boolean runs) throws IOException, InterruptedException {
        CloudMount cloud = system.settings().cloud();
        int left = cloud.uploads().await(runs ? PATIENCE : Duration.ZERO);
        if (left > 0) {
            terminal.complain("files that are not in the cloud yet: " + left + "; the next start uploads them");
        }
        boolean graceful = system.table().stop(LandfallSystem.MOUNT, PATIENCE);
        cloud.unmount();
        return graceful;
    }

    private void stopJob() throws IOException, InterruptedException {
        if (system.table().find("jobmanager").isEmpty()) {
            return;
        }
        try {
            for (String needed : List.of("taskmanager", "namenode", "datanode")) {
                if (system.table().find(needed).isEmpty()) {
                    terminal.say(
                            "%s has no savepoint, since the %s does not run; the next start uses the last checkpoint"
                                    .formatted(terminal.strong("%-12s".formatted("job")), needed));
                    return;
                }
            }
            Optional<String> savepoint = system.job(terminal::say).stop();
            savepoint.ifPresent(path -> terminal.say(
                    "%s stopped, its state is in %s".formatted(terminal.strong("%-12s".formatted("job")), path)));
        } catch (IOException e) {
            terminal.complain(
                    "the job can't be stopped (" + e.getMessage() + "); the next start uses its last checkpoint");
        }
    }
}
