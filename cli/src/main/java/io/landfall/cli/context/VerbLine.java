package io.landfall.cli.context;

import io.landfall.contract.internal.disk.Windows;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Makes the command line of one verb. */
public final class VerbLine {
    private static final int HELP_WIDTH = 100;

    private VerbLine() {}

    /** What a person types before a verb. */
    public static String program() {
        return Boolean.getBoolean("landfall.jar") ? "java -jar landfall-combine.jar" : "./landfall";
    }

    /** The program with these verbs, which reports their failures on the terminal. */
    public static CommandLine root(Terminal terminal, List<CommandLine> verbs) {
        CommandLine root = of(CommandLine.Model.CommandSpec.create().name(program()));
        for (CommandLine verb : verbs) {
            root.addSubcommand(verb).setExpandAtFiles(verb.isExpandAtFiles()); // picocli asks the root
        }
        return root.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setExecutionExceptionHandler((failure, command, parsed) -> terminal.report(explained(failure)))
                .setUsageHelpWidth(HELP_WIDTH)
                .setUsageHelpAutoWidth(terminal.isLive());
    }

    private static Exception explained(Exception failure) {
        if (failure instanceof InvalidPathException path) {
            String remedy = Windows.IS_HOST ? "drop the folder on combine.cmd" : "set LC_ALL=C.UTF-8";
            return Refusal.wrongInput(
                    Terminal.plain(path.getInput()) + " is no valid path. If it has lost letters, " + remedy);
        }
        return failure instanceof InvalidSettingsException
                ? Refusal.wrongInput(String.valueOf(failure.getMessage()))
                : failure;
    }

    /** Adds the option for help. */
    public static CommandLine of(Object command) {
        CommandLine line = new CommandLine(command);
        if (line.getCommandSpec().findOption("--help") == null) {
            line.getCommandSpec()
                    .addOption(OptionSpec.builder("-h", "--help")
                            .usageHelp(true)
                            .description("Show this.")
                            .build());
        }
        return line;
    }

    /** For verbs that take queries or names of files, which may begin with {@code @} or {@code -}. A repeated option counts last. */
    public static CommandLine literal(Object command) {
        return of(command)
                .setExpandAtFiles(false)
                .setOverwrittenOptionsAllowed(true)
                .setAllowOptionsAsOptionParameters(true)
                .setPosixClusteredShortOptionsAllowed(false)
                .setUnmatchedOptionsArePositionalParams(true);
    }

    /** Adds any word but an unknown long option to a list of a {@link #literal} verb. */
    public static final class AnyWord implements CommandLine.IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli passes a Stack
        public void consumeParameters(
                Stack<String> words, CommandLine.Model.ArgSpec list, CommandLine.Model.CommandSpec verb) {
            if (words.peek().startsWith("--")) {
                throw new CommandLine.UnmatchedArgumentException(verb.commandLine(), List.of(words.peek()));
            }
            list.<List<String>>getValue().add(words.pop());
        }
    }
}
