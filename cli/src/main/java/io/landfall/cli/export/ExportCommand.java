package io.landfall.cli.export;

import io.landfall.cli.context.CommandContext;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./landfall export}. The datasets appear in the folder only when all of them are written. */
@Command(
        name = "export",
        description = {
            "Writes the rows that count, rejected rows, the original files under their names, the contracts and the history"
                    + " into a folder that needs no Landfall.",
            "Exit code 0, 1 if something can't be read or written, 2 if an argument is wrong."
        })
public final class ExportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "folder", description = "A new or empty folder.")
    private Path folder = Path.of("");

    @Option(names = "--dataset", paramLabel = "name", description = "Only this dataset; can be repeated.")
    private List<String> datasets = new ArrayList<>();

    @Option(names = "--format", paramLabel = "kind", description = "Of the tables: csv (default), xlsx or parquet.")
    private String format = "csv";

    @Option(
            names = "--from",
            paramLabel = "backup",
            description = "Read this backup, or the newest in this folder. Nothing needs to run.")
    private @Nullable Path backup;

    public ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkArguments();
        KeptData data = backup == null
                ? new KeptData.OnHdfs(context.installation().connections().webHdfs())
                : KeptData.InBackup.at(backup);
        List<ContractSet> sets = new ContractStore(data.files())
                .history().stream()
                        .sorted(Comparator.comparingInt(ContractSet::number))
                        .toList();
        Set<String> chosen = chosen(
                sets.isEmpty()
                        ? Set.of()
                        : sets.get(sets.size() - 1).contracts().keySet());
        Path unfinished = Files.createDirectories(folder.resolve("_incomplete"));
        try {
            for (String dataset : chosen) {
                Path scratch = Files.createDirectory(unfinished.resolve("_parts"));
                try (Connection duckdb = QueryFile.duckdb(scratch.resolve("spill"))) {
                    Path into = Files.createDirectory(unfinished.resolve(dataset));
                    ExportTables tables = new ExportTables(data, duckdb, scratch, into, format);
                    context.terminal().say(new ExportDataset(data, dataset, sets, into).write(tables));
                } catch (SQLException e) {
                    throw new IOException("the tables of " + dataset + " can't be written: " + e.getMessage(), e);
                }
                FolderTree.remove(scratch);
            }
            for (String dataset : chosen) {
                Files.move(unfinished.resolve(dataset), folder.resolve(dataset));
            }
        } finally {
            FolderTree.remove(unfinished);
        }
        try (InputStream guide = Objects.requireNonNull(ExportCommand.class.getResourceAsStream("README.txt"))) {
            Files.copy(guide, folder.resolve("README.txt"));
        }
        context.terminal().say(Terminal.plain("The export is in " + folder));
        return 0;
    }

    private void checkArguments() {
        if (!List.of("csv", "xlsx", "parquet").contains(format)) {
            throw Refusal.wrongInput("--format must be csv, xlsx or parquet");
        }
        String[] present = folder.toFile().list();
        if (Files.exists(folder) && (present == null || present.length > 0)) {
            throw Refusal.wrongInput(Terminal.plain(folder + " is not an empty folder; name a new one"));
        }
    }

    private Set<String> chosen(Set<String> inForce) {
        Set<String> all = new TreeSet<>(inForce);
        all.remove(Layout.PROBE);
        if (all.isEmpty()) {
            throw Refusal.broken("there is no dataset to export");
        }
        for (String dataset : datasets) {
            if (!all.contains(dataset)) {
                throw Refusal.wrongInput(
                        "there is no dataset '" + Terminal.plain(dataset) + "'; there are: " + String.join(", ", all));
            }
        }
        return datasets.isEmpty() ? all : new TreeSet<>(datasets);
    }
}
