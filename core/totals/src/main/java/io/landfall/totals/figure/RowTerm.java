package io.landfall.totals.figure;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaText.Kind;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value of each row, in SQL that both Spark and PostgreSQL read.
 *
 * @param pattern has columns, numbers, and the seconds and arguments of a {@link Scan} in braces, as in <code>({price} * {1.2})</code>
 * @param isExact whether it is calculated in decimals, and not in doubles
 */
record RowTerm(String pattern, Type type, boolean isExact) {
    static final RowTerm ONE = new RowTerm("{1}", Type.NUMBER, true);

    static final String SECONDS_NAME = "_seconds";
    static final RowTerm SECONDS = new RowTerm("{" + SECONDS_NAME + "}", Type.NUMBER, false);

    private static final String ROW_NAME = "_row";
    static final RowTerm ROW = new RowTerm("{" + ROW_NAME + "}", Type.NUMBER, true);

    private static final String ARGUMENT = "_argument";

    /** Doubles are equal if they differ by this share of their sizes. A figure has 15 digits, and must equal the value it came from. */
    private static final String NOISE = "5e-15";

    /** Each root doubles the length of a pattern. */
    private static final int MAX_LENGTH = 20_000;

    private static final Pattern PART = Pattern.compile("\\{(?:([-\\d.]+)|(\\w+))}");

    enum Type {
        NUMBER,
        TEXT,
        /** 1 or 0. */
        TEST
    }

    static RowTerm text(String column) {
        return new RowTerm("{" + column + "}", Type.TEXT, true);
    }

    static RowTerm of(DatasetContract contract, String name) {
        Column column = contract.columns().get(contract.indexOf(name));
        return Recording.isNumber(column)
                ? new RowTerm("{" + name + "}", Type.NUMBER, !(column.type() instanceof ColumnType.Float64))
                : text(name);
    }

    static RowTerm argument(int place) {
        return new RowTerm("{" + argumentName(place) + "}", Type.NUMBER, false);
    }

    static String argumentName(int place) {
        return ARGUMENT + place;
    }

    /**
     * Translates a column, arithmetic, or a comparison of numbers.
     *
     * @param leaves gives the columns, and all other parts that are not calculated here
     */
    static RowTerm of(Node root, Function<Node, Optional<RowTerm>> leaves) {
        Map<Node, Optional<RowTerm>> known = new HashMap<>();
        return translate(root, node -> known.computeIfAbsent(node, leaves));
    }

    private static RowTerm translate(Node node, Function<Node, Optional<RowTerm>> leaves) {
        Optional<RowTerm> leaf = leaves.apply(node);
        if (leaf.isPresent()) {
            return leaf.get();
        }
        if (node.kind() == Kind.NUMBER) {
            return number(Evaluator.literal(node));
        }
        Optional<BigDecimal> constant =
                node.kind() == Kind.WORD ? constant(node).flatMap(Value::number) : Optional.empty();
        if (constant.isPresent()) {
            return number(constant.get());
        }
        if (FigureParser.isCall(node, "POWER")) {
            return power(node, leaves);
        }
        boolean isTest = Evaluator.COMPARISONS.contains(node.text());
        if (node.kind() == Kind.TEXT
                || !(isTest || Set.of("+", "-", "*", "/", "ABS", "SQRT").contains(node.text()))) {
            throw node.mistake(Message.of("figure.row-function").with("name", node.text()));
        }
        node.require(1, node.kind() == Kind.WORD ? 1 : 2);
        List<RowTerm> parts = node.parts().stream()
                .map(part -> translate(part, leaves).asNumber(part))
                .toList();
        String left = parts.get(0).pattern;
        String right = parts.get(parts.size() - 1).pattern;
        boolean isExact =
                !Set.of("/", "SQRT").contains(node.text()) && parts.stream().allMatch(RowTerm::isExact);
        String pattern = switch (node.text()) {
            case "ABS" -> "abs(" + left + ")";
            case "SQRT" -> "(CASE WHEN %1$s >= 0 THEN sqrt(%1$s) END)".formatted(left);
            case "/" -> "(" + left + " / nullif(" + right + ", 0))";
            default -> "(" + left + " " + node.text() + " " + right + ")";
        };
        if (pattern.length() > MAX_LENGTH) {
            throw node.mistake(Message.of("figure.too-long"));
        }
        if (isTest && !isExact) {
            pattern = "(CASE WHEN abs(%s - %s) <= %s * %s THEN %s ELSE %s END)"
                    .formatted(
                            left, right, NOISE, size(node, leaves), node.text().contains("="), pattern);
        }
        return new RowTerm(
                isTest ? "CAST(" + pattern + " AS INT)" : pattern, isTest ? Type.TEST : Type.NUMBER, isExact);
    }

    /** Spark would round the products of long decimals. */
    private static RowTerm number(BigDecimal number) {
        return new RowTerm("{" + number.toPlainString() + "}", Type.NUMBER, Math.abs(number.scale()) <= 6);
    }

    /** The value of a part that has only numbers. */
    static Optional<Value> constant(Node node) {
        if (FigureParser.leaves(node).findAny().isPresent()) {
            return Optional.empty();
        }
        Evaluator.check(node, any -> false);
        return Optional.of(Evaluator.evaluate(node, any -> Optional.empty()));
    }

    /** Only squares, cubes and fourth powers, for which all databases agree on negative numbers. */
    private static RowTerm power(Node call, Function<Node, Optional<RowTerm>> leaves) {
        call.require(2, 2);
        if (call.part(1).kind() != Kind.NUMBER || !call.part(1).text().matches("[234]")) {
            throw call.mistake(Message.of("figure.row-function").with("name", call.text()));
        }
        String base = translate(call.part(0), leaves).asNumber(call.part(0)).pattern;
        return new RowTerm("power(" + base + ", " + call.part(1).text() + ")", Type.NUMBER, false);
    }

    /** That of the numbers which a difference is calculated from: 100.4 - 100.1 is 0.3000000000000114. */
    private static String size(Node node, Function<Node, Optional<RowTerm>> leaves) {
        return leaves.apply(node).isEmpty()
                        && !node.parts().isEmpty()
                        && node.text().matches("[-+<=>]+|ABS")
                ? node.parts().stream().map(part -> size(part, leaves)).collect(Collectors.joining(" + ", "(", ")"))
                : "abs(" + translate(node, leaves).pattern + ")";
    }

    RowTerm inDoubles() {
        return new RowTerm(pattern, type, false);
    }

    boolean hasArguments() {
        return pattern.contains("{" + ARGUMENT);
    }

    /** Has a value in the rows in which all its columns have one. */
    RowTerm filled() {
        return new RowTerm(
                columns().stream().map(name -> " + abs({" + name + "})").collect(Collectors.joining("", "({1}", ")")),
                type,
                false);
    }

    RowTerm asNumber(Node place) {
        if (type != Type.NUMBER) {
            throw place.mistake(Message.of("figure.needs-numbers"));
        }
        return this;
    }

    List<String> columns() {
        return PART.matcher(pattern)
                .results()
                .flatMap(part -> Stream.ofNullable(part.group(2)))
                .filter(name -> !name.equals(SECONDS_NAME) && !name.equals(ROW_NAME) && !name.startsWith(ARGUMENT))
                .distinct()
                .toList();
    }

    /** Present if it is a column and nothing else. */
    Optional<String> column() {
        return columns().stream().findFirst().filter(any -> pattern.startsWith("{"));
    }

    /** If it adds or subtracts columns: a term that has a value in the rows where only some of them are empty. */
    Optional<RowTerm> gaps() {
        List<String> cells = columns().stream().map(name -> "{" + name + "}").toList();
        if (cells.size() < 2 || !(pattern.contains(" + ") || pattern.contains(" - "))) {
            return Optional.empty();
        }
        String filled = "(CASE WHEN %s IS NULL THEN coalesce(%s) END)"
                .formatted(String.join(" IS NULL OR ", cells), String.join(", ", cells));
        return Optional.of(new RowTerm(filled, Type.NUMBER, isExact));
    }

    String sql(DatasetRows rows) {
        return sql(rows, column -> cell(column, rows));
    }

    /** Takes the SQL of each name. */
    String sql(DatasetRows rows, UnaryOperator<String> names) {
        return PART.matcher(pattern)
                .replaceAll(part -> Matcher.quoteReplacement(
                        part.group(2) == null ? literal(part.group(1), rows) : names.apply(part.group(2))));
    }

    private String literal(String number, DatasetRows rows) {
        return "CAST('" + number + "' AS " + (isExact ? decimalType(number) : rows.doubleType()) + ")";
    }

    /** One of its columns, in the type that it is calculated in. */
    String cell(String column, DatasetRows rows) {
        if (type == Type.TEXT) {
            return "nullif(" + rows.text(column) + ", '')";
        }
        return isExact ? rows.exact(column) : rows.floating(column);
    }

    private static String decimalType(String number) {
        return "DECIMAL(" + number.length() + ", " + new BigDecimal(number).scale() + ")";
    }

    /** Reads what the database returned for it. */
    Value value(String returned) {
        if (returned.isEmpty()) {
            return Value.NONE;
        }
        return switch (type) {
            case NUMBER -> Value.of(new BigDecimal(returned));
            case TEXT -> new Value.Text(returned);
            case TEST -> new Value.Bool(returned.equals("1"));
        };
    }
}
