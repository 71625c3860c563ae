package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.text.Sha256;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.job.arrival.FolderRules;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The files that wait for a contract together: those of one folder, or those in the inbox itself whose names differ only in periods
 * and numbers.
 *
 * @param folder empty for the inbox itself
 * @param byName by the paths that they have, or will have, below their dataset's folder
 * @param claimed such paths of the folder's files that datasets take already
 */
record WaitingFiles(Path inbox, String folder, Map<String, File> byName, List<String> claimed) {
    /** Larger files are judged when they land. */
    static final long MAX_BYTES = 1L << 30;

    /** Bounds the memory of a draft. */
    private static final int MAX_FILES = 2_000;

    /** A file by its path below the inbox. */
    record File(String path, long bytes, Instant modified) {}

    /** Lists the files that wait with one. Of too many, it takes that one and the last by name. No file joins a folder of a deleted dataset. */
    static WaitingFiles around(Path inbox, String path, Collection<DatasetContract> inForce, Set<String> deleted)
            throws IOException {
        MoveIntoFolder folders = new MoveIntoFolder(inbox.toString());
        String folder = !path.contains("/") && deleted.contains(datasetOf(path)) ? "" : folderOf(inbox, path, inForce);
        List<Predicate<String>> claims = inForce.stream()
                .filter(contract -> contract.folder().equals(folder))
                .map(FolderRules::claims)
                .toList();
        List<String> paths = new ArrayList<>(folder.isEmpty() ? List.of() : folders.filesIn(folder));
        String dataset = folder.isEmpty() ? datasetOf(path) : folder;
        String family = FileKind.family(path);
        folders.looseFiles().stream()
                .filter(other -> claims.isEmpty()
                        && !deleted.contains(folder)
                        && (datasetOf(other).equals(dataset)
                                || (folder.isEmpty() && FileKind.family(other).equalsIgnoreCase(family))))
                .forEach(paths::add);
        paths.sort(Comparator.comparing((String other) -> other.equals(path))
                .thenComparing(Comparator.naturalOrder())
                .reversed());
        Map<String, File> byName = new TreeMap<>();
        List<String> claimed = new ArrayList<>();
        for (String other : paths) {
            if (claims.stream().anyMatch(claim -> claim.test(nameOf(other)))) {
                claimed.add(nameOf(other));
            } else if (byName.size() < MAX_FILES) {
                add(inbox, other, byName);
            }
        }
        return new WaitingFiles(inbox, folder, byName, claimed);
    }

    /** A file in the inbox itself goes with the folder that its name gives, if that waits, too. */
    private static String folderOf(Path inbox, String path, Collection<DatasetContract> inForce) {
        if (path.contains("/")) {
            return path.substring(0, path.indexOf('/'));
        }
        String dataset = datasetOf(path);
        boolean waits = Files.isDirectory(inbox.resolve(dataset), LinkOption.NOFOLLOW_LINKS)
                && inForce.stream().noneMatch(contract -> contract.folder().equals(dataset));
        return waits ? dataset : "";
    }

    private static String datasetOf(String name) {
        return CleanNames.dataset(FileKind.stem(name));
    }

    private static void add(Path inbox, String path, Map<String, File> byName) throws IOException {
        BasicFileAttributes file;
        try {
            file = Files.readAttributes(
                    FileNameCodec.path(inbox, path), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        } catch (NoSuchFileException e) {
            return; // it has left since it was listed
        }
        if (file.size() <= MAX_BYTES) {
            byName.putIfAbsent(
                    nameOf(path),
                    new File(path, file.size(), file.lastModifiedTime().toInstant()));
        }
    }

    /** A path below the inbox without its top folder. */
    static String nameOf(String path) {
        return path.substring(path.indexOf('/') + 1);
    }

    File file(SourceFile source) {
        return Objects.requireNonNull(byName.get(source.name()));
    }

    /** The time of arrival decides the century of two-digit years. */
    List<SourceFile> sources(Instant arrivedAt) {
        return byName.entrySet().stream()
                .map(file -> new SourceFile(
                        file.getKey(),
                        new LocalFile(FileNameCodec.path(inbox, file.getValue().path())),
                        arrivedAt,
                        Map.of(),
                        ""))
                .toList();
    }

    /** Changes with the names, sizes and times of some files. */
    String stamp(List<SourceFile> some) {
        return Sha256.hex(some.stream()
                .map(source -> file(source).toString())
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8));
    }
}
