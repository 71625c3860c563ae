package io.landfall.local.process;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * Java's class data sharing for servers. Without an archive, a process lists the classes that it loads. {@link #write} makes an
 * archive of these lists, which later starts map instead of reading and verifying each class.
 *
 * <p>Processes with the same jars share one archive. Its folder is named after Java and the jars, so a new build starts without one.
 *
 * @param folder has a folder for each class path, which has the folder of the current build
 */
public record ClassArchives(Path folder) {
    private static final String ARCHIVE = "classes.jsa";
    private static final String COMMAND = "command";
    private static final String LIST = ".list";
    private static final int MAX_LISTS = 12;
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /** Options that use the archive of these jars, or list classes for it. None if neither is possible. */
    List<String> options(String java, List<Path> libs) {
        try {
            String classPath = libs.stream().map(lib -> lib + "/*").collect(Collectors.joining(":"));
            Path build = folder.resolve(hash(classPath)).resolve(hash(java + Runtime.version() + describe(libs)));
            Path archive = build.resolve(ARCHIVE);
            if (Files.exists(archive)) {
                return Files.size(archive) == 0 ? List.of() : List.of("-XX:SharedArchiveFile=" + archive);
            }
            Files.createDirectories(build);
            Files.write(build.resolve(COMMAND), List.of(java, "-cp", classPath));
            for (Path other : FolderTree.children(folder.resolve(hash(classPath)))) {
                if (!other.equals(build)) {
                    removeOutdated(other);
                }
            }
            return lists(build).size() >= MAX_LISTS
                    ? List.of()
                    : List.of("-XX:DumpLoadedClassList=" + Files.createTempFile(build, "", LIST));
        } catch (IOException | UncheckedIOException e) {
            LoggerFactory.getLogger(ClassArchives.class).debug("starting without a class archive", e);
            return List.of();
        }
    }

    /** Processes with the same jars start at the same time. */
    private static synchronized void removeOutdated(Path build) throws IOException {
        FolderTree.remove(build);
    }

    /** The size of the lists that wait for {@link #write}, without repeated lines: a restart that loads no new class adds nothing. */
    public long listedBytes() throws IOException {
        long bytes = 0;
        for (Path build : unwritten()) {
            bytes += merged(lists(build)).stream().mapToLong(String::length).sum();
        }
        return bytes;
    }

    /**
     * Writes the missing archives, one at a time and at the lowest priority.
     *
     * @throws IOException if Java can't write one; that one is not tried again for this build
     */
    public void write() throws IOException, InterruptedException {
        ProcessLock lock = ProcessLock.take(Files.createDirectories(folder).resolve("lock"));
        try (lock) {
            for (Path build : unwritten()) {
                write(build);
            }
        }
    }

    private static void write(Path build) throws IOException, InterruptedException {
        Path classes = Files.write(build.resolve("classes"), merged(lists(build)), StandardCharsets.ISO_8859_1);
        Path part = build.resolve(ARCHIVE + ".part");
        List<String> command = new ArrayList<>(Priority.LOWEST.prefix());
        command.addAll(Files.readAllLines(build.resolve(COMMAND)));
        command.addAll(List.of(
                "-Xshare:dump",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-XX:SharedClassListFile=" + classes,
                "-XX:SharedArchiveFile=" + part));
        try {
            Program.run(command, Map.of("LC_ALL", "C.UTF-8"), TIMEOUT);
        } catch (IOException e) {
            Files.deleteIfExists(part);
            Files.createFile(build.resolve(ARCHIVE));
            throw new IOException("no class archive in " + build + ": " + e.getMessage(), e);
        }
        // Java does not check the content, so it must be complete even after a power failure.
        try (FileChannel file = FileChannel.open(part)) {
            file.force(true);
        }
        Files.move(part, build.resolve(ARCHIVE), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Newer Javas number the classes within each list, and add those of other class loaders, which refer to these numbers. */
    private static Set<String> merged(List<Path> lists) throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path list : lists) {
            String text = Files.readString(list, StandardCharsets.ISO_8859_1);
            text.substring(0, text.lastIndexOf('\n') + 1) // its process may be writing the last line
                    .lines()
                    .filter(line -> line.startsWith("@") ? line.startsWith("@lambda") : !line.contains(" source: "))
                    .map(line -> line.contains(" id: ") ? line.substring(0, line.indexOf(" id: ")) : line)
                    .forEach(lines::add);
        }
        return lines;
    }

    private List<Path> unwritten() throws IOException {
        List<Path> builds = new ArrayList<>();
        for (Path classPath : FolderTree.children(folder)) {
            for (Path build : FolderTree.children(classPath)) {
                if (!Files.exists(build.resolve(ARCHIVE)) && !lists(build).isEmpty()) {
                    builds.add(build);
                }
            }
        }
        return builds;
    }

    private static List<Path> lists(Path build) throws IOException {
        return FolderTree.children(build).stream()
                .filter(file -> file.toString().endsWith(LIST))
                .toList();
    }

    /** What Java compares before it accepts an archive: order, size and time of the jars. */
    private static String describe(List<Path> libs) throws IOException {
        StringBuilder jars = new StringBuilder();
        for (Path lib : libs) {
            for (Path file : FolderTree.children(lib)) {
                if (file.toString().endsWith(".jar")) {
                    jars.append(file)
                            .append(Files.size(file))
                            .append(' ')
                            .append(file.toFile().lastModified());
                }
            }
        }
        return jars.toString();
    }

    private static String hash(String text) {
        return Integer.toHexString(text.hashCode());
    }
}
