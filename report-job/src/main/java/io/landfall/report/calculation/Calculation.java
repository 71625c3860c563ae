package io.landfall.report.calculation;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.pdf.LibreOffice;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.FormulaError;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.SheetUtil;
import org.apache.poi.util.LocaleUtil;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFEvaluationWorkbook;
import org.apache.poi.xssf.usermodel.XSSFFormulaEvaluator;
import org.apache.poi.xssf.usermodel.XSSFTable;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.jspecify.annotations.Nullable;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STCellType;

/** Gives each formula of a filled form its value, for the PDF and for viewers that do not calculate. */
public final class Calculation {
    private static final int MAX_NAMED_CELLS = 50;
    private static final Pattern DATE_CODES = Pattern.compile("(?iU)\\b(д{2,4}|м{3,4}|гггг|чч|мм\\.гг)\\b");

    private final Path template;
    private final String language;
    private final Optional<LibreOffice> office;
    private final Function<XSSFCell, String> places;
    private final Map<XSSFCell, Term> reliable = new LinkedHashMap<>();
    private final Set<String> doubtful = new LinkedHashSet<>();
    private final Set<String> dependingOnValues = new LinkedHashSet<>();

    /** {@code places} names the cell of the template that a cell was made from. */
    public Calculation(
            Path template, String language, Optional<LibreOffice> office, Function<XSSFCell, String> places) {
        this.template = template;
        this.language = language;
        this.office = office;
        this.places = places;
    }

    /**
     * Reads a workbook whose formulas have no values, and calculates them. The caller closes the result.
     *
     * @throws ReportRefusedException if a formula can't be calculated reliably
     */
    public XSSFWorkbook of(byte[] filled) throws IOException {
        doubtful.clear();
        XSSFWorkbook workbook = open(filled);
        List<XSSFCell> formulas = formulas(workbook);
        formulas.forEach(Calculation::nameTable);
        LocaleUtil.setUserLocale(Locale.US); // for this thread; or TEXT would follow the machine's language
        try {
            NumbersAsText.whileConverted(formulas, () -> withPoi(workbook, formulas));
        } finally {
            LocaleUtil.resetUserLocale();
        }
        if (!doubtful.isEmpty()) {
            withLibreOffice(filled, formulas);
        }
        reliable.clear();
        if (!formulas.isEmpty()) {
            workbook.setForceFormulaRecalculation(true);
        }
        return workbook;
    }

    /** Names the formulas that this machine has calculated, but may refuse for other rows. */
    public Optional<Message> warning() {
        return office.isPresent() || dependingOnValues.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("form.may-need-office")
                        .with("path", template)
                        .with("cells", named(dependingOnValues)));
    }

    /** The type of a cell's value, also if a formula gives it. */
    public static CellType type(Cell cell) {
        return cell.getCellType() == CellType.FORMULA ? cell.getCachedFormulaResultType() : cell.getCellType();
    }

    private static void nameTable(XSSFCell cell) {
        for (XSSFTable table : cell.getSheet().getTables()) {
            if (cell.getCTCell().isSetF()
                    && CellRangeAddress.valueOf(table.getCTTable().getRef()).isInRange(cell)) {
                cell.getCTCell()
                        .getF()
                        .setStringValue(FormulaText.withTable(cell.getCellFormula(), table.getDisplayName()));
            }
        }
    }

    private void withPoi(XSSFWorkbook workbook, List<XSSFCell> formulas) {
        XSSFFormulaEvaluator evaluator = new XSSFFormulaEvaluator(workbook);
        XSSFEvaluationWorkbook parsed = XSSFEvaluationWorkbook.create(workbook);
        int names = workbook.getNumberOfNames();
        doubtUnless(
                formulas,
                cell -> evaluator.evaluateFormulaCell(cell) != CellType.ERROR
                        || cell.getErrorCellString().matches("#(DIV/0!|N/A|REF!|VALUE!|NUM!)"));
        Map<XSSFCell, Term> terms = new LinkedHashMap<>();
        doubtUnless(formulas, cell -> {
            Agreement agreement = new Agreement(cell, evaluator._getWorkbookEvaluator(), language);
            Term formula = Term.parse(cell.getCellFormula(), cell, parsed);
            terms.put(cell, formula);
            boolean holds = agreement.holds(formula);
            if (holds) {
                reliable.put(cell, formula);
            }
            if (agreement.dependsOnValues()) {
                dependingOnValues.add(places.apply(cell));
            }
            return holds;
        });
        DoubleCounts counts = new DoubleCounts(terms, evaluator._getWorkbookEvaluator());
        terms.forEach((cell, formula) -> counts.in(formula, cell)
                .or(() -> counts.shownBy(formula, cell))
                .ifPresent(function -> {
                    throw new ReportRefusedException(Message.of("form.rows-between")
                            .with("cell", places.apply(cell))
                            .with("function", function));
                }));
        // POI has defined a name for each function that it lacks.
        workbook.getAllNames().stream().skip(names).toList().forEach(workbook::removeName);
    }

    private void doubtUnless(List<XSSFCell> formulas, Predicate<XSSFCell> isReliable) {
        for (XSSFCell cell : formulas) {
            if (!doubtful.isEmpty() && doubtful.contains(places.apply(cell))) {
                continue;
            }
            try {
                if (!isReliable.test(cell)) {
                    doubtful.add(places.apply(cell));
                }
            } catch (RuntimeException | StackOverflowError e) {
                // POI has no common type for what it lacks, and follows references by recursion.
                doubtful.add(places.apply(cell));
            }
        }
    }

    private void withLibreOffice(byte[] filled, List<XSSFCell> formulas) throws IOException {
        // Settled values stay, so that no cell changes because an unrelated one needs LibreOffice.
        Set<XSSFCell> settled = new Dependents(formulas)
                .settled(reliable).stream()
                        .filter(cell -> !cell.isPartOfArrayFormulaGroup() && type(cell) != CellType.ERROR)
                        .collect(Collectors.toSet());
        byte[] copy = forLibreOffice(filled, settled);
        if (office.isEmpty()) {
            formulas.forEach(this::refuseIfCircular);
            throw new ReportRefusedException(Message.of("form.needs-office")
                    .with("path", template)
                    .with(
                            "cells",
                            named(formulas.stream()
                                    .map(places)
                                    .filter(doubtful::contains)
                                    .distinct()
                                    .toList())));
        }
        try (XSSFWorkbook calculated = open(office.get().calculate(copy, language))) {
            for (XSSFCell cell : formulas) {
                if (!settled.contains(cell)) {
                    take(same(cell, calculated), cell);
                }
            }
        } catch (LibreOffice.NotPrintedException e) {
            throw new ReportRefusedException(
                    Message.of("form.office-failed")
                            .with("path", template)
                            .with("cells", named(doubtful))
                            .with("error", e.getMessage()),
                    e);
        }
    }

    private byte[] forLibreOffice(byte[] filled, Set<XSSFCell> settled) throws IOException {
        try (XSSFWorkbook copy = open(filled)) {
            settled.forEach(cell -> settle(cell, Objects.requireNonNull(same(cell, copy))));
            OutsideContent outside = new OutsideContent(copy);
            for (XSSFCell cell : formulas(copy)) {
                nameTable(cell);
                if (cell.getCTCell().isSetF()) { // only the first cell of an array formula has it
                    String formula = new CalcDialect(cell.getSheet(), language).of(cell.getCellFormula());
                    Optional<String> link = outside.in(formula);
                    if (link.isPresent()) {
                        throw new ReportRefusedException(Message.of("form.outside-formula")
                                .with("path", template)
                                .with("cell", places.apply(cell))
                                .with("part", link.get()));
                    }
                    cell.getCTCell().getF().setStringValue(formula);
                }
            }
            outside.remove();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            copy.write(bytes);
            return bytes.toByteArray();
        }
    }

    private static @Nullable XSSFCell same(XSSFCell cell, XSSFWorkbook other) {
        Sheet sheet = other.getSheetAt(cell.getSheet().getWorkbook().getSheetIndex(cell.getSheet()));
        return (XSSFCell) SheetUtil.getCell(sheet, cell.getRowIndex(), cell.getColumnIndex());
    }

    private static void settle(XSSFCell cell, XSSFCell copy) {
        if (cell.getRawValue().isEmpty()) {
            copy.getCTCell().getF().setStringValue("\"\""); // as a value, it would be an empty cell
            return;
        }
        copy.getCTCell().unsetF();
        copy.getCTCell().setT(cell.getCTCell().getT());
        copy.getCTCell().setV(cell.getRawValue());
    }

    private void take(@Nullable XSSFCell calculated, XSSFCell cell) {
        if (calculated == null || calculated.getCellType() != CellType.FORMULA) {
            throw notCalculated(cell, cell.getCellFormula());
        }
        CellType type = type(calculated);
        if (type == CellType.ERROR) { // else POI saw a circle in a branch that is not taken, or the workbook iterates
            refuseIfCircular(cell);
        }
        if (type == CellType.ERROR && "#NAME?".equals(calculated.getRawValue())) {
            throw notCalculated(cell, "#NAME?");
        }
        // LibreOffice gives functions that it lacks back in small letters; IFERROR may have hidden their error.
        for (String token : FormulaText.tokens(calculated.getCellFormula())) {
            if (token.length() > 1 && token.endsWith("(") && token.equals(token.toLowerCase(Locale.ROOT))) {
                throw notCalculated(cell, FormulaText.function(token.replace("(", "")));
            }
        }
        if (type == CellType.STRING
                && DATE_CODES.matcher(calculated.getStringCellValue()).find()
                && CalcDialect.hasCalculatedFormat(calculated.getCellFormula())) {
            throw notCalculated(cell, calculated.getStringCellValue());
        }
        boolean isShared = STCellType.S.equals(calculated.getCTCell().getT());
        cell.getCTCell().setT(isShared ? STCellType.STR : calculated.getCTCell().getT());
        cell.getCTCell()
                .setV(isShared ? calculated.getStringCellValue() : Objects.toString(calculated.getRawValue(), ""));
    }

    private void refuseIfCircular(XSSFCell cell) {
        if (type(cell) == CellType.ERROR
                && FormulaError.CIRCULAR_REF.getString().equals(cell.getRawValue())) {
            throw new ReportRefusedException(
                    Message.of("form.circular").with("path", template).with("cell", places.apply(cell)));
        }
    }

    private ReportRefusedException notCalculated(XSSFCell cell, String error) {
        return new ReportRefusedException(Message.of("form.not-calculated")
                .with("path", template)
                .with("cell", places.apply(cell))
                .with("error", error));
    }

    private static String named(Collection<String> cells) {
        return cells.stream()
                .limit(MAX_NAMED_CELLS)
                .collect(Collectors.joining(", ", "", cells.size() > MAX_NAMED_CELLS ? ", …" : ""));
    }

    private static XSSFWorkbook open(byte[] workbook) throws IOException {
        return new XSSFWorkbook(new ByteArrayInputStream(workbook));
    }

    private static List<XSSFCell> formulas(XSSFWorkbook workbook) {
        List<XSSFCell> formulas = new ArrayList<>();
        workbook.forEach(sheet -> sheet.forEach(row -> row.forEach(cell -> {
            if (cell.getCellType() == CellType.FORMULA) {
                formulas.add((XSSFCell) cell);
            }
        })));
        return formulas;
    }
}
