package io.landfall.cli.start;

import io.landfall.contract.dataset.NearestName;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.system.LandfallSystem;
import java.util.List;

/** Checks names of processes that people type. */
final class ProcessNames {
    private ProcessNames() {}

    /** Refuses names that no process has. */
    static void check(LandfallSystem system, List<String> processes) {
        List<String> names =
                system.everyProcess().stream().map(ProcessSpec::name).toList();
        for (String process : processes) {
            if (!names.contains(process)) {
                throw Refusal.wrongInput("there is no process " + Terminal.plain(process)
                        + NearestName.hint(process, names) + "\nthere are " + String.join(", ", names));
            }
        }
    }
}
