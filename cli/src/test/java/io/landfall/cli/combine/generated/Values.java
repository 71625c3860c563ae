package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.UnaryOperator;

/** Habits that change the true rows and columns. */
final class Values {
    private Values() {}

    static void wholeAmounts(Sheet sheet) {
        changeFigures(sheet, value -> value.setScale(0, RoundingMode.UP));
    }

    /** Multiples of 50, among which some are sums of others by chance. */
    static void roundAmounts(Sheet sheet) {
        changeFigures(
                sheet,
                value -> BigDecimal.valueOf(50L * value.signum() * sheet.between(1, 20))
                        .setScale(2));
    }

    private static void changeFigures(Sheet sheet, UnaryOperator<BigDecimal> change) {
        for (Line row : sheet.rows()) {
            sheet.figures().forEach(field -> row.put(field, change.apply(row.figure(field))));
        }
    }

    static void returns(Sheet sheet) {
        for (Line row : some(sheet)) {
            sheet.summed().forEach(field -> row.put(field, row.figure(field).negate()));
        }
    }

    static void zeros(Sheet sheet) {
        for (Line row : some(sheet)) {
            sheet.summed().forEach(field -> row.put(field, row.figure(field).multiply(BigDecimal.ZERO)));
        }
    }

    /** A complete row whose amount happens to be the sum of the two rows above it. */
    static void chanceSum(Sheet sheet) {
        List<Line> rows = sheet.rows();
        int index = sheet.between(3, rows.size() - 1);
        BigDecimal sum =
                rows.get(index - 1).figure(Field.AMOUNT).add(rows.get(index - 2).figure(Field.AMOUNT));
        rows.get(index).put(Field.AMOUNT, sum);
    }

    static void twinRows(Sheet sheet) {
        Line row = sheet.pick(sheet.rows());
        sheet.addAfter(row, row.copy());
    }

    static void nameLikeTotal(Sheet sheet) {
        Field field = sheet.kind.nameColumn();
        String name = switch (field) {
            case PRODUCT ->
                sheet.word("Total care wax|Sump plug", "Итоговый бланк|Сумка", "Summer 12 V|Total-Reiniger");
            case PURPOSE ->
                sheet.word("Total quality course", "Итоговая аттестация", "Gesamtverband, Beitrag|Totalschaden");
            default ->
                sheet.word(
                        "Total Fernwick Ltd|Total Hedge Care",
                        "Итого-Ветролесье ООО|Всего Понемногу ООО",
                        "Total Moosbach GmbH|Summe & Dornweiher KG");
        };
        List<Line> rows = sheet.rows();
        (sheet.chance(30) ? Sheet.last(rows) : sheet.pick(rows)).put(field, name);
    }

    static void emptyTexts(Sheet sheet) {
        Field field = sheet.pick(otherTexts(sheet));
        some(sheet).forEach(row -> row.put(field, Cell.empty()));
    }

    static List<Field> otherTexts(Sheet sheet) {
        return sheet.columns.stream()
                .filter(field -> field.type() == Field.Type.TEXT && field != sheet.kind.nameColumn())
                .toList();
    }

    static void emptyFigures(Sheet sheet) {
        Field field = sheet.pick(sheet.figures());
        some(sheet).forEach(row -> row.put(field, Cell.empty()));
    }

    static void missingMarks(Sheet sheet) {
        Cell mark = new Cell.Text(sheet.word("-|n/a|(NA)|..|N/A", "-|н/д|—|х", "-|k. A.|–|n. v."));
        for (Line row : sheet.rows()) {
            sheet.figures().stream()
                    .filter(field -> row.value(field).isEmpty())
                    .forEach(field -> row.show(field, mark));
        }
    }

    static void taxColumns(Sheet sheet) {
        sheet.addColumn(sheet.columns.size(), Field.TAX);
        sheet.addColumn(sheet.columns.size(), Field.GROSS);
        for (Line row : sheet.rows()) {
            if (row.value(Field.AMOUNT) instanceof Cell.Figure net) {
                row.put(Field.TAX, tax(net.value()))
                        .put(Field.GROSS, net.value().add(tax(net.value())));
            }
        }
    }

    static BigDecimal tax(BigDecimal net) {
        return net.divide(BigDecimal.valueOf(5), net.scale(), RoundingMode.HALF_UP);
    }

    static void rowTotals(Sheet sheet) {
        List<Field> parts = sheet.figures();
        sheet.addColumn(sheet.chance(70) ? sheet.columns.size() : 1, Field.ROW_TOTAL);
        for (Line row : sheet.rows()) {
            row.put(Field.ROW_TOTAL, parts.stream().map(row::figure).reduce(BigDecimal.ZERO, BigDecimal::add));
        }
    }

    static void runningBalance(Sheet sheet) {
        sheet.addColumn(sheet.columns.size(), Field.BALANCE);
        BigDecimal balance = BigDecimal.valueOf(sheet.chance(20) ? 0 : sheet.between(1000, 90_000));
        for (Line row : sheet.rows()) {
            balance = balance.add(row.figure(Field.AMOUNT));
            row.put(Field.BALANCE, balance);
        }
    }

    static void debitAndCredit(Sheet sheet) {
        int index = sheet.columns.indexOf(Field.AMOUNT);
        sheet.columns.remove(index);
        sheet.addColumn(index, Field.DEBIT);
        sheet.addColumn(index + 1, Field.CREDIT);
        for (Line row : sheet.rows()) {
            BigDecimal amount = row.figure(Field.AMOUNT);
            row.put(amount.signum() < 0 ? Field.DEBIT : Field.CREDIT, amount.abs());
        }
    }

    /** Unless the amounts add up to nothing, as those of a journal do. */
    static boolean hasBothSigns(Sheet sheet) {
        List<BigDecimal> amounts =
                sheet.rows().stream().map(row -> row.figure(Field.AMOUNT)).toList();
        return amounts.stream().map(BigDecimal::signum).distinct().count() > 1
                && amounts.stream().reduce(BigDecimal.ZERO, BigDecimal::add).signum() != 0;
    }

    /** The amounts show no sign. Sums are those of the true amounts. */
    static void signColumn(Sheet sheet) {
        sheet.addColumn(sheet.columns.indexOf(Field.AMOUNT) + 1, Field.SIDE);
        String[] words = sheet.word("Debit/Credit|DR/CR|D/C", "Дебет/Кредит|Расход/Приход", "Soll/Haben|S/H")
                .split("/", -1);
        for (Line row : sheet.rows()) {
            BigDecimal amount = row.figure(Field.AMOUNT);
            row.put(Field.SIDE, words[amount.signum() < 0 ? 0 : 1]).show(Field.AMOUNT, new Cell.Figure(amount.abs()));
        }
    }

    static void comments(Sheet sheet) {
        sheet.addColumn(sheet.columns.size(), Field.COMMENT);
        some(sheet).forEach(row -> row.put(Field.COMMENT, sheet.pick(Vocabulary.of(Field.COMMENT, sheet.language))));
    }

    static void rowNumbers(Sheet sheet) {
        sheet.addColumn(0, Field.ROW_NUMBER);
        List<Line> rows = sheet.rows();
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).put(Field.ROW_NUMBER, BigDecimal.valueOf(i + 1L));
        }
    }

    /** Picks at least one row, and about a tenth of them. */
    static List<Line> some(Sheet sheet) {
        Line certain = sheet.pick(sheet.rows());
        return sheet.rows().stream()
                .filter(row -> row.equals(certain) || (sheet.rows().size() >= 8 && sheet.chance(8)))
                .toList();
    }
}
