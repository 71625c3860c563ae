package io.landfall.cli.start;

import io.landfall.cli.context.LocalContext;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Shutdown;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends everything that runs. */
@Command(
        name = "down",
        description = {
            "Stops the streaming job with a savepoint and ends every process.",
            "The data stay; ./landfall up goes on from there. ./landfall down report and ./landfall up report start only the report"
                    + " service anew."
        })
public final class DownCommand implements Callable<Integer> {
    private final LocalContext context;

    @Parameters(
            arity = "0..*",
            paramLabel = "process",
            description = "Only these processes, until up starts them; the job goes on.")
    private List<String> processes = new ArrayList<>();

    public DownCommand(LocalContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        LandfallSystem system = context.system();
        ProcessNames.check(system, processes);
        return CommandLock.holding(system.settings().var("run"), "down", () -> {
            Shutdown shutdown = new Shutdown(system, context.terminal());
            if (processes.isEmpty()) {
                shutdown.down();
            } else {
                shutdown.down(processes);
            }
            return 0;
        });
    }
}
