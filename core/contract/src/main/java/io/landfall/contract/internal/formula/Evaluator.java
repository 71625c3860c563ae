package io.landfall.contract.internal.formula;

import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.words.FunctionNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Calculates a formula of single values, with 34 digits. What is calculated from a missing value is missing for the same reason. */
public final class Evaluator {
    public static final MathContext DIGITS = MathContext.DECIMAL128;
    public static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=");

    /** Beyond this power of ten a number is undefined, so that no formula makes one that takes long to write. */
    private static final int MAX_EXPONENT = 100;

    /** Fewer than are calculated, so that 1 / 3 * 3 equals 1. */
    private static final MathContext COMPARED = new MathContext(30);

    public static final Value UNDEFINED = new Value.Missing(Message.of("figure.undefined"));
    private static final Set<String> OF_SEVERAL = Set.of("SUM", "AVERAGE", "MIN", "MAX");

    private Evaluator() {}

    /**
     * Checks the functions and their numbers of values.
     *
     * @param isLeaf is input first for each part, from the outside in
     * @throws FormulaException at the first mistake
     */
    public static void check(Node node, Predicate<Node> isLeaf) {
        if (isLeaf.test(node)) {
            return;
        }
        if (node.kind() == Kind.NAME || node.kind() == Kind.DATASET) {
            throw node.mistake(
                    Message.of("formula.unknown-name").with("name", node.text()).with("hint", Message.NONE));
        }
        if (node.kind() == Kind.NUMBER) {
            literal(node);
        } else if (node.kind() == Kind.WORD) {
            checkCall(node);
        }
        node.parts().forEach(part -> check(part, isLeaf));
    }

    private static void checkCall(Node call) {
        switch (call.text()) {
            case "TRUE", "FALSE", "NULL", "PI" -> call.require(0, 0);
            case "ABS", "SQRT", "INT", "LN", "LOG10", "EXP", "NOT", "ISBLANK", "ISERROR" -> call.require(1, 1);
            case "ROUND", "ROUNDUP", "ROUNDDOWN" -> call.require(1, 2);
            case "POWER", "IFERROR" -> call.require(2, 2);
            case "IF" -> call.require(2, 3);
            case "SUM", "AVERAGE", "MIN", "MAX", "AND", "OR", "CONCAT" -> call.require(1, Integer.MAX_VALUE);
            default -> throw unknown(call);
        }
    }

    private static FormulaException unknown(Node call) {
        return call.mistake(
                FunctionNames.isKnown(call.text())
                        ? Message.of("figure.row-function").with("name", call.text())
                        : Message.of("formula.unknown-function")
                                .with("name", call.text())
                                .with("hint", Phrases.didYouMean(call.text(), FunctionNames.all())));
    }

    public static BigDecimal literal(Node number) {
        if (!number.text().matches("[-+]?[\\d.]{1,38}([eE][-+]?\\d\\d?)?")) {
            throw number.mistake(Message.of("figure.too-large"));
        }
        return new BigDecimal(number.text());
    }

    /**
     * The value of a formula that was {@linkplain #check checked}.
     *
     * @param leaves is input first for each part, and is empty for those that are to be calculated
     */
    public static Value evaluate(Node node, Function<Node, Optional<Value>> leaves) {
        return leaves.apply(node).orElseGet(() -> switch (node.kind()) {
            case NUMBER -> Value.of(literal(node));
            case TEXT -> new Value.Text(node.text());
            case NAME, DATASET -> Value.NONE;
            case WORD, SIGN ->
                call(
                        node,
                        node.parts().stream()
                                .map(part -> evaluate(part, leaves))
                                .toList());
        });
    }

    private static Value call(Node call, List<Value> values) {
        return switch (call.text()) {
            case "NULL" -> Value.NONE;
            case "TRUE", "FALSE" -> new Value.Bool(call.text().equals("TRUE"));
            case "ISBLANK", "ISERROR" ->
                isRefused(values.get(0)) ? values.get(0) : new Value.Bool(values.get(0) instanceof Value.Missing);
            case "IFERROR" -> values.get(values.get(0) instanceof Value.Missing && !isRefused(values.get(0)) ? 1 : 0);
            case "NOT" -> choose(values.get(0), new Value.Bool(false), new Value.Bool(true));
            case "IF" -> choose(values.get(0), values.get(1), values.size() > 2 ? values.get(2) : Value.NONE);
            case "AND", "OR" -> joined(values, call.text().equals("OR"));
            case "&", "CONCAT" ->
                missing(filled(values))
                        .orElseGet(() -> new Value.Text(
                                values.stream().map(Evaluator::text).collect(Collectors.joining()),
                                values.stream().map(Evaluator::russianText).collect(Collectors.joining())));
            default ->
                COMPARISONS.contains(call.text())
                        ? compare(call.text(), values.get(0), values.get(1))
                        : calculate(
                                call,
                                OF_SEVERAL.contains(call.text())
                                                && !filled(values).isEmpty()
                                        ? filled(values)
                                        : values);
        };
    }

    private static List<Value> filled(List<Value> values) {
        return values.stream().filter(value -> !value.equals(Value.NONE)).toList();
    }

    /** Whether there are values, but no true total of them, as of several currencies. No formula may put a number in its place. */
    private static boolean isRefused(Value value) {
        return value instanceof Value.Missing missing
                && !Set.of("figure.no-values", "figure.undefined", "figure.no-number", "formula.unknown-name")
                        .contains(missing.why().code());
    }

    /** A refusal goes before an error, which IFERROR would replace, and that before an empty cell, which a sum would pass over. */
    private static Optional<Value> missing(List<Value> values) {
        return values.stream()
                .filter(Value.Missing.class::isInstance)
                .min(Comparator.comparing(Evaluator::isRefused).reversed().thenComparing(Value.NONE::equals));
    }

    private static Value choose(Value condition, Value yes, Value no) {
        if (condition instanceof Value.Bool bool) {
            return bool.value() ? yes : no;
        }
        return condition instanceof Value.Missing
                ? condition
                : new Value.Missing(Message.of("formula.needs-condition"));
    }

    /** One true value decides OR, and one false value AND, also beside missing ones. */
    private static Value joined(List<Value> values, boolean deciding) {
        return values.contains(new Value.Bool(deciding))
                ? new Value.Bool(deciding)
                : values.stream().reduce(new Value.Bool(!deciding), (all, next) -> choose(next, all, all));
    }

    private static Value compare(String sign, Value left, Value right) {
        List<Value> both = List.of(left, right);
        if (Set.of("=", "<>").contains(sign)
                && !filled(both).isEmpty()
                && both.stream().noneMatch(Value.Number.class::isInstance)) {
            return missing(filled(both))
                    .orElse(new Value.Bool(text(left).equalsIgnoreCase(text(right)) == sign.equals("=")));
        }
        return withNumbers(both, numbers -> {
            int order = numbers.get(0).round(COMPARED).compareTo(numbers.get(1).round(COMPARED));
            return new Value.Bool(sign.contains(List.of("<", "=", ">").get(order + 1)));
        });
    }

    private static String text(Value value) {
        if (value instanceof Value.Number number) {
            return number.shown().toPlainString();
        }
        if (value instanceof Value.Bool bool) {
            return Boolean.toString(bool.value());
        }
        if (value instanceof Value.Time time) {
            return time.text();
        }
        return value instanceof Value.Text text ? text.value() : "";
    }

    private static String russianText(Value value) {
        if (value instanceof Value.Text || value instanceof Value.Time) {
            return Value.inWords(value, "ru");
        }
        return text(value).replace('.', ',');
    }

    private static Value withNumbers(List<Value> values, Function<List<BigDecimal>, Value> result) {
        List<Value> numbers = values.stream().map(Evaluator::asNumber).toList();
        return missing(numbers)
                .orElseGet(() -> result.apply(numbers.stream()
                        .flatMap(value -> value.number().stream())
                        .toList()));
    }

    /** A text without a unit may be a number, as a code or a parameter is. */
    public static Value asNumber(Value value) {
        if (value instanceof Value.Number || value instanceof Value.Missing) {
            return value;
        }
        return Parameters.number(text(value))
                .filter(any -> text(value).matches("[-−+\\d\\h.,eE]+"))
                .map(number -> Value.of(new BigDecimal(number)))
                .orElseGet(
                        () -> new Value.Missing(Message.of("figure.no-number").with("value", text(value))));
    }

    private static Value calculate(Node call, List<Value> values) {
        return withNumbers(values, numbers -> {
            try {
                BigDecimal result = call.text().equals("PI") ? BigDecimal.valueOf(Math.PI) : arithmetic(call, numbers);
                return Math.abs(result.precision() - result.scale()) > MAX_EXPONENT ? UNDEFINED : Value.of(result);
            } catch (ArithmeticException
                    | NumberFormatException e) { // a division by zero, or a result that is not finite
                return UNDEFINED;
            }
        });
    }

    private static BigDecimal arithmetic(Node call, List<BigDecimal> numbers) {
        BigDecimal x = numbers.get(0);
        BigDecimal y = numbers.size() > 1 ? numbers.get(1) : BigDecimal.ZERO;
        BigDecimal sum = numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return switch (call.text()) {
            case "+", "SUM" -> sum;
            case "-" -> x.subtract(y);
            case "*" -> x.multiply(y, DIGITS);
            case "/" -> x.divide(y, DIGITS);
            case "AVERAGE" -> sum.divide(BigDecimal.valueOf(numbers.size()), DIGITS);
            case "MIN" -> Collections.min(numbers);
            case "MAX" -> Collections.max(numbers);
            case "ABS" -> x.abs();
            case "SQRT" -> x.sqrt(DIGITS);
            case "INT" -> round(x, y, RoundingMode.FLOOR);
            case "ROUND" -> round(x, y, RoundingMode.HALF_UP);
            case "ROUNDUP" -> round(x, y, RoundingMode.UP);
            case "ROUNDDOWN" -> round(x, y, RoundingMode.DOWN);
            case "POWER" ->
                y.stripTrailingZeros().scale() <= 0
                        ? x.pow(y.intValueExact(), DIGITS)
                        : BigDecimal.valueOf(StrictMath.pow(x.doubleValue(), y.doubleValue()));
            case "LN" -> BigDecimal.valueOf(StrictMath.log(x.doubleValue()));
            case "LOG10" -> BigDecimal.valueOf(StrictMath.log10(x.doubleValue()));
            case "EXP" -> BigDecimal.valueOf(StrictMath.exp(x.doubleValue()));
            default -> throw unknown(call);
        };
    }

    private static BigDecimal round(BigDecimal number, BigDecimal decimals, RoundingMode mode) {
        return number.round(COMPARED).setScale(decimals.toBigInteger().byteValueExact(), mode);
    }
}
