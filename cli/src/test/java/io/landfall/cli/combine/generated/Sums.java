package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/** Habits that write totals and other figures about the whole table. */
final class Sums {
    private Sums() {}

    static boolean hasTotal(Sheet sheet) {
        return !sheet.lines(Role.TOTAL).isEmpty();
    }

    static boolean hasSums(Sheet sheet) {
        return hasTotal(sheet) || !sheet.lines(Role.SUBTOTAL).isEmpty();
    }

    static void totalBelow(Sheet sheet) {
        sheet.lines.add(labelledTotal(sheet));
    }

    static void totalAbove(Sheet sheet) {
        sheet.addAfter(sheet.header(), labelledTotal(sheet));
    }

    private static Line labelledTotal(Sheet sheet) {
        String label = sheet.word(
                "Total|Total|TOTAL|Total:|Grand total|Totals|Total for the period",
                "Итого|Итого:|ИТОГО|Всего|Общий итог|Всего за период",
                "Summe|Gesamt|Summe:|Gesamtsumme|Insgesamt|Gesamtergebnis");
        return sheet.sum(Role.TOTAL, sheet.rows()).put(sheet.labelColumn(), label);
    }

    /** The sums add up amounts that the rows show rounded, so they may differ in the last digit. */
    static void unrounded(Sheet sheet) {
        for (Line row : sheet.rows()) {
            for (Field field : sheet.summed()) {
                if (field.type() == Field.Type.MONEY && row.figure(field).signum() != 0) {
                    row.residues.put(
                            field,
                            BigDecimal.valueOf(
                                    sheet.between(-49, 49), row.figure(field).scale() + 2));
                }
            }
        }
        for (Line line : sheet.lines) {
            if (!line.parts.isEmpty()) {
                Line sum = sheet.sum(line.role, line.parts);
                sheet.summed().forEach(field -> line.put(field, sum.value(field)));
            }
        }
    }

    static void unlabelledTotal(Sheet sheet) {
        total(sheet).put(sheet.labelColumn(), Cell.empty());
    }

    /** A label that has no word for a total. */
    static void unusualLabel(Sheet sheet) {
        String label = sheet.word(
                "Whole company|All of the above|Overall",
                "По организации|В целом|За период",
                "Unternehmen|Alle Posten");
        total(sheet).put(sheet.labelColumn(), label);
    }

    static void roundedTotal(Sheet sheet) {
        Line total = total(sheet);
        sheet.summed().forEach(field -> total.put(field, total.figure(field).setScale(0, RoundingMode.HALF_UP)));
    }

    static void sumsOfOneColumn(Sheet sheet) {
        List<Field> others = sheet.summed().subList(0, sheet.summed().size() - 1);
        for (Line line : sheet.lines) {
            if (!line.parts.isEmpty()) {
                others.forEach(field -> line.put(field, Cell.empty()));
            }
        }
    }

    static void gapBeforeTotal(Sheet sheet) {
        sheet.addBefore(total(sheet), new Line(Role.BLANK));
    }

    /** The foot of an invoice: the tax on the total, and the amount to pay. */
    static void taxLines(Sheet sheet) {
        BigDecimal net = total(sheet).figure(sheet.mainAmount());
        addFigure(sheet, sheet.word("VAT 20%|Tax", "НДС 20%", "zzgl. 20 % USt."), Values.tax(net));
        addFigure(sheet, sheet.word("Amount due", "Всего с НДС|К оплате", "Rechnungsbetrag"), net.add(Values.tax(net)));
    }

    /** Below each subtotal, its share of the total in per cent. */
    static void sharesBelowSubtotals(Sheet sheet) {
        String label = sheet.word("Share, %|In per cent", "Доля, %|В процентах", "Anteil in %");
        Field amount = sheet.mainAmount();
        for (Line sum : sheet.lines(Role.SUBTOTAL)) {
            BigDecimal share =
                    sum.figure(amount).movePointRight(2).divide(total(sheet).figure(amount), 2, RoundingMode.HALF_UP);
            sheet.addAfter(
                    sum, new Line(Role.NOTE).put(sheet.labelColumn(), label).put(amount, share));
        }
    }

    static void summaryLines(Sheet sheet) {
        List<BigDecimal> values = sheet.rows().stream()
                .filter(row -> !row.value(sheet.mainAmount()).isEmpty())
                .map(row -> row.figure(sheet.mainAmount()))
                .sorted()
                .toList();
        BigDecimal count = BigDecimal.valueOf(values.size());
        BigDecimal sum = values.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        String average = sheet.word("Average|Mean", "Среднее|В среднем", "Durchschnitt|Mittelwert");
        addFigure(sheet, average, sum.divide(count, 2, RoundingMode.HALF_UP));
        if (sheet.chance(50)) {
            addFigure(sheet, sheet.word("Count|Entries", "Количество|Число записей", "Anzahl"), count);
        }
        if (sheet.chance(30)) {
            addFigure(sheet, sheet.word("Minimum|Lowest", "Минимум", "Minimum"), values.get(0));
            addFigure(sheet, sheet.word("Maximum|Highest", "Максимум", "Maximum"), Sheet.last(values));
        }
    }

    static boolean hasAmounts(Sheet sheet) {
        return sheet.rows().stream()
                .anyMatch(row -> !row.value(sheet.mainAmount()).isEmpty());
    }

    static void balanceLines(Sheet sheet) {
        Line first = sheet.rows().get(0);
        Line opening = new Line(Role.NOTE)
                .put(
                        sheet.labelColumn(),
                        sheet.word("Opening balance", "Входящий остаток", "Anfangssaldo|Alter Kontostand"))
                .put(Field.BALANCE, first.figure(Field.BALANCE).subtract(first.figure(Field.AMOUNT)));
        sheet.addBefore(first, opening);
        sheet.lines.add(new Line(Role.NOTE)
                .put(
                        sheet.labelColumn(),
                        sheet.word("Closing balance", "Исходящий остаток", "Endsaldo|Neuer Kontostand"))
                .put(Field.BALANCE, Sheet.last(sheet.rows()).figure(Field.BALANCE)));
    }

    private static void addFigure(Sheet sheet, String label, BigDecimal value) {
        sheet.lines.add(new Line(Role.NOTE).put(sheet.labelColumn(), label).put(sheet.mainAmount(), value));
    }

    private static Line total(Sheet sheet) {
        return sheet.lines(Role.TOTAL).get(0);
    }
}
