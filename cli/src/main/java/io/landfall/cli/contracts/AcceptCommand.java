package io.landfall.cli.contracts;

import io.landfall.cli.context.CommandContext;
import io.landfall.cli.job.AnswerOptions;
import io.landfall.contract.answer.Choices;
import io.landfall.contract.answer.ProposalQuestion;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a proposed contract. */
@Command(
        name = "accept",
        description = {
            "Puts the contract into force that is proposed for files which no dataset takes, so that they are processed."
                    + " ./landfall contracts <dataset> shows it before.",
            "On a terminal it asks the open questions of the contract. Without an answer, files that depend on one wait.",
            "Exit code 0 if it was done, 1 if it failed or no answer came, 2 if it was refused."
        })
public final class AcceptCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "dataset", description = "Names of proposed datasets.")
    private List<String> datasets = new ArrayList<>();

    @Option(
            names = "--change",
            paramLabel = "number",
            description = "Accept this change of a dataset instead, which waits because of a closed period.")
    private @Nullable Long change;

    @Mixin
    private AnswerOptions answer = new AnswerOptions();

    public AcceptCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Installation installation = context.installation();
        AnswerOptions.checkRunning(installation);
        if (datasets.size() > 1 && answer.hasId()) {
            throw Refusal.wrongInput("--id names one command: give it one dataset");
        }
        if (change != null) {
            if (datasets.size() > 1) {
                throw Refusal.wrongInput("--change names one change: give it one dataset");
            }
            Map<String, String> arguments = Map.of("dataset", datasets.get(0), "change", change.toString());
            return AnswerOptions.print(context.terminal(), answer.send(context, installation, "accept", arguments));
        }
        int exitCode = 0;
        for (String dataset : datasets) {
            int one = AnswerOptions.print(context.terminal(), accept(installation, dataset));
            if (one == 0) {
                keepCopy(installation, dataset);
            }
            exitCode = Math.max(exitCode, one);
        }
        return exitCode;
    }

    /** Each answer is a command of its own, since the next question may depend on it. */
    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal
    private CommandResult accept(Installation installation, String dataset) throws IOException, InterruptedException {
        Console console = System.console();
        if (console == null || !context.terminal().isLive() || answer.hasId()) {
            return answer.send(context, installation, "accept", Map.of("dataset", dataset));
        }
        Map<String, String> arguments = Map.of("dataset", dataset, "ask", "true");
        while (true) {
            CommandResult result = answer.send(context, installation, "accept", arguments);
            Optional<ProposalQuestion> question = ProposalQuestion.in(result.coded());
            if (question.isEmpty()) {
                return result;
            }
            arguments =
                    choose(question.get(), console).map(question.get()::answer).orElse(Map.of("dataset", dataset));
        }
    }

    private Optional<Integer> choose(ProposalQuestion question, Console console) {
        Terminal terminal = context.terminal();
        terminal.say(terminal.busy(Terminal.plain(question.text().english())));
        for (int i = 0; i < question.choices().size(); i++) {
            terminal.say("  " + (i + 1) + ") "
                    + Terminal.plain(question.choices().get(i).english()));
        }
        while (true) {
            String line = Objects.toString(console.readLine("number, or Enter to leave it open: "), "")
                    .strip();
            Optional<Integer> place = Choices.place(line, question.choices());
            if (line.isEmpty() || place.isPresent()) {
                return place;
            }
        }
    }

    /** The contract joins the others in their folder, where people change it. */
    private void keepCopy(Installation installation, String dataset) throws IOException {
        ContractStore store =
                new ContractStore(new WebHdfsFiles(installation.connections().webHdfs()));
        Optional<String> sha256 = store.inForce(dataset);
        Path copy = installation.datasets().resolve(dataset + ContractReader.SUFFIX);
        if (sha256.isPresent() && Files.isWritable(installation.datasets()) && Files.notExists(copy)) {
            Files.write(copy, store.document(dataset, sha256.get()));
            context.terminal().say("its contract: " + copy);
        }
    }
}
