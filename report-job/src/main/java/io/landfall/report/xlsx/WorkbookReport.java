package io.landfall.report.xlsx;

import io.landfall.report.document.Cell;
import io.landfall.report.document.HeatChart;
import io.landfall.report.template.Outline;
import io.landfall.report.template.Outline.Block;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.WorkbookUtil;
import org.apache.poi.xssf.streaming.SXSSFWorkbook;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/**
 * Writes the tables and charts of a document as a workbook: a sheet for each chapter with tables, one with charts that can be
 * changed, and one with their data. Cells have the type of their values; none contains a formula.
 */
public final class WorkbookReport {
    private static final int NARROWEST = 9;
    /** Characters that the widest column shows in a line. */
    static final int WIDEST = 60;

    private static final int WIDTH_UNIT = 256;
    private static final int ROWS_IN_MEMORY = 10;

    private final SXSSFWorkbook streamed;
    private final XSSFWorkbook workbook;
    private final CellStyles styles;
    private final String title;

    private WorkbookReport(SXSSFWorkbook streamed, String title, boolean isRussian) {
        this.streamed = streamed;
        this.workbook = streamed.getXSSFWorkbook();
        this.styles = new CellStyles(workbook, isRussian);
        this.title = title;
    }

    /** Writes the workbook of a document. */
    public static void write(String title, Outline document, OutputStream target) throws IOException {
        try (SXSSFWorkbook streamed = new SXSSFWorkbook(new XSSFWorkbook(), ROWS_IN_MEMORY, false, true)) {
            XSSFWorkbook workbook = streamed.getXSSFWorkbook();
            WorkbookReport report = new WorkbookReport(streamed, title, document.isRussian());
            report.tables(document.blocks());
            if (!document.charts().isEmpty()) {
                XSSFSheet pictures = report.sheet(document.isRussian() ? "Графики" : "Charts");
                XSSFSheet data = report.sheet(document.isRussian() ? "Данные графиков" : "Chart data");
                new ChartSheets(pictures, streamed.getSheet(data.getSheetName()), report.styles)
                        .draw(document.charts());
                workbook.setActiveSheet(0);
                if (document.charts().stream().allMatch(HeatChart.class::isInstance)) {
                    streamed.removeSheetAt(workbook.getSheetIndex(pictures)); // their data has the colours
                }
            }
            if (workbook.getNumberOfSheets() == 0) {
                report.sheet(title);
            }
            report.remarks(document.remarks());
            workbook.getProperties().getCoreProperties().setTitle(title);
            workbook.getProperties().getCoreProperties().setCreator("Landfall");
            streamed.setZip64Mode(Zip64Mode.AsNeeded); // older versions of LibreOffice cannot read ZIP64
            streamed.write(target);
        }
    }

    private void tables(List<Block> blocks) {
        String chapter = title;
        String caption = "";
        XSSFSheet sheet = null;
        int line = 0;
        for (Block block : blocks) {
            if (block instanceof Outline.Heading heading) {
                caption = heading.text();
                if (heading.level() == 1) {
                    chapter = heading.text();
                    sheet = null;
                    caption = "";
                }
            } else if (block instanceof Outline.Caption text) {
                caption = text.text();
            } else if (block instanceof Outline.Table table) {
                if (sheet == null) {
                    sheet = sheet(chapter);
                    styles.text(sheet, 0, 0, chapter, styles.title());
                    line = 2;
                }
                if (!caption.isEmpty()) {
                    styles.text(sheet, line++, 0, caption, styles.heading());
                    caption = "";
                }
                line = table(sheet, table, line) + 1;
            }
        }
    }

    /** Writes them below the tables of the first sheet. */
    private void remarks(List<String> remarks) {
        Sheet sheet =
                streamed.getSheetAt(0).getPhysicalNumberOfRows() > 0 ? streamed.getSheetAt(0) : workbook.getSheetAt(0);
        int line = sheet.getLastRowNum() + 2;
        for (String remark : remarks) {
            styles.text(sheet, line++, 0, remark, styles.heading());
        }
    }

    /** Returns the line after the table. */
    private int table(XSSFSheet sheet, Outline.Table table, int first) {
        int line = first;
        for (Outline.Row row : table.rows()) {
            int column = 0;
            for (Outline.Value value : row.values()) {
                Cell cell = value.cell();
                if (row.isHead()) {
                    styles.text(sheet, line, column, cell.shown(), styles.headLeft());
                } else {
                    styles.cell(
                            sheet, line, column, cell, cell instanceof Cell.Text ? Alignment.LEFT : Alignment.RIGHT);
                }
                if (value.columns() > 1) {
                    sheet.addMergedRegion(new CellRangeAddress(line, line, column, column + value.columns() - 1));
                } else {
                    widen(sheet, column, cell.shown().length());
                }
                column += value.columns();
            }
            line++;
        }
        return line;
    }

    private static void widen(XSSFSheet sheet, int column, int letters) {
        int width = Math.min(WIDEST, Math.max(letters + 3, NARROWEST)) * WIDTH_UNIT;
        sheet.setColumnWidth(column, Math.max(width, sheet.getColumnWidth(column)));
    }

    private XSSFSheet sheet(String wanted) {
        String name = WorkbookUtil.createSafeSheetName(wanted.isBlank() ? title : wanted, '_');
        String candidate = name;
        for (int n = 2; workbook.getSheet(candidate) != null || candidate.equalsIgnoreCase("History"); n++) {
            String suffix = " (" + n + ")";
            candidate = name.substring(0, Math.min(name.length(), 31 - suffix.length())) + suffix;
        }
        streamed.createSheet(candidate);
        XSSFSheet sheet = workbook.getSheet(candidate);
        sheet.setDisplayGridlines(false);
        sheet.setFitToPage(true);
        sheet.getPrintSetup().setPaperSize(org.apache.poi.ss.usermodel.PrintSetup.A4_PAPERSIZE);
        sheet.getPrintSetup().setLandscape(true);
        sheet.getPrintSetup().setFitWidth((short) 1);
        sheet.getPrintSetup().setFitHeight((short) 0);
        return sheet;
    }
}
