package io.landfall.deployer.command;

import io.landfall.deployer.terminal.Refusal;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The command line. */
@Command(
        name = "./landfall",
        synopsisSubcommandLabel = "<verb>",
        description = "Controls Landfall. Every command has --help.")
public final class LandfallCommand implements Callable<Integer> {
    // Read by picocli, for every verb.
    @SuppressWarnings("UnusedVariable")
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this.")
    private boolean help;

    private LandfallCommand() {}

    /** The command line with the commands for a running Landfall; others can be added. */
    public static CommandLine line(CommandContext context) {
        return new CommandLine(new LandfallCommand())
                .addSubcommand(new StatusCommand(context))
                .addSubcommand(new ApplyCommand(context))
                .addSubcommand(new AcceptCommand(context))
                .addSubcommand(new AnswerCommand(context))
                .addSubcommand(new ContractsCommand(context))
                .addSubcommand(new FetchCommand(context))
                .addSubcommand(new SendCommand(context))
                .addSubcommand(new ReprocessCommand(context))
                .addSubcommand(new PauseCommand(context))
                .addSubcommand(new ResumeCommand(context))
                .addSubcommand(new IncludeCommand(context))
                .addSubcommand(new FailCommand(context))
                .addSubcommand(new WithdrawCommand(context))
                .addSubcommand(new VerifyCommand(context))
                .addSubcommand(new JanitorCommand(context))
                .addSubcommand(new RedeployCommand(context))
                .addSubcommand(new RollbackCommand(context))
                .addSubcommand(new RescaleCommand(context))
                .addSubcommand(new SavepointCommand(context))
                .addSubcommand(new DeploymentsCommand(context))
                .addSubcommand(new BackupCommand(context))
                .setExecutionExceptionHandler(
                        (failure, command, parsed) -> context.terminal().report(failure))
                .setUsageHelpAutoWidth(true);
    }

    @Override
    public Integer call() {
        throw Refusal.wrongInput("which verb? ./landfall help lists them");
    }
}
