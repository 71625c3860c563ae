package io.landfall.report.excel;

import io.landfall.report.query.Scope;
import io.landfall.report.template.Mark;
import io.landfall.report.template.Placeholder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.jspecify.annotations.Nullable;

/**
 * A row of a sheet in a template.
 * @param index from 0
 * @param texts of its cells with marks or placeholders, by column, without the marks that belong to the row
 * @param marks those that have no counterpart in their own cell, from left to right
 * @param hasOnlyMarks whether it has such marks and nothing else
 * @param values the columns with a number, formula or placeholder
 * @param labels like {@code texts}, but of all cells with text
 */
record TemplateRow(
        int index,
        Map<Integer, String> texts,
        List<Mark> marks,
        boolean hasOnlyMarks,
        List<Integer> values,
        Map<Integer, String> labels) {

    static List<TemplateRow> of(XSSFSheet sheet) {
        int last = sheet.getLastRowNum();
        for (CellRangeAddress merged : sheet.getMergedRegions()) {
            last = Math.max(last, merged.getLastRow());
        }
        return IntStream.rangeClosed(0, last)
                .mapToObj(index -> of(index, cells(sheet.getRow(index))))
                .toList();
    }

    static List<XSSFCell> cells(@Nullable XSSFRow row) {
        List<XSSFCell> cells = new ArrayList<>();
        if (row != null) {
            row.forEach(cell -> cells.add((XSSFCell) cell));
        }
        return cells;
    }

    private static TemplateRow of(int index, List<XSSFCell> cells) {
        Map<Integer, String> texts = new TreeMap<>();
        List<Mark> marks = new ArrayList<>();
        boolean isBlank = true;
        for (XSSFCell cell : cells) {
            if (cell.getCellType() != CellType.STRING
                    || !cell.getStringCellValue().contains("{{")) {
                isBlank &= cell.toString().isBlank();
                continue;
            }
            StringBuilder text = new StringBuilder(cell.getStringCellValue());
            List<Mark> open = Mark.unbalanced(Mark.in(text.toString()), mark -> mark);
            for (int i = open.size() - 1; i >= 0; i--) {
                text.delete(open.get(i).start(), open.get(i).end());
            }
            marks.addAll(open);
            texts.put(cell.getColumnIndex(), text.toString());
            isBlank &= text.toString().isBlank();
        }
        List<Integer> values = cells.stream()
                .filter(cell -> cell.getCellType() == CellType.NUMERIC
                        || cell.getCellType() == CellType.FORMULA
                        || texts.getOrDefault(cell.getColumnIndex(), "").contains("{{"))
                .map(XSSFCell::getColumnIndex)
                .toList();
        Map<Integer, String> labels = new TreeMap<>(texts);
        cells.stream()
                .filter(cell -> cell.getCellType() == CellType.STRING)
                .forEach(cell -> labels.putIfAbsent(cell.getColumnIndex(), cell.getStringCellValue()));
        return new TemplateRow(index, texts, marks, isBlank && !marks.isEmpty(), values, labels);
    }

    TemplateRow withoutMark(int place) {
        List<Mark> rest = new ArrayList<>(marks);
        rest.remove(place);
        return new TemplateRow(index, texts, rest, hasOnlyMarks, values, labels);
    }

    /** The query for whose rows it is repeated: the first one it names that no section around it is about. */
    Optional<String> source(Scope scope) {
        return texts.values().stream()
                .filter(text -> Mark.ofColumn(text).isEmpty())
                .flatMap(text -> Placeholder.in(text).stream()
                        .filter(place -> !place.isChart())
                        .map(Placeholder::query)
                        .filter(query -> Mark.in(text).stream()
                                .noneMatch(mark -> mark.query().equals(query))))
                .filter(query -> !scope.isAt(query))
                .findFirst();
    }
}
