package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.util.List;

/** Habits that change or repeat the header. */
final class Headers {
    private Headers() {}

    static void years(Sheet sheet) {
        int year = sheet.firstDay.getYear();
        sheet.header().put(Field.PLAN, BigDecimal.valueOf(year - 1L)).put(Field.ACTUAL, BigDecimal.valueOf(year));
    }

    /** One title stands above all columns of figures. The other headers are in the upper or in the lower line. */
    static void stacked(Sheet sheet) {
        Line lower = sheet.header();
        List<Field> figures = sheet.figures();
        Line upper = new Line(Role.HEADER)
                .put(figures.get(0), sheet.word("This period|Booked", "За период|По данным учёта", "Berichtszeitraum"));
        sheet.spans.add(new Sheet.Span(upper, upper, figures.get(0), Sheet.last(figures)));
        if (sheet.chance(60)) {
            for (Field field : sheet.columns) {
                if (!field.isFigure()) {
                    upper.put(field, lower.value(field));
                    lower.put(field, Cell.empty());
                    sheet.spans.add(new Sheet.Span(upper, lower, field, field));
                }
            }
        }
        sheet.addBefore(lower, upper);
    }

    static void units(Sheet sheet) {
        String form = sheet.pick(List.of("%", "(%)", "[%]"));
        String money = sheet.word("GBP|USD|£", "руб.", "EUR|€");
        String count = sheet.word("units", "ед.", "Stück");
        Line units = new Line(Role.HEADER);
        sheet.figures().forEach(field -> units.put(field, form.replace("%", field == Field.QUANTITY ? count : money)));
        sheet.addAfter(Sheet.last(sheet.lines(Role.HEADER)), units);
    }

    /** The line "1, 2, 3" of official forms. */
    static void columnNumbers(Sheet sheet) {
        Line numbers = new Line(Role.HEADER);
        for (int i = 0; i < sheet.columns.size(); i++) {
            numbers.put(sheet.columns.get(i), BigDecimal.valueOf(i + 1L));
        }
        sheet.addAfter(Sheet.last(sheet.lines(Role.HEADER)), numbers);
    }

    static void gapBelow(Sheet sheet) {
        sheet.addAfter(Sheet.last(sheet.lines(Role.HEADER)), new Line(Role.BLANK));
    }

    /** The pages of a printed report, perhaps with their numbers. */
    static void repeated(Sheet sheet) {
        List<Line> header = sheet.lines(Role.HEADER);
        List<Line> rows = sheet.rows();
        int pageSize = sheet.between(10, Math.min(50, rows.size() - 2));
        String page = sheet.chance(50) ? sheet.word("Page ", "Страница ", "Seite ") : "";
        for (int i = pageSize; i < rows.size(); i += pageSize) {
            Line next = rows.get(i);
            if (!page.isEmpty()) {
                sheet.addBefore(next, new Line(Role.BLANK));
                sheet.addBefore(next, sheet.note(page + (i / pageSize + 1)));
            }
            header.forEach(line -> sheet.addBefore(next, line.copy()));
        }
    }

    /** Each page ends with the sum of all rows so far. */
    static void carriedForward(Sheet sheet) {
        String label = sheet.word("Carried forward", "Итого с начала отчёта", "Übertrag");
        List<Line> rows = sheet.rows();
        for (int i = 1; i < rows.size(); i++) {
            if (sheet.lines.get(sheet.lines.indexOf(rows.get(i)) - 1).role == Role.HEADER) {
                Line sum = sheet.sum(Role.SUBTOTAL, rows.subList(0, i));
                sheet.addAfter(rows.get(i - 1), sum.put(sheet.labelColumn(), label));
            }
        }
    }

    /** Four columns of yes and no have three lines of headers. All other headers are in the first. */
    static void aboveWords(Sheet sheet) {
        Line top = sheet.header();
        Line lowest = new Line(Role.HEADER);
        List<String> answers = sheet.language.words("yes|no", "да|нет", "ja|nein");
        for (Field field : List.of(Field.GOODS_CHECKED, Field.GOODS_FILED, Field.PAPERS_CHECKED, Field.PAPERS_FILED)) {
            sheet.columns.add(field);
            lowest.put(field, sheet.pick(field.headers(sheet.language)));
            sheet.rows().forEach(row -> row.put(field, sheet.pick(answers)));
        }
        top.put(Field.GOODS_CHECKED, sheet.word("Steps done", "Выполнено", "Erledigt"));
        sheet.addAfter(top, lowest);
        sheet.addAfter(
                top,
                new Line(Role.HEADER)
                        .put(Field.GOODS_CHECKED, sheet.word("Goods", "Товары", "Waren"))
                        .put(Field.PAPERS_CHECKED, sheet.word("Papers", "Бумаги", "Papiere")));
    }

    /** "Debit" and "Credit" each span an account and an amount, and so do their totals. Only the accounts have a name below. */
    static void accountCard(Sheet sheet) {
        Line lower = new Line(Role.HEADER);
        sheet.addAfter(sheet.header(), lower);
        addAccount(sheet, lower, Field.DEBIT_ACCOUNT, Field.DEBIT, sheet.word("Debit", "Дебет", "Soll"));
        addAccount(sheet, lower, Field.CREDIT_ACCOUNT, Field.CREDIT, sheet.word("Credit", "Кредит", "Haben"));
    }

    private static void addAccount(Sheet sheet, Line lower, Field account, Field amount, String side) {
        Line upper = sheet.header();
        sheet.columns.add(sheet.columns.indexOf(amount), account);
        upper.put(account, side).put(amount, Cell.empty());
        lower.put(account, sheet.pick(account.headers(sheet.language)));
        sheet.spans.add(new Sheet.Span(upper, upper, account, amount));
        sheet.rows()
                .forEach(row -> row.put(
                        account, row.value(amount).isEmpty() ? sheet.pick(List.of("60.01", "62.01", "76.09")) : "51"));
        sheet.comparedTexts.add(account);
        for (Line total : sheet.lines(Role.TOTAL)) {
            total.show(account, total.value(amount));
            total.show(amount, Cell.empty());
            sheet.spans.add(new Sheet.Span(total, total, account, amount));
        }
    }

    static void none(Sheet sheet) {
        sheet.lines.remove(sheet.header());
    }
}
