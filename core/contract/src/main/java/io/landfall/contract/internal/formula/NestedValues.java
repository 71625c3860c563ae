package io.landfall.contract.internal.formula;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The lists and mappings of a companion. Their values are stored singly, such as {@code plan.crew.0}, and joined here. */
public final class NestedValues {
    /** The dot of an abbreviation, as in {@code temp. of air}, does not end a key. */
    private static final Pattern BETWEEN_KEYS = Pattern.compile("\\.(?![\\s,).]|$)");

    private static final Pattern PLACE = Pattern.compile("\\d+");
    private static final Pattern SENTENCE = Pattern.compile("(?s).*[.!?;…]");

    /** Numbers first, in numeric order. */
    public static final Comparator<String> KEY_ORDER = Comparator.<String>comparingInt(
                    key -> PLACE.matcher(key).matches() ? key.length() : Integer.MAX_VALUE)
            .thenComparing(Comparator.naturalOrder());

    private NestedValues() {}

    /** The parts of a parameter's whole name. Those of title lines and Landfall's own have no nested keys. */
    public static List<String> keys(String name) {
        return List.of(BETWEEN_KEYS.split(name, name.startsWith("title.") || name.startsWith("landfall.") ? 2 : -1));
    }

    /** The names of the lists and mappings that a value is in, the outermost first. */
    public static List<String> parents(String name) {
        List<String> keys = keys(name);
        List<String> parents = new ArrayList<>();
        for (int end = 2; end < keys.size(); end++) {
            parents.add(String.join(".", keys.subList(0, end)));
        }
        return parents;
    }

    /**
     * All values in a list or mapping as one text, such as {@code left: 2; right: 3}.
     *
     * @param values by their whole names
     */
    public static String whole(String name, Map<String, String> values) {
        int depth = keys(name).size();
        Map<String, Map<String, String>> children = new TreeMap<>(KEY_ORDER);
        values.forEach((key, value) -> {
            if (key.startsWith(name + ".") && keys(key).size() > depth && !value.isBlank()) {
                children.computeIfAbsent(keys(key).get(depth), any -> new TreeMap<>())
                        .put(key, value);
            }
        });
        boolean isList = children.containsKey("0") && children.keySet().stream().allMatch(PLACE.asMatchPredicate());
        List<String> items = new ArrayList<>();
        children.forEach((key, below) -> {
            String single = below.get(name + "." + key);
            String text = single == null ? whole(name + "." + key, below) : single.strip();
            items.add((isList ? "" : key + ": ") + (below.size() > 1 ? "(" + text + ")" : text));
        });
        return joined(items);
    }

    /** The same values, with each list as one text under its own name. The values of mappings stay apart. */
    public static Map<String, String> withWholeLists(Map<String, String> values) {
        Set<String> lists = new HashSet<>();
        for (String name : values.keySet()) {
            parents(name).stream()
                    .filter(parent -> (name + ".").startsWith(parent + ".0."))
                    .forEach(lists::add);
        }
        Map<String, String> shown = new TreeMap<>();
        values.forEach((name, value) -> parents(name).stream()
                .filter(lists::contains)
                .findFirst()
                .ifPresentOrElse(
                        list -> shown.computeIfAbsent(list, any -> whole(list, values)), () -> shown.put(name, value)));
        return shown;
    }

    /** Sentences follow each other, and other items get semicolons. */
    public static String joined(List<String> items) {
        StringBuilder text = new StringBuilder();
        String separator = "";
        for (String item : items) {
            text.append(separator).append(item);
            separator = SENTENCE.matcher(item).matches() ? " " : "; ";
        }
        return text.toString();
    }
}
