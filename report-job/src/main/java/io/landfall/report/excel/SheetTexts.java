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
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTHeaderFooter;

/** Changes the texts of an Excel template before it is filled. */
public final class SheetTexts {

    private SheetTexts() {}

    /** Passes all cells with text, headers and footers to a change, and saves the file in its place. */
    public static void change(Path template, Consumer<List<TemplateText>> change) throws IOException {
        try (XSSFWorkbook workbook = ExcelTemplate.open(template)) {
            List<TemplateText> texts = new ArrayList<>();
            for (Sheet sheet : workbook) {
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
