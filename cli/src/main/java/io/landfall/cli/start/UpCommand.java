package io.landfall.cli.start;

import io.landfall.cli.context.LocalContext;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Starts everything that does not run. */
@Command(
        name = "up",
        description = {
            "Starts every process that does not run, and the streaming job.",
            "Processes keep running when the terminal is closed, and a supervisor restarts those that die. When one of them can't start, all that this call"
                    + " started is ended again. After ./landfall down the job goes on from where it was."
        })
public final class UpCommand implements Callable<Integer> {
    private final LocalContext context;

    @Parameters(
            arity = "0..*",
            paramLabel = "process",
            description = "Only these processes, also those that are not always needed, such as sample-apis.")
    private List<String> processes = new ArrayList<>();

    public UpCommand(LocalContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        LandfallSystem system = context.system();
        Launcher launcher = new Launcher(system, context.terminal());
        ProcessNames.check(system, processes);
        CommandLock.holding(system.settings().var("run"), "up", () -> {
            if (processes.isEmpty()) {
                launcher.up();
            } else {
                launcher.up(processes);
            }
            return 0;
        });
        if (!processes.isEmpty()) {
            return 0;
        }
        Addresses.of(system).forEach(context.terminal()::say);
        WayIn.print(
                context,
                system,
                context.terminal().isLive() || !context.environment().containsKey("JOURNAL_STREAM"));
        return 0;
    }
}
