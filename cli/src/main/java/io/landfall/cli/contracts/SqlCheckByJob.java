package io.landfall.cli.contracts;

import io.landfall.cli.job.AnswerOptions;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.CandidateContracts;
import io.landfall.deployer.control.CommandClient;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Has the job check the SQL of contracts before they are applied, because only the job has the engine for it. If the job
 * can't be asked, the contracts are applied with a warning: {@code apply} needs nothing but HDFS.
 */
final class SqlCheckByJob implements ApplyContracts.Check {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Installation installation;
    private final Terminal terminal;

    SqlCheckByJob(Installation installation, Terminal terminal) {
        this.installation = installation;
        this.terminal = terminal;
    }

    @Override
    public void require(List<DatasetContract> changed, Map<String, String> next) throws IOException {
        List<String> datasets = changed.stream()
                .filter(contract -> contract.sql().isPresent())
                .map(DatasetContract::dataset)
                .toList();
        try {
            if (!datasets.isEmpty() && jobRuns()) {
                ask(datasets, next);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while the job checked SQL");
        }
    }

    private boolean jobRuns() throws IOException, InterruptedException {
        try {
            AnswerOptions.checkRunning(installation);
            return true;
        } catch (Refusal e) {
            warn("the job does not run");
            return false;
        }
    }

    private void ask(List<String> datasets, Map<String, String> next) throws IOException, InterruptedException {
        WebHdfs hdfs = installation.connections().webHdfs();
        String list = HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
        hdfs.write(Layout.checkedContracts(list), Json.bytes(new CandidateContracts(next)));
        try (CommandClient job = CommandClient.open(installation.connections().kafka())) {
            for (String dataset : datasets) {
                terminal.say(terminal.dim("the job checks the SQL of " + dataset));
                StageEvent command = AnswerOptions.command(
                        "cli-" + UUID.randomUUID(), "check", Map.of("dataset", dataset, "list", list));
                CommandResult answer = job.ask(command, TIMEOUT, waited -> {})
                        .orElseThrow(() -> Refusal.broken(
                                "the job does not answer; ./landfall status shows why\nnothing was changed"));
                if (answer.outcome() == Outcome.FAILED) {
                    throw Refusal.wrongInput(Terminal.plain(answer.message()) + "\nnothing was changed");
                }
                if (answer.outcome() == Outcome.REFUSED) {
                    warn("this release of the job can't do that");
                }
            }
        } finally {
            hdfs.delete(Layout.checkedContracts(list));
        }
    }

    private void warn(String cause) {
        terminal.say(
                terminal.busy("warning") + ": the SQL was not checked, because " + cause + "; run ./landfall check");
    }
}
