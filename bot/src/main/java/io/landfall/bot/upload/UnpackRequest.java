package io.landfall.bot.upload;

import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.worker.WorkerRequest;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

/**
 * Unpacks a zip of several tables into a hidden folder of the inbox, which the caller publishes or removes.
 *
 * @param root the inbox on this machine; see {@link InboxFolder} for the sentinel, and {@link FreeSpace} for the disks
 * @param zipPath below the inbox
 * @param into a folder below the inbox, with a slash at its end
 */
public record UnpackRequest(File root, String sentinel, List<File> disks, String zipPath, String into)
        implements WorkerRequest.Local<UnpackRequest.Unpacked> {
    private static final Logger LOG = LoggerFactory.getLogger(UnpackRequest.class);
    private static final long MAX_BYTES = 4L << 30;
    private static final long MAX_EXPANSION = 1_000;
    private static final int MAX_FILES = 10_000;
    private static final int MAX_SHOWN = 100;
    private static final Pattern TABLE =
            Pattern.compile("(?is).*\\.(csv|tsv|xls[xm]?|ods|dbf|jsonl?|ndjson|xml|parquet|avro|gz)");

    /** Windows writes names in the charset of DOS. */
    private static final List<Charset> CHARSETS = List.of(StandardCharsets.UTF_8, Charset.forName("IBM866"));

    /**
     * What became of the zip.
     *
     * @param top the folder in which all its files are, which may be none; empty if it is not unpacked
     * @param fault the file or the damage for which it is refused
     */
    public record Unpacked(Optional<String> top, Optional<String> fault, boolean lacksRoom) {
        Optional<String> topOrThrow() throws IOException {
            if (lacksRoom) {
                throw new RefusedUploadException(RefusedUploadException.Reason.FULL);
            }
            if (fault.isPresent()) {
                throw new ZipException(fault.get());
            }
            return top;
        }
    }

    @Override
    public Duration timeLimit() {
        return Duration.ofMinutes(10);
    }

    @Override
    public Unpacked carryOut() throws IOException {
        InboxFolder inbox =
                new InboxFolder(root.toPath(), sentinel, name -> name, new FreeSpace(disks), (path, staged) -> {});
        try {
            return new Unpacked(unpackIn(inbox), Optional.empty(), false);
        } catch (ZipException e) {
            return new Unpacked(Optional.empty(), Optional.of(String.valueOf(e.getMessage())), false);
        } catch (RefusedUploadException e) {
            return new Unpacked(Optional.empty(), Optional.empty(), true);
        }
    }

    private Optional<String> unpackIn(InboxFolder inbox) throws IOException {
        Path sent = inbox.resolve(zipPath);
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
                copy(inbox, zip, file, into + name(file).substring(top.length()));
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

    private static void copy(InboxFolder inbox, ZipFile zip, ZipEntry file, String path) throws IOException {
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
}
