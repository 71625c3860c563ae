package io.landfall.format.xlsx;

import io.landfall.format.text.EightBytes;
import io.landfall.format.xml.XmlPartReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Scans the long list in a part, such as its rows, as bytes. The window always holds whole items, with zeros behind its end, so
 * that no loop needs to refill it. What is around the list is left to the general parser.
 */
final class XmlScanner {

    private static final int WINDOW = 256 << 10;
    private static final int PADDING = 32;
    private static final long HIGHEST_BITS = EightBytes.ONES << 7;

    /** Starting the general parser for one text costs as much as letting it parse so many bytes. */
    private static final int PARSER_COST = 1_024;

    private static final Element TEXT = new Element("t");
    private static final Token PRESERVED = Token.of("<t xml:space=\"preserve\">");
    private static final Map<String, String> ENTITIES =
            Map.of("amp", "&", "lt", "<", "gt", ">", "quot", "\"", "apos", "'", "#10", "\n", "#13", "\r", "#9", "\t");

    final byte[] data = new byte[WINDOW + PADDING];
    int at;

    /** The last text, in UTF-8. */
    byte[] value = data;

    int valueStart;
    int valueLength;

    private final InputStream in;
    private final byte[] before;
    private final Token listEnd;
    private final Token itemStart;
    private int filled;

    /** Items that begin before this are whole. */
    private int whole;

    private boolean hasUnderscore;

    /** The bytes read, less the cost of the parsers that were started. */
    private long saved = WINDOW;

    /** A fixed piece of markup, with its first eight bytes as a word. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Token(long word, long mask, int length, byte[] bytes) {
        static Token of(String text) {
            byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
            return new Token(
                    EightBytes.at(Arrays.copyOf(bytes, Long.BYTES), 0),
                    -1L >>> (Byte.SIZE * Math.max(0, Long.BYTES - bytes.length)),
                    bytes.length,
                    bytes);
        }
    }

    /** The tags of an element without attributes. */
    record Element(String name, Token start, Token end) {
        Element(String name) {
            this(name, Token.of("<" + name + ">"), Token.of("</" + name + ">"));
        }
    }

    XmlScanner(InputStream in, String list, String item) throws IOException, UnusualXmlException {
        this.in = in;
        this.listEnd = Token.of("</" + list + ">");
        this.itemStart = Token.of("<" + item);
        fill();
        moveBehind(Token.of("<" + list));
        UnusualXmlException.unless((data[at] == '>' || data[at] == ' ') && !endTag());
        this.before = Arrays.copyOf(data, at);
        String head = new String(before, StandardCharsets.ISO_8859_1);
        UnusualXmlException.unless(
                !head.contains("<!") && head.lastIndexOf("<?") <= head.lastIndexOf("?>") && !head.contains("<" + item));
    }

    private void fill() throws IOException {
        System.arraycopy(data, at, data, 0, filled - at);
        filled -= at;
        saved += at;
        at = 0;
        filled += in.readNBytes(data, filled, WINDOW - filled);
        Arrays.fill(data, filled, filled + PADDING, (byte) 0);
        whole = filled;
        while (filled == WINDOW && whole > 0 && !is(itemStart, whole)) {
            whole--;
        }
    }

    /** Moves to the next item. One that is longer than the window runs into the zeros, and is unusual. */
    boolean hasItem() throws IOException {
        skipSpace();
        if (at >= whole) {
            fill();
        }
        return !is(listEnd, at);
    }

    /** The document without the items, after all were scanned. */
    XmlPartReader rest() throws IOException {
        return new XmlPartReader(new SequenceInputStream(Collections.enumeration(
                List.of(new ByteArrayInputStream(before), new ByteArrayInputStream(data, at, filled - at), in))));
    }

    private boolean is(Token token, int place) {
        return (EightBytes.at(data, place) & token.mask()) == token.word()
                && (token.length() <= Long.BYTES || EightBytes.areEqual(data, place, token.bytes(), 0, token.length()));
    }

    /** Moves behind a token if it is next. */
    boolean take(Token token) {
        if (!is(token, at)) {
            return false;
        }
        at += token.length();
        return true;
    }

    void expect(Token token) throws UnusualXmlException {
        UnusualXmlException.unless(take(token));
    }

    private void moveBehind(Token token) throws UnusualXmlException {
        while (!take(token)) {
            UnusualXmlException.unless(at++ < filled);
        }
    }

    void skipSpace() {
        while (data[at] <= ' ' && (data[at] == ' ' || data[at] == '\n' || data[at] == '\r' || data[at] == '\t')) {
            at++;
        }
    }

    /** Reads up to seven digits, which is enough for every row, style and shared text. They are added up in pairs, fours and eights. */
    int integer() throws UnusualXmlException {
        long word = EightBytes.at(data, at) ^ (EightBytes.ONES * '0');
        long aboveNine = (word | (word + EightBytes.ONES * (0x80 - 10))) & HIGHEST_BITS;
        int count = Long.numberOfTrailingZeros(aboveNine) / Byte.SIZE;
        UnusualXmlException.unless(count > 0 && count < Long.BYTES);
        at += count;
        long digits = word << (Long.SIZE - Byte.SIZE * count);
        long pairs = (digits * 10 + (digits >>> 8)) & 0x00FF_00FF_00FF_00FFL;
        long fours = (pairs * 100 + (pairs >>> 16)) & 0x0000_FFFF_0000_FFFFL;
        return (int) (fours * 10_000 + (fours >>> 32));
    }

    /** Passes over a space and an attribute, if they are next. */
    boolean skipAttribute() throws UnusualXmlException {
        if (data[at] != ' ' || data[at + 1] < 'A') {
            return false;
        }
        int end = at + 1;
        while (data[end] >= 'A' || (data[end] >= '0' && data[end] <= ':')) {
            end++;
        }
        UnusualXmlException.unless(data[end] == '=' && data[end + 1] == '"');
        at = EightBytes.indexOf((byte) '"', data, end + 2, filled) + 1;
        UnusualXmlException.unless(at <= filled);
        return true;
    }

    /** Moves behind a start tag, whatever attributes it has left. Returns whether its element is empty. */
    boolean endTag() throws UnusualXmlException {
        while (true) {
            if (!skipAttribute()) {
                return closeTag();
            }
        }
    }

    /** The same if it has none left. */
    boolean closeTag() throws UnusualXmlException {
        if (data[at] == '>') {
            at++;
            return false;
        }
        skipSpace();
        boolean isEmpty = data[at] == '/';
        at += isEmpty ? 1 : 0;
        UnusualXmlException.unless(data[at++] == '>');
        return isEmpty;
    }

    /** Reads the text up to the next tag. */
    void text() throws UnusualXmlException {
        boolean isLiteral = true;
        hasUnderscore = false;
        int end = endOfPlain();
        for (byte sign = data[end]; sign != '<'; sign = data[++end]) {
            if (sign > '&' && sign != '_') {
                continue;
            }
            if (sign >= (byte) 0xC2 && sign <= (byte) 0xDF && data[end + 1] < (byte) 0xC0) {
                end++; // a valid character of two bytes
            } else if (sign < 0 || sign == '&' || sign == '\r') {
                isLiteral = false;
            } else {
                UnusualXmlException.unless(sign >= ' ' || sign == '\n' || sign == '\t');
                hasUnderscore |= sign == '_' && data[end + 1] == 'x';
            }
        }
        value = data;
        valueStart = at;
        valueLength = end - at;
        at = end;
        if (!isLiteral) {
            set(resolved(string().replace("\r\n", "\n").replace('\r', '\n')));
            hasUnderscore = true;
        }
    }

    /** The first byte that is a tag's start, an underscore, no ASCII, or below the apostrophe. A borrow marks only later bytes. */
    private int endOfPlain() {
        for (int end = at; ; end += Long.BYTES) {
            long word = EightBytes.at(data, end);
            long found = EightBytes.zeros(word ^ (EightBytes.ONES * '<'))
                    | EightBytes.zeros(word ^ (EightBytes.ONES * '_'))
                    | ((word | (word - EightBytes.ONES * '\'')) & HIGHEST_BITS);
            if (found != 0) {
                return end + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
    }

    private static String resolved(String text) throws UnusualXmlException {
        UnusualXmlException.unless(text.indexOf('\uFFFD') < 0);
        StringBuilder plain = new StringBuilder(text.length());
        int from = 0;
        for (int start = text.indexOf('&'); start >= 0; start = text.indexOf('&', from)) {
            int end = text.indexOf(';', start);
            UnusualXmlException.unless(end > start);
            String name = text.substring(start + 1, end);
            plain.append(text, from, start).append(ENTITIES.containsKey(name) ? ENTITIES.get(name) : character(name));
            from = end + 1;
        }
        return plain.append(text, from, text.length()).toString();
    }

    private static String character(String reference) throws UnusualXmlException {
        int radix = reference.startsWith("#x") ? 16 : 10;
        UnusualXmlException.unless(reference.startsWith("#") && reference.length() <= 8);
        int code = 0;
        for (int i = radix == 16 ? 2 : 1; i < reference.length(); i++) {
            int digit = Character.digit(reference.charAt(i), radix);
            UnusualXmlException.unless(digit >= 0);
            code = code * radix + digit;
        }
        UnusualXmlException.unless((code >= ' ' || code == '\n' || code == '\r' || code == '\t')
                && Character.isValidCodePoint(code)
                && Character.getType(code) != Character.SURROGATE);
        return Character.toString(code);
    }

    /** Reads an element with runs of text. One with formatting goes to the general parser alone; many make the part unusual. */
    void runs(Element element) throws IOException, UnusualXmlException {
        int start = at;
        expect(element.start());
        skipSpace();
        if (take(TEXT.start()) || take(PRESERVED)) {
            text();
            expect(TEXT.end());
            skipSpace();
            if (take(element.end())) {
                if (hasUnderscore) {
                    set(SharedStrings.unescaped(string()));
                }
                return;
            }
        }
        saved -= PARSER_COST;
        UnusualXmlException.unless(saved > 0);
        moveBehind(element.end());
        try (XmlPartReader xml = new XmlPartReader(new ByteArrayInputStream(data, start, at - start))) {
            set(SharedStrings.text(xml, element.name()));
        } catch (IOException e) {
            throw (UnusualXmlException) new UnusualXmlException().initCause(e);
        }
    }

    /** The last text. */
    String string() {
        return new String(value, valueStart, valueLength, StandardCharsets.UTF_8);
    }

    private void set(String text) {
        value = text.getBytes(StandardCharsets.UTF_8);
        valueStart = 0;
        valueLength = value.length;
    }
}
