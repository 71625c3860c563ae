package io.landfall.reading.form;

import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.summary.FormFormula.Cell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rewrites a cell's formula with the cells of all sections of a form: {@code ='Section 2'!C17} becomes {@code [01; staff] = [16; total]}. */
public final class BookFormulas {
    private static final String QUOTED = "'(?:[^']|''){1,100}'";

    /** {@code 'Section 2'!} in Excel, and {@code [$'Section 2'.} in OpenDocument. */
    private static final Pattern SHEET =
            Pattern.compile("(" + QUOTED + "|[\\p{L}\\d_.]{1,100})!|\\[\\$?(" + QUOTED + "|[^.\\]\\[':$]{1,100})\\.");

    /** A range behind the number of its sheet, which stands for the name since that may have any signs. */
    private static final Pattern RANGE = Pattern.compile("(?:@(?<sheet>\\d{1,9})@)?" + CellFormulas.RANGE);

    private final Map<Place, Cell> cells;
    private final List<String> sheets;

    /** Where a cell is in a workbook; line and column count from 1. */
    public record Place(String sheet, int line, int column) {}

    /** Takes the cells as formulas call them, in their order. */
    public BookFormulas(Map<Place, Cell> cells) {
        this.cells = new LinkedHashMap<>(cells);
        this.sheets = cells.keySet().stream().map(Place::sheet).distinct().toList();
    }

    /** The equation of a cell; empty if its formula reads nothing, or a cell outside the form. */
    public Optional<String> of(String formula, Place place) {
        String plain = CellFormulas.plain(SHEET.matcher(formula).replaceAll(sheet -> {
            String name = sheet.group(sheet.group(1) == null ? 2 : 1);
            return "@" + (sheets.indexOf(name.replaceAll("^'|'$", "").replace("''", "'")) + 1) + "@";
        }));
        if (formula.contains("@") || plain.contains("[") || plain.contains("@0@") || !cells.containsKey(place)) {
            return Optional.empty(); // it reads another workbook, or a sheet without sections
        }
        Matcher range = RANGE.matcher(plain);
        StringBuilder equation =
                new StringBuilder(FormulaText.bracketed(cells.get(place).name()) + " = ");
        boolean reads = false;
        while (range.find()) {
            String sheet = range.group("sheet");
            String named = within(range, sheet == null ? place.sheet() : sheets.get(Integer.parseInt(sheet) - 1));
            if (named.isEmpty()) {
                return Optional.empty();
            }
            range.appendReplacement(equation, Matcher.quoteReplacement(named));
            reads = true;
        }
        return reads ? Optional.of(range.appendTail(equation).toString()) : Optional.empty();
    }

    private String within(Matcher range, String sheet) {
        CellFormulas.Span lines = CellFormulas.span(range, true);
        CellFormulas.Span columns = CellFormulas.span(range, false);
        return cells.entrySet().stream()
                .filter(cell -> cell.getKey().sheet().equals(sheet)
                        && lines.has(cell.getKey().line())
                        && columns.has(cell.getKey().column()))
                .map(cell -> FormulaText.bracketed(cell.getValue().name()))
                .collect(Collectors.joining(", "));
    }
}
