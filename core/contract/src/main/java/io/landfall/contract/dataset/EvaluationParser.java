package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.formula.Spikes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses formulas, phases, spikes, rules and limits. What a formula says is checked with the contract's SQL. */
final class EvaluationParser {
    private static final JsonPointer COLUMNS = JsonPointer.compile("/schema/0/properties");

    private final ContractDocument document;
    private final ContractProblems problems;
    private final Map<String, Column> columns = new LinkedHashMap<>();
    private final List<Formula> formulas = new ArrayList<>();
    private final List<Phases> phases = new ArrayList<>();
    private final List<Spikes> spikes = new ArrayList<>();

    EvaluationParser(ContractDocument document, ContractProblems problems, List<Column> declared) {
        this.document = document;
        this.problems = problems;
        declared.forEach(column -> columns.put(column.name(), column));
    }

    /**
     * Reads all. With SQL beside the contract, a limit may be on a column that only the SQL adds.
     *
     * @param whole the bytes of the document
     */
    Evaluation read(CustomProperties properties, ContractSql sql, byte[] whole) {
        for (JsonPointer place : items(COLUMNS)) {
            text(place, "name").map(columns::get).ifPresent(column -> column(place, column));
        }
        List<Rule> rules =
                items(properties.value(Rule.PROPERTY)).stream().map(this::rule).toList();
        List<Limit> limits = limits(properties, sql);
        Optional<String> forFigures =
                limits.stream().allMatch(limit -> limit.formulas().own().isEmpty())
                        ? Optional.empty()
                        : Optional.of(Base64.getEncoder().encodeToString(whole));
        return new Evaluation(formulas, phases, spikes, rules, limits, Map.of(), forFigures)
                .resolved(Column.formulaNames(columns.values()));
    }

    private List<Limit> limits(CustomProperties properties, ContractSql sql) {
        List<String> phaseNames = phases.stream()
                .flatMap(each -> each.list().stream())
                .map(Phases.Phase::name)
                .toList();
        List<NamedFigure> figures = items(properties.value(NamedFigure.PROPERTY)).stream()
                .map(place -> new NamedFigure(
                        text(place, "name").orElse("").strip(),
                        text(place, "formula").orElse("")))
                .toList();
        LimitParser parser = new LimitParser(document, problems, columns, phaseNames, figures, sql);
        return items(properties.value(Limit.PROPERTY)).stream()
                .map(parser::read)
                .toList();
    }

    private void column(JsonPointer place, Column column) {
        for (JsonPointer entry : items(place.appendProperty("customProperties"))) {
            JsonPointer value = entry.appendProperty("value");
            String property = text(entry, "property").orElse("");
            if (property.equals(Formula.PROPERTY)) {
                formulas.add(new Formula(column.name(), document.text(value).orElse("")));
            } else if (property.equals(Phases.PROPERTY)) {
                phases(value, column);
            } else if (property.equals(Spikes.PROPERTY)) {
                spikes(value, column);
            }
        }
        boolean hasRules = column.presence() != Column.Presence.OPTIONAL
                || !column.allowed().isEmpty()
                || document.at(place).path("unique").asBoolean()
                || Stream.of(
                                column.pattern(),
                                column.minimum(),
                                column.maximum(),
                                column.minimumFrom(),
                                column.maximumFrom())
                        .anyMatch(Optional::isPresent);
        if (column.isComputed() && hasRules) {
            problems.value(
                    place,
                    "is computed, so it can't be required, in the key, or have bounds; add a rule or a limit instead");
        }
    }

    private void phases(JsonPointer place, Column column) {
        if (!(column.type() instanceof ColumnType.Text)) {
            problems.value(place, "needs a column of texts");
        }
        List<JsonPointer> items = items(place.appendProperty("list"));
        List<Phases.Phase> list = new ArrayList<>();
        for (JsonPointer item : items) {
            list.add(new Phases.Phase(text(item, "name").orElse(""), text(item, "when")));
            if (text(item, "when").isEmpty() && list.size() < items.size()) {
                problems.missing(item, "when", "is missing; only the last phase needs no condition");
            }
        }
        phases.add(new Phases(column.name(), number(place, "seconds").orElse(BigDecimal.ZERO), list));
    }

    private void spikes(JsonPointer place, Column column) {
        if (!column.type().isNumber() || column.isComputed()) {
            problems.value(place, "needs a column of numbers that the files have");
        }
        int rows = document.at(place).path("rows").asInt(Spikes.DEFAULT_ROWS);
        if (rows % 2 == 0) {
            problems.value(
                    place.appendProperty("rows"), "must be odd, such as 11: a row, and as many before it as after it");
        }
        spikes.add(new Spikes(column.name(), number(place, "jump").orElse(BigDecimal.ZERO), rows));
    }

    private Rule rule(JsonPointer place) {
        return new Rule(
                text(place, "formula").orElse(""),
                text(place, "name"),
                !text(place, "broken").orElse("").equals("warn"));
    }

    private List<JsonPointer> items(JsonPointer list) {
        return IntStream.range(0, document.at(list).size())
                .mapToObj(list::appendIndex)
                .toList();
    }

    private Optional<String> text(JsonPointer owner, String key) {
        return document.text(owner.appendProperty(key));
    }

    private Optional<BigDecimal> number(JsonPointer owner, String key) {
        return number(document.at(owner).path(key));
    }

    static Optional<BigDecimal> number(JsonNode value) {
        return Optional.of(value)
                .filter(node -> node.isNumber() && Double.isFinite(node.doubleValue()))
                .map(node -> new BigDecimal(BigDecimal.valueOf(node.doubleValue())
                        .stripTrailingZeros()
                        .toPlainString()));
    }
}
