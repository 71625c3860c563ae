package io.landfall.report.consolidation;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.poi.hssf.usermodel.HSSFFont;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.hssf.util.HSSFColor;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Color;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.FontScheme;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFColor;
import org.apache.poi.xssf.usermodel.XSSFFont;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;

/** Makes the styles of an XLSX or XLS anew in another workbook, which has neither its theme nor its palette. */
final class Styles {
    private final Workbook source;
    private final XSSFWorkbook target;
    private final Map<Short, CellStyle> copies = new HashMap<>();

    Styles(Workbook source, XSSFWorkbook target) {
        this.source = source;
        this.target = target;
        // Widths of columns are measured in characters of the first font.
        copy(source.getFontAt(0), target.getFontAt(0));
    }

    CellStyle like(CellStyle style) {
        return copies.computeIfAbsent(style.getIndex(), any -> copy(style));
    }

    private CellStyle copy(CellStyle style) {
        XSSFCellStyle copy = target.createCellStyle();
        copy.setFont(copy(source.getFontAt(style.getFontIndex()), target.createFont()));
        copy.setDataFormat(
                target.createDataFormat().getFormat(Objects.toString(style.getDataFormatString(), "General")));
        copy.setAlignment(style.getAlignment());
        copy.setVerticalAlignment(style.getVerticalAlignment());
        copy.setWrapText(style.getWrapText());
        copy.setIndention(style.getIndention());
        copy.setRotation(style.getRotation());
        if (style instanceof XSSFCellStyle own && !own.getCoreXf().isSetApplyBorder()) {
            // Files written by openpyxl lack this flag. Spreadsheets draw their borders, but POI reports none.
            own.getCoreXf().setApplyBorder(true);
        }
        copy.setBorderTop(style.getBorderTop());
        copy.setBorderBottom(style.getBorderBottom());
        copy.setBorderLeft(style.getBorderLeft());
        copy.setBorderRight(style.getBorderRight());
        rgb(style.getFillForegroundColorColor())
                .filter(any -> style.getFillPattern() != FillPatternType.NO_FILL)
                .ifPresent(color -> {
                    copy.setFillForegroundColor(color);
                    copy.setFillPattern(style.getFillPattern());
                });
        return copy;
    }

    private Font copy(Font font, XSSFFont copy) {
        copy.setFontName(font.getFontName());
        copy.setFontHeight(font.getFontHeight());
        copy.setBold(font.getBold());
        copy.setItalic(font.getItalic());
        copy.setUnderline(font.getUnderline());
        copy.setScheme(FontScheme.NONE);
        rgb(font instanceof HSSFFont old ? old.getHSSFColor((HSSFWorkbook) source) : ((XSSFFont) font).getXSSFColor())
                .ifPresent(color -> {
                    copy.setColor(color);
                    copy.getCTFont().getColorArray(0).setRgb(color.getARGB()); // POI drops the first of the four bytes
                });
        return copy;
    }

    private static Optional<XSSFColor> rgb(@Nullable Color color) {
        if (color instanceof HSSFColor old) {
            short[] rgb = old.getTriplet();
            return Optional.of(opaque(new byte[] {(byte) rgb[0], (byte) rgb[1], (byte) rgb[2]}));
        }
        return Optional.ofNullable((XSSFColor) color)
                .map(own -> own.hasTint() ? own.getRGBWithTint() : own.getRGB())
                .map(Styles::opaque);
    }

    /** The schema demands four bytes, of which the first is the opacity. */
    private static XSSFColor opaque(byte[] rgb) {
        return new XSSFColor(new byte[] {(byte) 0xFF, rgb[0], rgb[1], rgb[2]});
    }
}
