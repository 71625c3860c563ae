package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Fills a sheet with a header and 3 to 300 true rows. */
final class TrueTable {
    private static final Set<Field> OPTIONAL = Set.of(Field.DOCUMENT, Field.ARTICLE, Field.UNIT, Field.PRICE);

    private TrueTable() {}

    static void fill(Sheet sheet) {
        sheet.lines.add(new Line(Role.HEADER));
        for (Field field : sheet.kind.columns()) {
            if (!OPTIONAL.contains(field) || sheet.chance(60)) {
                sheet.addColumn(sheet.columns.size(), field);
            }
        }
        for (int i = size(sheet); i > 0; i--) {
            sheet.lines.add(new Line(Role.ROW));
        }
        for (Field field : sheet.columns) {
            switch (field) {
                case DATE -> dates(sheet, sheet.rows());
                case DOCUMENT, ARTICLE -> codes(sheet, field);
                case PARTY, PRODUCT, PURPOSE, UNIT -> texts(sheet, field);
                default -> {}
            }
        }
        sheet.rows().forEach(row -> figures(sheet, row));
    }

    private static int size(Sheet sheet) {
        if (sheet.chance(10)) {
            return sheet.between(3, 7);
        }
        if (sheet.kind == Kind.BUDGET) {
            return sheet.between(8, 20);
        }
        return sheet.chance(10) ? sheet.between(61, 300) : sheet.between(8, 60);
    }

    /** Gives the rows ascending dates of the sheet's period. */
    static void dates(Sheet sheet, List<Line> rows) {
        int days = (int) ChronoUnit.DAYS.between(sheet.firstDay, sheet.lastDay);
        int[] offsets =
                rows.stream().mapToInt(row -> sheet.between(0, days)).sorted().toArray();
        for (int i = 0; i < offsets.length; i++) {
            rows.get(i).put(Field.DATE, new Cell.Day(sheet.firstDay.plusDays(offsets[i])));
        }
    }

    private static void codes(Sheet sheet, Field field) {
        String prefix = sheet.pick(List.of("", "", "000", "A-", "KX", "7/"));
        int number = sheet.between(1000, 80_000);
        for (Line row : sheet.rows()) {
            number += sheet.between(1, 4);
            row.put(field, prefix + number);
        }
    }

    /** Names repeat in lists of events, and are distinct in lists without dates. */
    private static void texts(Sheet sheet, Field field) {
        List<String> words = new ArrayList<>(Vocabulary.of(field, sheet.language));
        Collections.shuffle(words, sheet.random);
        boolean distinct = field == sheet.kind.nameColumn() && !sheet.hasColumn(Field.DATE);
        List<String> used = words.subList(0, sheet.between(4, words.size()));
        List<Line> rows = sheet.rows();
        for (int i = 0; i < rows.size(); i++) {
            String suffix = i < words.size() ? "" : " (" + (i / words.size() + 1) + ")";
            rows.get(i).put(field, distinct ? words.get(i % words.size()) + suffix : sheet.pick(used));
        }
    }

    private static void figures(Sheet sheet, Line row) {
        if (sheet.hasColumn(Field.QUANTITY)) {
            BigDecimal quantity = BigDecimal.valueOf(sheet.between(1, sheet.kind == Kind.STOCK ? 400 : 12));
            BigDecimal price = money(sheet, 2);
            row.put(Field.QUANTITY, quantity).put(Field.PRICE, price).put(Field.AMOUNT, price.multiply(quantity));
            return;
        }
        for (Field field : sheet.figures()) {
            BigDecimal amount = money(sheet, 4);
            row.put(field, sheet.kind == Kind.STATEMENT && sheet.chance(60) ? amount.negate() : amount);
        }
    }

    /** Returns an amount with cents, of at least 2.00, whose order of magnitude varies. */
    static BigDecimal money(Sheet sheet, int magnitudes) {
        int low = 200 * BigDecimal.TEN.pow(sheet.random.nextInt(magnitudes)).intValue();
        return BigDecimal.valueOf(sheet.between(low, low * 10), 2);
    }
}
