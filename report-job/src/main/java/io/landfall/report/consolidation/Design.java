package io.landfall.report.consolidation;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.SheetUtil;

/**
 * What a report takes from a sheet. Only these texts, the sheet's styles and its {@linkplain OwnFormula arithmetic} are copied.
 * Rows and columns count from 0.
 *
 * @param header the first row of the table's head
 * @param texts may contain {@link FormTitle#SENDER}, {@link PeriodText#PERIOD} and {@link PeriodText#FOR_PERIOD}
 * @param lines the form's line in each row that has one
 * @param figures the formula of each column of figures; empty if only the sheet's formulas fill it
 * @param isUploaded whether a person gave the sheet for this purpose, so that its constants are meant for all reports
 */
record Design(
        Sheet sheet,
        int header,
        NavigableMap<CellAddress, String> texts,
        NavigableMap<Integer, String> lines,
        NavigableMap<Integer, String> figures,
        boolean isUploaded) {

    int lastRow() {
        return Math.max(lines.lastKey(), texts.lastKey().getRow());
    }

    /** The first row below the table in which people sign, or else the one after the last. Rows can be inserted above it. */
    int signature() {
        return IntStream.rangeClosed(lines.lastKey() + 1, lastRow())
                .filter(row -> FormTitle.isSignature(Sheets.row(texts, row)))
                .filter(row -> sheet.getMergedRegions().stream()
                        .noneMatch(merged -> merged.containsRow(row - 1) && merged.containsRow(row)))
                .findFirst()
                .orElse(lastRow() + 1);
    }

    int lastColumn() {
        int last = texts.keySet().stream().mapToInt(CellAddress::getColumn).reduce(figures.lastKey(), Math::max);
        return sheet.getMergedRegions().stream()
                .filter(merged -> merged.getFirstColumn() <= last && merged.getLastColumn() < Sheets.MAX_COLUMNS)
                .mapToInt(CellRangeAddress::getLastColumn)
                .reduce(last, Math::max);
    }

    /** How many of its figures are calculated by formulas that can stay. */
    long formulas() {
        return lines.keySet().stream()
                .flatMap(row -> figures.keySet().stream().map(column -> new CellAddress(row, column)))
                .filter(at -> cell(at).flatMap(cell -> OwnFormula.of(cell, isUploaded))
                        .isPresent())
                .count();
    }

    Optional<Cell> cell(CellAddress at) {
        return Optional.ofNullable(SheetUtil.getCell(sheet, at.getRow(), at.getColumn()));
    }
}
