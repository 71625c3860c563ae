package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.source.ApiSource;
import io.landfall.contract.source.ApiSource.Value;
import io.landfall.contract.source.ApiSource.Variable;
import io.landfall.contract.source.Period;
import io.landfall.contract.source.TextTemplate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Parses the API in {@code servers}; the schema has checked the form of its values. */
final class ApiSourceParser {
    private static final String EVERY = "landfall.every";
    private static final String VALUES = "landfall.values";
    private static final String PERIOD = "landfall.period";
    private static final String DELAY = "landfall.delay";
    private static final String HEADERS = "landfall.headers";
    private static final String PAGES = "landfall.pages";
    private static final Set<String> PROPERTIES = Set.of(EVERY, VALUES, PERIOD, DELAY, HEADERS, PAGES);
    private static final int MOST_REQUESTS = 100_000;
    private static final String VALUE = "name";

    private final ContractDocument document;
    private final ContractProblems problems;
    private final CustomProperties properties;
    private final JsonPointer locationPlace;

    private ApiSourceParser(ContractDocument document, ContractProblems problems) {
        this.document = document;
        this.problems = problems;
        JsonPointer server = SourceParser.server(document);
        this.locationPlace = server.appendProperty("location");
        this.properties = CustomProperties.of(document, server, PROPERTIES, problems);
    }

    /** The API that the rows come from. */
    static ApiSource read(ContractDocument document, ContractProblems problems) {
        return new ApiSourceParser(document, problems).source();
    }

    private ApiSource source() {
        List<Variable> variables = variables();
        TextTemplate address = new TextTemplate(document.text(locationPlace).orElse(""));
        Map<JsonPointer, TextTemplate> texts = new LinkedHashMap<>(Map.of(locationPlace, address));
        Map<String, TextTemplate> headers = new HashMap<>();
        JsonPointer headerPlace = properties.value(HEADERS);
        document.at(headerPlace).fieldNames().forEachRemaining(name -> {
            JsonPointer place = headerPlace.appendProperty(name);
            TextTemplate template = new TextTemplate(document.text(place).orElse(""));
            headers.put(name, template);
            texts.put(place, template);
        });
        Set<String> used = new HashSet<>();
        texts.forEach((place, template) -> used.addAll(check(place, template, names(variables))));
        checkUse(variables, used);
        boolean hasDays = used.stream().anyMatch(ApiSource::isDay);
        JsonPointer periodPlace = properties.value(PERIOD);
        if (!hasDays && !document.at(periodPlace).isMissingNode()) {
            problems.value(periodPlace, "needs an address with days, such as …?start={from}&end={to}");
        }
        return new ApiSource(
                address,
                headers,
                variables,
                document.text(properties.value(EVERY))
                        .map(SourceParser::duration)
                        .orElse(Duration.ofHours(1)),
                hasDays ? Optional.of(document.choice(periodPlace, Period.DAY)) : Optional.empty(),
                KeepRulesParser.days(document, properties.value(DELAY))
                        .map(Duration::toDays)
                        .orElse(0L)
                        .intValue(),
                PagingParser.read(document, problems, properties.value(PAGES)));
    }

    /** All names that templates may use, apart from days and secrets. */
    private static Set<String> names(List<Variable> variables) {
        Set<String> names = new TreeSet<>();
        for (Variable variable : variables) {
            names.add(variable.name());
            Set<String> fields = new TreeSet<>();
            variable.values().forEach(value -> fields.addAll(value.fields().keySet()));
            variable.values().forEach(value -> fields.retainAll(value.fields().keySet()));
            fields.forEach(field -> names.add(variable.name() + "." + field));
        }
        return names;
    }

    private List<String> check(JsonPointer place, TextTemplate template, Set<String> names) {
        for (String variable : template.variables()) {
            if (ApiSource.isDay(variable)) {
                checkFormat(place, variable);
            } else if (!names.contains(variable) && !variable.matches("secret\\.[a-z][a-z0-9_-]{0,63}")) {
                Set<String> all = new TreeSet<>(names);
                all.addAll(ApiSource.DAYS);
                problems.value(
                        place,
                        MessageExcerpt.quoted("{" + variable + "}") + " has no value; there are "
                                + String.join(", ", all) + " and secret.<name>" + NearestName.hint(variable, all));
            }
        }
        return template.variables();
    }

    private void checkFormat(JsonPointer place, String variable) {
        int colon = variable.indexOf(':');
        try {
            if (colon >= 0) {
                ApiSource.formatted(LocalDate.EPOCH, variable.substring(colon + 1));
            }
        } catch (DateTimeException | IllegalArgumentException e) {
            problems.value(
                    place,
                    MessageExcerpt.quoted("{" + variable + "}")
                            + " has no format of days; use one such as {from:yyyyMMdd}, or {from:epoch}");
        }
    }

    private void checkUse(List<Variable> variables, Set<String> used) {
        for (Variable variable : variables) {
            if (variable.values().size() > 1
                    && used.stream()
                            .noneMatch(
                                    name -> name.equals(variable.name()) || name.startsWith(variable.name() + "."))) {
                problems.key(
                        properties.value(VALUES).appendProperty(variable.name()),
                        "is not in the address, so that all of its values would give the same answer");
            }
        }
        long requests = variables.stream()
                .mapToLong(variable -> variable.values().size())
                .reduce(1, (one, other) -> Math.min(Integer.MAX_VALUE, one * other));
        if (requests > MOST_REQUESTS) {
            problems.value(
                    properties.value(VALUES),
                    "makes " + requests + " requests each time; at most " + MOST_REQUESTS + " are possible");
        }
    }

    private List<Variable> variables() {
        List<Variable> variables = new ArrayList<>();
        JsonPointer place = properties.value(VALUES);
        document.at(place).fieldNames().forEachRemaining(name -> {
            JsonPointer list = place.appendProperty(name);
            if (ApiSource.DAYS.contains(name) || name.equals("secret")) {
                problems.key(list, "is the name of something else; choose another one");
            }
            variables.add(new Variable(name, values(list)));
        });
        return variables;
    }

    private List<Value> values(JsonPointer list) {
        JsonNode node = document.at(list);
        List<Value> values = new ArrayList<>();
        if (node.isObject()) {
            int last = Math.min(node.path("to").asInt(), node.path("from").asInt() + MOST_REQUESTS);
            for (int number = node.path("from").asInt(); number <= last; number++) {
                values.add(new Value(Integer.toString(number), Map.of()));
            }
            if (values.isEmpty()) {
                problems.value(list, "has no numbers: to must not be less than from");
            }
            return values;
        }
        Set<String> names = new HashSet<>();
        for (int i = 0; i < node.size(); i++) {
            Value value = value(list.appendIndex(i));
            values.add(value);
            if (!names.add(value.name())) {
                problems.value(list.appendIndex(i), MessageExcerpt.quoted(value.name()) + " is there twice; keep one");
            }
        }
        return values;
    }

    private Value value(JsonPointer place) {
        Map<String, String> fields = new HashMap<>();
        document.at(place)
                .fieldNames()
                .forEachRemaining(field ->
                        document.scalar(place.appendProperty(field)).ifPresent(text -> fields.put(field, text)));
        String name = document.scalar(place).orElse(fields.getOrDefault(VALUE, ""));
        if (!name.matches("[^/\\p{Cc}]{1,100}")) {
            problems.value(
                    place, "needs a name of 1 to 100 characters without '/', such as {name: moscow, latitude: 55.75}");
        }
        return new Value(name, fields);
    }
}
