package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses a column's type from {@code logicalType}, {@code physicalType} and {@code logicalTypeOptions}. */
final class ColumnTypeParser {
    /** The property for texts that mean true. */
    static final String TRUE = "landfall.true";

    /** The property for texts that mean false. */
    static final String FALSE = "landfall.false";

    private static final Pattern DECIMAL = Pattern.compile("\\w+ ?\\( ?(\\d{1,3}) ?(?:, ?(\\d{1,3}) ?)?\\)");

    private static final Map<String, List<String>> OPTIONS = Map.of(
            "string",
            List.of("pattern", "format", "minLength", "maxLength"),
            "integer",
            bounded("multipleOf"),
            "number",
            bounded("multipleOf"),
            "boolean",
            List.of(),
            "date",
            bounded(),
            "time",
            bounded("timezone"),
            "timestamp",
            bounded("timezone", "defaultTimezone"));

    /** Options of any type. The JSON Schema has already reported all others. */
    private static final List<String> KNOWN =
            OPTIONS.values().stream().flatMap(List::stream).distinct().toList();

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer physicalType;
    private final JsonPointer options;
    private final String logicalType;
    private final CustomProperties properties;
    private final TimeTypeParser time;

    private ColumnTypeParser(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer column,
            CustomProperties properties,
            String logicalType) {
        this.document = document;
        this.problems = problems;
        this.physicalType = column.appendProperty("physicalType");
        this.options = column.appendProperty("logicalTypeOptions");
        this.logicalType = logicalType;
        this.properties = properties;
        this.time = new TimeTypeParser(document, problems, options, properties);
    }

    /** The type of the column at a pointer with these custom properties; empty if it is wrong, which was reported. */
    static Optional<ColumnType> read(
            ContractDocument document, ContractProblems problems, JsonPointer column, CustomProperties properties) {
        String logicalType = document.text(column.appendProperty("logicalType")).orElse("");
        if (!OPTIONS.containsKey(logicalType)) {
            return Optional.empty();
        }
        ColumnTypeParser declared = new ColumnTypeParser(document, problems, column, properties, logicalType);
        declared.checkOptions();
        return declared.type();
    }

    private static List<String> bounded(String... more) {
        return Stream.concat(
                        Stream.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "format"),
                        Stream.of(more))
                .toList();
    }

    /** Whether a {@code physicalType} asks for exact numbers. Any other one describes how another system stores the values. */
    static boolean isDecimal(String physicalType) {
        return physicalType.matches("(?i)(decimal|numeric|number) ?\\(.*");
    }

    private void checkOptions() {
        List<String> understood = OPTIONS.getOrDefault(logicalType, List.of());
        for (Iterator<String> names = document.at(options).fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (KNOWN.contains(name) && !understood.contains(name)) {
                String right = understood.isEmpty() ? "has no options" : "has " + String.join(", ", understood);
                problems.key(options.appendProperty(name), "is not an option of " + logicalType + ", which " + right);
            }
        }
        if (!logicalType.matches("number|integer")
                && isDecimal(document.at(physicalType).asText())) {
            problems.key(physicalType, "is supported for logicalType: number only; leave it out");
        }
        for (String property : List.of(TRUE, FALSE)) {
            if (!logicalType.equals("boolean")
                    && !document.at(properties.value(property)).isMissingNode()) {
                problems.value(properties.value(property), "is supported for boolean only; leave it out");
            }
        }
        if (!logicalType.equals("date") && !logicalType.equals("timestamp")) {
            time.checkIsNotDeclared();
        }
    }

    private Optional<ColumnType> type() {
        return switch (logicalType) {
            case "string" -> {
                checkFormat(new TreeSet<>(TextOptions.FORMATS.keySet()), "use pattern");
                JsonNode lengths = document.at(options);
                if (lengths.path("minLength").asInt()
                        > lengths.path("maxLength").asInt(Integer.MAX_VALUE)) {
                    problems.value(
                            options.appendProperty("minLength"), "is more than maxLength; no value could hold both");
                }
                yield Optional.of(new ColumnType.Text());
            }
            case "boolean" -> {
                ColumnType.Bool type = new ColumnType.Bool(texts(TRUE), texts(FALSE));
                List<String> both =
                        type.yes().stream().filter(type.no()::contains).toList();
                if (!both.isEmpty()) {
                    problems.value(
                            properties.value(FALSE),
                            "has " + MessageExcerpt.quoted(both.get(0)) + ", which " + TRUE + " has as well");
                }
                yield Optional.of(type);
            }
            case "integer" -> {
                checkFormat(List.of("i8", "i16", "i32", "i64", "u8", "u16", "u32"), "use minimum and maximum");
                yield Optional.of(new ColumnType.Int64());
            }
            case "number" -> number();
            case "date" -> time.day();
            case "time" -> time.clock();
            case "timestamp" -> time.timestamp();
            default -> Optional.empty();
        };
    }

    private List<String> texts(String property) {
        List<String> texts = new ArrayList<>();
        document.at(properties.value(property)).forEach(text -> texts.add(text.asText()));
        return texts;
    }

    private void checkFormat(Collection<String> known, String remedy) {
        JsonPointer format = options.appendProperty("format");
        document.text(format)
                .filter(text -> !known.contains(text))
                .ifPresent(text -> problems.value(
                        format,
                        MessageExcerpt.quoted(text) + " is not supported: Landfall knows " + String.join(", ", known)
                                + "; " + remedy));
    }

    private Optional<ColumnType> number() {
        Optional<String> physical = document.text(physicalType).filter(ColumnTypeParser::isDecimal);
        if (physical.isEmpty()) {
            checkFormat(List.of("f32", "f64"), "leave it out");
            return Optional.of(new ColumnType.Float64());
        }
        if (document.at(options).has("format")) {
            problems.key(options.appendProperty("format"), "contradicts physicalType; leave it out");
        }
        Matcher decimal = DECIMAL.matcher(physical.get());
        if (!decimal.matches()) {
            problems.value(
                    physicalType,
                    MessageExcerpt.quoted(physical.get()) + " must be decimal(precision,scale), such as decimal(6,1)");
            return Optional.empty();
        }
        try {
            return Optional.of(new ColumnType.Decimal(
                    Integer.parseInt(decimal.group(1)),
                    Integer.parseInt(Objects.requireNonNullElse(decimal.group(2), "0"))));
        } catch (IllegalArgumentException e) {
            problems.value(physicalType, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
