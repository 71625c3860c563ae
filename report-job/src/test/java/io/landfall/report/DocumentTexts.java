package io.landfall.report;

import io.landfall.report.job.ReportOutcome;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.IBodyElement;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.poi.xwpf.usermodel.XWPFTableRow;

/** Extracts the text of finished documents, as a reader sees it. */
public final class DocumentTexts {
    private DocumentTexts() {}

    /** A report's document of a kind. All its documents must be valid. */
    static Path of(Path outbox, ReportOutcome.Ready report, String kind) {
        report.report().documents().stream()
                .filter(document -> !document.kind().equals("pdf"))
                .forEach(document -> OfficeSchemas.valid(outbox.resolve(document.path())));
        return report.report().documents().stream()
                .filter(document -> document.kind().equals(kind))
                .map(document -> outbox.resolve(document.path()))
                .findFirst()
                .orElseThrow();
    }

    /** Adds a table to a template. POI's own lacks the grid that the schema demands. */
    public static XWPFTable table(XWPFDocument template, int rows, int columns) {
        XWPFTable table = template.createTable(rows, columns);
        table.getCTTbl().addNewTblGrid();
        return table;
    }

    /** Every line of a DOCX: a paragraph's text, or a table row's cells with bars between them. */
    public static List<String> docx(Path path) {
        try (InputStream stream = OfficeSchemas.valid(path);
                XWPFDocument document = new XWPFDocument(stream)) {
            List<String> lines = new ArrayList<>();
            for (IBodyElement element : document.getBodyElements()) {
                if (element instanceof XWPFParagraph paragraph) {
                    lines.add(paragraph.getText());
                } else if (element instanceof XWPFTable table) {
                    for (XWPFTableRow row : table.getRows()) {
                        lines.add(String.join(
                                "|",
                                row.getTableCells().stream()
                                        .map(XWPFTableCell::getText)
                                        .toList()));
                    }
                }
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Every line of a workbook's sheet as Excel shows it, with bars between cells. */
    static List<String> xlsx(Path path, String sheetName) {
        try (InputStream stream = OfficeSchemas.valid(path);
                XSSFWorkbook workbook = new XSSFWorkbook(stream)) {
            XSSFSheet sheet = workbook.getSheet(sheetName);
            DataFormatter formatter = new DataFormatter();
            formatter.setUseCachedValuesForFormulaCells(true);
            List<String> lines = new ArrayList<>();
            for (Row row : sheet) {
                List<String> cells = new ArrayList<>();
                for (Cell cell : row) {
                    cells.add(formatter.formatCellValue(cell));
                }
                lines.add(String.join("|", cells));
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A PDF's text, line by line, in the order of reading. */
    static List<String> pdf(Path path) {
        try (PDDocument document = Loader.loadPDF(path.toFile())) {
            PDFTextStripper stripper = new PDFTextStripper();
            stripper.setSortByPosition(true);
            return stripper.getText(document).lines().map(String::strip).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
