package io.landfall.report.excel;

import io.landfall.contract.message.Message;
import io.landfall.report.calculation.Calculation;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.pdf.LibreOffice;
import io.landfall.report.query.FormRemarks;
import io.landfall.report.query.Results;
import io.landfall.report.query.Scope;
import io.landfall.report.template.FormCharts;
import io.landfall.report.template.Formats;
import io.landfall.report.template.TimelessZip;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFName;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Makes a workbook from a template and the results of a form's queries. */
public final class ExcelReport {
    private static final int UNITS_A_CHARACTER = 256;

    private final Path path;
    private final Calculation calculation;
    private final Results results;
    private final Formats formats;
    private final String language;
    private final Map<String, RowLayout> layouts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Takes the path of the template, and LibreOffice for the formulas that need it. */
    public ExcelReport(Path path, Results results, Formats formats, String language, Optional<LibreOffice> office) {
        this.path = path;
        this.results = results;
        this.formats = formats;
        this.language = language;
        this.calculation = new Calculation(path, language, office, this::origin);
    }

    /**
     * The filled workbook; the same results give the same bytes.
     * @param remarks asked for when the sheets are filled
     * @throws ReportRefusedException if the template has a mistake
     */
    public byte[] fill(String title, Supplier<FormRemarks> remarks) throws IOException {
        ByteArrayOutputStream filled = new ByteArrayOutputStream();
        try (XSSFWorkbook template = ExcelTemplate.open(path);
                XSSFWorkbook workbook = ExcelTemplate.open(path)) {
            fill(template, workbook, new CellWriter(workbook, formats, language));
            workbook.getProperties().getCoreProperties().setTitle(title);
            workbook.write(filled);
        }
        // POI learns of array formulas only when it reads them.
        try (XSSFWorkbook workbook = calculation.of(filled.toByteArray())) {
            fitNumbers(workbook);
            new SheetRemarks(workbook, new CellWriter(workbook, formats, language), language).add(remarks.get());
            filled.reset();
            workbook.write(filled);
        }
        ByteArrayOutputStream timeless = new ByteArrayOutputStream();
        TimelessZip.copy(filled.toByteArray(), timeless);
        return timeless.toByteArray();
    }

    /** What the form's author should know after {@link #fill}. */
    public Optional<Message> warning() {
        return calculation.warning();
    }

    private void fill(XSSFWorkbook template, XSSFWorkbook workbook, CellWriter writer) {
        Scope scope = new Scope(results::result);
        FormCharts charts = new FormCharts(results, formats, language);
        template.forEach(sheet -> layouts.put(sheet.getSheetName(), new RowLayout((XSSFSheet) sheet, scope)));
        Names names = new Names(template);
        Extracts extracts = new Extracts(workbook);
        layouts.forEach((name, layout) -> {
            References references = new References(layouts, layout, writer, names, extracts);
            XSSFSheet sheet = workbook.getSheet(name);
            new SheetSettings(sheet, layout, references).move(text -> writer.edge(text, scope));
            new SheetFiller(template.getSheet(name), sheet, references, writer, charts).fill(layout.copies());
        });
        extracts.fill();
        References references = new References(layouts, layout(workbook.getSheetName(0)), writer, names, extracts);
        for (XSSFName name : workbook.getAllNames()) {
            String before = Objects.toString(name.getRefersToFormula(), "");
            String moved = references.outside(before);
            if (!moved.equals(before) && Names.isInside(name)) {
                name.setRefersToFormula(moved);
            }
        }
    }

    private RowLayout layout(String sheet) {
        return Objects.requireNonNull(layouts.get(sheet));
    }

    private void fitNumbers(XSSFWorkbook workbook) {
        CellWriter writer = new CellWriter(workbook, formats, language);
        DataFormatter shown = new DataFormatter(Locale.ROOT);
        shown.setUseCachedValuesForFormulaCells(true);
        for (Sheet sheet : workbook) {
            ExcelTemplate.cells(sheet).forEach(cell -> {
                if (Calculation.type(cell) == CellType.NUMERIC
                        && !"General".equals(cell.getCellStyle().getDataFormatString())
                        && shown.formatCellValue(cell).length()
                                >= sheet.getColumnWidth(cell.getColumnIndex()) / UNITS_A_CHARACTER) {
                    writer.shrink(cell);
                }
            });
        }
    }

    /** The cell of the template, such as {@code Sales!D5}. */
    private String origin(XSSFCell cell) {
        CellReference place =
                layouts.containsKey(cell.getSheet().getSheetName()) ? new CellReference(cell) : Extracts.source(cell);
        int row = layout(place.getSheetName())
                .copies()
                .get(place.getRow())
                .origin()
                .index();
        return place.getSheetName() + "!" + new CellAddress(row, cell.getColumnIndex());
    }
}
