package io.landfall.format.xml;

import io.landfall.format.text.TextCharset;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads XML tag by tag. The JDK's parser is configured for untrusted input: no document types,
 * no external entities, and limited depth, number of names and memory.
 */
public final class XmlPartReader implements Closeable {
    private static final int MAX_DEPTH = 100;
    private static final int MAX_COUNT = 1 << 29;
    private static final int MAX_NAMES = 2_000;
    private static final int PROLOG_BYTES = 2_048;
    private static final Pattern ENCODING = Pattern.compile("<\\?xml[^>]*encoding\\s*=\\s*[\"']([\\w-]+)");
    private static final Pattern PROLOG =
            Pattern.compile("(?s)(\\s*+)((?:<\\?.*?\\?>|<!--.*?-->|\\s)*+)(<!DOCTYPE[^\\[<>]*>|)");
    private static final char MARK = '\uFEFF';

    private final XmlSizeGuard in;
    private final XMLStreamReader reader;
    private final Map<String, Set<String>> namesByPrefix = new HashMap<>();
    private int names;
    private int depth;

    /** Opens a part. Closing it closes the stream. */
    public XmlPartReader(InputStream in) throws IOException {
        this(in, StandardCharsets.UTF_8);
    }

    private XmlPartReader(InputStream in, Charset charset) throws IOException {
        this.in = new XmlSizeGuard(in);
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, true);
        factory.setProperty(XMLInputFactory.IS_COALESCING, false);
        // These limits count each &amp; too, and there are no other entities.
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        // Java's default is 200, but earlier releases read up to this many.
        factory.setProperty("jdk.xml.elementAttributeLimit", "10000");
        factory.setXMLResolver((publicId, systemId, base, name) -> InputStream.nullInputStream());
        try {
            this.reader = factory.createXMLStreamReader(text(this.in, charset));
        } catch (IOException e) {
            in.close();
            throw e;
        } catch (XMLStreamException | RuntimeException e) {
            in.close();
            throw new IOException(e);
        }
    }

    /** Opens a file of its own, in the charset of its mark or declaration. A document type that only names a DTD is passed over. */
    public static XmlPartReader ofDocument(InputStream file) throws IOException {
        try {
            byte[] mark = file.readNBytes(3);
            boolean isMarked =
                    TextCharset.hasMarkOfUtf8(mark, mark.length) || TextCharset.hasMarkOfUtf16(mark, mark.length);
            InputStream in = TextCharset.json(new SequenceInputStream(new ByteArrayInputStream(mark), file));
            String head = new String(in.readNBytes(PROLOG_BYTES), StandardCharsets.ISO_8859_1);
            Matcher declared = ENCODING.matcher(head.stripLeading());
            // Line breaks stay, so that lines keep their numbers.
            byte[] prolog = PROLOG.matcher(head)
                    .replaceFirst(found -> "$2$1" + found.group(3).replaceAll("[^\r\n]", ""))
                    .getBytes(StandardCharsets.ISO_8859_1);
            return new XmlPartReader(
                    new SequenceInputStream(new ByteArrayInputStream(prolog), in),
                    !isMarked && declared.lookingAt() && !TextCharset.isUtf16(declared.group(1))
                            ? Charset.forName(declared.group(1))
                            : StandardCharsets.UTF_8);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Decodes strictly here, because the JDK's parser writes errors about malformed UTF-8 to the standard error stream.
     */
    private static Reader text(InputStream bytes, Charset charset) throws IOException {
        BufferedReader text = new BufferedReader(new InputStreamReader(
                bytes,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT)));
        text.mark(1);
        if (text.read() != MARK) {
            text.reset();
        }
        return text;
    }

    /** Moves to the next tag and skips text. Returns false at the end. */
    public boolean next() throws IOException {
        while (true) {
            int event = step();
            if (event == XMLStreamConstants.END_DOCUMENT) {
                return false;
            }
            if (event == XMLStreamConstants.START_ELEMENT || event == XMLStreamConstants.END_ELEMENT) {
                return true;
            }
        }
    }

    /** Moves to the next tag inside the current document, and appends the text before it while that has at most so many characters. */
    public void next(StringBuilder text, int most) throws IOException {
        for (int event = step();
                event != XMLStreamConstants.START_ELEMENT && event != XMLStreamConstants.END_ELEMENT;
                event = step()) {
            if (event == XMLStreamConstants.END_DOCUMENT) {
                throw new IOException("its XML ends in the middle");
            }
            if ((event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA)
                    && text.length() <= most) {
                text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
            }
        }
    }

    /** The name of the current tag, without its prefix. */
    public String name() {
        return reader.getLocalName();
    }

    /** How many elements are open. */
    public int depth() {
        return depth;
    }

    /** The line of the current tag, from 1. */
    int line() {
        return reader.getLocation().getLineNumber();
    }

    /** The attributes of the current element in their order, except those of XML Schema. Of equal local names the last counts. */
    public Map<String, String> attributes() {
        Map<String, String> attributes = new LinkedHashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (!"xsi".equals(reader.getAttributePrefix(i))) {
                attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
            }
        }
        return attributes;
    }

    /** Whether an attribute is true. */
    public boolean flag(String name) {
        return attribute(name)
                .filter(value -> value.equals("1") || value.equals("true"))
                .isPresent();
    }

    /** An attribute that is a count or an index, or a default if it is missing. */
    public int count(String name, int missing) throws IOException {
        int count = attribute(name).map(Integer::parseInt).orElse(missing);
        if (count < 0 || count > MAX_COUNT) {
            throw new IOException(name + " is " + count);
        }
        return count;
    }

    private int step() throws IOException {
        try {
            if (!reader.hasNext()) {
                return XMLStreamConstants.END_DOCUMENT;
            }
            int event = reader.next();
            in.released();
            switch (event) {
                case XMLStreamConstants.START_ELEMENT -> {
                    depth++;
                    learnTag();
                }
                case XMLStreamConstants.PROCESSING_INSTRUCTION -> learn("", reader.getPITarget());
                case XMLStreamConstants.END_ELEMENT -> depth--;
                default -> {}
            }
            if (depth > MAX_DEPTH || names > MAX_NAMES) {
                throw new IOException("its XML has more than " + MAX_DEPTH + " levels or " + MAX_NAMES + " names");
            }
            return event;
        } catch (XMLStreamException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void learnTag() {
        learn(reader.getPrefix(), reader.getLocalName());
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            learn(reader.getAttributePrefix(i), reader.getAttributeLocalName(i));
        }
        for (int i = 0; i < reader.getNamespaceCount(); i++) {
            learn(reader.getNamespacePrefix(i), reader.getNamespaceURI(i));
        }
    }

    /** The parser keeps every name that it has seen. */
    private void learn(String prefix, String name) {
        names += namesByPrefix.computeIfAbsent(prefix, any -> new HashSet<>()).add(name) ? 1 : 0;
    }

    /** Whether the current tag opens an element. */
    public boolean isStart() {
        return reader.isStartElement();
    }

    /** Whether the current tag opens an element of that name, in any namespace. */
    public boolean starts(String name) {
        return isStart() && reader.getLocalName().equals(name);
    }

    /** Whether the current tag closes an element of that name. */
    public boolean ends(String name) {
        return reader.isEndElement() && reader.getLocalName().equals(name);
    }

    /** An attribute of the current element, in any namespace. */
    public Optional<String> attribute(String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return Optional.of(reader.getAttributeValue(i));
            }
        }
        return Optional.empty();
    }

    /**
     * Reads the text of the current element up to its end tag, without the text of nested elements.
     *
     * @return empty if it is longer than {@code most} characters
     */
    public Optional<String> text(int most) throws IOException {
        StringBuilder text = new StringBuilder();
        int outside = depth - 1;
        boolean fits = true;
        while (depth > outside) {
            int event = step();
            if (event == XMLStreamConstants.END_DOCUMENT) {
                throw new IOException("its XML ends in the middle");
            }
            if (depth == outside + 1
                    && (event == XMLStreamConstants.CHARACTERS
                            || event == XMLStreamConstants.CDATA
                            || event == XMLStreamConstants.SPACE)) {
                fits &= reader.getTextLength() <= most - text.length();
                if (fits) {
                    text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
                }
            }
        }
        return fits ? Optional.of(text.toString()) : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        try {
            reader.close();
        } catch (XMLStreamException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            in.close();
        }
    }
}
