package io.landfall.samples;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column of a generated table.
 *
 * @param name in contracts and Parquet
 * @param header in the file
 * @param type its type in the contract, as keys of a YAML map
 * @param rules its rules there, one key each
 * @param values writes a value that keeps the rules
 * @param errors values that break one rule each, numbers with a decimal point
 */
public record SampleColumn(
        String name,
        String header,
        String type,
        List<String> rules,
        Consumer<RowWriter> values,
        List<SampleError> errors) {
    private static final BigDecimal LITTLE = new BigDecimal("0.01");

    /**
     * A column with these rules, whose header is its name.
     *
     * @param declared words: the type, then {@code required}, {@code <minimum>..<maximum>} with one of them or both, or
     *     {@code /<pattern>/}, each if the rule holds
     */
    public static SampleColumn column(String name, String declared, Consumer<RowWriter> values) {
        List<String> words = List.of(declared.split(" ", -1));
        List<String> rules = new ArrayList<>();
        List<SampleError> errors = new ArrayList<>();
        String type = type(name, words.get(0), errors);
        for (String rule : words.subList(1, words.size())) {
            if (rule.equals("required")) {
                rules.add("required: true");
                errors.add(new SampleError(name, "required", ""));
            } else if (rule.startsWith("/")) {
                rules.add("logicalTypeOptions: {pattern: '" + rule.substring(1, rule.length() - 1) + "'}");
                errors.add(new SampleError(name, "pattern", "north#7"));
            } else {
                rules.add("logicalTypeOptions: {" + limits(name, rule.split("\\.\\.", 2), errors) + "}");
            }
        }
        return new SampleColumn(name, name, type, rules, values, errors);
    }

    private static String type(String name, String type, List<SampleError> errors) {
        String wrong = switch (type) {
            case "string" -> "";
            case "integer" -> "12x4";
            case "number" -> "n/a";
            case "boolean" -> "maybe";
            case "date" -> "1999-02-29";
            default -> "1.2.3";
        };
        if (!wrong.isEmpty()) {
            errors.add(new SampleError(name, "type", wrong));
        }
        boolean decimal = type.startsWith("decimal");
        return decimal ? "logicalType: number, physicalType: '" + type + "'" : "logicalType: " + type;
    }

    private static String limits(String name, String[] limits, List<SampleError> errors) {
        List<String> declared = new ArrayList<>();
        if (!limits[0].isEmpty()) {
            declared.add("minimum: " + limits[0]);
            String less = new BigDecimal(limits[0]).subtract(LITTLE).toPlainString();
            errors.add(new SampleError(name, "minimum", less));
        }
        if (!limits[1].isEmpty()) {
            declared.add("maximum: " + limits[1]);
            String more = new BigDecimal(limits[1]).add(LITTLE).toPlainString();
            errors.add(new SampleError(name, "maximum", more));
        }
        return String.join(", ", declared);
    }

    /** A required local time in this format. */
    public static SampleColumn time(String name, String format, Consumer<RowWriter> values) {
        String impossible = format.replace("'", "")
                .replace("yyyy", "2026")
                .replace("MM", "02")
                .replace("dd", "30")
                .replaceAll("[HmsS]", "1");
        return new SampleColumn(
                name,
                name,
                "logicalType: timestamp, logicalTypeOptions: {format: \"" + format + "\"}",
                List.of("required: true"),
                values,
                List.of(new SampleError(name, "required", ""), new SampleError(name, "type", impossible)));
    }

    /** A column that allows some ASCII words only; a word that is given more than once is more frequent. */
    public static SampleColumn oneOf(String name, String... words) {
        byte[][] texts = texts(words);
        String allowed = String.join(", ", Stream.of(words).distinct().toList());
        return new SampleColumn(
                name,
                name,
                "logicalType: string",
                List.of("quality: [{type: library, metric: invalidValues, arguments: {validValues: [" + allowed
                        + "]}, mustBe: 0}]"),
                row -> row.oneOf(texts),
                List.of(new SampleError(name, "enum", "unknown")));
    }

    public SampleColumn under(String text) {
        return new SampleColumn(name, text, type, rules, values, errors);
    }

    public SampleColumn withoutRules() {
        return new SampleColumn(name, header, type, List.of(), values, errors);
    }

    /** The column in a contract, as a YAML map. */
    String declared() {
        String all = Stream.concat(Stream.of(type), rules.stream()).collect(Collectors.joining(", "));
        return "{name: %s, physicalName: '%s', %s}".formatted(name, header, all);
    }

    /** Words in UTF-8, for {@link RowWriter#oneOf}. */
    public static byte[][] texts(String... words) {
        return Stream.of(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
    }
}
