package io.landfall.bench.light;

import io.landfall.bench.measure.Measurement;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a measurement of this tree and perhaps of a release, and ends their systems afterwards or at Ctrl-C. */
final class SideBySide {

    private SideBySide() {}

    /** What is measured. */
    interface Work {

        /** The systems keep their data in the folders {@code 0} and {@code 1} below the given one. */
        void measure(List<Home> homes, Path folder) throws IOException, InterruptedException, SQLException;
    }

    /** Returns the exit code. */
    static int measure(Home home, @Nullable Path beside, String name, Terminal terminal, Work work) throws Exception {
        List<Home> homes = new ArrayList<>(List.of(home));
        if (beside != null) {
            homes.add(
                    new Home(Path.of(System.getProperty("landfall.caller", "")).resolve(beside)));
        }
        for (Home each : homes) {
            each.checkBuilt();
            if (Files.exists(each.envFile())) {
                throw Refusal.wrongInput("this measures the default settings; use a clone without " + each.envFile());
            }
        }
        Path folder = LocalSettings.load(home, System.getenv()).var("bench");
        Path data = folder.resolve("runs").resolve(name);
        return CommandLock.holding(
                folder,
                "bench",
                () -> Measurement.of(() -> end(data), terminal, () -> {
                    work.measure(homes, data);
                    end(data);
                    FolderTree.remove(data);
                    return 0;
                }));
    }

    private static void end(Path data) throws IOException {
        FreshSystem.end(data.resolve("0"));
        FreshSystem.end(data.resolve("1"));
    }
}
