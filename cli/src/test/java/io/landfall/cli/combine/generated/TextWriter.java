package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a sheet as CSV. No cell has a line break, so each line of the sheet is one line of the file. */
final class TextWriter {
    private TextWriter() {}

    static byte[] write(Sheet sheet) {
        StringBuilder text = new StringBuilder(sheet.hasAny(Habit.BYTE_ORDER_MARK, Habit.UTF_16) ? "\ufeff" : "");
        for (Line line : sheet.lines) {
            text.append(cells(sheet, line).stream()
                            .map(cell -> quote(sheet, cell))
                            .collect(Collectors.joining(sheet.spelling.delimiter)))
                    .append(sheet.hasAny(Habit.CRLF) ? "\r\n" : "\n");
        }
        return text.toString().getBytes(sheet.spelling.charset);
    }

    static String spell(Sheet sheet, Line line, Field field) {
        // Years in a header and counts in a note are not money, although they stand in its columns.
        boolean plain = line.role == Role.HEADER
                || (line.role == Role.NOTE && line.figure(field).scale() == 0);
        return sheet.spelling.spell(line.shown(field), !plain && field.isFigure() && field != Field.QUANTITY);
    }

    private static List<String> cells(Sheet sheet, Line line) {
        List<String> cells = new ArrayList<>();
        for (Field field : sheet.columns) {
            String cell = spell(sheet, line, field);
            cells.add(cell.isEmpty() ? "" : "  ".repeat(indent(sheet, line, field)) + cell);
        }
        boolean shortened = sheet.hasAny(Habit.SHORT_LINES)
                && List.of(Role.NOTE, Role.HEADING, Role.BLANK).contains(line.role);
        while (shortened && !cells.isEmpty() && Sheet.last(cells).isEmpty()) {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }

    static int indent(Sheet sheet, Line line, Field field) {
        return sheet.hasAny(Habit.INDENTS) && field == sheet.kind.nameColumn() ? line.indent : 0;
    }

    private static String quote(Sheet sheet, String cell) {
        boolean quoted =
                sheet.hasAny(Habit.ALL_QUOTED) || cell.contains(sheet.spelling.delimiter) || cell.contains("\"");
        return quoted ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }
}
