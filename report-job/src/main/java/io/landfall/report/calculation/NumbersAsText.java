package io.landfall.report.calculation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.poi.xssf.usermodel.XSSFCell;

/** The functions whose number POI returns as a text, which a total would skip and a comparison miss. */
final class NumbersAsText {
    private static final Pattern FUNCTION = Pattern.compile("(?i)CODE|IMREAL|IMAGINARY");

    private NumbersAsText() {}

    static boolean isCall(Term term) {
        return FUNCTION.matcher(term.operation()).matches();
    }

    /** Multiplies their calls by 1 during a calculation. */
    static void whileConverted(List<XSSFCell> formulas, Runnable calculation) {
        Map<XSSFCell, String> written = new HashMap<>();
        formulas.stream()
                .filter(cell -> cell.getCTCell().isSetF()
                        && FUNCTION.matcher(cell.getCellFormula()).find())
                .forEach(cell -> written.put(cell, cell.getCellFormula()));
        written.forEach((cell, formula) ->
                cell.getCTCell().getF().setStringValue(FormulaText.withCalls(formula, NumbersAsText::converted)));
        calculation.run();
        written.forEach((cell, formula) -> cell.getCTCell().getF().setStringValue(formula));
    }

    private static String converted(String name, List<String> arguments) {
        String call = name + "(" + String.join(",", arguments) + ")";
        return FUNCTION.matcher(name).matches() ? "(" + call + "*1)" : call;
    }
}
