package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.StreamWindow.Figure;
import io.landfall.contract.source.StreamWindow.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses {@code landfall.window}; the schema has checked the form of its values. */
final class StreamWindowParser {
    /** What every result has. */
    private static final List<String> OWN_NAMES = List.of("window_id", "window_start", "window_end", "rows");

    private static final Duration LATENESS = Duration.ofSeconds(5);

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer window;
    private final Set<String> names = new HashSet<>(OWN_NAMES);

    private StreamWindowParser(ContractDocument document, ContractProblems problems, JsonPointer window) {
        this.document = document;
        this.problems = problems;
        this.window = window;
    }

    /**
     * The window at a pointer, if there is one.
     *
     * @param source the topic that the rows come from
     */
    static Optional<StreamWindow> read(
            ContractDocument document, ContractProblems problems, JsonPointer window, String source) {
        return document.at(window).isMissingNode()
                ? Optional.empty()
                : Optional.of(new StreamWindowParser(document, problems, window).window(source));
    }

    private StreamWindow window(String source) {
        JsonPointer topic = window.appendProperty("topic");
        String result = document.text(topic).orElse("");
        if (result.startsWith("landfall.")) {
            problems.value(topic, "must not be one of Landfall's own topics; choose another name");
        }
        if (result.equals(source) || source.equals(result + StreamWindow.LATE)) {
            problems.value(topic, "must not be the topic that the rows come from; choose another name");
        }
        JsonPointer time = window.appendProperty("time");
        JsonNode column = column(time);
        if (!column.isMissingNode()
                && !(column.path("logicalType").asText().equals("timestamp")
                        && column.path("required").asBoolean())) {
            problems.value(time, "must be a column with logicalType: timestamp and required: true");
        }
        return new StreamWindow(
                duration("length").orElse(Duration.ofSeconds(1)),
                document.text(time).orElse(""),
                duration("lateness").orElse(LATENESS),
                by(),
                figures(),
                result);
    }

    private Optional<Duration> duration(String key) {
        return document.text(window.appendProperty(key)).map(SourceParser::duration);
    }

    private List<String> by() {
        List<String> by = new ArrayList<>();
        JsonPointer list = window.appendProperty("by");
        for (int i = 0; i < document.at(list).size(); i++) {
            JsonPointer place = list.appendIndex(i);
            if (column(place).path("logicalType").asText().matches("timestamp|time")) {
                problems.value(place, "is a time; only texts, numbers, dates and booleans make groups");
            }
            add(place, document.text(place).orElse(""), by);
        }
        return by;
    }

    private List<Figure> figures() {
        List<Figure> figures = new ArrayList<>();
        JsonPointer all = window.appendProperty("figures");
        document.at(all).fieldNames().forEachRemaining(name -> {
            JsonPointer kinds = all.appendProperty(name);
            JsonNode column = column(name);
            if (column.isMissingNode()) {
                problems.key(kinds, unknown(name));
            } else if (!column.path("logicalType").asText().matches("integer|number")) {
                problems.key(kinds, "must be a column with logicalType: integer or number");
            }
            for (int i = 0; i < document.at(kinds).size(); i++) {
                JsonPointer place = kinds.appendIndex(i);
                List<String> called = new ArrayList<>();
                add(place, name + "_" + document.text(place).orElse(""), called);
                figures.add(new Figure(name, document.choice(place, Kind.COUNT), called.get(0)));
            }
        });
        return figures;
    }

    private void add(JsonPointer place, String name, List<String> to) {
        if (!names.add(name)) {
            problems.value(
                    place, "gives the result a second field " + MessageExcerpt.quoted(name) + "; rename the column");
        }
        to.add(name);
    }

    /** The declaration of the column that a text names; its absence is reported. */
    private JsonNode column(JsonPointer place) {
        String name = document.text(place).orElse("");
        JsonNode column = column(name);
        if (column.isMissingNode() && !name.isEmpty()) {
            problems.value(place, unknown(name));
        }
        return column;
    }

    private JsonNode column(String name) {
        for (JsonNode column : document.at(FileRulesParser.COLUMNS)) {
            if (column.path("name").asText().equals(name)) {
                return column;
            }
        }
        return document.at(FileRulesParser.COLUMNS).path(-1);
    }

    private String unknown(String name) {
        List<String> all = new ArrayList<>();
        document.at(FileRulesParser.COLUMNS)
                .forEach(column -> all.add(column.path("name").asText()));
        return MessageExcerpt.quoted(name) + " is not a column of this contract" + NearestName.hint(name, all);
    }
}
