package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the conditions among the arguments of a column's formula, without a file. {@code SUM([a]; [b])} adds two values of a row,
 * and {@code SUM([a]; [b] > 5)} adds one value over the rows that meet the condition.
 *
 * @param flags the boolean columns
 */
public record Conditions(FormulaNames names, Set<String> flags) {
    /** The functions whose further arguments can choose rows. */
    public static final String AGGREGATES =
            "SUM|AVERAGE|MIN|MAX|MEDIAN|STDEV|PERCENTILE|RMS|COUNT|FIRST|LAST|INTEGRAL|DURATION";

    /** Those of formulas, and the usual ones of the engine. */
    private static final String TESTS = "AND|OR|NOT|IN|ISBLANK|ISERROR|EXACT"
            + "|CONTAINS|STARTS_WITH|ENDS_WITH|PREFIX|SUFFIX|REGEXP_MATCHES|REGEXP_FULL_MATCH|ISNAN|ISINF|ISFINITE";

    public Conditions {
        flags = Set.copyOf(flags);
    }

    /** Whether a part is true for some rows and false for others. */
    public boolean includes(Node node) {
        return node.kind() == Kind.NAME
                ? names.only(node.text()).filter(flags::contains).isPresent()
                : isTest(node) || (node.kind() == Kind.WORD && passesOnCondition(node));
    }

    private static boolean isTest(Node node) {
        return (node.kind() == Kind.SIGN && Evaluator.COMPARISONS.contains(node.text()))
                || (node.kind() == Kind.WORD && node.text().matches(TESTS));
    }

    /** Whether a call is a {@code COUNT} without a value, which a figure takes for the number of rows. */
    public static boolean countsRows(Node call) {
        return call.text().equals("COUNT")
                && call.parts().stream().limit(1).allMatch(first -> first.kind() == Kind.TEXT || isTest(first));
    }

    /** These functions have the type of one of their arguments. */
    private boolean passesOnCondition(Node call) {
        int typed = call.text().matches("IFS?") ? 1 : 0;
        return call.text().matches("IFS?|IFERROR|FIRST|LAST|PREVIOUS|MIN|MAX")
                && call.parts().size() > typed
                && isBoolean(call.part(typed));
    }

    private boolean isBoolean(Node node) {
        return (node.kind() == Kind.WORD && node.text().matches("TRUE|FALSE")) || includes(node);
    }

    /** Whether a call has one value and then conditions. {@code SUM([a] > 5; [b] > 5)} has none: it counts within the row. */
    public boolean filter(Node call) {
        return followValue(call) && call.parts().stream().skip(1).allMatch(this::includes);
    }

    /** Whether a call begins with a value and has a condition, be there further values or not. */
    public boolean followValue(Node call) {
        List<Node> parts = call.parts();
        return parts.stream().skip(1).anyMatch(this::includes) && !isBoolean(parts.get(0));
    }

    /** Whether releases up to 1.3 got a wrong result from a formula: they added its conditions as 1 or 0. */
    public boolean wereAdded(String formula) {
        return calls(formula).anyMatch(call -> call.text().matches("SUM|AVERAGE") && followValue(call));
    }

    /** The place of an aggregate's first condition. In a column, {@code COUNT([a] > 5)} counts the results of one value. */
    public static int firstOf(Node call) {
        return switch (call.text()) {
            case "DURATION" -> 0;
            case "PERCENTILE", "SMOOTH" -> 2;
            case "COUNT" -> countsRows(call) && call.parts().size() != 1 ? 0 : 1;
            default -> 1;
        };
    }

    /** All calls in a formula; none if it has a mistake, which its translation reports. */
    public static Stream<Node> calls(String formula) {
        return Parser.commasOf(formula).stream()
                .flatMap(any -> Parser.parse(formula).all().stream())
                .filter(node -> node.kind() == Kind.WORD);
    }
}
