package io.landfall.contract.internal.summary;

import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Parser;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An equation that the figures of a fixed form obey: {@code [300] = [100] - [200]} in each column, {@code [share] = [fact] / [plan]}
 * in each line, or {@code [so_far] = YTD([fact])} over the periods of a year.
 *
 * @param target the line or column on the left
 * @param inputs the lines or columns on the right, by their names as they are written
 */
public record FormFormula(String text, Over over, String target, Node expression, Map<String, String> inputs) {
    /** Characters of one formula. */
    public static final int MAX_LENGTH = 20_000;

    /** Enough for a sum of all lines; limits the depth of recursion. */
    private static final int MAX_TOKENS = 450;

    /** What a formula reads. */
    public enum Over {
        LINES,
        COLUMNS,
        PERIODS
    }

    /**
     * Reads an equation. It is about columns if all its names are columns.
     *
     * @param lines as {@link FixedForm#linesByKey} gives them
     * @param columns the names of the columns with numbers
     * @throws FormulaException if it has a mistake
     */
    public static FormFormula parse(String text, Map<String, String> lines, List<String> columns) {
        if (text.length() > MAX_LENGTH || FormulaText.tokens(text).size() > MAX_TOKENS) {
            throw new FormulaException(Message.of("formula.too-complex"));
        }
        Node whole = Parser.parse(text);
        List<String> names = FormulaText.names(text);
        if (!is(whole, Kind.SIGN, "=") || whole.part(0).kind() != Kind.NAME || names.size() < 2) {
            throw new FormulaException(Message.of("arithmetic.no-equation"));
        }
        boolean isOfColumns = columns.containsAll(names);
        Map<String, String> inputs = new LinkedHashMap<>();
        for (String name : names) {
            String meant = isOfColumns ? name : lines.get(FixedForm.key(name));
            if (meant != null) {
                inputs.put(name, meant);
            } else if (!columns.contains(name)) {
                throw new FormulaException(Message.of("arithmetic.unknown").with("name", name));
            }
        }
        String target = inputs.remove(names.get(0));
        Node right = whole.part(1);
        if (target == null
                || inputs.size() + 1 < names.size()
                || has(right, node -> is(node, Kind.NAME, names.get(0)))) {
            throw new FormulaException(Message.of("arithmetic.no-equation"));
        }
        if (isOfColumns && is(right, Kind.WORD, "YTD")) {
            right.require(1, 2);
            if (right.part(0).kind() != Kind.NAME || !firstMonth(right).matches("[1-9]|1[0-2]")) {
                throw new FormulaException(Message.of("arithmetic.bad-year"));
            }
            return new FormFormula(text, Over.PERIODS, target, right, inputs);
        }
        Evaluator.check(right, node -> node.kind() == Kind.NAME);
        return new FormFormula(text, isOfColumns ? Over.COLUMNS : Over.LINES, target, right, inputs);
    }

    /** A formula with other names for its columns; unchanged unless it has only names of this map. */
    public static String renamed(String text, Map<String, String> columns) {
        return columns.keySet().containsAll(FormulaText.names(text))
                ? FormulaText.renamed(text, name -> columns.getOrDefault(name, name))
                : text;
    }

    /** The right side, given the values of its lines or columns. An absent one is 0. Empty after a division by zero. */
    public Optional<BigDecimal> value(Map<String, BigDecimal> values) {
        return Evaluator.evaluate(
                        expression,
                        node -> Optional.ofNullable(inputs.get(node.text()))
                                .filter(any -> node.kind() == Kind.NAME)
                                .map(input -> Value.of(values.getOrDefault(input, BigDecimal.ZERO))))
                .number();
    }

    /** Of a year to date: the column that it adds up. */
    public String monthly() {
        return expression.part(0).text();
    }

    /** Of a year to date: the month in which the year begins, from 1. */
    public int firstMonth() {
        return Integer.parseInt(firstMonth(expression));
    }

    private static String firstMonth(Node call) {
        return call.parts().size() == 1 ? "1" : call.part(1).text();
    }

    /** Whether it only adds. */
    public boolean isSum() {
        return !has(
                expression,
                node -> node.kind() != Kind.NAME && !is(node, Kind.SIGN, "+") && !is(node, Kind.WORD, "SUM"));
    }

    /** Whether it divides by a figure, so that its values can't be added. */
    public boolean isRatio() {
        return has(expression, node -> is(node, Kind.SIGN, "/") && has(node.part(1), part -> part.kind() == Kind.NAME));
    }

    private static boolean is(Node node, Kind kind, String text) {
        return node.kind() == kind && node.text().equals(text);
    }

    private static boolean has(Node node, Predicate<Node> wanted) {
        for (Node part : node.parts()) {
            if (has(part, wanted)) {
                return true;
            }
        }
        return wanted.test(node);
    }
}
