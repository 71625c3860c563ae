package io.landfall.reading.layout;

import com.github.miachm.sods.Range;
import com.github.miachm.sods.SpreadSheet;
import io.landfall.contract.dataset.FileFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellUtil;

/** A workbook for tests, written by POI's object model or by SODS. An empty text is no cell. */
public final class WrittenBook {

    private final List<Page> pages = new ArrayList<>();
    private final List<Consumer<Workbook>> changes = new ArrayList<>();

    private record Page(String name, List<List<Object>> rows, List<CellRangeAddress> merges) {}

    /** A number with a format. */
    public record Styled(double value, String format) {}

    /** A formula, with its stored value unless that is NaN. */
    public record Formula(String text, double value) {}

    public WrittenBook sheet(String name) {
        pages.add(new Page(name, new ArrayList<>(), new ArrayList<>()));
        return this;
    }

    public WrittenBook row(Object... cells) {
        pages.get(pages.size() - 1).rows().add(List.of(cells));
        return this;
    }

    /** The number of rows on the current sheet. */
    int lines() {
        return pages.get(pages.size() - 1).rows().size();
    }

    WrittenBook merge(String range) {
        pages.get(pages.size() - 1).merges().add(CellRangeAddress.valueOf(range));
        return this;
    }

    /** Changes the workbook before POI writes it. */
    WrittenBook and(Consumer<Workbook> change) {
        changes.add(change);
        return this;
    }

    public byte[] xlsx() throws IOException {
        return as(FileFormat.XLSX);
    }

    public byte[] as(FileFormat format) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (format == FileFormat.ODS) {
            ods().save(out);
            return out.toByteArray();
        }
        try (Workbook book = WorkbookFactory.create(format == FileFormat.XLSX)) {
            for (Page page : pages) {
                Sheet sheet = book.createSheet(page.name());
                for (int row = 0; row < page.rows().size(); row++) {
                    for (int column = 0; column < page.rows().get(row).size(); column++) {
                        set(
                                CellUtil.getRow(row, sheet).createCell(column),
                                page.rows().get(row).get(column));
                    }
                }
                page.merges().forEach(sheet::addMergedRegion);
            }
            changes.forEach(change -> change.accept(book));
            book.write(out);
        }
        return out.toByteArray();
    }

    private static void set(Cell cell, Object value) {
        if (value instanceof Number number) {
            cell.setCellValue(number.doubleValue());
        } else if (value instanceof LocalDate day) {
            styled(cell, "dd.mm.yyyy").setCellValue(day);
        } else if (value instanceof LocalDateTime time) {
            styled(cell, "m/d/yy h:mm").setCellValue(time);
        } else if (value instanceof Styled number) {
            styled(cell, number.format()).setCellValue(number.value());
        } else if (value instanceof FormulaError error) {
            cell.setCellErrorValue(error.getCode());
        } else if (value instanceof Formula formula) {
            cell.setCellFormula(formula.text());
            if (!Double.isNaN(formula.value())) {
                cell.setCellValue(formula.value());
            }
        } else if (!value.equals("")) {
            cell.setCellValue((String) value);
        }
    }

    private static Cell styled(Cell cell, String format) {
        Workbook book = cell.getSheet().getWorkbook();
        CellStyle style = book.createCellStyle();
        style.setDataFormat(book.createDataFormat().getFormat(format));
        cell.setCellStyle(style);
        return cell;
    }

    private SpreadSheet ods() {
        SpreadSheet book = new SpreadSheet();
        for (Page page : pages) {
            com.github.miachm.sods.Sheet sheet =
                    new com.github.miachm.sods.Sheet(page.name(), page.rows().size() + 5, 20);
            for (int row = 0; row < page.rows().size(); row++) {
                for (int column = 0; column < page.rows().get(row).size(); column++) {
                    Object value = page.rows().get(row).get(column);
                    if (!value.equals("")) {
                        sheet.getRange(row, column)
                                .setValue(
                                        value instanceof Number number ? Double.valueOf(number.doubleValue()) : value);
                    }
                }
            }
            page.merges().stream()
                    .map(range -> sheet.getRange(range.formatAsString()))
                    .forEach(Range::merge);
            book.appendSheet(sheet);
        }
        return book;
    }

    @Override
    public String toString() {
        return pages.toString().replace("], [", "]\n[");
    }
}
