package io.landfall.format.xlsx;

import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.TextStyle;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The number formats, bold type and indents of a workbook's cell styles. */
final class CellFormats {

    static final int MAX_STYLES = 100_000;

    private final List<NumberStyle> byStyle;

    private final List<TextStyle> texts;

    CellFormats(List<NumberStyle> byStyle, List<TextStyle> texts) {
        this.texts = texts;
        this.byStyle = byStyle;
    }

    /** Reads the styles, if the workbook has them. */
    static CellFormats read(Workbook workbook) throws IOException {
        Map<Integer, NumberStyle> custom = new HashMap<>();
        List<NumberStyle> byStyle = new ArrayList<>();
        List<TextStyle> texts = new ArrayList<>();
        BitSet boldFonts = new BitSet();
        Optional<String> part = workbook.part("styles");
        if (part.isPresent()) {
            try (XmlPartReader xml = workbook.open(part.get())) {
                boolean inCellStyles = false;
                while (xml.next()) {
                    if (xml.starts("numFmt") && custom.size() < MAX_STYLES) {
                        custom.put(
                                number(xml.attribute("numFmtId")),
                                NumberStyle.ofCode(xml.attribute("formatCode").orElse("")));
                    } else if (xml.starts("cellXfs") || xml.ends("cellXfs")) {
                        inCellStyles = xml.isStart();
                    } else if (inCellStyles && xml.starts("xf") && byStyle.size() < MAX_STYLES) {
                        int format = number(xml.attribute("numFmtId"));
                        byStyle.add(custom.getOrDefault(format, NumberStyle.builtIn(format)));
                        texts.add(new TextStyle(boldFonts.get(number(xml.attribute("fontId"))), 0));
                    } else if (inCellStyles && xml.starts("alignment") && !texts.isEmpty()) {
                        texts.add(
                                new TextStyle(texts.remove(texts.size() - 1).bold(), number(xml.attribute("indent"))));
                    } else if (xml.starts("fonts")) {
                        readFonts(xml, boldFonts);
                    }
                }
            }
        }
        return new CellFormats(byStyle, texts);
    }

    private static void readFonts(XmlPartReader xml, BitSet bold) throws IOException {
        int font = -1;
        while (font < MAX_STYLES && xml.next() && !xml.ends("fonts")) {
            if (xml.starts("font")) {
                font++;
            } else if (xml.starts("b") && font >= 0) {
                bold.set(font, xml.attribute("val").isEmpty() || xml.flag("val"));
            }
        }
    }

    private static int number(Optional<String> text) {
        return Math.max(0, SheetRows.integer(text.orElse("")));
    }

    NumberStyle of(int style) {
        return style >= 0 && style < byStyle.size() ? byStyle.get(style) : NumberStyle.PLAIN;
    }

    TextStyle text(int style) {
        return style >= 0 && style < texts.size() ? texts.get(style) : TextStyle.PLAIN;
    }
}
