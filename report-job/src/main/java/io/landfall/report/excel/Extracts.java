package io.landfall.report.excel;

import io.landfall.report.excel.RowLayout.Copy;
import io.landfall.report.excel.RowLayout.Run;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/**
 * Hidden sheets that list the copies of some rows without the rows between them, for functions that need a range in one piece. Their
 * cells refer to the visible ones and keep their columns, so Excel gets the same results when it calculates again.
 */
final class Extracts {
    private final XSSFWorkbook workbook;
    private final Map<Rows, Extract> extracts = new LinkedHashMap<>();

    /** Rows of a template; both ends belong to them. */
    private record Rows(RowLayout layout, int top, int bottom, boolean asNumbers) {}

    Extracts(XSSFWorkbook workbook) {
        this.workbook = workbook;
    }

    /** The extract of some rows of a template, which from now on has these columns too. */
    Extract of(RowLayout layout, int top, int bottom, int left, int right) {
        Extract extract = of(new Rows(layout, top, bottom, false));
        extract.columns.set(left, right + 1);
        return extract;
    }

    private Extract of(Rows rows) {
        return extracts.computeIfAbsent(rows, any -> new Extract(rows, newSheet()));
    }

    /** An extract whose first column has the numbers of the visible rows. */
    Extract ofRowNumbers(RowLayout layout, int top, int bottom) {
        return of(new Rows(layout, top, bottom, true));
    }

    private XSSFSheet newSheet() {
        int number = 1;
        while (workbook.getSheet("Rows_" + number) != null) {
            number++;
        }
        XSSFSheet sheet = workbook.createSheet("Rows_" + number);
        workbook.setSheetHidden(workbook.getSheetIndex(sheet), true);
        return sheet;
    }

    /** Call it when all other sheets are filled. */
    void fill() {
        extracts.values().forEach(Extract::fill);
    }

    /** The visible cell that a cell of an extract refers to. */
    static CellReference source(XSSFCell cell) {
        return new CellReference(cell.getCellFormula().replaceAll("^ROW\\(|\\)$", ""));
    }

    static final class Extract {
        private final RowLayout layout;
        private final XSSFSheet sheet;
        private final boolean hasNumbers;
        private final int[] sourceRows;
        private final BitSet columns = new BitSet();

        private Extract(Rows rows, XSSFSheet sheet) {
            this.layout = rows.layout();
            this.sheet = sheet;
            this.hasNumbers = rows.asNumbers();
            this.sourceRows = layout.copies().stream()
                    .filter(copy ->
                            copy.origin().index() >= rows.top() && copy.origin().index() <= rows.bottom())
                    .mapToInt(Copy::index)
                    .toArray();
        }

        String name() {
            return sheet.getSheetName();
        }

        /** Where it has these rows of the filled sheet. */
        Run rows(Run filled) {
            return new Run(row(filled.first()), row(filled.last()));
        }

        private int row(int filled) {
            int below = filled - layout.copies().size();
            return below >= 0 ? sourceRows.length + below : Arrays.binarySearch(sourceRows, filled);
        }

        private void fill() {
            XSSFSheet source = sheet.getWorkbook().getSheet(layout.sheet());
            String prefix = "'" + layout.sheet().replace("'", "''") + "'!";
            for (int index = 0; index < sourceRows.length; index++) {
                XSSFRow row = sheet.createRow(index);
                if (hasNumbers) {
                    row.createCell(0)
                            .getCTCell()
                            .addNewF()
                            .setStringValue("ROW(" + prefix + "A" + (sourceRows[index] + 1) + ")");
                }
                for (XSSFCell cell : TemplateRow.cells(source.getRow(sourceRows[index]))) {
                    if (columns.get(cell.getColumnIndex()) && !isEmpty(cell)) { // a reference would make it 0
                        row.createCell(cell.getColumnIndex())
                                .getCTCell()
                                .addNewF()
                                .setStringValue(prefix + cell.getReference());
                    }
                }
            }
        }

        /** The further cells of an array formula are blank until it is calculated. */
        private boolean isEmpty(XSSFCell cell) {
            TemplateRow origin = layout.copies().get(cell.getRowIndex()).origin();
            return cell.getCellType() == CellType.BLANK
                    && (origin.texts().containsKey(cell.getColumnIndex())
                            || !origin.values().contains(cell.getColumnIndex()));
        }
    }
}
