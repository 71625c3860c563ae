package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.internal.formula.Formula;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.title.TitleCell;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses the columns of the contract's table. */
final class ColumnsParser {
    private static final String UNIT = "landfall.unit";
    private static final String PRESENCE = "landfall.presence";
    private static final String FROM_NAME = "landfall.fromName";
    private static final Set<String> PROPERTIES = CustomProperties.withKeys(
            true,
            UNIT,
            PRESENCE,
            Formula.PROPERTY,
            Phases.PROPERTY,
            Spikes.PROPERTY,
            ReadingRulesParser.REPLACE,
            FROM_NAME,
            ReadingRulesParser.FROM_SHEET,
            SendersParser.FROM_SENDER,
            ColumnPositionsParser.POSITION,
            CompanionLimitsParser.MINIMUM_FROM,
            CompanionLimitsParser.MAXIMUM_FROM,
            ColumnTypeParser.TRUE,
            ColumnTypeParser.FALSE,
            TimeTypeParser.LANGUAGE,
            TimeTypeParser.FIRST_YEAR);
    private static final JsonPointer COLUMNS = JsonPointer.compile("/schema/0/properties");

    private final ContractDocument document;
    private final ContractProblems problems;
    private final ColumnPositionsParser positions;
    private final CompanionLimitsParser limits;
    private final Map<String, Integer> names = new HashMap<>();
    private final Map<String, Integer> sources = new HashMap<>();

    private ColumnsParser(
            ContractDocument document,
            ContractProblems problems,
            ColumnPositionsParser positions,
            Map<String, Companion.Parameter> parameters) {
        this.document = document;
        this.problems = problems;
        this.positions = positions;
        this.limits = new CompanionLimitsParser(document, problems, parameters);
    }

    /**
     * The valid columns. Problems with the others are reported.
     *
     * @param header whether the files have a header
     * @param parameters the companions' parameters by name
     * @param dateColumn the one that takes the date of the file
     */
    static List<Column> read(
            ContractDocument document,
            ContractProblems problems,
            FileFormat format,
            boolean header,
            Map<String, Companion.Parameter> parameters,
            ReadingRulesParser reading,
            Optional<String> dateColumn) {
        ColumnPositionsParser positions = new ColumnPositionsParser(document, problems, format, header);
        ColumnsParser declared = new ColumnsParser(document, problems, positions, parameters);
        List<CustomProperties> properties = new ArrayList<>();
        for (int i = 0; i < document.at(COLUMNS).size(); i++) {
            properties.add(CustomProperties.of(document, COLUMNS.appendIndex(i), PROPERTIES, problems));
        }
        positions.read(COLUMNS, properties, dateColumn);
        List<Column> columns = new ArrayList<>();
        for (int i = 0; i < properties.size(); i++) {
            CustomProperties own = properties.get(i);
            declared.column(COLUMNS.appendIndex(i), i, own, dateColumn).ifPresent(column -> {
                columns.add(column);
                reading.add(column, own);
            });
        }
        return columns;
    }

    /** Puts the names of columns into lowercase, as SQL does. A name as it was written remains the default of the header. */
    static void lowerNames(ContractDocument document) {
        for (JsonNode node : document.at(COLUMNS)) {
            JsonNode name = node.path("name");
            String lower = name.asText().toLowerCase(Locale.ROOT);
            if (node instanceof ObjectNode column
                    && !lower.equals(name.asText())
                    && name.asText().matches("[A-Za-z]\\w{0,63}")) {
                column.put("name", lower).putIfAbsent("physicalName", name);
            }
        }
    }

    private Optional<Column> column(
            JsonPointer place, int index, CustomProperties properties, Optional<String> dateColumn) {
        String name = document.text(place.appendProperty("name")).orElse("");
        String source =
                document.text(place.appendProperty("physicalName")).orElse(name).strip();
        Optional<ColumnType> type = ColumnTypeParser.read(document, problems, place, properties);
        ColumnRulesParser rules = ColumnRulesParser.read(document, problems, place, type);
        ColumnBoundsParser bounds = ColumnBoundsParser.read(document, problems, place, type);
        Presence presence = presence(properties.value(PRESENCE), rules.required());
        Optional<String> minimumFrom = limits.from(properties, CompanionLimitsParser.MINIMUM_FROM, type);
        Optional<String> maximumFrom = limits.from(properties, CompanionLimitsParser.MAXIMUM_FROM, type);
        Optional<String> fromName =
                dateColumn.equals(Optional.of(name)) ? fromFileDate(place, index, properties) : fromName(properties);
        if (!document.at(properties.value(TitleCell.PROPERTY)).isMissingNode()) {
            if (fromName.isPresent() && !dateColumn.equals(Optional.of(name))) {
                problems.value(
                        properties.value(TitleCell.PROPERTY),
                        "contradicts the value from a name; leave one of them out");
            }
            fromName = Optional.of("(.*)");
        }
        for (String computed : List.of(Formula.PROPERTY, Phases.PROPERTY)) {
            if (properties.values().containsKey(computed)) {
                if (fromName.isPresent() || document.at(place).has("transformLogic")) {
                    problems.value(properties.value(computed), "contradicts the column's other source; keep one");
                }
                fromName = Optional.of(Column.COMPUTED);
            }
        }
        if (name.isEmpty()) {
            return Optional.empty();
        }
        checkIsOne(place, index, name, source, fromName.isPresent());
        Optional<String> expression = fromName;
        return type.map(known -> new Column(
                name,
                source,
                known,
                rules.required(),
                rules.pattern(),
                bounds.minimum(),
                bounds.maximum(),
                rules.allowed(),
                document.text(properties.value(UNIT)),
                document.text(place.appendProperty("businessName")).orElse(source),
                presence,
                positions.of(index),
                minimumFrom,
                maximumFrom,
                expression));
    }

    private void checkIsOne(JsonPointer place, int index, String name, String source, boolean isInName) {
        JsonPointer namePlace = place.appendProperty("name");
        JsonPointer sourcePlace = place.appendProperty("physicalName");
        Integer sameName = names.putIfAbsent(name, index);
        if (sameName != null) {
            problems.value(namePlace, MessageExcerpt.quoted(name) + " is the name of properties[" + sameName + "] too");
        }
        if (positions.of(index) > 0 || isInName) {
            return;
        }
        Integer sameSource = sources.putIfAbsent(source, index);
        if (sameSource != null) {
            problems.value(
                    document.at(sourcePlace).isMissingNode() ? namePlace : sourcePlace,
                    "the header " + MessageExcerpt.quoted(source) + " is read by properties[" + sameSource
                            + "] too; distinguish them by " + ColumnPositionsParser.POSITION);
        }
    }

    /** Like a value from a name, the date of a file has no field in it. */
    private Optional<String> fromFileDate(JsonPointer place, int index, CustomProperties properties) {
        if (fromName(properties).isPresent() || positions.of(index) > 0) {
            problems.value(
                    place, "is the dateColumn of landfall.series; leave out its position or its value from a name");
        }
        return Optional.of("(.*)");
    }

    private Optional<String> fromName(CustomProperties properties) {
        JsonPointer sheet = properties.value(ReadingRulesParser.FROM_SHEET);
        Optional<String> ofFile = fromName(properties.value(FROM_NAME));
        JsonPointer sender = properties.value(SendersParser.FROM_SENDER);
        // The title is checked by the caller, since it may also give the date of a series.
        List<JsonPointer> sources = ContractKeys.SOURCES.stream()
                .filter(key -> !key.equals(ContractKeys.FROM_TITLE))
                .map(key -> properties.value(key.property()))
                .filter(source -> !document.at(source).isMissingNode())
                .toList();
        if (!sources.isEmpty()) {
            if (sources.size() > 1
                    || ofFile.isPresent()
                    || !document.at(sheet).isMissingNode()
                    || document.at(sender).asBoolean()) {
                problems.value(sources.get(0), "contradicts the value from a name; leave one of them out");
            }
            return Optional.of("(.*)");
        }
        if (document.at(sender).asBoolean()) {
            if (ofFile.isPresent() || !document.at(sheet).isMissingNode()) {
                problems.value(sender, "contradicts the value from a name; leave one of them out");
            }
            return Optional.of("(.*)");
        }
        if (document.at(sheet).isMissingNode()) {
            return ofFile;
        }
        if (ofFile.isPresent()) {
            problems.value(sheet, "contradicts " + FROM_NAME + "; leave one of them out");
        }
        return document.at(sheet).isBoolean() ? Optional.of("(.*)") : fromName(sheet);
    }

    private Optional<String> fromName(JsonPointer place) {
        Optional<String> expression = RegexParser.read(document, problems, place);
        if (expression.isPresent() && Pattern.compile(expression.get()).groupCount() != 1) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(expression.get())
                            + " must have one group, which is the value, such as ([a-z]+)_.*");
            return Optional.empty();
        }
        return expression;
    }

    private Presence presence(JsonPointer place, boolean required) {
        Presence standard = required ? Presence.MANDATORY : Presence.OPTIONAL;
        Presence presence = document.choice(place, standard);
        if (required && presence != Presence.MANDATORY) {
            problems.value(
                    place,
                    MessageExcerpt.quoted(document.text(place).orElse(""))
                            + " contradicts required: without the column every row would be rejected; leave one of"
                            + " them out");
        }
        return presence;
    }
}
