package io.landfall.report.excel;

import io.landfall.report.query.FormRemarks;
import java.util.List;
import java.util.Optional;
import org.apache.poi.ss.usermodel.CellPropertyType;
import org.apache.poi.ss.usermodel.SheetVisibility;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xssf.usermodel.extensions.XSSFHeaderFooter;

/** Adds remarks to a filled workbook. No cell of the form moves, so a prescribed page keeps its layout. */
final class SheetRemarks {
    private static final int WIDTH = 70 * 256;

    private final XSSFWorkbook workbook;
    private final CellWriter writer;
    private final String language;

    SheetRemarks(XSSFWorkbook workbook, CellWriter writer, String language) {
        this.workbook = workbook;
        this.writer = writer;
        this.language = language;
    }

    /** A header shows only on paper, so a workbook with a warning also opens at its remarks. */
    void add(FormRemarks remarks) {
        Optional<String> warning = remarks.warning().map(line -> line.in(language));
        warning.ifPresent(this::warn);
        if (remarks.texts().isEmpty()) {
            return;
        }
        if (remarks.heading().isEmpty()) {
            append(remarks.texts());
            return;
        }
        int last = workbook.getSheetIndex(sheet(remarks.heading().get().in(language), remarks.texts()));
        if (warning.isPresent()) {
            workbook.setActiveSheet(last);
            workbook.setSelectedTab(last);
        }
    }

    private void warn(String line) {
        for (int i = 0; i < workbook.getNumberOfSheets(); i++) {
            if (workbook.getSheetVisibility(i) == SheetVisibility.VISIBLE) {
                warn(workbook.getSheetAt(i), line);
            }
        }
    }

    /** The header's own parts move down by a line. If all is too long for Excel, its end is cut. */
    private static void warn(XSSFSheet sheet, String line) {
        boolean isFirst = sheet.getHeaderFooterProperties().getDifferentFirst();
        XSSFHeaderFooter header = (XSSFHeaderFooter) (isFirst ? sheet.getFirstHeader() : sheet.getOddHeader());
        String text = "&C" + line + below("", header.getCenter()) + below("&L", header.getLeft())
                + below("&R", header.getRight());
        String fitted = EdgeText.of(values -> text);
        if (isFirst) {
            header.getHeaderFooter().setFirstHeader(fitted);
        } else {
            header.getHeaderFooter().setOddHeader(fitted);
        }
    }

    private static String below(String code, String part) {
        return part.isEmpty() ? "" : code + "\n" + part;
    }

    private XSSFSheet sheet(String heading, List<String> texts) {
        XSSFSheet sheet = workbook.getSheet(heading) == null ? workbook.createSheet(heading) : workbook.createSheet();
        sheet.setColumnWidth(0, WIDTH);
        writer.text(sheet.createRow(0).createCell(0), heading);
        for (String text : texts) {
            XSSFCell cell = sheet.createRow(sheet.getLastRowNum() + 2).createCell(0);
            writer.text(cell, text);
            CellUtil.setCellStyleProperty(cell, CellPropertyType.WRAP_TEXT, true);
        }
        return sheet;
    }

    private void append(List<String> remarks) {
        XSSFSheet sheet = workbook.getSheetAt(0);
        Optional<CellRangeAddress> printed = Optional.ofNullable(workbook.getPrintArea(0))
                .filter(area -> area.indexOf('!') == area.lastIndexOf('!'))
                .map(area -> CellRangeAddress.valueOf(area.substring(area.indexOf('!') + 1)))
                .filter(area -> area.getFirstRow() >= 0 && area.getFirstColumn() >= 0);
        int column = printed.map(CellRangeAddress::getFirstColumn).orElse(0);
        remarks.forEach(
                remark -> writer.text(sheet.createRow(sheet.getLastRowNum() + 1).createCell(column), remark));
        printed.ifPresent(area -> workbook.setPrintArea(
                0,
                column,
                area.getLastColumn(),
                area.getFirstRow(),
                Math.max(area.getLastRow(), sheet.getLastRowNum())));
    }
}
