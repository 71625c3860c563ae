package io.landfall.bench.system;

import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.measure.Measurement;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** A Landfall of its own for a benchmark: made anew before it, and ended after it. */
public final class MeasuredSystem {
    /** Threads that each contestant may use. */
    public static final int THREADS = 2;

    private MeasuredSystem() {}

    /** Writes the contracts. */
    @FunctionalInterface
    public interface Contracts {
        /**
         * Writes them.
         *
         * @param folder of all benchmarks
         * @return the folder that has the contracts
         */
        Path write(Path folder) throws IOException, SQLException;
    }

    /** What is measured. */
    @FunctionalInterface
    public interface Work {
        /** Measures, and says what came of it. */
        void measure(LandfallContestant landfall) throws Exception;
    }

    public static Contracts contract(String dataset, String text) {
        return folder -> {
            Path datasets = folder.resolve("contracts");
            FolderTree.remove(datasets);
            Files.createDirectories(datasets);
            Files.writeString(datasets.resolve(dataset + ".odcs.yaml"), text);
            return datasets;
        };
    }

    /** Measures the tree below a home; returns the exit code. */
    public static int run(Home home, Terminal terminal, Contracts contracts, Work work) throws Exception {
        Path folder = LocalSettings.load(home, System.getenv()).var("bench");
        return CommandLock.holding(folder, "bench", () -> {
            Path root = home.root().toAbsolutePath().normalize();
            Path ours = folder.resolve("runs/landfall");
            LandfallContestant.endLeftovers(root, ours);
            FolderTree.remove(ours);
            LandfallContestant landfall =
                    new LandfallContestant(new ContestantOptions(root, ours, contracts.write(folder), THREADS));
            return Measurement.of(landfall::close, terminal, () -> {
                work.measure(landfall);
                return 0;
            });
        });
    }
}
