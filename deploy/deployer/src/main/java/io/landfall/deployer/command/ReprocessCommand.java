package io.landfall.deployer.command;

import io.landfall.deployer.control.DatasetLookup;
import io.landfall.deployer.control.FileLookup;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes files through the stages again. */
@Command(
        name = "reprocess",
        description = {
            "Takes files through the stages again, from their raw copies and under the current contract, as new generations.",
            "Choose one file, those of some days, or those that were sealed under an older contract.",
            "Exit code 0 if it was done, 1 if it failed or no answer came, 2 if it was refused."
        })
final class ReprocessCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "dataset", description = "Name of a dataset.")
    private String dataset = "";

    @Option(
            names = "--file",
            paramLabel = "file",
            description = "One file: its name, its id, or the beginning of either.")
    private @Nullable String file;

    @Mixin
    private DayOptions days = new DayOptions();

    @Option(
            names = "--older-contracts",
            description = "Files whose newest sealed generation was made under another contract than now.")
    private boolean olderContracts;

    @Option(names = "--without-corrections", description = "Take corrected rows as they came.")
    private boolean withoutCorrections;

    @Mixin
    private AnswerOptions answer = new AnswerOptions();

    ReprocessCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Installation installation = context.installation();
        Map<String, String> arguments = new TreeMap<>();
        if (file == null && !days.given() && !olderContracts) {
            throw Refusal.wrongInput("which files? give --file, --from and --to, or --older-contracts");
        }
        if (file != null && (days.given() || olderContracts)) {
            throw Refusal.wrongInput("--file leaves nothing to choose: leave out --from, --to and --older-contracts");
        }
        days.addTo(arguments);
        AnswerOptions.checkRunning(installation);
        arguments.put("dataset", DatasetLookup.of(installation.connections().webHdfs(), dataset));
        if (file != null) {
            arguments.put("fileId", new FileLookup(installation.connections().webHdfs()).find(dataset, file));
        }
        if (olderContracts) {
            arguments.put("olderContracts", "true");
        }
        if (withoutCorrections) {
            arguments.put("withoutCorrections", "true");
        }
        return answer.ask(context, installation, "reprocess", arguments);
    }
}
