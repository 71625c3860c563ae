package io.landfall.report.consolidation;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;

/**
 * What a report takes from a sheet. Only these texts and the grid are copied. Rows and columns count from 0.
 *
 * @param name distinguishes the sheets of one form; may be empty
 * @param texts at least one; may contain {@link FormTitle#SENDER}, {@link PeriodText#PERIOD} and {@link PeriodText#FOR_PERIOD}
 * @param blocks from the top; none on a title page
 * @param isUploaded whether a person gave the sheet for this purpose, so that its constants are meant for all reports
 */
record Design(String name, Grid grid, NavigableMap<CellAddress, String> texts, List<Block> blocks, boolean isUploaded) {

    /**
     * One table of the sheet.
     *
     * @param header the first row of its head, or of its lines if it has no head
     * @param naming the columns whose values name a line, in the order of that name
     * @param lines the form's line in each row that has one
     * @param figures the formula of each column of figures; empty if only the sheet's formulas fill it
     */
    record Block(
            int header,
            List<Integer> naming,
            NavigableMap<Integer, String> lines,
            NavigableMap<Integer, String> figures) {

        boolean hasHead() {
            return header < lines.firstKey();
        }

        Stream<CellAddress> cells() {
            return lines.keySet().stream()
                    .flatMap(row -> figures.keySet().stream().map(column -> new CellAddress(row, column)));
        }
    }

    /** The row below the title. Single values may stand within the title. */
    int header() {
        return blocks.stream()
                .filter(Block::hasHead)
                .mapToInt(Block::header)
                .min()
                .orElse(lastRow() + 1);
    }

    /** The first row below all tables. */
    int footer() {
        return blocks.isEmpty() ? 0 : blocks.get(blocks.size() - 1).lines().lastKey() + 1;
    }

    int lastRow() {
        return Math.max(footer() - 1, texts.lastKey().getRow());
    }

    /** The first row below the tables in which people sign, or else the one after the last. Rows can be inserted above it. */
    int signature() {
        return IntStream.rangeClosed(footer(), lastRow())
                .filter(row -> FormTitle.isSignature(Sheets.row(texts, row)))
                .filter(row -> grid.merged().stream()
                        .noneMatch(merged -> merged.containsRow(row - 1) && merged.containsRow(row)))
                .findFirst()
                .orElse(lastRow() + 1);
    }

    int lastColumn() {
        int last = IntStream.concat(
                        texts.keySet().stream().mapToInt(CellAddress::getColumn),
                        blocks.stream().mapToInt(block -> block.figures().lastKey()))
                .reduce(0, Math::max);
        return grid.merged().stream()
                .filter(merged -> merged.getFirstColumn() <= last && merged.getLastColumn() < Sheets.MAX_COLUMNS)
                .mapToInt(CellRangeAddress::getLastColumn)
                .reduce(last, Math::max);
    }

    /** How many of its figures are calculated by formulas that can stay. */
    long formulas() {
        return blocks.stream()
                .flatMap(Block::cells)
                .filter(at -> grid.formula(at).isPresent())
                .count();
    }

    /** The table that has a line in this row. */
    Optional<Block> blockAt(int row) {
        return blocks.stream().filter(block -> block.lines().containsKey(row)).findFirst();
    }
}
