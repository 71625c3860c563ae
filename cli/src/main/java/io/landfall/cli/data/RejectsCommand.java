package io.landfall.cli.data;

import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.text.NameSpellings;
import io.landfall.rows.correction.ExportRejects;
import io.landfall.rows.correction.ExportRejects.Written;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./landfall rejects}: writes rejected rows as tables that people correct. */
@Command(
        name = "rejects",
        description = {
            "Writes the rejected rows as <dataset>.rejects.csv and .xlsx, each with what is wrong with it.",
            "Correct the rows and put one of the two files into the dataset's folder in the inbox: corrected rows are then stored."
        })
public final class RejectsCommand implements Callable<Integer> {

    private final ToolContext context;

    @Parameters(paramLabel = "dataset", description = "Name of a dataset.")
    private String dataset = "";

    @Option(names = "--file", paramLabel = "name", description = "Rows of one file only.")
    private Optional<String> file = Optional.empty();

    @Option(names = "--days", paramLabel = "n", description = "Rows of files that arrived in the last n days.")
    private String days = "";

    @Option(names = "--out", paramLabel = "folder", description = "Where to write (default: the current folder).")
    private String out = "";

    public RejectsCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return context.guarded("rejects", this::run);
    }

    private void run() throws WrongInputException, IOException {
        if (!FileRef.isDataset(dataset)) {
            throw new WrongInputException("there is no dataset " + dataset);
        }
        Path folder = context.folder().resolve(out);
        if (!Files.isDirectory(folder)) {
            throw new WrongInputException("there is no folder " + folder);
        }
        Hdfs hdfs = Hdfs.connect(context.hdfs());
        History history = History.read(hdfs, dataset);
        List<Version> stored = history.state().counting();
        if (stored.isEmpty()) {
            throw new WrongInputException("no file of a dataset " + dataset + " is stored");
        }
        List<Version> named = stored.stream()
                .filter(version -> file.isEmpty() || NameSpellings.same(version.name(), file.get()))
                .toList();
        if (named.isEmpty()) {
            throw new WrongInputException("no file " + file.orElseThrow() + " of " + dataset + " is stored");
        }
        Instant since = since();
        List<LedgerEntry> rejected = history.entries(named).values().stream()
                .filter(entry -> entry.rows().quarantined() > 0)
                .filter(entry -> entry.arrivedAt().isAfter(since))
                .toList();
        if (rejected.isEmpty()) {
            context.out().println("No row is rejected.");
            return;
        }
        print(new ExportRejects(hdfs).write(rejected, folder), rejected.size());
    }

    private Instant since() throws WrongInputException {
        if (days.isEmpty()) {
            return Instant.MIN;
        }
        if (!days.matches("[1-9][0-9]{0,4}")) {
            throw new WrongInputException("--days must be a number from 1 to 99999, not " + days);
        }
        return context.clock().instant().minus(Duration.ofDays(Long.parseLong(days)));
    }

    private void print(Written written, int files) {
        context.out()
                .printf(
                        Locale.ROOT,
                        "%,d rejected row%s of %,d file%s:%n  %s%n  %s%n",
                        written.rows(),
                        written.rows() == 1 ? "" : "s",
                        files,
                        files == 1 ? "" : "s",
                        written.csv(),
                        written.workbook());
        if (written.notInWorkbook() > 0) {
            context.out()
                    .printf(
                            Locale.ROOT,
                            "%,d of them are only in the CSV, since a workbook can't hold their texts.%n",
                            written.notInWorkbook());
        }
        context.out().println("Correct the rows in one of the files, and put it into " + dataset + "/ in the inbox.");
    }
}
