package io.landfall.format.xls;

import io.landfall.contract.message.Message;
import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.SharedTexts;
import io.landfall.format.sheet.Superscripts;
import io.landfall.format.sheet.TextStyle;
import io.landfall.format.source.UnreadableFileException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.EncryptedDocumentException;
import org.apache.poi.hssf.record.BOFRecord;
import org.apache.poi.hssf.record.BoolErrRecord;
import org.apache.poi.hssf.record.BoundSheetRecord;
import org.apache.poi.hssf.record.CellValueRecordInterface;
import org.apache.poi.hssf.record.ContinueRecord;
import org.apache.poi.hssf.record.DateWindow1904Record;
import org.apache.poi.hssf.record.EOFRecord;
import org.apache.poi.hssf.record.ExtendedFormatRecord;
import org.apache.poi.hssf.record.FilePassRecord;
import org.apache.poi.hssf.record.FontRecord;
import org.apache.poi.hssf.record.FormatRecord;
import org.apache.poi.hssf.record.FormulaRecord;
import org.apache.poi.hssf.record.LabelRecord;
import org.apache.poi.hssf.record.LabelSSTRecord;
import org.apache.poi.hssf.record.MergeCellsRecord;
import org.apache.poi.hssf.record.MulRKRecord;
import org.apache.poi.hssf.record.NumberRecord;
import org.apache.poi.hssf.record.RKRecord;
import org.apache.poi.hssf.record.RecalcIdRecord;
import org.apache.poi.hssf.record.RecordBase;
import org.apache.poi.hssf.record.RecordFactory;
import org.apache.poi.hssf.record.RecordInputStream;
import org.apache.poi.hssf.record.RowRecord;
import org.apache.poi.hssf.record.SSTRecord;
import org.apache.poi.hssf.record.StringRecord;
import org.apache.poi.hssf.record.common.UnicodeString;
import org.apache.poi.poifs.crypt.Decryptor;
import org.apache.poi.poifs.crypt.EncryptionInfo;
import org.apache.poi.ss.formula.eval.ErrorEval;
import org.apache.poi.ss.formula.ptg.AbstractFunctionPtg;
import org.apache.poi.ss.formula.ptg.AreaPtg;
import org.apache.poi.ss.formula.ptg.AttrPtg;
import org.apache.poi.ss.formula.ptg.IntPtg;
import org.apache.poi.ss.formula.ptg.Ptg;
import org.apache.poi.ss.formula.ptg.StringPtg;
import org.apache.poi.ss.util.CellRangeAddress;

/** Passes the records of a workbook to a builder. */
final class XlsRecords {

    private static final int BIFF8 = 0x600;

    /** A label with runs of formatting, which POI does not know. */
    static final short RICH_LABEL = 0xD6;

    /** Some writers go column by column, so cells wait to be sorted. */
    private static final int MAX_WAITING = 300_000;

    private static final int MAX_STYLES = 1 << 16;
    private static final int BOLD_WEIGHT = 600;

    private final BookBuilder book;

    /** Only workbooks of Excel 5 and 95 have one. */
    private final Optional<Charset> oldCharset;

    private final Queue<BoundSheetRecord> sheets =
            new PriorityQueue<>(Comparator.comparingInt(BoundSheetRecord::getPositionOfBof));
    private final Map<Integer, NumberStyle> formats = new HashMap<>();
    private final List<Integer> formatOfStyle = new ArrayList<>();
    private final NavigableMap<Long, Cell> waiting = new TreeMap<>();
    private final List<CellRangeAddress> merges = new ArrayList<>();
    private final BitSet hidden = new BitSet();
    private final Map<Integer, Integer> outlines = new HashMap<>();
    private final BitSet boldFonts = new BitSet();
    private final BitSet raisedFonts = new BitSet();
    private final List<TextStyle> textStyles = new ArrayList<>();
    private final SharedTexts strings = new SharedTexts();
    private long lastPlace = -1;
    private int depth;
    private int fonts;
    private boolean inSheet;
    private boolean isEncrypted;

    /** Spreadsheet programs record their calculation engine. Libraries that calculate nothing store zeros or empty texts. */
    private boolean isCalculated;

    /** A cell, with the text that its formula has stored. */
    private record Cell(CellValueRecordInterface value, String result) {}

    XlsRecords(BookBuilder book, Optional<Charset> oldCharset) {
        this.oldCharset = oldCharset;
        this.book = book;
    }

    void read(InputStream workbook) throws IOException {
        RecordInputStream in = new RecordInputStream(workbook);
        int offset = 0;
        // The stream may be padded after the last sheet.
        while (in.hasNextRecord() && (depth > 0 || !sheets.isEmpty() || in.getNextSid() == BOFRecord.sid)) {
            in.nextRecord();
            offset += Integer.BYTES + in.remaining();
            if (in.getSid() == FilePassRecord.sid) {
                in = decrypted(workbook, new FilePassRecord(in).getEncryptionInfo(), offset);
            } else {
                parse(oldCharset.isPresent() ? OldRecords.upgraded(in, oldCharset.get(), raisedFonts) : in);
                in.readRemainder();
            }
        }
        if (depth != 0 || !sheets.isEmpty()) {
            throw new EOFException();
        }
    }

    /** A workbook that is only protected against changes is encrypted with a fixed password. */
    private RecordInputStream decrypted(InputStream rest, EncryptionInfo encryption, int offset) throws IOException {
        try {
            if (isEncrypted || !encryption.getDecryptor().verifyPassword(Decryptor.DEFAULT_PASSWORD)) {
                throw BookFormat.password();
            }
        } catch (GeneralSecurityException e) {
            throw new EncryptedDocumentException(e);
        }
        isEncrypted = true;
        return new RecordInputStream(rest, encryption, offset);
    }

    /** Parses only what cells need, so that drawings and names can neither fail a file nor fill the memory. */
    private void parse(RecordInputStream in) throws IOException {
        switch (in.getSid()) {
            case BOFRecord.sid -> begin(new BOFRecord(in));
            case EOFRecord.sid -> end();
            case SSTRecord.sid -> readStrings(in);
            case FontRecord.sid -> readFont(in);
            case RecalcIdRecord.sid -> isCalculated = true;
            case LabelRecord.sid, RICH_LABEL -> take(new LabelRecord(in));
            case RKRecord.sid -> take(RecordFactory.convertToNumberRecord(new RKRecord(in)));
            case MulRKRecord.sid -> {
                for (NumberRecord number : RecordFactory.convertRKRecords(new MulRKRecord(in))) {
                    take(number);
                }
            }
            case BoundSheetRecord.sid,
                    FormatRecord.sid,
                    ExtendedFormatRecord.sid,
                    DateWindow1904Record.sid,
                    RowRecord.sid,
                    MergeCellsRecord.sid,
                    NumberRecord.sid,
                    LabelSSTRecord.sid,
                    BoolErrRecord.sid,
                    FormulaRecord.sid,
                    StringRecord.sid -> take(RecordFactory.createSingleRecord(in));
            default -> { // skipped
            }
        }
    }

    /** POI's own record trusts the count, and takes a hundred bytes for each text. */
    private void readStrings(RecordInputStream in) throws IOException {
        in.readInt(); // the number of references
        int count = in.readInt();
        while (strings.count() < count
                && (in.remaining() > 0 || (in.hasNextRecord() && in.getNextSid() == ContinueRecord.sid))) {
            strings.add(shown(new UnicodeString(in)));
        }
    }

    private String shown(UnicodeString text) {
        BitSet raised = new BitSet();
        int length = text.getString().length();
        for (int run = 0; !raisedFonts.isEmpty() && run < text.getFormatRunCount(); run++) {
            raised.set(
                    Math.min(length, Short.toUnsignedInt(text.getFormatRun(run).getCharacterPos())),
                    length,
                    raisedFonts.get(Short.toUnsignedInt(text.getFormatRun(run).getFontIndex())));
        }
        return Superscripts.shown(text.getString(), raised);
    }

    /** The weight is the fourth of its numbers, and the script the fifth. No font has the index 4. */
    private void readFont(RecordInputStream in) {
        if (fonts < MAX_STYLES) {
            boldFonts.set(fonts, in.remaining() >= Long.BYTES && (in.readLong() >>> 48) >= BOLD_WEIGHT);
            raisedFonts.set(fonts, in.remaining() >= Short.BYTES && in.readShort() == FontRecord.SS_SUPER);
            fonts += fonts == 3 ? 2 : 1;
        }
    }

    private void take(RecordBase next) throws IOException {
        if (depth == 1 && inSheet) {
            ofSheet(next);
        } else if (depth == 1) {
            ofWorkbook(next);
        }
    }

    /** A chart inside a sheet begins and ends in the same way. */
    private void begin(BOFRecord start) throws IOException {
        boolean isWorkbook = start.getType() == BOFRecord.TYPE_WORKBOOK;
        if (isWorkbook && start.getVersion() != BIFF8 && oldCharset.isEmpty()) {
            throw new UnreadableFileException("unsupported", Message.of("sheet.other-version"));
        }
        if (depth++ == 0 && !isWorkbook) {
            BoundSheetRecord sheet = sheets.remove();
            inSheet = start.getType() == BOFRecord.TYPE_WORKSHEET;
            if (inSheet) {
                book.recalculates(!isCalculated);
                book.sheet(sheet.getSheetname(), sheet.isHidden() || sheet.isVeryHidden());
            }
        }
    }

    private void end() throws IOException {
        if (--depth > 0) {
            return;
        }
        passCells(0);
        for (CellRangeAddress range : merges) {
            book.merge(range.getFirstRow() + 1, range.getLastRow() + 1, range.getFirstColumn(), range.getLastColumn());
        }
        merges.clear();
        hidden.clear();
        outlines.clear();
        inSheet = false;
    }

    private void ofWorkbook(RecordBase next) {
        if (next instanceof BoundSheetRecord sheet && sheets.size() <= BookBuilder.MAX_SHEETS) {
            sheets.add(sheet);

        } else if (next instanceof FormatRecord format) {
            formats.put(format.getIndexCode(), NumberStyle.ofCode(format.getFormatString()));
        } else if (next instanceof ExtendedFormatRecord style && formatOfStyle.size() < MAX_STYLES) {
            formatOfStyle.add((int) style.getFormatIndex());
            textStyles.add(new TextStyle(boldFonts.get(Short.toUnsignedInt(style.getFontIndex())), style.getIndent()));
        } else if (next instanceof DateWindow1904Record calendar) {
            book.from1904(calendar.getWindowing() == 1);
        }
    }

    private void ofSheet(RecordBase next) throws IOException {
        if (next instanceof CellValueRecordInterface cell) {
            passCells(MAX_WAITING);
            lastPlace = ((long) cell.getRow() << Short.SIZE) + cell.getColumn();
            waiting.put(lastPlace, new Cell(cell, ""));
        } else if (next instanceof StringRecord result) {
            waiting.computeIfPresent(lastPlace, (place, cell) -> new Cell(cell.value(), result.getString()));
        } else if (next instanceof RowRecord row) {
            hidden.set(row.getRowNumber(), row.getZeroHeight());
            outlines.put(row.getRowNumber(), (int) row.getOutlineLevel());
        } else if (next instanceof MergeCellsRecord ranges) {
            IntStream.range(0, ranges.getNumAreas()).mapToObj(ranges::getAreaAt).forEach(merges::add);
            if (merges.size() > BookBuilder.MAX_MERGES) {
                throw BookBuilder.tooLarge(Message.of("sheet.limit.merges").with("max", BookBuilder.MAX_MERGES));
            }
        }
    }

    private void passCells(int left) throws IOException {
        while (waiting.size() > left) {
            Cell cell = waiting.pollFirstEntry().getValue();
            CellValueRecordInterface value = cell.value();
            if (value.getRow() + 1 != book.line()) {
                book.row(value.getRow() + 1, hidden.get(value.getRow()));
                book.outline(outlines.getOrDefault(value.getRow(), 0));
            }
            book.cell(value.getColumn());
            int style = Short.toUnsignedInt(value.getXFIndex());
            book.style(style < textStyles.size() ? textStyles.get(style) : TextStyle.PLAIN);
            if (value instanceof NumberRecord number) {
                number(number.getValue(), value);
            } else if (value instanceof LabelSSTRecord label) {
                strings.put(label.getSSTIndex(), book);
            } else if (value instanceof LabelRecord label) {
                book.value(CellType.TEXT, label.getValue());
            } else if (value instanceof BoolErrRecord error && error.isError()) {
                book.value(CellType.ERROR, ErrorEval.getText(error.getErrorValue()));
            } else if (value instanceof BoolErrRecord bool) {
                book.value(CellType.BOOLEAN, String.valueOf(bool.getBooleanValue()));
            } else if (value instanceof FormulaRecord formula) {
                formula(formula, cell.result());
            }
        }
    }

    private void number(double number, CellValueRecordInterface cell) {
        int style = Short.toUnsignedInt(cell.getXFIndex());
        int format = style < formatOfStyle.size() ? formatOfStyle.get(style) : 0;
        book.number(
                number == 0 ? "0" : Double.toString(number), formats.getOrDefault(format, NumberStyle.builtIn(format)));
    }

    private void formula(FormulaRecord formula, String result) throws IOException {
        book.formula(isSum(formula));
        switch (formula.getCachedResultType()) {
            case NUMERIC -> number(formula.getValue(), formula);
            case STRING -> {
                if (result.isEmpty() && !isCalculated && oldCharset.isEmpty() && !hasEmptyText(formula)) {
                    book.noValue();
                } else {
                    book.value(CellType.TEXT, result);
                }
            }
            case BOOLEAN -> book.value(CellType.BOOLEAN, String.valueOf(formula.getCachedBooleanValue()));
            case ERROR -> book.value(CellType.ERROR, ErrorEval.getText(formula.getCachedErrorValue()));
            case _NONE, BLANK, FORMULA -> book.noValue();
        }
    }

    private static boolean hasEmptyText(FormulaRecord formula) {
        return formula.isSharedFormula()
                || Stream.of(formula.getParsedExpression())
                        .anyMatch(token -> token instanceof StringPtg text
                                && text.getValue().isEmpty());
    }

    private static boolean isSum(FormulaRecord formula) {
        Ptg[] tokens = formula.getParsedExpression();
        boolean isSubtotal = tokens.length == 3 && tokens[0] instanceof IntPtg kind && kind.getValue() % 100 == 9;
        int at = isSubtotal ? 1 : 0;
        return tokens.length == at + 2
                && tokens[at] instanceof AreaPtg range
                && range.getFirstColumn() == formula.getColumn()
                && range.getLastColumn() == formula.getColumn()
                && range.getLastRow() < formula.getRow()
                && ((tokens[1] instanceof AttrPtg special && special.isSum())
                        || (tokens[at + 1] instanceof AbstractFunctionPtg function
                                && function.getName().equals(isSubtotal ? "SUBTOTAL" : "SUM")));
    }
}
