package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.template.TemplateText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.BorderStyle;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.PrintSetup;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTHeaderFooter;

/** Changes the texts of an Excel template before it is filled. */
public final class SheetTexts {
    /** One and a half times the printed width of A4. */
    private static final int MAX_FITTED_PIXELS = 1_000;

    private static final int MAX_EMPTY_ROWS = 100;

    private SheetTexts() {}

    /** Passes all cells with text, headers and footers to a change, and saves the file in its place. */
    public static void change(Path template, Consumer<List<TemplateText>> change) throws IOException {
        try (XSSFWorkbook workbook = ExcelTemplate.open(template)) {
            List<TemplateText> texts = new ArrayList<>();
            for (Sheet sheet : workbook) {
                trim(sheet);
                fitToPage(sheet);
                ExcelTemplate.cells(sheet)
                        .filter(cell -> cell.getCellType() == CellType.STRING)
                        .map(SheetTexts::ofCell)
                        .forEach(texts::add);
                CTHeaderFooter edges = ((XSSFSheet) sheet).getCTWorksheet().getHeaderFooter();
                if (edges != null) {
                    texts.addAll(List.of(
                            ofEdge(edges.getOddHeader(), edges::setOddHeader),
                            ofEdge(edges.getOddFooter(), edges::setOddFooter),
                            ofEdge(edges.getEvenHeader(), edges::setEvenHeader),
                            ofEdge(edges.getEvenFooter(), edges::setEvenFooter),
                            ofEdge(edges.getFirstHeader(), edges::setFirstHeader),
                            ofEdge(edges.getFirstFooter(), edges::setFirstFooter)));
                }
            }
            change.accept(texts);
            try (OutputStream target = Files.newOutputStream(template)) {
                workbook.write(target);
            }
        }
    }

    /** Google Sheets saves 1,000 rows of empty cells. They take long to fill, and remarks would stand many pages below the form. */
    private static void trim(Sheet sheet) {
        int last = ExcelTemplate.cells(sheet)
                .filter(cell -> cell.getCellType() != CellType.BLANK
                        || cell.getCellStyle().getBorderBottom() != BorderStyle.NONE)
                .mapToInt(XSSFCell::getRowIndex)
                .max()
                .orElse(0);
        if (sheet.getLastRowNum() > last + MAX_EMPTY_ROWS) {
            while (sheet.getLastRowNum() > last + 1) {
                sheet.removeRow(sheet.getRow(sheet.getLastRowNum()));
            }
        }
    }

    /** A form that just fills its page in Excel is wider with LibreOffice's fonts, which would print its last columns on a further page. */
    private static void fitToPage(Sheet sheet) {
        int last = ExcelTemplate.cells(sheet)
                .mapToInt(XSSFCell::getColumnIndex)
                .max()
                .orElse(0);
        double pixels = IntStream.rangeClosed(0, last)
                .mapToDouble(sheet::getColumnWidthInPixels)
                .sum();
        PrintSetup page = sheet.getPrintSetup();
        boolean isSetUp = sheet.getFitToPage()
                || page.getScale() != 100
                || IntStream.of(sheet.getColumnBreaks()).anyMatch(at -> at < last);
        if (!isSetUp && pixels < MAX_FITTED_PIXELS * (page.getLandscape() ? Math.sqrt(2) : 1)) {
            sheet.setFitToPage(true);
            page.setFitWidth((short) 1);
            page.setFitHeight((short) 0);
        }
    }

    private static TemplateText ofCell(XSSFCell cell) {
        String text = cell.getStringCellValue();
        return new TemplateText(
                Message.text(ExcelTemplate.place(cell)),
                Optional.of(cell.getRow()),
                false,
                text,
                editor(text, changed -> {
                    cell.setBlank(); // POI would keep an inline string beside the new one
                    cell.setCellValue(changed);
                }));
    }

    private static TemplateText ofEdge(@Nullable String given, Consumer<String> store) {
        String text = Objects.toString(given, "");
        return new TemplateText(Message.of("own-form.edge"), Optional.empty(), true, text, editor(text, store));
    }

    private static TemplateText.Editor editor(String text, Consumer<String> store) {
        StringBuilder changed = new StringBuilder(text);
        return (start, end, value) ->
                store.accept(changed.replace(start, end, value).toString());
    }
}
