package io.landfall.cli.start;

import io.landfall.cli.context.LocalContext;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.supervision.Supervisor;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.Launcher;
import io.landfall.local.system.SavedSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Runs the supervisor in the foreground. */
@Command(
        name = "serve",
        description = {
            "Starts every process and stays in the foreground. A process that dies or no longer answers is started again.",
            "Ctrl-C, SIGTERM and ./landfall down stop the job with a savepoint and end everything."
        })
public final class ServeCommand implements Callable<Integer> {
    private final LocalContext context;

    public ServeCommand(LocalContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        LandfallSystem system = context.system();
        Supervisor supervisor = CommandLock.holding(system.settings().var("run"), "serve", () -> start(system));
        if (supervisor.awaitReady()) {
            context.terminal().say("Landfall is ready.");
            Addresses.of(system).forEach(context.terminal()::say);
            WayIn.print(context, system, context.terminal().isLive());
        }
        Thread.currentThread().join(); // the supervisor ends the process
        return 0;
    }

    private Supervisor start(LandfallSystem system) throws IOException {
        Optional<RunningProcess> other = system.table().find(LandfallSystem.SUPERVISOR);
        if (other.isPresent()) {
            throw Refusal.broken("Landfall runs already, under the supervisor with pid "
                    + other.get().pid() + "; ./landfall down first");
        }
        new Launcher(system, context.terminal()).leaveToSupervisor();
        system.table().enterThisProcess(LandfallSystem.SUPERVISOR);
        Supervisor supervisor = new Supervisor(
                new SavedSettings(context.home(), system.settings().var()), context.terminal());
        supervisor.start();
        return supervisor;
    }
}
