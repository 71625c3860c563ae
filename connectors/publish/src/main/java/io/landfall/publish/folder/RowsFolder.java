package io.landfall.publish.folder;

import io.landfall.contract.dataset.PublishRules.Kind;
import io.landfall.contract.message.Message;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.StoredText;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names, writes and deletes the files with the rows of one dataset. Names have {@code /} between folders, and no suffix. */
final class RowsFolder {
    /** Of common file systems. */
    private static final int MAX_NAME_BYTES = 255;

    /** Leaves room for the outbox in the 4,096 bytes of a path. */
    private static final int MAX_PATH_BYTES = 3_000;

    private static final Pattern PACKED = Pattern.compile("\\.(gz|zst|bz2|zip)$");
    private static final Pattern ENDING = Pattern.compile("\\.[^./]*$");
    private static final Pattern NO_CHARACTER = Pattern.compile("[\\x00\\p{Cs}]");
    private static final String TEMPORARY = ".rows.part";
    private static final String NOTE = ".not-copied.txt";

    private final Path folder;

    private final String language;

    RowsFolder(Path folder, String language) {
        this.language = language;
        this.folder = folder.toAbsolutePath().normalize();
    }

    /** {@code 2026/may.csv.gz} becomes {@code 2026/may}, unless another file or a folder has that name. */
    String freeName(String name, String fileId, Predicate<String> isTaken) {
        String stem = ENDING.matcher(PACKED.matcher(name).replaceFirst("")).replaceFirst("");
        String unique = name + "-" + fileId;
        return Stream.of(stem, name, unique)
                .filter(free -> !free.isEmpty() && !free.endsWith("/"))
                .map(RowsFolder::valid)
                .filter(free -> StoredText.bytes(free) <= MAX_PATH_BYTES && !isTaken.test(free) && !isBlocked(free))
                .findFirst()
                .orElseGet(() -> valid(unique.replace('/', '_')));
    }

    /** The names of answers of APIs can hold any text, and a suffix can make any name too long. */
    static String valid(String name) {
        String clean = NO_CHARACTER.matcher(name).replaceAll("\uFFFD");
        int last = clean.lastIndexOf('/') + 1;
        String folders = Stream.of(clean.substring(0, last).split("/", -1))
                .filter(each -> !each.isEmpty() && !each.equals("."))
                .map(each -> (each.equals("..") ? "__" : StoredText.shortened(each, MAX_NAME_BYTES)) + "/")
                .collect(Collectors.joining());
        return folders
                + StoredText.shortened(
                        clean.substring(last),
                        MAX_NAME_BYTES - Kind.PARQUET.suffix().length());
    }

    /** Whether a folder is where a file belongs, or a file where a folder belongs. */
    private boolean isBlocked(String name) {
        for (int end = name.indexOf('/'); end >= 0; end = name.indexOf('/', end + 1)) {
            if (Files.isRegularFile(folder.resolve(name.substring(0, end)))) {
                return true;
            }
        }
        return Stream.of(Kind.values()).anyMatch(kind -> Files.isDirectory(folder.resolve(name + kind.suffix())));
    }

    /** Writes rows in each kind that the contract asks for. */
    void write(Target.Dataset dataset, String name, RowsFile rows) throws IOException, SQLException {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        for (Kind kind : dataset.rules().files()) {
            boolean isTooLong = kind == Kind.XLSX && rows.count() > RowsWorkbook.MOST_ROWS;
            kinds.add(isTooLong ? Kind.CSV : kind);
        }
        for (Kind kind : Kind.values()) {
            if (!kinds.contains(kind)) { // a version before may have been longer or shorter
                deleteFile(name + kind.suffix());
            }
        }
        for (Kind kind : kinds) {
            Path made = rows.write(kind, dataset);
            put(name + kind.suffix(), made);
            Files.delete(made);
        }
        deleteFile(noteOf(name));
    }

    /** Writes a note in place of rows, since some of them are from files that are too large. A part of the rows would give wrong totals. */
    void writeNote(Target.Dataset dataset, String name, List<String> largeFiles, LocalParts parts)
            throws IOException, UnpublishableException {
        Message note = Message.of("publish.not-copied")
                .with("files", largeFiles)
                .with("max", dataset.outboxLimit().orElseThrow())
                .with("dataset", dataset.name());
        deleteRows(name);
        Path made = Files.writeString(parts.file("note" + NOTE), "\uFEFF" + note.in(language) + "\n");
        put(noteOf(name), made);
        Files.delete(made);
    }

    /** Copies a finished file, since a cloud folder takes files from their beginning to their end. */
    private void put(String file, Path made) throws IOException, UnpublishableException {
        Path place = place(file);
        Path temporary = folder.resolve(TEMPORARY);
        try {
            Files.createDirectories(place.getParent());
            Files.copy(made, temporary, StandardCopyOption.REPLACE_EXISTING);
            Files.move(temporary, place, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            checkWritable();
            throw refusal(file, e);
        }
    }

    void delete(String name) throws IOException, UnpublishableException {
        deleteRows(name);
        deleteFile(noteOf(name));
    }

    private void deleteRows(String name) throws IOException, UnpublishableException {
        for (Kind kind : Kind.values()) {
            deleteFile(name + kind.suffix());
        }
    }

    private static String noteOf(String name) {
        int last = name.lastIndexOf('/') + 1;
        return name.substring(0, last)
                + StoredText.shortened(name.substring(last), MAX_NAME_BYTES - NOTE.length())
                + NOTE;
    }

    private void deleteFile(String file) throws IOException, UnpublishableException {
        Path place = place(file);
        try {
            Files.deleteIfExists(place);
        } catch (IOException e) {
            checkWritable();
            if (Files.isRegularFile(place)) { // otherwise no file can have this name
                throw refusal(file, e);
            }
        }
    }

    private static UnpublishableException refusal(String file, IOException cause) {
        String error = cause instanceof FileSystemException failed ? failed.getReason() : cause.getMessage();
        return UnpublishableException.of(new IOException(
                file + ": " + Objects.requireNonNullElse(error, cause.getClass().getSimpleName()), cause));
    }

    /** Distinguishes a folder that is lost or full from one that refuses a single file. */
    private void checkWritable() throws IOException {
        Files.delete(Files.write(Files.createDirectories(folder).resolve(TEMPORARY), new byte[1]));
    }

    private Path place(String file) throws IOException {
        Path place = folder.resolve(file).normalize();
        if (!place.startsWith(folder)) {
            throw new IOException(file + " is not below " + folder);
        }
        return place;
    }
}
