package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.dataset.ContractSql.Check;
import io.landfall.contract.dataset.ContractSql.Computed;
import io.landfall.contract.dataset.ContractSql.Place;
import io.landfall.contract.internal.formula.Evaluation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the SQL of a contract: that of the file beside it, of {@code transformLogic} and of {@code quality}. */
final class ContractSqlParser {
    /** Other datasets whose rows the SQL reads. */
    static final String READS = "landfall.reads";

    private static final JsonPointer SCHEMA = JsonPointer.compile("/schema");
    private static final JsonPointer TABLE = SCHEMA.appendIndex(0);

    /** Views that mean something else, and what SQL reads. */
    private static final Set<String> RESERVED =
            Set.of("input", "parameters", "result", "rejected", "warnings", "checks");

    /** What each operator of the standard is in SQL; the dots are its number or numbers. */
    private static final Map<String, String> OPERATORS = new LinkedHashMap<>();

    static {
        OPERATORS.put("mustBe", "= …");
        OPERATORS.put("mustNotBe", "<> …");
        OPERATORS.put("mustBeGreaterThan", "> …");
        OPERATORS.put("mustBeGreaterOrEqualTo", ">= …");
        OPERATORS.put("mustBeLessThan", "< …");
        OPERATORS.put("mustBeLessOrEqualTo", "<= …");
        OPERATORS.put("mustBeBetween", "BETWEEN … AND …");
        OPERATORS.put("mustNotBeBetween", "NOT BETWEEN … AND …");
    }

    private final ContractDocument document;
    private final ContractProblems problems;

    private ContractSqlParser(ContractDocument document, ContractProblems problems) {
        this.document = document;
        this.problems = problems;
    }

    /**
     * The SQL of a contract; empty if it has none.
     *
     * @param text of the file beside it
     * @param lists tables beside it
     * @param whole the bytes of the document
     */
    static Optional<ContractSql> read(
            ContractDocument document,
            ContractProblems problems,
            CustomProperties properties,
            Optional<String> text,
            Map<String, String> lists,
            List<Column> declared,
            byte[] whole) {
        ContractSqlParser parser = new ContractSqlParser(document, problems);
        List<String> datasets = parser.datasets(properties.value(READS));
        ContractSql sql = new ContractSql(
                text.orElse(""), parser.tables(text.isPresent()), lists, datasets, parser.columns(), parser.checks());
        boolean isUsed =
                text.isPresent() || !sql.columns().isEmpty() || !sql.checks().isEmpty();
        if (!isUsed && !datasets.isEmpty()) {
            problems.value(properties.value(READS), "needs SQL beside the contract that reads them");
        }
        Evaluation evaluation = new EvaluationParser(document, problems, declared).read(properties, sql, whole);
        if (!evaluation.isEmpty()) {
            return Optional.of(sql.with(evaluation));
        }
        return isUsed ? Optional.of(sql) : Optional.empty();
    }

    private List<String> datasets(JsonPointer place) {
        List<String> datasets = new ArrayList<>();
        for (int i = 0; i < document.at(place).size(); i++) {
            document.text(place.appendIndex(i)).ifPresent(datasets::add);
        }
        return datasets;
    }

    /** Further tables, which only SQL can make. */
    private List<String> tables(boolean hasFile) {
        List<String> tables = new ArrayList<>();
        for (int i = 1; i < document.at(SCHEMA).size(); i++) {
            JsonPointer place = SCHEMA.appendIndex(i).appendProperty("name");
            String name = document.text(place).orElse("");
            if (!hasFile && !document.at(SCHEMA.appendIndex(i)).has("properties")) {
                problems.value(
                        place,
                        MessageExcerpt.quoted(name)
                                + " is a further table, which only SQL beside the contract can make;"
                                + " docs/reference/datasets/sql.md shows how");
            } else if (RESERVED.contains(name) || tables.contains(name)) {
                problems.value(place, MessageExcerpt.quoted(name) + " is taken; choose another name");
            }
            tables.add(name);
        }
        return tables;
    }

    private List<Computed> columns() {
        List<Computed> computed = new ArrayList<>();
        JsonPointer columns = TABLE.appendProperty("properties");
        for (int i = 0; i < document.at(columns).size(); i++) {
            JsonPointer term = columns.appendIndex(i).appendProperty("transformLogic");
            String name = name(columns.appendIndex(i));
            document.text(term).ifPresent(sql -> computed.add(new Computed(name, sql, place(term))));
        }
        return computed;
    }

    private List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        checks(TABLE, "", checks);
        JsonPointer columns = TABLE.appendProperty("properties");
        for (int i = 0; i < document.at(columns).size(); i++) {
            checks(columns.appendIndex(i), name(columns.appendIndex(i)), checks);
            standardChecks(columns.appendIndex(i), checks);
        }
        return checks;
    }

    private void standardChecks(JsonPointer column, List<Check> checks) {
        String table = name(TABLE);
        JsonNode node = document.at(column);
        for (int i = 0; i < node.path("quality").size(); i++) {
            JsonPointer rule = column.appendProperty("quality").appendIndex(i);
            String title =
                    name(column) + ", " + document.at(rule).path("metric").asText() + " in "
                            + document.at(rule).path("unit").asText("rows");
            StandardChecks.ofMetric(node, document.at(rule))
                    .ifPresent(sql -> checks.add(new Check(title, table, sql, demand(rule), place(rule))));
        }
        JsonPointer options = column.appendProperty("logicalTypeOptions");
        for (Map.Entry<String, JsonNode> option : document.at(options).properties()) {
            String title = name(column) + ", rows against " + option.getKey() + " "
                    + option.getValue().asText();
            StandardChecks.ofOption(node, option.getKey())
                    .ifPresent(sql -> checks.add(
                            new Check(title, table, sql, "= 0", place(options.appendProperty(option.getKey())))));
        }
    }

    private void checks(JsonPointer element, String column, List<Check> checks) {
        JsonPointer quality = element.appendProperty("quality");
        for (int i = 0; i < document.at(quality).size(); i++) {
            JsonPointer rule = quality.appendIndex(i);
            JsonPointer query = rule.appendProperty("query");
            if (document.text(rule.appendProperty("type")).orElse("").equals("sql")) {
                String sql = document.text(query)
                        .orElse("")
                        .replaceAll("\\$?\\{(?:object|table)}", "object")
                        .replaceAll("\\$?\\{(?:property|column)}", "\"" + column + "\"");
                String name = document.text(rule.appendProperty("name")).orElse(MessageExcerpt.of(sql));
                checks.add(new Check(name, name(TABLE), sql, demand(rule), place(query)));
            }
        }
    }

    private String name(JsonPointer element) {
        return document.text(element.appendProperty("name")).orElse("");
    }

    /** All operators of a rule, as one condition. */
    private String demand(JsonPointer rule) {
        List<String> present =
                OPERATORS.keySet().stream().filter(document.at(rule)::has).toList();
        if (present.size() != 1) {
            problems.missing(
                    rule,
                    "mustBe",
                    (present.isEmpty() ? "is missing" : "has a second limit beside it") + "; a rule needs one of "
                            + String.join(", ", OPERATORS.keySet()));
            return "";
        }
        String demand = OPERATORS.getOrDefault(present.get(0), "");
        JsonPointer limit = rule.appendProperty(present.get(0));
        List<JsonPointer> numbers =
                demand.contains("AND") ? List.of(limit.appendIndex(0), limit.appendIndex(1)) : List.of(limit);
        for (String number : numbers.stream()
                .map(place -> document.at(place).decimalValue().toPlainString())
                .collect(Collectors.toList())) {
            demand = demand.replaceFirst("…", number);
        }
        return demand;
    }

    private Place place(JsonPointer pointer) {
        ContractDocument.Place place = document.place(pointer);
        return new Place(ContractProblems.path(pointer), place.line(), place.column());
    }
}
