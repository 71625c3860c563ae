package io.landfall.local.process;

import java.util.ArrayList;
import java.util.List;

/** The share of the processor that a process gets while others need it too. Each may use all time that is free. */
public enum Priority {
    NORMAL(0),
    /** About a third of a normal share. With much less, a process hardly advances while several others are busy. */
    LOW(5),
    LOWEST(19);

    private final int niceness;

    Priority(int niceness) {
        this.niceness = niceness;
    }

    /**
     * What stands before a command to run it in a session of its own, as far as the system has the programs. Linux may divide time by
     * session first, so that {@code nice} alone yields to no other server (autogroup in sched(7)).
     */
    List<String> prefix() {
        List<String> command = new ArrayList<>();
        Program.find("setsid").ifPresent(setsid -> command.add(setsid.file().toString()));
        if (this == NORMAL) {
            return command;
        }
        if (!command.isEmpty()) {
            command.addAll(List.of(
                    "/bin/sh", "-c", "echo " + niceness + " 2>/dev/null >/proc/self/autogroup; exec \"$@\"", "sh"));
        }
        Program.find("nice")
                .ifPresent(nice -> command.addAll(List.of(nice.file().toString(), "-n", Integer.toString(niceness))));
        return command;
    }
}
