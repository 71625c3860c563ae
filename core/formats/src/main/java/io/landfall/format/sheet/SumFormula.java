package io.landfall.format.sheet;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises a formula that adds up a range above its own cell, in the notations of Excel (A1 and R1C1) and OpenDocument. */
final class SumFormula {

    private static final Pattern SUM = Pattern.compile("(?:\\w+:)?=?(?:SUM\\(|SUBTOTAL\\((?:10)?9[,;] ?)(.{1,40})\\)");
    private static final Pattern A1 = Pattern.compile("([A-Z]+)\\d+:\\1(\\d{1,7})");
    private static final Pattern R1C1 = Pattern.compile("R-?\\d+C:R-\\d+C");
    private static final Pattern DECORATION = Pattern.compile("[$.\\[\\]]");

    private SumFormula() {}

    static boolean isOfCellsAbove(String formula, int column, int line) {
        if (!formula.contains("SU")) {
            return false;
        }
        Matcher sum = SUM.matcher(formula);
        if (!sum.matches()) {
            return false;
        }
        String range = DECORATION.matcher(sum.group(1)).replaceAll("");
        Matcher cells = A1.matcher(range);
        return cells.matches()
                ? cells.group(1).equals(Sheet.letters(column)) && Integer.parseInt(cells.group(2)) < line
                : R1C1.matcher(range).matches();
    }
}
