package io.landfall.format.xlsx;

import io.landfall.format.container.ZipParts;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.sheet.Superscripts;
import io.landfall.format.sheet.TextStyle;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The parts of a binary workbook that all its sheets share: their list, the texts and the styles. */
final class BinaryBook {
    private static final int TEXT = 19;
    private static final int FONT = 43;
    private static final int FORMAT = 44;
    private static final int STYLE = 47;
    private static final int END_OF_SHEETS = 144;
    private static final int SETTINGS = 153;
    private static final int SHEET = 156;
    private static final int BEGIN_CELL_STYLES = 617;
    private static final int END_CELL_STYLES = 618;

    private static final int BOLD_WEIGHT = 600;

    private final Map<Integer, NumberStyle> custom = new HashMap<>();
    private final List<NumberStyle> numbers = new ArrayList<>();
    private final List<TextStyle> texts = new ArrayList<>();
    private final BitSet boldFonts = new BitSet();
    private final BitSet raisedFonts = new BitSet();
    private int fonts;
    private boolean inCellStyles;

    /** Reads the styles. */
    BinaryBook(ZipParts parts, Workbook workbook) throws IOException {
        Optional<String> part = workbook.part("styles");
        if (part.isPresent()) {
            BinaryPart.read(
                    parts,
                    part.get(),
                    IntStream.of(FONT, FORMAT, STYLE, BEGIN_CELL_STYLES, END_CELL_STYLES),
                    this::take);
        }
    }

    static void readSheets(ZipParts parts, String part, Workbook workbook, BookBuilder book) throws IOException {
        boolean[] isComplete = {false};
        BinaryPart.read(parts, part, IntStream.of(SETTINGS, SHEET, END_OF_SHEETS), (type, record) -> {
            if (type == SHEET) {
                boolean hidden = record.getInt() != 0;
                String relation = BinaryPart.text(record.position(8));
                workbook.addSheet(relation, BinaryPart.text(record), hidden);
            } else if (type == SETTINGS) {
                book.from1904((record.get() & 1) != 0);
            } else {
                isComplete[0] = true;
            }
        });
        if (!isComplete[0]) {
            throw new EOFException();
        }
    }

    SharedTexts strings(ZipParts parts, Workbook workbook) throws IOException {
        SharedTexts strings = new SharedTexts();
        Optional<String> part = workbook.part("sharedStrings");
        if (part.isPresent()) {
            BinaryPart.read(parts, part.get(), IntStream.of(TEXT), (type, record) -> strings.add(richText(record)));
        }
        return strings;
    }

    /** Each run has its first character and its font. */
    String richText(ByteBuffer record) {
        boolean hasRuns = (record.get() & 1) != 0;
        String text = BinaryPart.text(record);
        BitSet raised = new BitSet();
        for (int runs = hasRuns && !raisedFonts.isEmpty() ? record.getInt() : 0; runs > 0; runs--) {
            raised.set(Math.min(record.getChar(), text.length()), text.length(), raisedFonts.get(record.getChar()));
        }
        return Superscripts.shown(text, raised);
    }

    CellFormats formats() {
        return new CellFormats(numbers, texts);
    }

    private void take(int type, ByteBuffer record) {
        if (type == FORMAT) {
            custom.put((int) record.getChar(), NumberStyle.ofCode(BinaryPart.text(record)));
        } else if (type == FONT && fonts < CellFormats.MAX_STYLES) {
            raisedFonts.set(fonts, record.getChar(6) == 1);
            boldFonts.set(fonts++, record.getChar(4) >= BOLD_WEIGHT);
        } else if (type == STYLE && inCellStyles && numbers.size() < CellFormats.MAX_STYLES) {
            int format = record.getChar(2);
            numbers.add(custom.getOrDefault(format, NumberStyle.builtIn(format)));
            texts.add(new TextStyle(boldFonts.get(record.getChar(4)), Byte.toUnsignedInt(record.get(11))));
        } else {
            inCellStyles = type == BEGIN_CELL_STYLES;
        }
    }
}
