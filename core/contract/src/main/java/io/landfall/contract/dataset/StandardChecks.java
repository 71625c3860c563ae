package io.landfall.contract.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Collectors;

/** Translates the standard's rules that no check of a single row covers into queries over a file's valid rows. Each gives one number. */
final class StandardChecks {
    private static final String COUNT = "SELECT count(*) FROM object WHERE ";

    private StandardChecks() {}

    /** Whether an entry of a column's {@code quality} tolerates nothing, so that each row that breaks it can be rejected. */
    static boolean rejectsRows(JsonNode rule) {
        return rule.path("metric").asText().matches("nullValues|invalidValues")
                && rule.path("mustBe").asDouble(1) == 0
                && rule.properties().stream()
                                .filter(member -> member.getKey().startsWith("must"))
                                .count()
                        == 1;
    }

    /** The query for an entry in the {@code quality} of a column; empty if it needs none. */
    static Optional<String> ofMetric(JsonNode column, JsonNode rule) {
        if (rejectsRows(rule) || !rule.path("type").asText("library").equals("library")) {
            return Optional.empty();
        }
        String name = quoted(column);
        JsonNode arguments = rule.path("arguments");
        String count = switch (rule.path("metric").asText()) {
            case "nullValues" -> "count(*) - count(" + name + ")";
            case "duplicateValues" -> "count(" + name + ") - count(DISTINCT " + name + ")";
            case "missingValues" ->
                "count(*) FILTER (WHERE " + name + " IS NULL OR " + isAmong(column, arguments.path("missingValues"))
                        + ")";
            default ->
                "count(" + name + ") FILTER (WHERE NOT ("
                        + (arguments.has("validValues") ? isAmong(column, arguments.get("validValues")) : "true")
                        + " AND "
                        + (arguments.has("pattern")
                                ? matches(name, arguments.get("pattern").asText())
                                : "true") + "))";
        };
        boolean isPercent = rule.path("unit").asText().equals("percent");
        return Optional.of(
                "SELECT " + (isPercent ? "100.0 * (" + count + ") / greatest(count(*), 1)" : count) + " FROM object");
    }

    /** The query that counts the values which break an entry of {@code logicalTypeOptions}; empty if such rows are rejected. */
    static Optional<String> ofOption(JsonNode column, String option) {
        if (TextOptions.covers(column, option)) {
            return Optional.empty();
        }
        JsonNode options = column.path("logicalTypeOptions");
        JsonNode value = options.path(option);
        String name = quoted(column);
        String number = value.decimalValue().toPlainString();
        Optional<String> condition = switch (option) {
            case "minLength" -> Optional.of("length(" + name + ") < " + number);
            case "maxLength" -> Optional.of("length(" + name + ") > " + number);
            case "format" ->
                Optional.ofNullable(TextOptions.FORMATS.get(value.asText()))
                        .map(pattern -> "NOT " + matches(name, pattern));
            // By way of its text, a double is the decimal number that the file had.
            case "multipleOf" ->
                Optional.of(name + "::VARCHAR::DECIMAL(38, 18) % " + literal(number) + "::DECIMAL(38, 18) <> 0");
            case "exclusiveMinimum" -> equalsBound(column, value.booleanValue() ? options.path("minimum") : value);
            case "exclusiveMaximum" -> equalsBound(column, value.booleanValue() ? options.path("maximum") : value);
            default -> Optional.empty();
        };
        return condition.map(COUNT::concat);
    }

    /** Rows beyond an exclusive bound are rejected. For floating-point numbers that leaves the bound itself. */
    private static Optional<String> equalsBound(JsonNode column, JsonNode bound) {
        boolean isFloat = column.path("logicalType").asText().equals("number")
                && !ColumnTypeParser.isDecimal(column.path("physicalType").asText());
        return isFloat && bound.isNumber()
                ? Optional.of(quoted(column) + " = " + literal(bound.asText()) + "::DOUBLE")
                : Optional.empty();
    }

    private static String isAmong(JsonNode column, JsonNode values) {
        boolean isNumber = column.path("logicalType").asText().equals("number");
        String list = values.valueStream()
                .filter(value -> !value.isNull())
                .map(value -> literal(value.asText()))
                .map(text -> isNumber ? "TRY_CAST(" + text + " AS DOUBLE)" : text)
                .collect(Collectors.joining(", "));
        return list.isEmpty()
                ? "false"
                : "coalesce(" + quoted(column) + (isNumber ? "" : "::VARCHAR") + " IN (" + list + "), false)";
    }

    private static String matches(String column, String pattern) {
        return "regexp_full_match(" + column + "::VARCHAR, " + literal(pattern) + ")";
    }

    private static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The schema allows no quote in a name. */
    private static String quoted(JsonNode column) {
        return '"' + column.path("name").asText() + '"';
    }
}
