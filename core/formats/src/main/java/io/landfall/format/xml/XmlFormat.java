package io.landfall.format.xml;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.SourceStream;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An XML document in which one element repeats: it is the row, and its attributes and children are the columns. */
public final class XmlFormat implements Format {

    private static final Pattern START =
            Pattern.compile("(?s)<(\\?xml|!--|!doctype|[^<>]*\\sxmlns|[^<>]*>\\s*<.*(</|/>|=[\"']))");
    private static final Pattern ROOT =
            Pattern.compile("(?s)[^<\\w]*+(?:<!--.*?-->|<(?:\\?|!D)[^>]*>|\\s)*+<([\\w:.-]+)[\\s>]");
    private static final int EDGE = 4_096;

    @Override
    public FileFormat id() {
        return FileFormat.XML;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return START.matcher(Markup.of(head)).lookingAt();
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        return missingEndTag(upload);
    }

    /** Why a document is incomplete, if its root has a plain name and no end tag. */
    public static Optional<Message> missingEndTag(Upload upload) throws IOException {
        String head = new String(upload.bytes().first(EDGE), StandardCharsets.ISO_8859_1);
        Matcher root = ROOT.matcher(head);
        return head.contains("<?xml")
                        && root.lookingAt()
                        && !head.substring(root.end() - 1).matches("[^<]*/>\\s*")
                        && !new String(upload.bytes().last(EDGE), StandardCharsets.ISO_8859_1)
                                .contains("</" + root.group(1))
                ? Optional.of(Message.of("xml.incomplete").with("name", root.group(1)))
                : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        String place = syntax.place().isEmpty()
                ? XmlShape.find(container, entry).get(0).syntax().place()
                : syntax.place();
        try {
            return new XmlRecords(reader(container, entry), place, contract);
        } catch (IOException | RuntimeException e) {
            throw classified(e);
        }
    }

    static XmlPartReader reader(Container container, int entry) throws IOException {
        InputStream in;
        try {
            in = container.open(entry);
        } catch (UnreadableFileException e) {
            throw e;
        } catch (IOException e) {
            throw new SourceChannel.SourceException(e);
        }
        return XmlPartReader.ofDocument(new SourceStream(in));
    }

    static IOException classified(Throwable failure) {
        return DecoderFailures.classify(failure, Message.of("xml.file"), Message.of("xml.export-again"));
    }
}
