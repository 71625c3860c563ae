package io.landfall.deployer;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Sha256;
import io.landfall.deployer.terminal.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/**
 * A jar of the streaming job.
 *
 * @param id its version and the beginning of its SHA-256, so that two jars never share one
 * @param jar a copy on this machine
 * @param stateful uids of its operators that keep state
 */
public record Release(String id, Path jar, List<String> stateful) {
    private static final String VERSION = "META-INF/maven/io.landfall/landfall-flink-job/pom.properties";
    private static final String STATEFUL = "META-INF/landfall/stateful-operators";
    private static final String KEEPS_HISTORY = "META-INF/landfall/keeps-history";
    private static final Pattern JAR = Pattern.compile("landfall-flink-job-[0-9][0-9A-Za-z.]*(-SNAPSHOT)?\\.jar");
    private static final int SHORT = 12;

    public Release {
        stateful = List.copyOf(stateful);
    }

    /**
     * Looks into a jar.
     *
     * @throws IOException if it can't be read
     * @throws ImpossibleRequestException if it is no jar of Landfall's streaming job
     */
    public static Release of(Path jar) throws IOException, RefusedException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Properties version = new Properties();
            try (InputStream in = open(file, VERSION).orElseThrow(() -> notOurs(jar))) {
                version.load(in);
            }
            List<String> stateful;
            try (InputStream in = open(file, STATEFUL).orElseThrow(() -> notOurs(jar))) {
                stateful = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
            }
            String id = version.getProperty("version", "unknown") + "-"
                    + Sha256.hexOf(Files.newInputStream(jar)).substring(0, SHORT);
            if (!id.matches("[A-Za-z0-9._-]+")) {
                throw notOurs(jar);
            }
            return new Release(id, jar, stateful);
        } catch (ZipException e) {
            throw new RefusedException(
                    Message.of("deploy.no-jar").with("path", jar).with("error", e.getMessage()));
        }
    }

    /**
     * The jar of the streaming job in the folder where it was built.
     *
     * @throws Refusal if there is none
     */
    public static Path newestIn(Path folder) throws IOException {
        Optional<Path> newest = FolderTree.children(folder).stream()
                .filter(file -> JAR.matcher(file.getFileName().toString()).matches())
                .max(Comparator.naturalOrder());
        if (newest.isPresent()) {
            return newest.get();
        }
        throw Refusal.broken("no job jar in " + folder + "; run ./landfall build");
    }

    /** Whether it keeps the histories of datasets, as releases from 1.2 on do. */
    boolean keepsHistory() throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getEntry(KEEPS_HISTORY) != null;
        }
    }

    private static RefusedException notOurs(Path jar) {
        return new RefusedException(
                Message.of("deploy.other-jar").with("path", jar).with("entry", STATEFUL));
    }

    private static Optional<InputStream> open(JarFile file, String name) throws IOException {
        ZipEntry entry = file.getEntry(name);
        return entry == null ? Optional.empty() : Optional.of(file.getInputStream(entry));
    }
}
