package io.landfall.report.consolidation;

import java.awt.Dimension;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.apache.poi.ss.usermodel.ClientAnchor;
import org.apache.poi.ss.usermodel.Drawing;
import org.apache.poi.ss.usermodel.Picture;
import org.apache.poi.ss.usermodel.PictureData;
import org.apache.poi.ss.usermodel.Shape;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.ImageUtils;
import org.apache.poi.util.Units;
import org.apache.poi.xssf.usermodel.XSSFClientAnchor;
import org.apache.poi.xssf.usermodel.XSSFDrawing;
import org.apache.poi.xssf.usermodel.XSSFPicture;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.openxmlformats.schemas.drawingml.x2006.main.CTPositiveSize2D;
import org.openxmlformats.schemas.drawingml.x2006.main.CTShapeProperties;
import org.openxmlformats.schemas.drawingml.x2006.spreadsheetDrawing.CTOneCellAnchor;

/** A picture at the cell of its upper left corner. The offsets within that cell and the size are in EMU. */
record SheetPicture(PictureData data, int row, int column, int left, int top, Dimension size) {
    /** XLS counts an offset in these parts of its cell. */
    private static final int XLS_WIDTH = 1024;

    private static final int XLS_HEIGHT = 256;

    /** Those that are stored in the file, and stand in no group. */
    static List<SheetPicture> on(Sheet sheet) {
        List<SheetPicture> pictures = new ArrayList<>();
        Drawing<?> drawing = sheet.getDrawingPatriarch();
        if (drawing != null) {
            for (Shape shape : drawing) {
                if (shape instanceof Picture picture
                        && picture.getClientAnchor() != null
                        && picture.getPictureData() != null
                        && picture.getPictureData().getPictureType() >= Workbook.PICTURE_TYPE_EMF) {
                    pictures.add(of(picture, sheet));
                }
            }
        }
        return pictures;
    }

    private static SheetPicture of(Picture picture, Sheet sheet) {
        ClientAnchor at = picture.getClientAnchor();
        double left = at.getDx1();
        double top = at.getDy1();
        if (!(picture instanceof XSSFPicture)) {
            left *= sheet.getColumnWidthInPixels(at.getCol1()) * Units.EMU_PER_PIXEL / XLS_WIDTH;
            top *= ImageUtils.getRowHeightInPixels(sheet, at.getRow1()) * Units.EMU_PER_PIXEL / XLS_HEIGHT;
        }
        return new SheetPicture(
                picture.getPictureData(), at.getRow1(), at.getCol1(), (int) left, (int) top, size(picture));
    }

    private static Dimension size(Picture picture) {
        CTShapeProperties shape =
                picture instanceof XSSFPicture own ? own.getCTPicture().getSpPr() : null;
        CTPositiveSize2D stated =
                shape != null && shape.isSetXfrm() ? shape.getXfrm().getExt() : null;
        return stated != null && stated.getCx() > 0
                ? new Dimension((int) stated.getCx(), (int) stated.getCy())
                : ImageUtils.getDimensionFromAnchor(picture);
    }

    boolean showsSame(SheetPicture other) {
        return Arrays.equals(data.getData(), other.data.getData());
    }

    SheetPicture moved(IntUnaryOperator rows) {
        return new SheetPicture(data, rows.applyAsInt(row), column, left, top, size);
    }

    /** Anchors it at one cell, so that it keeps its size where columns are widened. Takes the index of its bytes in the workbook. */
    void draw(XSSFSheet sheet, int stored) {
        XSSFDrawing drawing = sheet.createDrawingPatriarch();
        XSSFClientAnchor corner = new XSSFClientAnchor(left, top, left, top, column, row, column, row);
        XSSFPicture picture = drawing.createPicture(corner, stored);
        CTOneCellAnchor anchor = drawing.getCTDrawing().addNewOneCellAnchor();
        anchor.setFrom(corner.getFrom());
        anchor.addNewExt().setCx(size.width);
        anchor.getExt().setCy(size.height);
        picture.getCTPicture().getSpPr().getXfrm().setExt(anchor.getExt());
        anchor.setPic(picture.getCTPicture());
        anchor.addNewClientData();
        drawing.getCTDrawing().removeTwoCellAnchor(0);
    }
}
