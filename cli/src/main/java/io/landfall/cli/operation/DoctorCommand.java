package io.landfall.cli.operation;

import io.landfall.cli.context.LocalContext;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.doctor.Diagnosis;
import io.landfall.local.doctor.Doctor;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Prints the results of {@link Doctor}. */
@Command(
        name = "doctor",
        description = {
            "Checks Java, memory, disk, ports, folders, mount and settle time, LibreOffice and fonts, proxy, Telegram, SMTP"
                    + " and the age of the last backup, and says how to mend each.",
            "It changes nothing, sends no message, and contacts only services that the settings name."
                    + " Exit code 1 if there is a problem; warnings don't count."
        })
public final class DoctorCommand implements Callable<Integer> {
    private final LocalContext context;
    private boolean hasProblem;

    public DoctorCommand(LocalContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Doctor.examine(context.system(), this::print);
        return hasProblem ? Refusal.BROKEN : 0;
    }

    private void print(Diagnosis found) {
        Terminal terminal = context.terminal();
        hasProblem |= found.level() == Diagnosis.Level.PROBLEM;
        String mark = switch (found.level()) {
            case OK -> terminal.good("ok     ");
            case WARNING -> terminal.busy("warning");
            case PROBLEM -> terminal.bad("problem");
        };
        String text = found.text().lines().map(Terminal::plain).collect(Collectors.joining("\n" + " ".repeat(22)));
        terminal.say("%s  %-12s %s".formatted(mark, found.check(), text));
    }
}
