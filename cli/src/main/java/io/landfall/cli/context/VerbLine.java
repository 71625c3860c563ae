package io.landfall.cli.context;

import java.util.List;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Makes the command line of one verb. It needs only picocli, since the publisher's image lacks the deployer's classes. */
public final class VerbLine {
    private VerbLine() {}

    /** What a person types before a verb. */
    public static String program() {
        return Boolean.getBoolean("landfall.jar") ? "java -jar landfall-combine.jar" : "./landfall";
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
