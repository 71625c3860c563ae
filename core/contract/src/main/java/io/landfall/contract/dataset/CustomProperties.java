package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The {@code landfall.…} entries of one {@code customProperties} list. Entries of other tools are ignored. Unknown
 * {@code landfall.…} names and probable misspellings are reported.
 *
 * @param values pointers to the values, by property name
 */
record CustomProperties(Map<String, JsonPointer> values) {
    private static final String PREFIX = "landfall.";

    /** Reads the list of the element at a pointer. */
    static CustomProperties of(
            ContractDocument document, JsonPointer element, Set<String> known, ContractProblems problems) {
        Map<String, JsonPointer> values = new HashMap<>();
        JsonPointer list = element.appendProperty("customProperties");
        for (int i = 0; i < document.at(list).size(); i++) {
            JsonPointer entry = list.appendIndex(i);
            JsonPointer property = entry.appendProperty("property");
            String name = document.text(property).orElse("");
            if (known.contains(name)) {
                if (values.put(name, entry.appendProperty("value")) != null) {
                    problems.value(property, name + " is declared twice; keep one");
                }
            } else if (isLandfallProperty(name, known)) {
                problems.value(property, unknown(name, known));
            }
        }
        return new CustomProperties(values);
    }

    /** Some names, and those of the declared keys of a column or the dataset. */
    static Set<String> withKeys(boolean isOfColumn, String... names) {
        Set<String> all = new HashSet<>(List.of(names));
        ContractKeys.where(key -> key.isOfColumn() == isOfColumn).forEach(key -> all.add(key.property()));
        return Set.copyOf(all);
    }

    /** Pointer to a property's value; it points to a missing node if the property is not declared. */
    JsonPointer value(String name) {
        return values.getOrDefault(name, JsonPointer.compile("/customProperties/-"));
    }

    private static boolean isLandfallProperty(String name, Set<String> known) {
        return name.toLowerCase(Locale.ROOT).startsWith("landfall")
                || NearestName.of(name, known).isPresent();
    }

    /** Suggests a known name. If the name has our prefix, only the rest is compared. */
    private static String hint(String name, Set<String> known) {
        if (!name.startsWith(PREFIX)) {
            return NearestName.hint(name, known);
        }
        List<String> rests =
                known.stream().map(each -> each.substring(PREFIX.length())).toList();
        return NearestName.of(name.substring(PREFIX.length()), rests)
                .map(rest -> "; did you mean " + PREFIX + rest + "?")
                .orElse("");
    }

    private static String unknown(String name, Set<String> known) {
        String hint = hint(name, known);
        List<String> all = known.stream().sorted().toList();
        return MessageExcerpt.quoted(name) + " is not a property that Landfall supports here"
                + (hint.isEmpty() ? "; it supports " + (all.isEmpty() ? "none" : String.join(", ", all)) : hint);
    }
}
