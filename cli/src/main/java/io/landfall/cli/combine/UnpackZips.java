package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.disk.Windows;
import io.landfall.contract.text.Glob;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.inspection.ZipContent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Makes a folder of each zip of several tables, as the web page does. Within one file, they would not be compared with each other. */
final class UnpackZips {
    /** Windows also refuses some characters and names, and drops dots and spaces at the end of a name. */
    private static final String NOT_ON_WINDOWS = "[\uFFFD:?*\"<>|\\p{Cntrl}]|[. ](?=/|$)|" + Windows.BEFORE_DEVICE;

    /** Windows writes names in the charset of DOS. */
    private static final Charset NAMES = Charset.forName("IBM866");

    private final FolderAtRest files;
    private final Set<String> zips;

    /** A zip that the contract takes stays one file. */
    UnpackZips(FolderAtRest files, Optional<DatasetContract> contract) {
        this.files = files;
        this.zips = files.names().stream()
                .filter(name -> name.matches("(?is).*\\.zip"))
                .filter(name -> contract.filter(given -> takes(given, name)).isEmpty())
                .filter(name -> hasSeveralTables(files.path(name)))
                .collect(Collectors.toSet());
    }

    private static boolean takes(DatasetContract contract, String name) {
        return contract.senders()
                .matches(contract.arrival().include().stream().map(Glob::of).toList(), name);
    }

    private static boolean hasSeveralTables(Path file) {
        try (Container zip = Container.open(new LocalFile(file), ContentLimits.DEFAULT)) {
            return ZipContent.likelyTables(zip.entries()).stream()
                            .filter(entry -> !FileKind.isDocument(entry.name()))
                            .count()
                    > 1;
        } catch (IOException e) {
            return false; // draft or landing reports that
        }
    }

    boolean isNeeded() {
        return !zips.isEmpty();
    }

    /** Copies all files into a new folder, where each of these zips is a folder of its name. Adds what can't be read to the refused. */
    void into(Path copy, Map<String, String> refused) throws IOException {
        Files.createDirectory(copy);
        for (String name : files.names()) {
            if (zips.contains(name)) {
                unpack(name, copy, refused);
            } else if (Files.isReadable(files.path(name))) {
                Path copied = Files.copy(files.path(name), place(copy, name), StandardCopyOption.COPY_ATTRIBUTES);
                copied.toFile().setWritable(true); // Windows deletes no read-only file
            } else {
                refused.put(name, "you may not read it");
            }
        }
    }

    /** The container limits the sizes, and refuses names that lead out of the folder. */
    private void unpack(String name, Path copy, Map<String, String> refused) throws IOException {
        Path file = files.path(name);
        try (Container zip = Container.open(new LocalFile(file), ContentLimits.DEFAULT);
                ZipFile times = new ZipFile(file.toFile(), NAMES)) {
            for (Container.Entry entry : zip.entries()) {
                // In a listed name this character begins the code of a byte, which could be a dot or a slash.
                String path = name + "/" + entry.name().replaceAll(Windows.IS_HOST ? NOT_ON_WINDOWS : "\uFFFD", "_");
                Path target = place(copy, path);
                try (InputStream in = zip.unpacked(entry.number())) {
                    Files.copy(in, target);
                    ZipEntry dated = times.getEntry(entry.name());
                    Files.setLastModifiedTime(
                            target, dated == null ? Files.getLastModifiedTime(file) : dated.getLastModifiedTime());
                } catch (UnreadableFileException e) {
                    Files.deleteIfExists(target);
                    refused.put(path, e.coded().english());
                } catch (FileAlreadyExistsException e) {
                    refused.put(path, "the zip has a second file of this name");
                }
            }
        } catch (ZipException e) {
            refused.put(name, "the zip is damaged: " + e.getMessage());
        }
    }

    private static Path place(Path copy, String name) throws IOException {
        Path file = FileNameCodec.path(copy, name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }
}
