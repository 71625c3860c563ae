package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses {@code landfall.companions}. */
final class CompanionsParser {
    private static final Duration LONGEST_WAIT = Duration.ofDays(7);

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer place;
    private final List<Companion> companions = new ArrayList<>();

    private CompanionsParser(ContractDocument document, ContractProblems problems, JsonPointer place) {
        this.document = document;
        this.problems = problems;
        this.place = place;
    }

    /** Parses the companions at a pointer; none if the node is missing. */
    static CompanionsParser read(ContractDocument document, ContractProblems problems, JsonPointer place) {
        CompanionsParser declared = new CompanionsParser(document, problems, place);
        JsonPointer files = declared.files();
        Map<String, Integer> names = new HashMap<>();
        Map<String, Integer> suffixes = new HashMap<>();
        for (int i = 0; i < document.at(files).size(); i++) {
            JsonPointer file = files.appendIndex(i);
            declared.checkIsFirst(file.appendProperty("name"), "the name of files", names, i);
            declared.checkIsFirst(file.appendProperty("suffix"), "the suffix of files", suffixes, i);
            declared.companions.add(declared.companion(file));
        }
        return declared;
    }

    /** The companions, in declared order. */
    List<Companion> companions() {
        return companions;
    }

    /** How long a file and its companions wait for each other. */
    Duration longestWait() {
        JsonPointer pointer = place.appendProperty("wait");
        String text = document.text(pointer).orElse("");
        if (!text.matches("\\d{1,6} ?[smh]")) {
            return ArrivalRules.DEFAULT_WAIT;
        }
        Duration wait = SourceParser.duration(text);
        if (wait.compareTo(LONGEST_WAIT) > 0) {
            problems.value(pointer, MessageExcerpt.quoted(text) + " is longer than a week; 168h is the longest");
        }
        return wait;
    }

    /** All parameters by name, {@code <companion>.<key>}. */
    Map<String, Companion.Parameter> parameters() {
        Map<String, Companion.Parameter> parameters = new LinkedHashMap<>();
        for (Companion companion : companions) {
            companion
                    .parameters()
                    .forEach(parameter -> parameters.put(companion.name() + "." + parameter.key(), parameter));
        }
        return parameters;
    }

    /** Reports companions that {@code landfall.filePattern} would take as data files. */
    void checkAgainst(FilePatternsParser globs) {
        for (int i = 0; i < companions.size(); i++) {
            String suffix = companions.get(i).suffix();
            if (!suffix.isEmpty() && globs.takesCompanions(suffix)) {
                problems.value(
                        files().appendIndex(i).appendProperty("suffix"),
                        "such a file is a file of the dataset too, by landfall.filePattern; narrow the pattern, or name"
                                + " these files in landfall.exclude");
            }
        }
    }

    private JsonPointer files() {
        return place.appendProperty("files");
    }

    private void checkIsFirst(JsonPointer pointer, String what, Map<String, Integer> known, int index) {
        document.text(pointer).ifPresent(text -> {
            Integer same = known.putIfAbsent(text, index);
            if (same != null) {
                problems.value(pointer, MessageExcerpt.quoted(text) + " is " + what + "[" + same + "] too");
            }
        });
    }

    private Companion companion(JsonPointer file) {
        JsonPointer list = file.appendProperty("parameters");
        List<Companion.Parameter> parameters = new ArrayList<>();
        Map<String, Integer> keys = new HashMap<>();
        for (int i = 0; i < document.at(list).size(); i++) {
            JsonPointer key = list.appendIndex(i).appendProperty("key");
            checkIsFirst(key, "the key of parameters", keys, i);
            parameters.add(parameter(list.appendIndex(i)));
        }
        checkHoldValues(list, parameters);
        return new Companion(
                document.text(file.appendProperty("name")).orElse(""),
                document.text(file.appendProperty("suffix")).orElse(""),
                document.at(file.appendProperty("required")).asBoolean(false),
                parameters);
    }

    /** Reports keys that would need to be both a value and a mapping. */
    private void checkHoldValues(JsonPointer list, List<Companion.Parameter> parameters) {
        for (int i = 0; i < parameters.size(); i++) {
            String key = parameters.get(i).key();
            Optional<String> below = parameters.stream()
                    .map(Companion.Parameter::key)
                    .filter(other -> other.startsWith(key + "."))
                    .findFirst();
            if (!key.isEmpty() && below.isPresent()) {
                problems.value(
                        list.appendIndex(i).appendProperty("key"),
                        MessageExcerpt.quoted(key) + " must be one value, but " + MessageExcerpt.quoted(below.get())
                                + " stands below it");
            }
        }
    }

    private Companion.Parameter parameter(JsonPointer parameter) {
        JsonPointer minimumPlace = parameter.appendProperty("minimum");
        Optional<BigDecimal> minimum = document.number(minimumPlace);
        Optional<BigDecimal> maximum = document.number(parameter.appendProperty("maximum"));
        if (minimum.isPresent() && maximum.isPresent() && minimum.get().compareTo(maximum.get()) > 0) {
            problems.value(
                    minimumPlace,
                    minimum.get() + " is more than the maximum " + maximum.get() + "; no value could hold both");
        }
        return new Companion.Parameter(
                document.text(parameter.appendProperty("key")).orElse(""),
                document.at(parameter.appendProperty("required")).asBoolean(false),
                minimum,
                maximum,
                RegexParser.read(document, problems, parameter.appendProperty("pattern")),
                allowed(parameter.appendProperty("allowed")));
    }

    private List<String> allowed(JsonPointer list) {
        List<String> allowed = new ArrayList<>();
        for (int i = 0; i < document.at(list).size(); i++) {
            String value = document.scalar(list.appendIndex(i)).orElse("");
            if (allowed.contains(value)) {
                problems.value(list.appendIndex(i), MessageExcerpt.quoted(value) + " stands in the list twice");
            }
            allowed.add(value);
        }
        return allowed;
    }
}
