package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.excel.RowLayout.Copy;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.Scope;
import io.landfall.report.template.FormCharts;
import io.landfall.report.template.Mark;
import io.landfall.report.template.Placeholder;
import java.util.List;
import java.util.Optional;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.util.Units;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTCellFormula;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTRow;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STCellFormulaType;

/** Writes the rows of a sheet anew, from an unchanged copy of its template. */
final class SheetFiller {
    static final int MAX_FORMULA_LENGTH = 8192;
    private static final double CHART_POINTS = 480;

    private final XSSFSheet template;
    private final XSSFSheet sheet;
    private final References references;
    private final CellWriter writer;
    private final FormCharts charts;

    SheetFiller(XSSFSheet template, XSSFSheet sheet, References references, CellWriter writer, FormCharts charts) {
        this.template = template;
        this.sheet = sheet;
        this.references = references;
        this.writer = writer;
        this.charts = charts;
    }

    void fill(List<Copy> copies) {
        sheet.forEach(row -> clear((XSSFRow) row));
        for (Copy copy : copies) {
            XSSFRow origin = template.getRow(copy.origin().index());
            XSSFRow row = (XSSFRow) CellUtil.getRow(copy.index(), sheet);
            if (copy.isLeftOut()) {
                row.setZeroHeight(true);
            } else if (origin != null) {
                copyLook(origin, row, copy);
                TemplateRow.cells(origin).forEach(cell -> fill(cell, row.createCell(cell.getColumnIndex()), copy));
            }
        }
    }

    /** Removing the row would remove its comments. */
    private void clear(XSSFRow row) {
        for (XSSFCell cell : TemplateRow.cells(row)) {
            if (cell.isPartOfArrayFormulaGroup()) {
                sheet.removeArrayFormula(cell);
            }
            row.removeCell(cell);
        }
        CTRow empty = CTRow.Factory.newInstance();
        empty.setR(row.getCTRow().getR());
        row.getCTRow().set(empty);
    }

    /** A row with values whose height no one has set gets the height that they need. */
    private static void copyLook(XSSFRow origin, XSSFRow row, Copy copy) {
        CTRow look = (CTRow) origin.getCTRow().copy();
        while (look.sizeOfCArray() > 0) {
            look.removeC(0);
        }
        if (look.isSetHt() && !look.getCustomHeight() && !copy.origin().texts().isEmpty()) {
            look.unsetHt();
        }
        look.setR(row.getCTRow().getR());
        row.getCTRow().set(look);
    }

    private void fill(XSSFCell origin, XSSFCell cell, Copy copy) {
        cell.getCTCell().setS(origin.getCTCell().getS());
        String text = copy.origin().texts().get(origin.getColumnIndex());
        if (text != null) {
            fill(origin, cell, text, copy.scope());
        } else if (origin.getCellType() != CellType.FORMULA) {
            String place = cell.getReference();
            cell.getCTCell().set(origin.getCTCell());
            cell.getCTCell().setR(place);
        } else if (origin.getCTCell().isSetF()) { // only the first cell of an array formula has it
            formula(origin, cell, copy);
        }
    }

    private void fill(XSSFCell origin, XSSFCell cell, String text, Scope scope) {
        Optional<Placeholder> chart =
                Placeholder.in(text).stream().filter(Placeholder::isChart).findFirst();
        if (chart.isPresent()) {
            chart(origin, cell, chart.get().column(), scope);
            return;
        }
        Optional<Mark> column = Mark.ofColumn(text);
        if (column.filter(mark -> !mark.holdsIn(scope)).isPresent()) {
            sheet.setColumnHidden(cell.getColumnIndex(), true);
        }
        writer.fill(
                cell,
                column.map(mark -> text.substring(0, mark.start()) + text.substring(mark.end()))
                        .orElse(text),
                scope);
    }

    private void formula(XSSFCell origin, XSSFCell cell, Copy copy) {
        String text = references.inCell(origin, copy);
        if (text.length() > MAX_FORMULA_LENGTH) {
            throw new ReportRefusedException(Message.of("form.long-formula").with("cell", ExcelTemplate.place(origin)));
        }
        CTCellFormula formula = cell.getCTCell().addNewF();
        formula.setStringValue(text);
        if (origin.isPartOfArrayFormulaGroup()) {
            formula.setT(STCellFormulaType.ARRAY);
            CellRangeAddress cells = origin.getArrayFormulaRange().copy();
            cells.setLastRow(copy.index() + cells.getLastRow() - cells.getFirstRow());
            cells.setFirstRow(copy.index());
            formula.setRef(cells.formatAsString());
        }
    }

    /** The chart is as wide as its merged cell, and its row becomes as high as the chart needs. */
    private void chart(XSSFCell origin, XSSFCell cell, String name, Scope scope) {
        Optional<CellRangeAddress> merged = template.getMergedRegions().stream()
                .filter(cells -> cells.isInRange(origin))
                .findFirst();
        int end = cell.getColumnIndex();
        double width = 0;
        while (merged.isPresent() ? end <= merged.get().getLastColumn() : width < CHART_POINTS) {
            width += Units.pixelToPoints(sheet.getColumnWidthInPixels(end++));
        }
        Optional<FormCharts.Picture> picture = charts.draw(name, scope, width);
        if (picture.isEmpty()) {
            writer.text(cell, charts.noData());
            return;
        }
        int rows = merged.map(cells -> cells.getLastRow() - cells.getFirstRow() + 1)
                .orElse(1);
        float height = (float) picture.get().height() - (rows - 1) * sheet.getDefaultRowHeightInPoints();
        cell.getRow().setHeightInPoints(Math.max(height, cell.getRow().getHeightInPoints()));
        sheet.createDrawingPatriarch()
                .createPicture(
                        new XSSFClientAnchor(
                                0, 0, 0, 0, cell.getColumnIndex(), cell.getRowIndex(), end, cell.getRowIndex() + rows),
                        sheet.getWorkbook().addPicture(picture.get().png().get(), Workbook.PICTURE_TYPE_PNG));
    }
}
