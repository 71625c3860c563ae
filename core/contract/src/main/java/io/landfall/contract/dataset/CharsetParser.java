package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** Parses and checks {@code charset} in {@code landfall.csv}. */
final class CharsetParser {
    private static final String ASCII = asciiText();

    /** Files in these charsets are converted to UTF-8 before they are split into ranges. */
    private static final Set<Charset> TURNED_INTO_UTF_8 =
            Set.of(StandardCharsets.UTF_16, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private CharsetParser() {}

    /** The charset name at a pointer. Returns the default if it is missing or invalid; an invalid one is reported. */
    static String read(ContractDocument document, ContractProblems problems, JsonPointer place) {
        String standard = CsvDialect.DEFAULT.charset();
        String name = document.text(place).orElse(standard);
        if (name.equals(CsvDialect.FIND_CHARSET)) {
            return name;
        }
        try {
            if (!Charset.isSupported(name)) {
                problems.value(
                        place,
                        MessageExcerpt.quoted(name) + " is not a charset of this Java; try windows-1251, or auto");
            } else if (!isReadable(Charset.forName(name))) {
                problems.value(
                        place,
                        MessageExcerpt.quoted(name)
                                + " can't be split at line breaks; use UTF-8, UTF-16 or a charset of one byte"
                                + " a character, such as windows-1251");
            } else {
                return name;
            }
        } catch (IllegalCharsetNameException e) {
            problems.value(place, MessageExcerpt.quoted(name) + " is not a charset's name; try UTF-8 or windows-1251");
        }
        return standard;
    }

    /** Whether a text can be encoded in a charset. Always true for {@link CsvDialect#FIND_CHARSET}. */
    static boolean canHold(String charset, String text) {
        return charset.equals(CsvDialect.FIND_CHARSET)
                || Charset.forName(charset).newEncoder().canEncode(text);
    }

    /**
     * Whether every ASCII byte always stands for its ASCII character, so that line breaks can be found in the bytes.
     */
    private static boolean isReadable(Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8) || TURNED_INTO_UTF_8.contains(charset)) {
            return true;
        }
        return charset.canEncode()
                && charset.newEncoder().maxBytesPerChar() == 1.0f
                && ASCII.equals(new String(ASCII.getBytes(StandardCharsets.US_ASCII), charset));
    }

    private static String asciiText() {
        StringBuilder text = new StringBuilder();
        for (char each = 0; each < 128; each++) {
            text.append(each);
        }
        return text.toString();
    }
}
