package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.util.List;

/** Habits that make true rows look like sums, groups or remarks. */
final class Lookalikes {
    private Lookalikes() {}

    /** Its total then has the same figures, and the foot has more lines than the table. */
    static void oneItem(Sheet sheet) {
        sheet.lines.removeAll(sheet.rows().subList(1, sheet.rows().size()));
    }

    /** Two variants of a product that is called "Total", with the same figures. */
    static void twinsLikeTotals(Sheet sheet) {
        List<Line> rows = sheet.rows();
        int index = sheet.between(2, rows.size() - 2);
        String form = sheet.word("Floor polish %, Total|Total care wax %", "Паста %, Total", "Pflegeöl % Total");
        rows.get(index - 1).put(Field.PRODUCT, form.replace("%", "A"));
        rows.get(index).put(Field.PRODUCT, form.replace("%", "B"));
        repeatFigures(sheet, rows, index);
    }

    /** Several items in succession have no number at all. */
    static void pricesOnRequest(Sheet sheet) {
        Cell word = new Cell.Text(sheet.word("Call|on request", "договорная|по запросу", "auf Anfrage"));
        int first = sheet.between(2, sheet.rows().size() - 4);
        for (Line row : sheet.rows().subList(first, first + sheet.between(3, 4))) {
            sheet.figures().forEach(field -> row.put(field, Cell.empty()));
            row.show(Field.PRICE, word);
        }
    }

    /** The last row of a group stands above a deeper line, and has the figures of its neighbour. */
    static void headingsDeeperThanRows(Sheet sheet) {
        sheet.lines(Role.HEADING).forEach(heading -> heading.indent += 2);
        sheet.rows().forEach(row -> row.indent = 1);
        for (List<Line> rows : sheet.runs(Field.GROUP, Field.SUBGROUP)) {
            if (rows.size() > 2 && sheet.chance(50)) {
                repeatFigures(sheet, rows, rows.size() - 1);
            }
        }
    }

    /** The name of a group ends with "Total", and some of its payments are equal. */
    static void groupLikeTotal(Sheet sheet) {
        List<Line> rows = sheet.pick(sheet.runs(Field.GROUP));
        String name = rows.get(0).text(Field.GROUP) + sheet.word(" Total", " Total", " Gesamt");
        rows.forEach(row -> row.put(Field.GROUP, name));
        for (int index = 1; index < rows.size(); index += sheet.between(3, 6)) {
            repeatFigures(sheet, rows, index);
        }
    }

    /** The newest rows have only their names so far. */
    static void unfinishedRows(Sheet sheet) {
        List<Line> rows = sheet.rows();
        for (int left = sheet.between(2, 4); left > 0; left--) {
            sheet.lines.add(
                    new Line(Role.ROW).put(Field.PRODUCT, sheet.pick(rows).text(Field.PRODUCT) + " " + left));
        }
    }

    private static void repeatFigures(Sheet sheet, List<Line> rows, int index) {
        for (Field field : sheet.figures()) {
            rows.get(index)
                    .put(field, rows.get(index - 1).value(field))
                    .show(field, rows.get(index - 1).shown(field));
        }
    }
}
