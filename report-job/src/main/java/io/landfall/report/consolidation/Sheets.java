package io.landfall.report.consolidation;

import io.landfall.report.calculation.Calculation;
import io.landfall.report.template.ZipParts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.apache.poi.ss.util.CellAddress;

/** Reads people's workbooks, as far as a form can reach. */
final class Sheets {
    static final int MAX_ROWS = 1_000;
    static final int MAX_COLUMNS = 256;
    /** Of a file, and of its unpacked parts, all of which POI keeps in memory. */
    static final int MAX_BYTES = 20 << 20;

    /** The row below the head of a prescribed form that numbers its columns: "A B 1 2 3". */
    static final String NUMBERING = "(\\p{L} )*1 2( \\d\\d?)*";

    private static final int MAX_TEXT_LENGTH = 1_000;

    private Sheets() {}

    /**
     * Opens an XLSX or XLS. It is all in memory, and needs no closing.
     *
     * @throws IOException if it is none, or too large
     */
    static Workbook open(byte[] file) throws IOException {
        try {
            if (ZipParts.exceed(file, MAX_BYTES)) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            return WorkbookFactory.create(new ByteArrayInputStream(file));
        } catch (RuntimeException e) { // POI has no common type for what it can't read
            throw new IOException(e.getMessage(), e);
        }
    }

    /** What the cells show, row by row; dates in ISO 8601. */
    static NavigableMap<CellAddress, String> texts(Sheet sheet) {
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        NavigableMap<CellAddress, String> texts = new TreeMap<>();
        sheet.forEach(row -> row.forEach(cell -> put(
                texts,
                cell.getAddress(),
                Calculation.type(cell) == CellType.NUMERIC && DateUtil.isCellDateFormatted(cell)
                        ? cell.getLocalDateTimeCellValue().toLocalDate().toString()
                        : shown.formatCellValue(cell))));
        return texts;
    }

    /** Characters for private use are left out, since they mark the places of sender and period. */
    static void put(Map<CellAddress, String> texts, CellAddress at, String text) {
        if (!text.isBlank() && at.getRow() < MAX_ROWS && at.getColumn() < MAX_COLUMNS) {
            texts.put(
                    at,
                    text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).replaceAll("\\p{Co}", ""));
        }
    }

    /** A view of the rows from one up to, and without, another. */
    static NavigableMap<CellAddress, String> rows(NavigableMap<CellAddress, String> texts, int from, int to) {
        return texts.subMap(new CellAddress(from, 0), true, new CellAddress(to, 0), false);
    }

    static String row(NavigableMap<CellAddress, String> texts, int row) {
        return String.join(" ", rows(texts, row, row + 1).values());
    }
}
