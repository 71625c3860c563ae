package io.landfall.bench.light;

import io.landfall.bench.measure.ProcessMeter;
import io.landfall.contract.settings.Setting;
import io.landfall.local.process.ClassArchives;
import io.landfall.local.process.FolderTree;
import io.landfall.local.process.FreePorts;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.Program;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An installation of any release, run by its own script on free ports and with new data. Closing it ends its processes. */
final class FreshSystem implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String DATASET = "climate-daily";
    private static final String SAMPLE = "weather.csv";

    private final Home home;
    private final Path var;
    private final Map<String, String> environment = new TreeMap<>(System.getenv());

    FreshSystem(Home home, Path var) throws IOException {
        this.home = home;
        this.var = var;
        end(var);
        FolderTree.remove(var);
        environment.keySet().removeIf(name -> name.startsWith("LANDFALL_"));
        environment.put(Setting.VAR.variable(), var.toString());
        String known = Files.readString(home.root().resolve(".env.example"));
        try (FreePorts ports = new FreePorts()) {
            for (Setting setting : Setting.values()) {
                if (setting.kind() == Setting.Kind.PORT && known.contains(setting.variable() + "=")) {
                    environment.put(setting.variable(), Integer.toString(ports.next()));
                }
            }
            environment.put(Setting.HDFS.variable(), "hdfs://127.0.0.1:" + ports.next() + "/landfall");
            environment.put(Setting.KAFKA.variable(), "127.0.0.1:" + ports.next());
        }
    }

    /** Runs a verb, and returns its seconds. */
    double run(String verb) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Program.run(List.of(home.root().resolve("landfall").toString(), verb), environment, TIMEOUT);
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Drops the smallest sample, and returns the seconds until its PDF is in the outbox. */
    double firstPdf() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        Files.copy(
                home.samples().resolve(DATASET).resolve(SAMPLE),
                Files.createDirectories(var.resolve("inbox").resolve(DATASET)).resolve(SAMPLE));
        while (names(var.resolve("outbox").resolve(DATASET), ".pdf").isEmpty()) {
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IOException("no PDF after " + TIMEOUT.toMinutes() + " minutes; see " + var.resolve("logs"));
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    /** Begins to measure all its processes and their descendants. */
    ProcessMeter meter() throws IOException {
        Set<Long> all = new TreeSet<>();
        for (String name : names(var.resolve("run"), ".pid")) {
            table(var)
                    .find(name)
                    .flatMap(process -> ProcessHandle.of(process.pid()))
                    .ifPresent(process -> {
                        all.add(process.pid());
                        process.descendants().forEach(child -> all.add(child.pid()));
                    });
        }
        return ProcessMeter.begin(List.copyOf(all));
    }

    @Override
    public void close() throws IOException {
        end(var);
    }

    /** Kills whatever runs with these data. */
    static void end(Path var) throws IOException {
        try {
            table(var).discard(LandfallSystem.SUPERVISOR);
            for (String name : names(var.resolve("run"), ".pid")) {
                table(var).discard(name);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ProcessTable table(Path var) {
        return new ProcessTable(var.resolve("run"), var.resolve("logs"), "java", new ClassArchives(var));
    }

    private static List<String> names(Path folder, String suffix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix) && !name.startsWith("."))
                    .map(name -> name.substring(0, name.length() - suffix.length()))
                    .toList();
        }
    }
}
