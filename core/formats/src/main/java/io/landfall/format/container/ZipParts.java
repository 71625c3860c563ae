package io.landfall.format.container;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The parts of a document that is a zip. Their names are compared without case, and with either kind of slash. */
public final class ZipParts {

    private final Original original;
    private final ContentLimits limits;
    private final Map<String, ZipDirectory.Member> parts = new HashMap<>();
    private long opened;

    /** Reads the directory. Failures of the file system are thrown as {@link SourceChannel.SourceException}. */
    public ZipParts(Original original, ContentLimits limits) throws IOException {
        this.original = original;
        this.limits = limits;
        try (SourceChannel channel = SourceChannel.marked(original)) {
            byte[] head = new byte[512];
            int length = channel.readAt(0, head, 0, head.length);
            Container.Kind kind = FileSignature.kindOf(head, length);
            if (kind == Container.Kind.FOREIGN) {
                throw FileSignature.refusal(head, length);
            }
            if (kind != Container.Kind.ZIP) {
                throw new UnreadableFileException("corrupt", Message.of("xlsx.other-format"));
            }
            ZipDirectory.read(channel, limits).forEach(member -> parts.putIfAbsent(key(member.name()), member));
        }
    }

    static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace('\\', '/');
    }

    /** The names of all parts, in small letters. */
    public Set<String> names() {
        return Set.copyOf(parts.keySet());
    }

    public boolean has(String name) {
        return parts.containsKey(key(name));
    }

    /** Opens a part. A long one is inflated by a thread of its own. The limit of expansion holds for all openings together. */
    public InputStream open(String name) throws IOException {
        ZipDirectory.Member member = parts.get(key(name));
        if (member == null) {
            throw new UnreadableFileException(
                    "corrupt",
                    Message.of("xlsx.lacks-part")
                            .with("part", UntrustedText.line(name, 100))
                            .with("advice", Message.of("xlsx.save-again")));
        }
        limits.check(member.size(), original.length());
        opened += member.size();
        limits.check(opened / 2, original.length()); // a part may need a second attempt
        SourceChannel channel = SourceChannel.marked(original);
        try {
            InputStream in = new ZipMemberStream(channel, member);
            return member.size() > ReadAhead.BYTES ? new ReadAhead(in) : in;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
