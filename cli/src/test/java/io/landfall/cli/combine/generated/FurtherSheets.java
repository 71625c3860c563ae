package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.util.List;

/** Habits that add sheets to a workbook. Their rows are no true rows. */
final class FurtherSheets {
    private FurtherSheets() {}

    /** Whether the rows can be copied to another sheet as they are. */
    static boolean isPlain(Sheet sheet) {
        return sheet.lines(Role.HEADER).size() == 1
                && sheet.rows().size() >= 6
                && sheet.columns.stream().noneMatch(field -> field.type() == Field.Type.OUTSIDE)
                && !sheet.hasAny(Habit.GROUP_COLUMN, Habit.DATE_ONCE, Habit.YEARS_AS_HEADERS, Habit.UNITS_IN_CELLS);
    }

    /** The first sheet is called "All". Each clerk has a sheet with some of its rows, without their amounts. */
    static void extracts(Sheet sheet) {
        sheet.name = sheet.word("All|Summary", "Все|Свод", "Alle|Gesamt");
        List<String> clerks = List.of("Adler", "Brandt", "Conrad");
        List<Line> rows = sheet.rows();
        for (int i = 0; i < clerks.size(); i++) {
            Sheet extract = sheet.further(clerks.get(i));
            extract.columns.remove(sheet.mainAmount());
            extract.lines.add(sheet.header().copy());
            rows.subList(i * rows.size() / clerks.size(), (i + 1) * rows.size() / clerks.size())
                    .forEach(row -> extract.lines.add(row.copy()));
        }
    }

    /** The second sheet has the same columns and names, for the other direction. */
    static void otherDirection(Sheet sheet) {
        String title =
                sheet.word("Deliveries from %s to %s", "Поставки по маршруту %s – %s", "Lieferungen von %s nach %s");
        sheet.lines.addAll(0, List.of(sheet.note(title.formatted("Alden", "Brisk")), new Line(Role.BLANK)));
        Sheet other = sheet.further(sheet.name.replace('1', '2'));
        other.lines.addAll(List.of(
                sheet.note(title.formatted("Brisk", "Alden")),
                new Line(Role.BLANK),
                sheet.header().copy()));
        for (Line row : sheet.rows()) {
            Line copy = row.copy();
            sheet.figures()
                    .forEach(field -> copy.put(field, row.figure(field).add(BigDecimal.valueOf(sheet.between(1, 90)))));
            other.lines.add(copy);
        }
    }
}
