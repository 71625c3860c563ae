package io.landfall.job.contracts;

import io.landfall.cli.context.RootLine;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.contracts.CheckCommand;
import io.landfall.cli.contracts.DraftCommand;
import io.landfall.cli.contracts.TryCommand;
import io.landfall.cli.data.RejectsCommand;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Terminal;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Starts {@code draft}, {@code check}, {@code try} or {@code rejects} with settings from system properties. */
public final class ContractTools {
    private ContractTools() {}

    public static void main(String[] arguments) {
        ToolContext context = ToolContext.of(
                Path.of(System.getProperty("landfall.datasets", "datasets")),
                Path.of(System.getProperty("landfall.reports", "reports")),
                System.getProperty("landfall.hdfs", Setting.HDFS.defaultValue()),
                Terminal.ofThisProcess(System.getenv()));
        System.exit(run(context, arguments));
    }

    static int run(ToolContext context, String... arguments) {
        Stream<Object> verbs = Stream.of(
                new DraftCommand(context),
                new CheckCommand(context),
                new TryCommand(context),
                new RejectsCommand(context));
        Terminal terminal = new Terminal(context.out(), context.err(), false, false);
        return RootLine.of(terminal, verbs.map(VerbLine::literal).toList()).execute(arguments);
    }
}
