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
    static final Pattern RANGE = Pattern.compile(
            "(?<!\\w)(?<left>[A-Z]{1,3})(?<top>\\d{1,7})(?::(?<right>[A-Z]{1,3})(?<bottom>\\d{1,7}))?(?![\\w(])");

    private final Map<Integer, String> lines;
    private final Map<Integer, String> columns;

    /** The lines or columns of a range, from 1. */
    record Span(int first, int last) {
        boolean has(int place) {
            return place >= first && place <= last;
        }
    }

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
        String plain = plain(formula);
        return along(plain, true, line, column).or(() -> along(plain, false, column, line));
    }

    /** In the spelling of contracts, but still with addresses. */
    static String plain(String formula) {
        return formula.replaceAll(
                        "^(of:)?=?\\+?|[$\\s\\]]|\\[\\.|(?<=:)\\.", "") // OpenDocument has of:=SUM([.C8:.C10])
                .replaceAll("SUBTOTAL\\((10)?9[,;]", "SUM(")
                .replaceAll("[,;]", ", ")
                .replaceAll("(?<=[\\d)])[-+*/]", " $0 ");
    }

    /** {@code own} is the place of the cell in the direction of the formula, and {@code fixed} its place in the other. */
    private Optional<String> along(String formula, boolean isDown, int own, int fixed) {
        Map<Integer, String> names = isDown ? lines : columns;
        StringBuilder equation = new StringBuilder(FormulaText.bracketed(names.getOrDefault(own, "")) + " = ");
        Matcher range = RANGE.matcher(formula);
        while (range.find()) {
            Span span = span(range, isDown);
            String named = names.entrySet().stream()
                    .filter(name -> span.has(name.getKey()))
                    .map(name -> FormulaText.bracketed(name.getValue()))
                    .collect(Collectors.joining(", "));
            if (named.isEmpty() || !span(range, !isDown).equals(new Span(fixed, fixed))) {
                return Optional.empty();
            }
            range.appendReplacement(equation, Matcher.quoteReplacement(named));
        }
        return Optional.of(range.appendTail(equation).toString());
    }

    static Span span(Matcher range, boolean ofLines) {
        String first = range.group(ofLines ? "top" : "left");
        String last = range.group(ofLines ? "bottom" : "right");
        return new Span(place(first, ofLines), place(last == null ? first : last, ofLines));
    }

    private static int place(String text, boolean isLine) {
        return isLine
                ? Integer.parseInt(text)
                : text.chars().reduce(0, (number, letter) -> 26 * number + letter - 'A' + 1);
    }
}
