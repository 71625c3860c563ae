package io.landfall.format.search;

import io.landfall.format.record.Row;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.parser.Parser;

/** Finds a value in texts and in bytes of unknown charset. Case, quotes, escapes and the kind and number of spaces don't matter. */
public final class SoughtValue {
    private static final int BLOCK = 1 << 18;

    /** Enough for the longest value with each character escaped, in UTF-16. */
    private static final int OVERLAP = 1 << 13;

    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})|\\\\[nrt]");

    /** Every workbook has these words. */
    private static final Pattern NAMESPACE =
            Pattern.compile("\"(?:http://schemas\\.|urn:|application/vnd\\.)[^\"\\s]{0,200}\"");

    private static final Pattern USUAL_CHARSET =
            Pattern.compile("windows-125\\d|ISO-8859-[25]|IBM(437|850|852|866)|KOI8-[RU]|x-MacCyrillic");

    private final String folded;
    private final Set<Charset> charsets =
            new LinkedHashSet<>(List.of(StandardCharsets.UTF_8, Charset.forName("windows-1252")));

    /** Tries the charsets that Landfall detects, and the declared ones. */
    public SoughtValue(String value, Collection<String> declaredCharsets) {
        this.folded = fold(value).strip();
        boolean isAscii = value.matches("\\p{ASCII}*");
        for (Charset charset : Charset.availableCharsets().values()) {
            boolean mayHaveIt = !isAscii
                    && USUAL_CHARSET.matcher(charset.name()).matches()
                    && charset.newEncoder().canEncode(folded);
            if (mayHaveIt
                    || declaredCharsets.stream()
                            .anyMatch(name -> name.equalsIgnoreCase(charset.name())
                                    || charset.aliases().stream().anyMatch(name::equalsIgnoreCase))) {
                charsets.add(charset);
            }
        }
    }

    /** The number of characters that are compared. */
    public int length() {
        return folded.length();
    }

    public boolean isIn(String text) {
        return fold(text).contains(folded)
                || (text.indexOf('\\') >= 0 && fold(unescaped(text)).contains(folded))
                || (text.indexOf('&') >= 0
                        && fold(Parser.unescapeEntities(text, false)).contains(folded));
    }

    /** Reads up to the first match. */
    public boolean isIn(InputStream in) throws IOException {
        byte[] tail = new byte[0];
        for (byte[] next = in.readNBytes(BLOCK); next.length > 0; next = in.readNBytes(BLOCK)) {
            byte[] block = Arrays.copyOf(tail, tail.length + next.length);
            System.arraycopy(next, 0, block, tail.length, next.length);
            if (isInBlock(block)) {
                return true;
            }
            tail = Arrays.copyOfRange(block, Math.max(0, block.length - OVERLAP), block.length);
        }
        return false;
    }

    private boolean isInBlock(byte[] block) {
        String before = "";
        for (Charset charset : charsets) {
            String text = new String(block, charset);
            if (!text.equals(before)
                    && isIn(text)
                    && (!text.contains("xmlns") || isIn(NAMESPACE.matcher(text).replaceAll("")))) {
                return true;
            }
            before = text;
        }
        // Within a binary format, UTF-16 may begin at an odd byte.
        return new String(block, StandardCharsets.ISO_8859_1).indexOf(0) >= 0
                && Stream.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)
                        .anyMatch(wide ->
                                isIn(new String(block, wide)) || isIn(new String(block, 1, block.length - 1, wide)));
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> escape.group(1) == null
                        ? " "
                        : Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }

    private static String fold(String text) {
        String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
        StringBuilder plain = new StringBuilder(composed.length());
        char last = ' ';
        for (int i = 0; i < composed.length(); i++) {
            char next = Row.isSpace(composed.charAt(i)) ? ' ' : Character.toLowerCase(composed.charAt(i));
            if ("\"'’«»“”\\".indexOf(next) < 0 && (next != ' ' || last != ' ')) {
                plain.append(next == 'ё' ? 'е' : next);
                last = next;
            }
        }
        return plain.toString();
    }
}
