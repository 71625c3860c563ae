package io.landfall.deployer.command;

import io.landfall.deployer.control.DatasetLookup;
import io.landfall.deployer.status.Installation;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lets in files that the patterns of a contract leave out. */
@Command(
        name = "include",
        description = {
            "Adds the ending of a waiting file to the patterns of its contract.",
            "All waiting and later files with that ending are then taken; in sub-folders too, if this file is in one.",
            "Exit code 0 if it was done, 1 if it failed or no answer came, 2 if it was refused."
        })
final class IncludeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "dataset", description = "Name of a dataset.")
    private String dataset = "";

    @Parameters(index = "1", paramLabel = "file", description = "Its path below the folder of the dataset.")
    private String file = "";

    @Mixin
    private AnswerOptions answer = new AnswerOptions();

    IncludeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Installation installation = context.installation();
        AnswerOptions.checkRunning(installation);
        Map<String, String> arguments = new TreeMap<>();
        arguments.put("dataset", DatasetLookup.of(installation.connections().webHdfs(), dataset));
        arguments.put("name", file);
        return answer.ask(context, installation, "include", arguments);
    }
}
