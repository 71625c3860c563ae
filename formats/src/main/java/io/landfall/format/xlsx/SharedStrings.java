package io.landfall.format.xlsx;

import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The shared strings of a workbook, stored as UTF-8 in blocks to save memory. */
final class SharedStrings {
    /** Limit of all strings together, against files that are made to exhaust memory. */
    private static final long MAX_BYTES = 128L << 20;

    private static final int MAX_COUNT = 8_000_000;
    private static final int BLOCK = 1 << 20;
    private static final int BITS = 20;
    private static final int MASK = BLOCK - 1;
    private static final XmlScanner.Element ITEM = new XmlScanner.Element("si");

    private final List<byte[]> blocks = new ArrayList<>();
    private long[] places = new long[64];
    private int count;
    private int used = BLOCK;
    private long bytes;

    /** Reads a part with the general parser. */
    static SharedStrings parse(XmlPartReader xml) throws IOException {
        SharedStrings strings = new SharedStrings();
        while (xml.next()) {
            if (xml.starts("si")) {
                byte[] utf8 = text(xml, "si").getBytes(StandardCharsets.UTF_8);
                strings.add(utf8, 0, utf8.length);
            }
        }
        return strings;
    }

    /** Scans a part that is written as usual. */
    static SharedStrings scan(InputStream part) throws IOException, UnusualXmlException {
        SharedStrings strings = new SharedStrings();
        XmlScanner xml = new XmlScanner(part, "sst", "si");
        while (xml.hasItem()) {
            xml.runs(ITEM);
            strings.add(xml.value, xml.valueStart, xml.valueLength);
        }
        try (XmlPartReader rest = xml.rest()) {
            UnusualXmlException.unless(parse(rest).count == 0);
        }
        return strings;
    }

    /**
     * Reads the text of an element with runs ({@code si} or {@code is}) up to its end tag. Phonetic text is skipped.
     */
    static String text(XmlPartReader xml, String element) throws IOException {
        StringBuilder text = new StringBuilder();
        while (!xml.ends(element)) {
            if (!xml.next()) {
                throw new IOException("its XML ends in the middle");
            }
            if (xml.starts("rPh")) {
                skip(xml, "rPh");
            } else if (xml.starts("t")) {
                String run = xml.text(MASK).orElseThrow(SharedStrings::tooLong);
                if (run.length() > MASK - text.length()) {
                    throw tooLong();
                }
                text.append(run);
            }
        }
        return unescaped(text.toString());
    }

    private static UnreadableFileException tooLong() {
        return new UnreadableFileException(
                RecordLimits.TOO_LONG, Message.of("xlsx.long-text").with("max", MASK));
    }

    private static void skip(XmlPartReader xml, String element) throws IOException {
        while (!xml.ends(element)) {
            if (!xml.next()) {
                throw new IOException("its XML ends in the middle");
            }
        }
    }

    /** Decodes characters that XML can't contain, which Excel writes as {@code _x0007_}. */
    static String unescaped(String text) {
        int at = text.indexOf("_x");
        if (at < 0) {
            return text;
        }
        StringBuilder plain = new StringBuilder();
        int from = 0;
        while (at >= 0) {
            if (at + 7 <= text.length() && text.substring(at + 2, at + 7).matches("[0-9A-Fa-f]{4}_")) {
                plain.append(text, from, at).append((char) Integer.parseInt(text.substring(at + 2, at + 6), 16));
                from = at + 7;
                at = text.indexOf("_x", from);
            } else {
                at = text.indexOf("_x", at + 1);
            }
        }
        return plain.append(text, from, text.length()).toString();
    }

    private void add(byte[] utf8, int offset, int length) throws UnreadableFileException {
        bytes += length;
        if (length > MASK) {
            throw tooLong();
        }
        if (count == MAX_COUNT || bytes > MAX_BYTES) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG,
                    Message.of("xlsx.many-texts")
                            .with("megabytes", MAX_BYTES >> 20)
                            .with("max", MAX_COUNT));
        }
        if (blocks.isEmpty() || length > BLOCK - used) {
            blocks.add(new byte[BLOCK]);
            used = 0;
        }
        System.arraycopy(utf8, offset, blocks.get(blocks.size() - 1), used, length);
        if (count == places.length) {
            places = Arrays.copyOf(places, 2 * count);
        }
        places[count++] = (long) (blocks.size() - 1) << (2 * BITS) | (long) used << BITS | length;
        used += length;
    }

    /** Makes the string with an index, from 0, the value of the current cell. */
    void put(int index, BookBuilder book) throws IOException {
        if (index < 0 || index >= count) {
            throw new IOException("row " + book.line() + " names a shared text that isn't there");
        }
        long place = places[index];
        int length = (int) (place & MASK);
        if (length > 0) {
            book.value(CellType.TEXT, blocks.get((int) (place >>> (2 * BITS))), (int) (place >>> BITS & MASK), length);
        }
    }
}
