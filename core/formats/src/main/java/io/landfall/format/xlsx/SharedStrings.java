package io.landfall.format.xlsx;

import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.sheet.Superscripts;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.BitSet;
import java.util.regex.Pattern;

/** Reads the shared strings of a workbook. */
final class SharedStrings {
    private static final XmlScanner.Element ITEM = new XmlScanner.Element("si");
    private static final Pattern HALF_CHARACTER = Pattern.compile("\\p{Cs}");

    private SharedStrings() {}

    /** Reads a part with the general parser. */
    static SharedTexts parse(XmlPartReader xml) throws IOException {
        SharedTexts strings = new SharedTexts();
        while (xml.next()) {
            if (xml.starts("si")) {
                strings.add(text(xml, "si"));
            }
        }
        return strings;
    }

    /** Scans a part that is written as usual. */
    static SharedTexts scan(InputStream part) throws IOException, UnusualXmlException {
        SharedTexts strings = new SharedTexts();
        XmlScanner xml = new XmlScanner(part, "sst", "si");
        while (xml.hasItem()) {
            xml.runs(ITEM);
            strings.add(xml.value, xml.valueStart, xml.valueLength);
        }
        try (XmlPartReader rest = xml.rest()) {
            UnusualXmlException.unless(parse(rest).count() == 0);
        }
        return strings;
    }

    /**
     * Reads the text of an element with runs ({@code si} or {@code is}) up to its end tag. Phonetic text is skipped.
     */
    static String text(XmlPartReader xml, String element) throws IOException {
        StringBuilder text = new StringBuilder();
        BitSet raised = new BitSet();
        boolean isRaised = false;
        while (!xml.ends(element)) {
            if (!xml.next()) {
                throw new IOException("its XML ends in the middle");
            }
            if (xml.starts("rPh")) {
                skip(xml, "rPh");
            } else if (xml.starts("r") || xml.starts("vertAlign")) {
                isRaised = xml.attribute("val").orElse("").equals("superscript");
            } else if (xml.starts("t")) {
                String run = xml.text(SharedTexts.MAX_LENGTH).orElseThrow(SharedTexts::tooLong);
                if (run.length() > SharedTexts.MAX_LENGTH - text.length()) {
                    throw SharedTexts.tooLong();
                }
                raised.set(text.length(), text.length() + run.length(), isRaised);
                text.append(run);
            }
        }
        return unescaped(Superscripts.shown(text.toString(), raised));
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
        return HALF_CHARACTER.matcher(plain.append(text, from, text.length())).replaceAll("\uFFFD");
    }
}
