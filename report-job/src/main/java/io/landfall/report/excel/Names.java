package io.landfall.report.excel;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.poi.xssf.usermodel.XSSFName;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** What the names of a template stand for. */
final class Names {
    private final Map<String, String> formulas = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    Names(XSSFWorkbook template) {
        for (XSSFName name : template.getAllNames()) {
            if (isInside(name)) {
                String sheet = name.getSheetIndex() < 0 ? "" : template.getSheetName(name.getSheetIndex());
                formulas.put(sheet + "!" + name.getNameName(), name.getRefersToFormula());
            }
        }
    }

    /** False for a name of other workbooks, of deleted sheets, or of nothing. */
    static boolean isInside(XSSFName name) {
        String formula = Objects.toString(name.getRefersToFormula(), "");
        return !formula.isEmpty() && !formula.contains("[") && !formula.contains("#REF");
    }

    /** A name of the sheet takes precedence over one of the workbook. */
    Optional<String> formula(String sheet, String name) {
        return Optional.ofNullable(formulas.getOrDefault(sheet + "!" + name, formulas.get("!" + name)));
    }
}
