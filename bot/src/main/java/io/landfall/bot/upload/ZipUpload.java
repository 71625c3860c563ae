package io.landfall.bot.upload;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.text.UntrustedText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.apache.commons.io.input.BoundedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts a zip of several tables into the inbox as a new folder, whole or not at all. Any other zip stays one file. */
final class ZipUpload {
    private static final Logger LOG = LoggerFactory.getLogger(ZipUpload.class);
    private static final long MAX_BYTES = 4L << 30;
    private static final long MAX_EXPANSION = 1_000;
    private static final int MAX_FILES = 10_000;
    private static final int MAX_SHOWN = 100;
    private static final Pattern TABLE =
            Pattern.compile("(?is).*\\.(csv|tsv|xls[xm]?|ods|dbf|jsonl?|ndjson|xml|parquet|avro|gz)");

    /** Windows writes names in the charset of DOS. */
    private static final List<Charset> CHARSETS = List.of(StandardCharsets.UTF_8, Charset.forName("IBM866"));

    private final InboxFolder inbox;

    ZipUpload(InboxFolder inbox) {
        this.inbox = inbox;
    }

    /**
     * Takes the zip that was sent for a path below the inbox.
     *
     * @param isNew whether it was sent for a new dataset
     * @throws ZipException if a file in it is damaged or has a name that the inbox can't have, or if it expands too much
     */
    void put(String path, InputStream content, boolean isNew) throws IOException {
        String parent = path.substring(0, path.lastIndexOf('/') + 1);
        String hidden = parent + InboxNames.UPLOAD + UUID.randomUUID();
        try {
            inbox.put(hidden + "/sent", content);
            Path sent = inbox.resolve(hidden + "/sent");
            Optional<String> top = unpack(sent, hidden + "/files/");
            if (top.isEmpty()) {
                publish(sent, path, isNew);
                return;
            }
            String folder = top.get().isEmpty() ? path.substring(0, path.lastIndexOf('.')) : parent + top.get();
            publish(inbox.resolve(hidden + "/files"), free(folder), isNew);
        } finally {
            FolderTree.remove(inbox.resolve(hidden));
        }
    }

    /** Returns the folder in which all its files are, which may be none; empty if it is not unpacked. */
    private Optional<String> unpack(Path sent, String into) throws IOException {
        Optional<ZipFile> opened = open(sent);
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        try (ZipFile zip = opened.get()) {
            List<? extends ZipEntry> files = zip.stream()
                    .filter(entry -> !entry.isDirectory()
                            && Stream.of(name(entry).split("/", -1)).noneMatch(InboxNames::isIgnored))
                    .toList();
            if (files.stream()
                            .map(ZipEntry::getName)
                            .filter(TABLE.asMatchPredicate())
                            .count()
                    < 2) {
                return Optional.empty();
            }
            check(files, Math.min(MAX_BYTES, MAX_EXPANSION * Files.size(sent)));
            String first = name(files.get(0)).substring(0, name(files.get(0)).indexOf('/') + 1);
            String top = files.stream().allMatch(entry -> name(entry).startsWith(first)) ? first : "";
            for (ZipEntry file : files) {
                copy(zip, file, into + name(file).substring(top.length()));
            }
            return Optional.of(top.replace("/", ""));
        }
    }

    private static Optional<ZipFile> open(Path file) throws IOException {
        for (Charset charset : CHARSETS) {
            try {
                return Optional.of(new ZipFile(file.toFile(), charset));
            } catch (ZipException e) {
                LOG.info("an upload is no zip with names in {}; if it is none at all, the job says why", charset, e);
            }
        }
        return Optional.empty();
    }

    private static String name(ZipEntry entry) {
        return entry.getName().replace('\\', '/');
    }

    private static void check(List<? extends ZipEntry> files, long maxBytes) throws ZipException {
        long room = maxBytes;
        for (ZipEntry file : files) {
            room -= file.getSize();
            if (files.size() > MAX_FILES || file.getSize() < 0 || room < 0 || !InboxFolder.isPath(name(file))) {
                throw refusal(file);
            }
        }
    }

    private void copy(ZipFile zip, ZipEntry file, String path) throws IOException {
        if (inbox.has(path)) {
            throw refusal(file);
        }
        try (CheckedInputStream in = new CheckedInputStream(
                BoundedInputStream.builder()
                        .setInputStream(zip.getInputStream(file))
                        .setMaxCount(file.getSize())
                        .get(),
                new CRC32())) {
            inbox.put(path, in);
            if (in.getChecksum().getValue() != file.getCrc()) {
                throw refusal(file);
            }
        } catch (EOFException e) {
            throw (ZipException) refusal(file).initCause(e);
        }
    }

    private static ZipException refusal(ZipEntry file) {
        return new ZipException(UntrustedText.line(file.getName(), MAX_SHOWN));
    }

    /** A name in the inbox itself may be that of a dataset, whose folder has another. */
    private String free(String folder) {
        String name = folder;
        for (int number = 2; inbox.has(name) || inbox.has(name + "/"); number++) {
            name = folder + " (" + number + ")";
        }
        return name;
    }

    private void publish(Path whole, String path, boolean isNew) throws IOException {
        if (isNew) {
            inbox.markAsNew(path);
        }
        inbox.announce(path, whole);
        Files.move(whole, inbox.resolve(path), StandardCopyOption.REPLACE_EXISTING);
    }
}
