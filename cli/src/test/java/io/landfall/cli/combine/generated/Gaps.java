package io.landfall.cli.combine.generated;

import java.util.List;

/** Habits that leave cells empty which must stay so, although they look like those below a value that is written once. */
final class Gaps {
    private Gaps() {}

    /** Each code belongs to one product, and about a third of the products have none yet. */
    static void missingCodes(Sheet sheet) {
        List<Line> rows = sheet.rows();
        for (int i = 0; i < rows.size(); i++) {
            Line row = rows.get(i).put(Field.PRODUCT, rows.get(i).text(Field.PRODUCT) + " M" + (i + 1));
            boolean isMissing = i > 0 && (i % 4 == 2 || (i % 4 == 3 && sheet.chance(40)));
            row.put(Field.ARTICLE, isMissing ? "" : "00" + (20_000 + 37 * i));
        }
        sheet.comparedTexts.add(Field.ARTICLE);
    }

    /** Only the rows of two large countries have a province. */
    static void provinces(Sheet sheet) {
        sheet.addColumn(0, Field.PROVINCE);
        sheet.addColumn(1, Field.COUNTRY);
        List<Line> rows = sheet.rows();
        for (int i = 0; i < rows.size(); i++) {
            String name = "" + (char) ('A' + i % 26) + (char) ('a' + i / 26 % 26);
            boolean isDivided = i % 3 == 0 || (i % 3 == 1 && sheet.chance(40));
            rows.get(i)
                    .put(Field.PROVINCE, isDivided ? name + "shire" : "")
                    .put(Field.COUNTRY, isDivided ? (i % 2 == 0 ? "Borduria" : "Syldavia") : name + "landia");
        }
        sheet.comparedTexts.add(Field.PROVINCE);
    }
}
