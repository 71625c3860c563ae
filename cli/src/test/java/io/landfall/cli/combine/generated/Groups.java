package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/** Habits that divide the rows into groups. A group has two rows or more, unless a habit says otherwise. */
final class Groups {
    private Groups() {}

    static void groupColumn(Sheet sheet) {
        sheet.addColumn(0, Field.GROUP);
        divide(sheet, sheet.rows(), Field.GROUP);
    }

    static void twoLevels(Sheet sheet) {
        sheet.addColumn(1, Field.SUBGROUP);
        sheet.runs(Field.GROUP).forEach(rows -> divide(sheet, rows, Field.SUBGROUP));
    }

    private static void divide(Sheet sheet, List<Line> rows, Field field) {
        List<String> names = new ArrayList<>(Vocabulary.of(field, sheet.language));
        Collections.shuffle(names, sheet.random);
        int count = Math.min(sheet.between(2, names.size()), Math.max(rows.size() < 4 ? 1 : 2, rows.size() / 4));
        int start = 0;
        for (int left = count; left > 0; left--) {
            int rest = rows.size() - start;
            int size = left == 1 ? rest : sheet.between(2, Math.min(rest - 2 * (left - 1), 2 * rest / left - 2));
            List<Line> group = rows.subList(start, start + size);
            String name = names.get(left - 1);
            group.forEach(row -> row.put(field, name));
            if (sheet.hasColumn(Field.DATE)) {
                TrueTable.dates(sheet, group);
            }
            start += size;
        }
    }

    static void groupOfOneRow(Sheet sheet) {
        List<Line> rows = sheet.pick(sheet.runs(Field.GROUP, Field.SUBGROUP));
        sheet.lines.removeAll(rows.subList(1, rows.size()));
    }

    /** The line that names a group has its sums, as in the reports of accounting programs. */
    static void subtotalsAbove(Sheet sheet) {
        sheet.columns.removeAll(List.of(Field.GROUP, Field.SUBGROUP));
        eachGroup(sheet, (field, rows) -> head(sheet, field, rows, sheet.sum(Role.SUBTOTAL, rows), ""));
    }

    static void headings(Sheet sheet) {
        String form = sheet.pick(List.of("", "", ":"));
        sheet.columns.removeAll(List.of(Field.GROUP, Field.SUBGROUP));
        eachGroup(sheet, (field, rows) -> head(sheet, field, rows, new Line(Role.HEADING), form));
    }

    private static void head(Sheet sheet, Field field, List<Line> rows, Line line, String suffix) {
        line.indent = field == Field.GROUP ? 0 : 1;
        rows.forEach(row -> row.indent = line.indent + 1);
        sheet.addBefore(rows.get(0), line.put(sheet.labelColumn(), rows.get(0).text(field) + suffix));
    }

    static void subtotalsBelow(Sheet sheet) {
        String form = sheet.word(
                "Total %|% Total|Subtotal|Subtotal %|Total for %:",
                "Итого %|% Итог|Итого|Итого по группе %:", "Summe %|% Ergebnis|Zwischensumme|% gesamt");
        eachGroup(sheet, (field, rows) -> {
            String label = form.replace("%", rows.get(0).text(field));
            Field column = sheet.hasColumn(field) ? field : sheet.labelColumn();
            sheet.addAfter(Sheet.last(rows), sheet.sum(Role.SUBTOTAL, rows).put(column, label));
        });
    }

    static void unlabelledSubtotals(Sheet sheet) {
        eachGroup(sheet, (field, rows) -> sheet.addAfter(Sheet.last(rows), sheet.sum(Role.SUBTOTAL, rows)));
    }

    /** Visits outer groups first, so that the lines of inner groups come to stand next to the rows. */
    private static void eachGroup(Sheet sheet, BiConsumer<Field, List<Line>> action) {
        sheet.runs(Field.GROUP).forEach(rows -> action.accept(Field.GROUP, rows));
        if (sheet.hasAny(Habit.TWO_LEVELS)) {
            sheet.runs(Field.GROUP, Field.SUBGROUP).forEach(rows -> action.accept(Field.SUBGROUP, rows));
        }
    }

    static void dailyTotals(Sheet sheet) {
        String label = sheet.word("Day total|Total for the day", "Итого за день|Обороты за день", "Tagessumme");
        boolean dated = sheet.chance(50);
        for (List<Line> rows : sheet.runs(Field.DATE)) {
            Line sum = sheet.sum(Role.SUBTOTAL, rows).put(sheet.kind.nameColumn(), label);
            sheet.addAfter(
                    Sheet.last(rows), dated ? sum.put(Field.DATE, rows.get(0).value(Field.DATE)) : sum);
        }
    }

    static void groupOnce(Sheet sheet) {
        sheet.runs(Field.GROUP).forEach(rows -> writeOnce(sheet, Field.GROUP, rows));
        if (sheet.hasColumn(Field.SUBGROUP)) {
            sheet.runs(Field.GROUP, Field.SUBGROUP).forEach(rows -> writeOnce(sheet, Field.SUBGROUP, rows));
        }
    }

    static boolean repeatsDates(Sheet sheet) {
        return sheet.hasColumn(Field.DATE) && days(sheet).size() <= sheet.rows().size() * 3 / 4;
    }

    static void dateOnce(Sheet sheet) {
        days(sheet).forEach(rows -> writeOnce(sheet, Field.DATE, rows));
    }

    private static List<List<Line>> days(Sheet sheet) {
        return sheet.runs(Field.GROUP, Field.SUBGROUP, Field.DATE);
    }

    private static void writeOnce(Sheet sheet, Field field, List<Line> rows) {
        rows.subList(1, rows.size()).forEach(row -> row.show(field, Cell.empty()));
        sheet.spans.add(new Sheet.Span(rows.get(0), Sheet.last(rows), field, field));
    }

    static void gapsBetweenGroups(Sheet sheet) {
        List<List<Line>> groups = sheet.runs(Field.GROUP);
        for (List<Line> rows : groups.subList(0, groups.size() - 1)) {
            int index = sheet.lines.indexOf(Sheet.last(rows)) + 1;
            while (sheet.lines.get(index).parts.contains(Sheet.last(rows))) {
                index++;
            }
            sheet.lines.add(index, new Line(Role.BLANK));
        }
    }

    static void strayBlankLines(Sheet sheet) {
        Values.some(sheet).forEach(row -> sheet.addBefore(row, new Line(Role.BLANK)));
    }
}
