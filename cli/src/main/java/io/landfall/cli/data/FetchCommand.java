package io.landfall.cli.data;

import io.landfall.cli.context.CommandContext;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.FetchOrder;
import io.landfall.contract.source.FetchProgress;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.control.DatasetLookup;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Fetches earlier days from the API of a dataset. */
@Command(
        name = "fetch",
        description = {
            "Fetches the rows of some days from the API of a dataset, and shows how far it is.",
            "What was fetched before is not asked for again. If this command ends, the collector goes on; given again, the"
                    + " command shows the rest.",
            "Exit code 0 if all requests are answered, 1 if the API refuses some requests."
        })
public final class FetchCommand implements Callable<Integer> {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);
    private static final Duration LONGEST_STORING = Duration.ofMinutes(5);

    private final CommandContext context;

    @Parameters(paramLabel = "dataset", description = "Name of a dataset whose contract names an API.")
    private String dataset = "";

    @Option(
            names = "--from",
            paramLabel = "day",
            required = true,
            description = "First day, such as 2020-01-31. Whole periods are fetched, such as its month.")
    private @Nullable LocalDate from;

    @Option(names = "--to", paramLabel = "day", description = "Last day (default: today).")
    private @Nullable LocalDate to;

    public FetchCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Installation installation = context.installation();
        WebHdfs hdfs = installation.connections().webHdfs();
        Instant now = Instant.now();
        LocalDate first = Optional.ofNullable(from).orElseThrow();
        ApiSource source = source(hdfs);
        LocalDate last = Optional.ofNullable(to).orElse(source.newestDay(now));
        if (last.isBefore(first)) {
            throw Refusal.wrongInput("the last day " + last + " lies before the first day " + first);
        }
        if (!installation.rests("collect") && !installation.isRunning("collect")) {
            throw Refusal.broken("the collector does not run; ./landfall up starts what is missing");
        }
        String id = FileRef.idOf(dataset, first + " " + last);
        String order = Layout.fetchOrders(dataset) + "/" + id + ".json";
        if (hdfs.modified(order).isEmpty()) {
            hdfs.delete(Layout.fetchProgress(dataset, id));
            String by = "cli:" + System.getProperty("user.name", "admin");
            hdfs.writeNew(order, Json.bytes(new FetchOrder(first, last, by, now)));
        }
        FetchProgress end = follow(hdfs, id);
        awaitRows(hdfs);
        return print(end, first, last);
    }

    private ApiSource source(WebHdfs hdfs) throws IOException {
        DatasetLookup.of(hdfs, dataset);
        ContractStore store = new ContractStore(new WebHdfsFiles(hdfs));
        String sha256 = store.current().orElseThrow().contracts().get(dataset);
        DatasetContract contract = store.contract(dataset, String.valueOf(sha256));
        ApiSource source = contract.arrival()
                .source()
                .filter(ApiSource.class::isInstance)
                .map(ApiSource.class::cast)
                .orElseThrow(
                        () -> Refusal.wrongInput(
                                dataset
                                        + " has no API: its contract names none in servers; docs/reference/files/rows-from-apis.md shows how"));
        if (source.period().isEmpty()) {
            throw Refusal.wrongInput(
                    "the API of " + dataset + " only has what there is now: its address names no days, such as {from}");
        }
        return source;
    }

    private FetchProgress follow(WebHdfs hdfs, String id) throws IOException, InterruptedException {
        Terminal terminal = context.terminal();
        Instant heard = Instant.now();
        Optional<FetchProgress> before = Optional.empty();
        while (true) {
            Optional<FetchProgress> progress =
                    hdfs.bytes(Layout.fetchProgress(dataset, id)).map(json -> Json.read(json, FetchProgress.class));
            if (progress.isPresent() && !progress.equals(before)) {
                before = progress;
                heard = Instant.now();
                if (terminal.isLive()) {
                    terminal.redraw(List.of(terminal.busy(line(progress.get()))));
                }
            }
            if (progress.filter(FetchProgress::done).isPresent()) {
                return progress.get();
            }
            boolean isSilent = heard.plus(LONGEST_SILENCE).isBefore(Instant.now());
            if (isSilent && (before.isEmpty() || !context.installation().isRunning("collect"))) {
                throw Refusal.broken("the collector has done nothing for " + LONGEST_SILENCE.toSeconds()
                        + " s; ./landfall up starts it if it has ended, and it goes on. Its log: "
                        + context.installation().logCommand("collect"));
            }
            Thread.sleep(BETWEEN_LOOKS.toMillis());
        }
    }

    private static String line(FetchProgress progress) {
        return progress.answered() + " of " + progress.wanted() + " answers"
                + (progress.refused() > 0 ? ", " + progress.refused() + " refused" : "")
                + (progress.problem().isEmpty() ? "" : "; " + Terminal.plain(progress.problem()));
    }

    /** Until all that was fetched is sealed. */
    private void awaitRows(WebHdfs hdfs) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(LONGEST_STORING);
        while (hdfs.list(Layout.collected(dataset)).stream()
                        .anyMatch(entry -> !entry.name().startsWith("."))
                || hdfs.list(Layout.queue(dataset)).stream().anyMatch(entry -> !entry.folder())
                || !hdfs.list(Layout.queueOfMany(dataset)).isEmpty()) {
            if (Instant.now().isAfter(deadline)) {
                context.terminal().say("The rows are still being stored; ./landfall status shows the job.");
                return;
            }
            if (context.terminal().isLive()) {
                context.terminal().redraw(List.of(context.terminal().busy("the rows are being stored")));
            }
            Thread.sleep(BETWEEN_LOOKS.toMillis());
        }
    }

    private int print(FetchProgress end, LocalDate first, LocalDate last) {
        Terminal terminal = context.terminal();
        boolean all = end.answered() == end.wanted();
        terminal.say((all ? terminal.good("done") : terminal.bad("incomplete")) + ": " + first + " to " + last + ", "
                + line(end));
        if (!all) {
            terminal.say("Give the command again when the reason is gone: only what is missing is asked for.");
        }
        return all ? 0 : Refusal.BROKEN;
    }
}
