package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.dataset.FileRules.EmptyFile;
import io.landfall.contract.dataset.FileRules.RejectLimit;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Parses the rules for a file as a whole from {@code quality} of the table and some {@code landfall.…} properties. */
final class FileRulesParser {
    private static final String UNEXPECTED_COLUMNS = "landfall.unexpectedColumns";
    private static final String EMPTY_FILE = "landfall.emptyFile";
    private static final String UNUSUAL = "landfall.unusual";
    private static final String DELIVERY = "landfall.delivery";
    private static final JsonPointer QUALITY = JsonPointer.compile("/schema/0/quality");

    /** The properties that are read here. */
    static final Set<String> PROPERTIES = Set.of(UNEXPECTED_COLUMNS, EMPTY_FILE, UNUSUAL, DELIVERY);

    private static final List<String> OPERATORS = List.of(
            "mustBe",
            "mustBeGreaterThan",
            "mustBeGreaterOrEqualTo",
            "mustBeLessThan",
            "mustBeLessOrEqualTo",
            "mustBeBetween");

    /** Upper limit of row counts; avoids overflow. */
    private static final BigDecimal MOST_ROWS = BigDecimal.valueOf(1_000_000_000_000_000L);

    static final JsonPointer COLUMNS = JsonPointer.compile("/schema/0/properties");

    /** Greater than each declared position. */
    private static final int MOST_KEY_COLUMNS = 1_001;

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private final ContractDocument document;
    private final ContractProblems problems;
    private Optional<Long> minRows = Optional.empty();
    private Optional<Long> maxRows = Optional.empty();
    private Optional<RejectLimit> rejected = Optional.empty();

    private FileRulesParser(ContractDocument document, ContractProblems problems) {
        this.document = document;
        this.problems = problems;
    }

    static FileRules read(ContractDocument document, ContractProblems problems, CustomProperties properties) {
        FileRulesParser declared = new FileRulesParser(document, problems);
        for (int i = 0; i < document.at(QUALITY).size(); i++) {
            declared.readQuality(QUALITY.appendIndex(i));
        }
        JsonPointer emptyPlace = properties.value(EMPTY_FILE);
        EmptyFile empty = document.choice(emptyPlace, EmptyFile.SEAL);
        long least = declared.minRows.orElse(0L);
        if (empty == EmptyFile.SEAL && least > 0 && document.at(emptyPlace).isTextual()) {
            problems.value(emptyPlace, "'seal' contradicts rowCount, which asks for " + least + " or more rows");
        }
        return new FileRules(
                document.choice(
                        properties.value(UNEXPECTED_COLUMNS),
                        document.text(properties.value(ReadingRulesParser.READING))
                                        .equals(Optional.of("ask"))
                                ? UnexpectedColumns.WARN
                                : UnexpectedColumns.IGNORE),
                least,
                declared.maxRows.orElse(Long.MAX_VALUE),
                declared.rejected,
                empty,
                declared.keys(),
                document.choice(properties.value(UNUSUAL), FileRules.UnusualFile.WARN),
                declared.delivery(properties.value(DELIVERY)));
    }

    private List<String> delivery(JsonPointer place) {
        List<String> columns = new ArrayList<>();
        document.at(COLUMNS).forEach(column -> columns.add(column.path("name").asText()));
        List<String> names = new ArrayList<>();
        for (int i = 0; i < document.at(place).size(); i++) {
            String name = document.text(place.appendIndex(i)).orElse("");
            if (!columns.contains(name)) {
                problems.value(
                        place.appendIndex(i),
                        MessageExcerpt.quoted(name) + " is no column of the schema" + NearestName.hint(name, columns));
            }
            names.add(name);
        }
        return names.stream().distinct().toList();
    }

    private List<List<String>> keys() {
        List<List<String>> keys = new ArrayList<>();
        Set<Integer> positions = new HashSet<>();
        for (int i = 0; i < document.at(COLUMNS).size(); i++) {
            JsonPointer column = COLUMNS.appendIndex(i);
            String name = document.text(column.appendProperty("name")).orElse("");
            if (document.at(column.appendProperty("unique")).asBoolean()) {
                keys.add(List.of(name));
            }
            JsonPointer key = column.appendProperty("primaryKey");
            if (document.at(key).asBoolean()) {
                int position =
                        document.at(column.appendProperty("primaryKeyPosition")).asInt(-1);
                if (position > 0 && !positions.add(position)) {
                    problems.value(
                            column.appendProperty("primaryKeyPosition"), position + " is that of another column");
                }
                if (!document.at(column.appendProperty("required")).asBoolean(true)) {
                    problems.value(key, "needs required: true, since every row must have a key");
                }
            }
        }
        List<String> primary = primaryKey(document);
        if (!primary.isEmpty() && !keys.contains(primary)) {
            keys.add(primary);
        }
        return keys;
    }

    /** The columns of the primary key, in their order; none if there is no such key. */
    static List<String> primaryKey(ContractDocument document) {
        Map<Integer, String> key = new TreeMap<>();
        for (int i = 0; i < document.at(COLUMNS).size(); i++) {
            JsonPointer column = COLUMNS.appendIndex(i);
            if (document.at(column.appendProperty("primaryKey")).asBoolean()) {
                int position =
                        document.at(column.appendProperty("primaryKeyPosition")).asInt(-1);
                key.put(
                        position > 0 ? position : MOST_KEY_COLUMNS + i,
                        document.text(column.appendProperty("name")).orElse(""));
            }
        }
        return List.copyOf(key.values());
    }

    private void readQuality(JsonPointer rule) {
        if (document.text(rule.appendProperty("type")).orElse("library").equals("library")) {
            String metric = document.text(rule.appendProperty("metric")).orElse("");
            if (metric.equals("rowCount")) {
                operator(rule).ifPresent(operator -> readRowCount(rule, operator));
            } else if (metric.equals("invalidValues")) {
                operator(rule).ifPresent(operator -> readRejected(rule, operator));
            }
        }
    }

    /** The operator of a rule. Returns empty and reports a problem if there is none or more than one. */
    private Optional<String> operator(JsonPointer rule) {
        List<String> present = OPERATORS.stream().filter(document.at(rule)::has).toList();
        if (present.isEmpty()) {
            problems.missing(rule, "mustBe", "is missing; a rule needs one of " + String.join(", ", OPERATORS));
            return Optional.empty();
        }
        if (present.size() > 1) {
            problems.key(
                    rule.appendProperty(present.get(1)),
                    "is a second limit beside " + present.get(0) + "; write a rule for each");
            return Optional.empty();
        }
        return Optional.of(present.get(0));
    }

    private void readRowCount(JsonPointer rule, String operator) {
        JsonPointer limit = rule.appendProperty(operator);
        JsonPointer unit = rule.appendProperty("unit");
        if (document.text(unit).orElse("").equals("percent")) {
            problems.value(unit, "'percent' makes no sense of a number of rows; leave it out");
        }
        switch (operator) {
            case "mustBe" ->
                rows(limit).ifPresent(rows -> {
                    atLeast(limit, rows);
                    atMost(limit, rows);
                });
            case "mustBeGreaterThan" -> rows(limit).ifPresent(rows -> atLeast(limit, rows + 1));
            case "mustBeGreaterOrEqualTo" -> rows(limit).ifPresent(rows -> atLeast(limit, rows));
            case "mustBeLessThan" -> rows(limit).ifPresent(rows -> atMost(limit, rows - 1));
            case "mustBeLessOrEqualTo" -> rows(limit).ifPresent(rows -> atMost(limit, rows));
            default -> {
                rows(limit.appendIndex(0)).ifPresent(rows -> atLeast(limit, rows));
                rows(limit.appendIndex(1)).ifPresent(rows -> atMost(limit, rows));
            }
        }
    }

    private void atLeast(JsonPointer place, long rows) {
        if (minRows.isPresent()) {
            problems.value(place, "is the table's second smallest number of rows; keep one");
        }
        minRows = Optional.of(rows);
        checkRows(place);
    }

    private void atMost(JsonPointer place, long rows) {
        if (maxRows.isPresent()) {
            problems.value(place, "is the table's second largest number of rows; keep one");
        }
        maxRows = Optional.of(rows);
        checkRows(place);
    }

    private void checkRows(JsonPointer place) {
        if (maxRows.filter(most -> most < minRows.orElse(0L)).isPresent()) {
            problems.value(
                    place,
                    "no file could hold it: at least " + minRows.orElse(0L) + " and at most " + maxRows.get()
                            + " rows");
        }
    }

    private Optional<Long> rows(JsonPointer place) {
        Optional<BigDecimal> rows = document.number(place);
        boolean wrong = rows.filter(number -> number.signum() < 0
                        || number.compareTo(MOST_ROWS) > 0
                        || number.stripTrailingZeros().scale() > 0)
                .isPresent();
        if (wrong) {
            problems.value(place, rows.get().toPlainString() + " is not a number of rows; give an integer from 0");
            return Optional.empty();
        }
        return rows.map(BigDecimal::longValueExact);
    }

    private void readRejected(JsonPointer rule, String operator) {
        JsonPointer place = rule.appendProperty(operator);
        boolean percent = document.text(rule.appendProperty("unit")).orElse("").equals("percent");
        boolean inclusive = !operator.equals("mustBeLessThan");
        if (!List.of("mustBe", "mustBeLessThan", "mustBeLessOrEqualTo").contains(operator)) {
            problems.key(place, "is not supported for invalidValues; use mustBeLessThan or mustBeLessOrEqualTo");
            return;
        }
        Optional<BigDecimal> limit =
                percent ? document.number(place) : rows(place).map(BigDecimal::valueOf);
        if (limit.isEmpty()) {
            return;
        }
        if (limit.get().signum() < 0 || (percent && limit.get().compareTo(HUNDRED) > 0)) {
            problems.value(place, limit.get().toPlainString() + " is not a percentage; give a number from 0 to 100");
        } else if (operator.equals("mustBe") && limit.get().signum() != 0) {
            problems.value(place, "must be 0; use mustBeLessThan or mustBeLessOrEqualTo to tolerate bad rows");
        } else if (!inclusive && limit.get().signum() == 0) {
            problems.value(place, "0 is impossible: no row count is less than 0; use mustBe: 0 to tolerate no bad row");
        } else if (rejected.isPresent()) {
            problems.value(place, "is the table's second limit of bad rows; keep one");
        }
        rejected = Optional.of(new RejectLimit(limit.get(), percent, inclusive));
    }
}
