package io.landfall.reading.form;

import io.landfall.contract.internal.formula.FormulaText;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Rewrites the formulas in the cells of a form with the names of its lines and columns: {@code =D7/C7} becomes {@code [fact] / [plan]}. */
public final class CellFormulas {
    private static final Pattern RANGE =
            Pattern.compile("(?<!\\w)([A-Z]{1,3})(\\d{1,7})(?::([A-Z]{1,3})(\\d{1,7}))?(?![\\w(])");

    private final Map<Integer, String> lines;
    private final Map<Integer, String> columns;

    /** Takes the names by the numbers that lines and columns have on the sheet, from 1. */
    public CellFormulas(Map<Integer, String> lines, Map<Integer, String> columns) {
        this.lines = new TreeMap<>(lines);
        this.columns = new TreeMap<>(columns);
    }

    /** The equation of a cell; empty unless its formula reads only other lines of its column, or only other columns of its line. */
    public Optional<String> of(String formula, int line, int column) {
        if (formula.isEmpty()) {
            return Optional.empty();
        }
        String plain = formula.replaceAll(
                        "^(of:)?=?\\+?|[$\\s\\]]|\\[\\.|(?<=:)\\.", "") // OpenDocument has of:=SUM([.C8:.C10])
                .replaceAll("SUBTOTAL\\((10)?9[,;]", "SUM(")
                .replaceAll("[,;]", ", ")
                .replaceAll("(?<=[\\d)])[-+*/]", " $0 ");
        return along(plain, true, line, column).or(() -> along(plain, false, column, line));
    }

    /** {@code own} is the place of the cell in the direction of the formula, and {@code fixed} its place in the other. */
    private Optional<String> along(String formula, boolean isDown, int own, int fixed) {
        Map<Integer, String> names = isDown ? lines : columns;
        StringBuilder equation = new StringBuilder(FormulaText.bracketed(names.getOrDefault(own, "")) + " = ");
        Matcher range = RANGE.matcher(formula);
        while (range.find()) {
            int end = range.group(3) == null ? 1 : 3;
            int from = place(range, 1, isDown);
            int to = place(range, end, isDown);
            String named = names.entrySet().stream()
                    .filter(name -> name.getKey() >= from && name.getKey() <= to)
                    .map(name -> FormulaText.bracketed(name.getValue()))
                    .collect(Collectors.joining(", "));
            if (named.isEmpty() || place(range, 1, !isDown) != fixed || place(range, end, !isDown) != fixed) {
                return Optional.empty();
            }
            range.appendReplacement(equation, Matcher.quoteReplacement(named));
        }
        return Optional.of(range.appendTail(equation).toString());
    }

    private static int place(Matcher range, int group, boolean isLine) {
        return isLine
                ? Integer.parseInt(range.group(group + 1))
                : range.group(group).chars().reduce(0, (number, letter) -> 26 * number + letter - 'A' + 1);
    }
}
