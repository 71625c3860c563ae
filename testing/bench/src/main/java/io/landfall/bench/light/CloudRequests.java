package io.landfall.bench.light;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.settings.Settings;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.mount.CloudMount;
import io.landfall.local.system.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Counts the requests of whole systems to a cloud with 32 quiet folders, and measures how soon they notice new files. The systems run
 * at the same time, since both figures depend on timers and not on a free processor.
 */
final class CloudRequests {
    static final String REQUESTS = "cloud requests an hour";

    private static final int FOLDERS = 32;
    private static final String DATASET = "climate-daily";
    private static final String LISTING = "PROPFIND /landfall/inbox/";
    private static final int SECONDS_UNTIL_QUIET = 60;
    private static final int MIN_SECONDS_COUNTED = 180;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Terminal terminal;

    CloudRequests(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The figures of each installation, of at most two. Their data are below the folder, and stay there after a failure. */
    List<Map<String, Double>> measure(List<Home> homes, Path folder) throws Exception {
        Optional<String> missing = CloudMount.missingPart();
        if (missing.isPresent()) {
            throw Refusal.broken(missing.get());
        }
        end(folder);
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Map<String, Double>> figures = new ArrayList<>();
        try {
            List<Future<Map<String, Double>>> running = new ArrayList<>();
            for (Home home : homes) { // started in turns, so that they don't choose the same ports
                Path var = var(folder, running.size());
                FreshSystem system = new FreshSystem(home, var);
                CountingCloud cloud = new CountingCloud(var);
                cloud.serve(system);
                List<String> folders = fill(home, cloud.content().resolve("inbox"));
                system.run("up");
                terminal.say(terminal.dim(home.root() + " runs with a cloud folder"));
                running.add(threads.submit(() -> observe(cloud, folders)));
            }
            for (Future<Map<String, Double>> each : running) {
                figures.add(each.get());
            }
        } finally {
            threads.shutdownNow();
            end(folder);
        }
        for (int index = 0; index < homes.size(); index++) {
            FolderTree.remove(var(folder, index));
        }
        return figures;
    }

    private static Path var(Path folder, int index) {
        return folder.resolve("cloud-" + index);
    }

    /** Kills the systems and their servers, and detaches their mounts. */
    static void end(Path folder) throws IOException {
        for (Path var : List.of(var(folder, 0), var(folder, 1))) {
            FreshSystem.end(var);
            try {
                new CloudMount(Settings.of(Map.of()), var).unmount();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The shipped datasets, folders of offices, and one file, whose report gives the readers of the outbox something to check. */
    private static List<String> fill(Home home, Path inbox) throws IOException {
        List<String> folders = new ArrayList<>(List.of(DATASET, "climate-hourly", "vehicle-recording"));
        while (folders.size() < FOLDERS) {
            folders.add(DATASET + "/office-" + folders.size());
        }
        for (String each : folders) {
            Files.createDirectories(inbox.resolve(each));
        }
        Files.copy(home.samples().resolve(DATASET + "/weather.csv"), inbox.resolve(DATASET + "/weather.csv"));
        return folders;
    }

    private static Map<String, Double> observe(CountingCloud cloud, List<String> folders)
            throws IOException, InterruptedException {
        await(cloud, 0, "a report", seen -> seen.stream().anyMatch(request -> request.endsWith(".docx")));
        TimeUnit.SECONDS.sleep(SECONDS_UNTIL_QUIET);

        // Whole rounds are counted, from the end of one to the end of another.
        int first = awaitRound(cloud, folders);
        long begin = System.nanoTime();
        TimeUnit.SECONDS.sleep(MIN_SECONDS_COUNTED);
        int last = awaitRound(cloud, folders);
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put(REQUESTS, (last - first) * 3600 / secondsSince(begin));

        // Right after a round, new files wait longest.
        List<String> all = new ArrayList<>(folders);
        all.add(DATASET + "/new/deep");
        long dropped = System.nanoTime();
        for (String each : all) {
            Path place = Files.createDirectories(cloud.content().resolve("inbox/" + each));
            Files.writeString(place.resolve("new.csv"), "folder\n" + each + "\n");
        }
        awaitRound(cloud, all);
        figures.put("new cloud files all listed, s", secondsSince(dropped));
        await(cloud, last, "a download", seen -> seen.contains("GET /landfall/inbox/" + DATASET + "/new.csv"));
        figures.put("one settled and read, s", secondsSince(dropped));
        return figures;
    }

    /** Waits until each folder was listed again; returns the number of all requests so far. */
    private static int awaitRound(CountingCloud cloud, List<String> folders) throws IOException, InterruptedException {
        List<String> listings = folders.stream().map(each -> LISTING + each).toList();
        await(cloud, cloud.requestsAfter(0).size(), "a listing of each folder", seen -> seen.containsAll(listings));
        return cloud.requestsAfter(0).size();
    }

    private static void await(CountingCloud cloud, int after, String what, Predicate<List<String>> condition)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (!condition.test(cloud.requestsAfter(after))) {
            if (secondsSince(begin) > TIMEOUT.toSeconds()) {
                throw new IOException(
                        "waited " + TIMEOUT.toMinutes() + " minutes for " + what + " in " + cloud.content());
            }
            TimeUnit.MILLISECONDS.sleep(500);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
