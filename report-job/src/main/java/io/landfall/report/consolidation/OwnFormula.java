package io.landfall.report.consolidation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.ss.SpreadsheetVersion;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.util.AreaReference;
import org.apache.poi.ss.util.CellRangeAddress;

/**
 * A cell's formula that is nothing but arithmetic over other cells of its sheet. So it reads no name, other sheet or file.
 *
 * @param reads at least one cell or range
 */
record OwnFormula(String text, List<CellRangeAddress> reads) {
    private static final String CELL = "\\$?[A-Z]{1,2}\\$?[1-9]\\d{0,2}";
    private static final Pattern TOKEN = Pattern.compile("\\G(?:SUBTOTAL\\((?:10)?9,"
            + "|(?:SUM|SUMPRODUCT|AVERAGE|MIN|MAX|ABS|ROUND|ROUNDUP|ROUNDDOWN|IF|IFERROR|ISERROR|AND|OR)\\("
            + "|(?<cells>" + CELL + "(?::" + CELL + ")?)(?![\\w(])"
            + "|,[34]\\)" // the digits of ROUND
            + "|(?<constant>[\\d.]++|\"[^\"]*+\")|[-+*/^%(),<>=\\s])");
    private static final Pattern ROW = Pattern.compile("(?<=[A-Z]\\$?)[1-9]\\d{0,2}(?![\\d\"])");
    /** What ratios need. Any other constant, as in {@code =1500+D8}, may be a figure of the sender. */
    private static final Pattern GENERAL = Pattern.compile("[012]|1000?|\"\\D{0,3}\"");

    /** Empty for any other cell. */
    static Optional<OwnFormula> of(Cell cell, boolean allowsConstants) {
        if (cell.getCellType() != CellType.FORMULA || cell.isPartOfArrayFormulaGroup()) {
            return Optional.empty();
        }
        String text;
        try {
            text = cell.getCellFormula();
        } catch (
                RuntimeException
                        e) { // POI parses shared and binary formulas here; one that it can't is no plain arithmetic
            return Optional.empty();
        }
        return parse(text, allowsConstants);
    }

    static Optional<OwnFormula> parse(String text, boolean allowsConstants) {
        List<CellRangeAddress> reads = new ArrayList<>();
        Matcher token = TOKEN.matcher(text);
        int end = 0;
        while (token.find()
                && (allowsConstants
                        || token.group("constant") == null
                        || GENERAL.matcher(token.group()).matches())) {
            if (token.group("cells") != null) {
                AreaReference cells =
                        new AreaReference(token.group(), SpreadsheetVersion.EXCEL2007); // orders the corners
                reads.add(CellRangeAddress.valueOf(cells.formatAsString()));
            }
            end = token.end();
        }
        return end == text.length() && !reads.isEmpty() ? Optional.of(new OwnFormula(text, reads)) : Optional.empty();
    }

    /** The same arithmetic after the rows have moved. Rows count from 0. */
    OwnFormula moved(IntUnaryOperator rows) {
        return new OwnFormula(
                ROW.matcher(text)
                        .replaceAll(row -> Integer.toString(rows.applyAsInt(Integer.parseInt(row.group()) - 1) + 1)),
                reads.stream()
                        .map(cells -> {
                            int first = rows.applyAsInt(cells.getFirstRow());
                            int last = rows.applyAsInt(cells.getLastRow());
                            return new CellRangeAddress(
                                    Math.min(first, last),
                                    Math.max(first, last),
                                    cells.getFirstColumn(),
                                    cells.getLastColumn());
                        })
                        .toList());
    }

    /** Whether it makes a line from several others of its column. */
    boolean joinsLines(int column) {
        return reads.stream().allMatch(cells -> cells.containsColumn(column))
                && reads.stream().mapToInt(CellRangeAddress::getNumberOfCells).sum() > 1;
    }
}
