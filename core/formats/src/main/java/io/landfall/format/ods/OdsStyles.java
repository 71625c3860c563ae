package io.landfall.format.ods;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.TextStyle;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The styles that hide a sheet, set a text apart, add zeros to a number, or let hours pass 24. */
final class OdsStyles {

    private static final int MAX_STYLES = 100_000;
    private static final int MAX_NAME_LENGTH = 200;
    private static final int MAX_DIGITS = 40;
    private static final Pattern LENGTH = Pattern.compile("(\\d{1,4}(?:\\.\\d+)?)(cm|mm|in|pt)");
    private static final Map<String, Double> POINTS = Map.of("cm", 28.35, "mm", 2.835, "in", 72.0);
    private static final int POINTS_OF_STEP = 5;

    private final Map<String, NumberStyle> formats = new HashMap<>();
    private final Map<String, String> formatOfStyle = new HashMap<>();
    private final Map<String, TextStyle> texts = new HashMap<>();
    private final Set<String> hidden = new HashSet<>();
    private final Set<String> raised = new HashSet<>();
    private String current = "";

    /** Looks at the current tag. */
    void see(XmlPartReader xml) throws IOException {
        if (!xml.isStart()
                || formats.size() + formatOfStyle.size() + hidden.size() + texts.size() + raised.size() > MAX_STYLES) {
            return;
        }
        if (xml.name().endsWith("style")) {
            current = name(xml, "name");
        }
        if (xml.starts("text-properties") && name(xml, "text-position").matches("(super|[1-9]).*")) {
            raised.add(current);
        }
        if (xml.starts("style")) {
            String own = name(xml, "data-style-name");
            formatOfStyle.put(
                    current, own.isEmpty() ? formatOfStyle.getOrDefault(name(xml, "parent-style-name"), "") : own);
        } else if (xml.starts("text-properties") && name(xml, "font-weight").equals("bold")) {
            texts.put(current, new TextStyle(true, text(current).indent()));
        } else if (xml.starts("paragraph-properties")) {
            texts.put(current, new TextStyle(text(current).bold(), steps(name(xml, "margin-left"))));
        } else if (xml.starts("embedded-text")) {
            embed(xml.count("position", 0), xml.text(MAX_DIGITS).orElse(""));
        } else if (xml.starts("table-properties") && name(xml, "display").equals("false")) {
            hidden.add(current);
        } else if (xml.starts("time-style") && name(xml, "truncate-on-overflow").equals("false")) {
            formats.put(current, NumberStyle.of(CellType.DURATION));
        } else if (xml.starts("number") && xml.count("decimal-places", 0) == 0) {
            formats.put(
                    current, NumberStyle.ofCode("0".repeat(Math.min(MAX_DIGITS, xml.count("min-integer-digits", 1)))));
        }
    }

    /** Puts a sign into the mask of a code, before its last so many digits. */
    private void embed(int digits, String sign) {
        String mask = formats.getOrDefault(current, NumberStyle.PLAIN).mask();
        int at = mask.length();
        for (int i = 0; i < digits && at > 0; i++) {
            at = mask.lastIndexOf('0', at - 1);
        }
        if (at > 0) {
            formats.put(current, NumberStyle.ofCode(mask.substring(0, at) + '"' + sign + '"' + mask.substring(at)));
        }
    }

    private static String name(XmlPartReader xml, String attribute) {
        return xml.attribute(attribute)
                .filter(name -> name.length() <= MAX_NAME_LENGTH)
                .orElse("");
    }

    private static int steps(String margin) {
        Matcher length = LENGTH.matcher(margin);
        return length.matches()
                ? (int) Math.round(Double.parseDouble(length.group(1))
                        * POINTS.getOrDefault(length.group(2), 1.0)
                        / POINTS_OF_STEP)
                : 0;
    }

    TextStyle text(String style) {
        return texts.getOrDefault(style, TextStyle.PLAIN);
    }

    boolean raises(String style) {
        return raised.contains(style);
    }

    boolean hides(String style) {
        return hidden.contains(style);
    }

    NumberStyle of(String style) {
        return formats.getOrDefault(formatOfStyle.getOrDefault(style, ""), NumberStyle.PLAIN);
    }
}
