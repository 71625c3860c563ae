package io.landfall.bench.result;

import io.landfall.local.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The machine and the versions that were measured.
 *
 * @param cores processors
 * @param memoryBytes of the machine; 0 if unknown
 * @param system operating system and architecture
 * @param java version of the virtual machine
 * @param commit of the tree; {@code unknown} outside of a repository
 * @param libraries versions of what is compared
 */
public record Machine(
        int cores, long memoryBytes, String system, String java, String commit, Map<String, String> libraries) {

    public Machine {
        libraries = new TreeMap<>(libraries);
    }

    /** This machine and this tree. */
    public static Machine here(Path home, Map<String, String> libraries) {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                memory(),
                System.getProperty("os.name") + " " + System.getProperty("os.arch"),
                System.getProperty("java.vm.name") + " " + System.getProperty("java.version"),
                commit(home),
                libraries);
    }

    private static long memory() {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                    .filter(line -> line.startsWith("MemTotal:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    private static String commit(Path home) {
        try {
            return new Program(Path.of("git"))
                    .run("-C", home.toString(), "describe", "--always", "--dirty", "--abbrev=10")
                    .get(0);
        } catch (IOException e) {
            return "unknown";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "unknown";
        }
    }
}
