package io.landfall.format.container;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.landfall.contract.message.Message;
import io.landfall.format.container.ZipDirectory.Member;
import io.landfall.format.source.ChannelStream;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.ExpansionLimit;
import io.landfall.format.source.Original;
import io.landfall.format.source.OriginalSlice;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * The entries of a landed file: one for a plain or compressed file, one or more for a zip. The kind is detected from
 * the first bytes, never from the name. Damaged content throws an {@link UnreadableFileException}; any other
 * {@link IOException} means that the file system failed. Several entries may be open at once; closing the container
 * closes them.
 */
public final class Container implements Closeable {
    /** Number of bytes that are needed to detect the kind and the format. */
    public static final int HEAD = 1_024;

    /** From so many packed bytes on, an entry is unpacked in a thread of its own while its reader works. */
    private static final long MIN_READ_AHEAD = 1 << 20;

    /** 128 MB, zstd's own default limit. */
    private static final int ZSTD_WINDOW_LOG = 27;

    private final Original original;
    private final ContentLimits limits;
    private final Kind kind;
    private final Document document;
    private final byte[] firstBytes;
    private final List<Member> members;
    private final List<Closeable> opened = new ArrayList<>();
    private Closeable attachment = () -> {};

    private Container(
            Original original,
            ContentLimits limits,
            Kind kind,
            Document document,
            byte[] firstBytes,
            List<Member> members) {
        this.original = original;
        this.limits = limits;
        this.kind = kind;
        this.document = document;
        this.firstBytes = firstBytes;
        this.members = List.copyOf(members);
    }

    /** The kinds of office documents, which are archives themselves. */
    public enum Document {
        NONE,
        OPEN_XML,
        OPEN_DOCUMENT,
        /** The compound file of Office 97, and of every encrypted document of Microsoft's. */
        COMPOUND
    }

    /** The outer format of a file. */
    public enum Kind {
        /** Uncompressed data of any format. */
        PLAIN,
        /** gzip (RFC 1952), one or more members. */
        GZIP,
        /** Zstandard (RFC 8878), one or more frames. */
        ZSTD,
        /** bzip2, one or more streams. */
        BZIP2,
        /** A zip archive. */
        ZIP,
        /** An unsupported archive (7z, rar, xz, lz4, tar), or a compound document before it is opened. */
        FOREIGN
    }

    /**
     * A file in the container.
     *
     * @param number its number, from 0
     * @param name its name in a zip, never to be used as a path; empty for other kinds
     */
    public record Entry(int number, String name) {}

    /**
     * Detects the kind from the first bytes. A workbook is also a zip; {@link #open(Original, ContentLimits)} distinguishes
     * them.
     *
     * @param length number of valid bytes; 512 are enough
     */
    public static Kind kindOf(byte[] head, int length) {
        return FileSignature.kindOf(head, length);
    }

    /**
     * Detects the kind of a file, and reads the directory of a zip.
     *
     * @throws UnreadableFileException with reason {@code corrupt}, {@code truncated}, {@code too-many-entries},
     *     {@code unsafe-name}, {@code encrypted}, {@code expansion} or {@code unsupported}
     * @throws IOException if the file system fails
     */
    public static Container open(Original original, ContentLimits limits) throws IOException {
        byte[] head = new byte[(int) Math.min(HEAD, original.length())];
        try (SourceChannel channel = SourceChannel.open(original)) {
            int length = channel.readAt(0, head, 0, head.length);
            Kind kind = kindOf(head, length);
            if (FileSignature.isCompound(head, length)) {
                return new Container(original, limits, Kind.PLAIN, Document.COMPOUND, head, List.of());
            }
            if (kind == Kind.FOREIGN) {
                throw FileSignature.refusal(head, length);
            }
            if (kind != Kind.ZIP) {
                return new Container(original, limits, kind, Document.NONE, head, List.of());
            }
            List<Member> members = ZipDirectory.read(channel, limits);
            Document document = documentOf(members);
            if (document != Document.NONE) {
                return new Container(original, limits, Kind.PLAIN, document, head, List.of());
            }
            List<Member> files = members.stream()
                    .filter(member -> !member.isFolder() && !EntryName.isHidden(member.name()))
                    .toList();
            checkSizes(files, original, limits);
            return new Container(original, limits, kind, Document.NONE, head, files);
        } catch (SourceChannel.SourceException e) {
            throw e.failure();
        }
    }

    private static Document documentOf(List<Member> members) {
        Set<String> names =
                members.stream().map(member -> ZipParts.key(member.name())).collect(Collectors.toSet());
        if (names.contains("[content_types].xml") || names.contains("xl/workbook.xml")) {
            return Document.OPEN_XML;
        }
        return (names.contains("content.xml") || names.contains("encrypted-package"))
                        && (names.contains("mimetype") || names.contains("meta-inf/manifest.xml"))
                ? Document.OPEN_DOCUMENT
                : Document.NONE;
    }

    private static void checkSizes(List<Member> files, Original original, ContentLimits limits)
            throws UnreadableFileException {
        long size = 0;
        for (Member file : files) {
            size = size + file.size() < 0 ? Long.MAX_VALUE : size + file.size();
        }
        limits.check(size, original.length());
    }

    /** Whether the file is an office document, which only {@link #seekable} opens. */
    public boolean isOffice() {
        return document != Document.NONE;
    }

    /** The first bytes of an entry, which show its format. Read-only. */
    public byte[] head(int entry) throws IOException {
        if (kind == Kind.PLAIN) {
            return firstBytes;
        }
        try (InputStream in = decoded(entry)) {
            return in.readNBytes(HEAD);
        }
    }

    /** The kind of office document that an entry is. */
    public Document document(int entry) throws IOException {
        byte[] head = head(entry);
        if (kind == Kind.PLAIN
                || (kindOf(head, head.length) != Kind.ZIP && !FileSignature.isCompound(head, head.length))) {
            return document;
        }
        Original inner = seekable(entry);
        try (Container opening = open(inner, limits)) {
            return opening.document;
        } finally {
            if (inner instanceof Closeable temporary) {
                temporary.close();
            }
        }
    }

    /** Keeps something that was made from the content, until the container is closed or the next thing is attached. */
    public void attach(Closeable made) throws IOException {
        attachment.close();
        attachment = made;
    }

    /** What was attached last, if it has this type. */
    public <T> Optional<T> attached(Class<T> type) {
        return Optional.of(attachment).filter(type::isInstance).map(type::cast);
    }

    /** The length of the file in bytes, as it arrived. */
    public long length() {
        return original.length();
    }

    public ContentLimits limits() {
        return limits;
    }

    /** Limits the expansion of data that is compressed inside its own format, relative to this file's length. */
    public ExpansionLimit expansion() {
        return new ExpansionLimit(limits, original.length());
    }

    /** The outer format of the file. */
    public Kind kind() {
        return kind;
    }

    /** The entries. Those of a zip are in directory order, without folders and hidden files. */
    public List<Entry> entries() {
        if (kind != Kind.ZIP) {
            return List.of(new Entry(0, ""));
        }
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            entries.add(new Entry(i, members.get(i).name()));
        }
        return Collections.unmodifiableList(entries);
    }

    /**
     * Opens the uncompressed content of an entry.
     *
     * @param entry its number
     * @throws UnreadableFileException if the content is another container (reason {@code nested}) or an unsupported
     *     document ({@code unsupported}); the stream may throw it later with reason {@code corrupt}, {@code truncated}
     *     or {@code expansion}
     * @throws IOException if the file system fails
     */
    public InputStream open(int entry) throws IOException {
        if (isOffice()) {
            throw document == Document.COMPOUND
                    ? FileSignature.refusal(firstBytes, firstBytes.length)
                    : FileSignature.office();
        }
        InputStream decoded = decoded(entry);
        if (kind == Kind.PLAIN) {
            return decoded;
        }
        try {
            PushbackInputStream text = new PushbackInputStream(decoded, HEAD);
            byte[] head = new byte[HEAD];
            int length = text.readNBytes(head, 0, HEAD);
            if (kindOf(head, length) != Kind.PLAIN) {
                throw FileSignature.nested(kindOf(head, length));
            }
            text.unread(head, 0, length);
            if ((kind == Kind.ZIP ? members.get(entry).packed() : original.length()) < MIN_READ_AHEAD) {
                return text;
            }
            ReadAhead ahead = new ReadAhead(text);
            opened.removeIf(each -> each instanceof ReadAhead earlier && earlier.isClosed());
            opened.add(0, ahead); // its thread must end before its channel is closed
            return ahead;
        } catch (IOException e) {
            decoded.close();
            throw e;
        }
    }

    /**
     * An entry's content with random access. Compressed content is unpacked into a temporary file, which is deleted
     * when the result is closed.
     *
     * @param entry its number
     * @throws UnreadableFileException as of {@link #open(int)}, and with reason {@code expansion} if there are too many
     * @throws IOException if the file system fails
     */
    public Original seekable(int entry) throws IOException {
        if (kind == Kind.PLAIN) {
            return original;
        }
        if (kind == Kind.ZIP && members.get(entry).stored()) {
            return slice(members.get(entry));
        }
        try (InputStream in = decoded(entry)) {
            SpooledOriginal spooled = SpooledOriginal.spool(in, limits.spoolBytes());
            opened.add(spooled);
            return spooled;
        }
    }

    /** The bytes of an entry whatever they are, within the limits of expansion. */
    public InputStream unpacked(int entry) throws IOException {
        return decoded(entry);
    }

    private Original slice(Member member) throws IOException {
        try (SourceChannel channel = SourceChannel.open(original)) {
            long start = ZipMemberStream.dataStart(channel, member);
            return new OriginalSlice(original, start, member.packed());
        } catch (IOException e) {
            throw classified(e, Optional.of(member));
        }
    }

    private InputStream decoded(int entry) throws IOException {
        Optional<Member> member = kind == Kind.ZIP ? Optional.of(members.get(entry)) : Optional.empty();
        SourceChannel channel = SourceChannel.open(original);
        opened.removeIf(each -> each instanceof SourceChannel source && !source.isOpen());
        opened.add(channel);
        try {
            InputStream decoder = member.isPresent()
                    ? new ZipMemberStream(channel, member.get())
                    : decoder(new ChannelStream(channel, 0, Long.MAX_VALUE));
            return new DecodedStream(decoder, what(member), limits, original.length());
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw classified(e, member);
        }
    }

    private InputStream decoder(InputStream packed) throws IOException {
        return switch (kind) {
            case GZIP ->
                GzipCompressorInputStream.builder()
                        .setInputStream(packed)
                        .setDecompressConcatenated(true)
                        .get();
            case ZSTD -> new ZstdInputStreamNoFinalizer(packed).setLongMax(ZSTD_WINDOW_LOG);
            case BZIP2 -> new BZip2CompressorInputStream(packed, true);
            case PLAIN, ZIP, FOREIGN -> packed;
        };
    }

    private IOException classified(Throwable failure, Optional<Member> member) {
        return DecoderFailures.classify(failure, what(member), Message.of("zip.pack-again"));
    }

    private Message what(Optional<Member> member) {
        return switch (kind) {
            case GZIP -> Message.of("zip.packed-file").with("kind", "gzip");
            case ZSTD -> Message.of("zip.packed-file").with("kind", "zstd");
            case BZIP2 -> Message.of("zip.packed-file").with("kind", "bzip2");
            case ZIP ->
                member.map(each -> Message.of("zip.member").with("name", EntryName.shown(each.name())))
                        .orElse(Message.of("zip.file"));
            case PLAIN, FOREIGN -> Message.of("format.file");
        };
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : opened) {
            each.close();
        }
        opened.clear();
        attach(() -> {});
    }
}
