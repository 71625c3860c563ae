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
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value of each row, in SQL that both Spark and PostgreSQL read.
 *
 * @param pattern has columns and numbers in braces, as in <code>({price} * {1.2})</code>
 * @param isExact whether it is calculated in decimals, and not in doubles
 */
record RowTerm(String pattern, Type type, boolean isExact) {
    static final RowTerm ONE = new RowTerm("{1}", Type.NUMBER, true);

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

    /** Translates a column, arithmetic, or a comparison of numbers. */
    static RowTerm of(Node node, Function<Node, RowTerm> columns) {
        if (node.kind() == Kind.NAME || node.kind() == Kind.DATASET) {
            return columns.apply(node);
        }
        if (node.kind() == Kind.NUMBER) {
            BigDecimal number = Evaluator.literal(node);
            // Spark would round the products of longer decimals.
            return new RowTerm("{" + number.toPlainString() + "}", Type.NUMBER, Math.abs(number.scale()) <= 6);
        }
        boolean isTest = Evaluator.COMPARISONS.contains(node.text());
        if (node.kind() == Kind.TEXT
                || !(isTest || Set.of("+", "-", "*", "/", "ABS").contains(node.text()))) {
            throw node.mistake(Message.of("figure.row-function").with("name", node.text()));
        }
        node.require(1, node.kind() == Kind.WORD ? 1 : 2);
        List<RowTerm> parts = node.parts().stream()
                .map(part -> of(part, columns).asNumber(part))
                .toList();
        String left = parts.get(0).pattern;
        String right = parts.get(parts.size() - 1).pattern;
        String pattern = switch (node.text()) {
            case "ABS" -> "abs(" + left + ")";
            case "/" -> "(" + left + " / nullif(" + right + ", 0))";
            default -> "(" + left + " " + node.text() + " " + right + ")";
        };
        return new RowTerm(
                isTest ? "CAST(" + pattern + " AS INT)" : pattern,
                isTest ? Type.TEST : Type.NUMBER,
                !node.text().equals("/") && parts.stream().allMatch(RowTerm::isExact));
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
        return PART.matcher(pattern).replaceAll(part -> Matcher.quoteReplacement(sql(part, rows)));
    }

    private String sql(MatchResult part, DatasetRows rows) {
        String column = part.group(2);
        if (column == null) {
            return "CAST('" + part.group(1) + "' AS " + (isExact ? decimalType(part.group(1)) : rows.doubleType())
                    + ")";
        }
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
